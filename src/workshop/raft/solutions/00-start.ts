// A key-value server and its client. The server does not handle every call yet.

import type { Call, Client, ClientNode, Node, Request, Result, Server } from './api.ts';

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
    // Handle put and compareAndSet here.
    return undefined;
  }
}

export function client(node: ClientNode): Client {
  return new KeyValueClient(node);
}

class KeyValueClient implements Client {
  node: ClientNode;
  seq = 0;

  constructor(node: ClientNode) {
    this.node = node;
  }

  onCall(call: Call): void {
    this.seq++;
    this.node.request(this.seq, call);
  }

  onResponse(seq: number, result: Result): void {
    if (seq === this.seq) this.node.finish(result);
  }
}
