// A key-value server, and a client that retries until it receives a response.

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
    this.node.reply(request, this.store.execute(request.call));
  }
}

/** The state machine: the same calls in the same order always produce the same results. */
class Store {
  values = new Map<string, string>();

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
