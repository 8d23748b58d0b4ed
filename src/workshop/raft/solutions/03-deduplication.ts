// A key-value server that applies each call once, however often its request arrives.

import type { Call, Client, ClientNode, Node, Request, Result, Server } from './api.ts';

/** Longer than a round trip, so that a healthy network causes no retries. */
const RETRY_MS = 50;

export function start(node: Node): Server {
  return new KeyValueServer(node);
}

class KeyValueServer implements Server {
  node: Node;
  store = new Store();

  constructor(node: Node) {
    this.node = node;
  }

  onRequest(request: Request): void {
    this.node.reply(request, this.store.apply(request));
  }
}

/** The state machine: the same calls in the same order always produce the same results. */
class Store {
  values = new Map<string, string>();
  /** Each client's latest call. A client makes one call at a time, so one result is enough. */
  sessions = new Map<number, { seq: number; result: Result }>();

  /** Executes a request unless it is a duplicate. */
  apply({ client, seq, call }: Request): Result {
    const latest = this.sessions.get(client);
    if (latest && seq === latest.seq) return latest.result;
    // The client has finished this call already, so it will ignore the response.
    if (latest && seq < latest.seq) return undefined;
    const result = this.execute(call);
    this.sessions.set(client, { seq, result });
    return result;
  }

  execute(call: Call): Result {
    const current = this.values.get(call.key) ?? null;
    if (call.kind === 'get') return current;
    if (call.kind === 'compareAndSet' && current !== call.expected) return false;
    this.values.set(call.key, call.value);
    return call.kind === 'compareAndSet' ? true : undefined;
  }
}

export function client(node: ClientNode): Client {
  return new KeyValueClient(node);
}

class KeyValueClient implements Client {
  node: ClientNode;
  seq = 0;
  /** The call in progress. */
  call: Call | undefined;

  constructor(node: ClientNode) {
    this.node = node;
  }

  onCall(call: Call): void {
    this.seq++;
    this.call = call;
    this.send();
  }

  onResponse(seq: number, result: Result): void {
    // A retry can cause a second response, which may arrive after the call has finished.
    if (!this.call || seq !== this.seq) return;
    this.call = undefined;
    this.node.cancel('retry');
    this.node.finish(result);
  }

  onTimer(): void {
    this.send();
  }

  /** A retry keeps the sequence number, because it is the same call. */
  send(): void {
    if (!this.call) return;
    this.node.request(this.seq, this.call);
    this.node.timer('retry', RETRY_MS);
  }
}
