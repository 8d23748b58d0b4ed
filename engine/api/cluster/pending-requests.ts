// The requests that were sent to a client and have no response yet. Each has an ID and a promise.
//
//     start ──> send ──> ... ──> resolve: the promise resolves with the response
//       └────── the signal aborts: the promise rejects, and the request is canceled

import type { ClientRequest, ResponseTo } from '../../distributed/client/requests.ts';

/** Delivers requests to a client. */
interface RequestSender {
  send(id: number, request: ClientRequest): void;
  cancel(id: number): void;
}

interface Resolvers {
  resolve(response: unknown): void;
  reject(error: unknown): void;
}

export class PendingRequests {
  readonly #sender: RequestSender;
  readonly #pending = new Map<number, Resolvers>();
  #lastId = 0;

  constructor(sender: RequestSender) {
    this.#sender = sender;
  }

  get count(): number {
    return this.#pending.size;
  }

  has(id: number): boolean {
    return this.#pending.has(id);
  }

  /** Sends a request. Its promise settles when `resolve` or `fail` is called with its ID. */
  start<R extends ClientRequest>(
    request: R,
    signal?: AbortSignal,
  ): { id: number; response: Promise<ResponseTo<R>> } {
    const id = ++this.#lastId;
    const response = new Promise<ResponseTo<R>>((resolve, reject) => {
      signal?.throwIfAborted();
      this.#pending.set(id, { resolve, reject });
      signal?.addEventListener('abort', () => {
        if (this.fail(id, signal.reason)) this.#sender.cancel(id);
      });
      this.#sender.send(id, request);
    });
    return { id, response };
  }

  resolve(id: number, response: unknown): void {
    this.#pending.get(id)?.resolve(response);
    this.#pending.delete(id);
  }

  /** Rejects a request. Returns false if it has already ended. */
  fail(id: number, error: unknown): boolean {
    this.#pending.get(id)?.reject(error);
    return this.#pending.delete(id);
  }

  failAll(error: unknown): void {
    for (const id of [...this.#pending.keys()]) this.fail(id, error);
  }
}
