// A connection between a client and the owner, on a `BroadcastChannel` that only they use.
//
// A channel does not report that its other end is gone. Each end therefore holds a Web Lock, which
// the browser releases when the tab closes or crashes, and waits for the lock of the other end.

import type { BackendFacts } from '../backend.ts';
import type { Request, WorkerResponse } from '../worker/protocol.ts';
import type { Terms } from './terms.ts';

/** The owner's first message. Every release must keep its `type` and `terms`. */
export interface Welcome {
  readonly type: 'welcome';
  readonly terms: Terms;
  readonly facts: BackendFacts;
}

/** The owner's last message, which promises that no unanswered write has been applied. */
interface Goodbye {
  readonly type: 'goodbye';
}

/** The messages that each end receives. */
interface Incoming {
  readonly client: Welcome | Goodbye | readonly WorkerResponse[];
  readonly owner: readonly Request[];
}

type End = keyof Incoming;

export class Link<E extends End> {
  readonly id: string;
  /** Resolves when this end holds its lock, after which the other end may be told about it. */
  readonly ready: Promise<void>;
  readonly #peer: End;
  readonly #channel: BroadcastChannel;
  readonly #closing = new AbortController();

  constructor(id: string, end: E, receive: (message: Incoming[E]) => void) {
    this.id = id;
    this.#peer = end === 'client' ? 'owner' : 'client';
    this.#channel = new BroadcastChannel(id);
    this.#channel.onmessage = ({ data }) => receive(data);
    const { signal } = this.#closing;
    const closed = new Promise((resolve) => signal.addEventListener('abort', resolve));
    this.ready = new Promise((resolve) => {
      const hold = (): Promise<unknown> => {
        resolve();
        return closed;
      };
      // The request fails if the link is closed first, and then `ready` never resolves.
      navigator.locks.request(`${id}:${end}`, { signal }, hold).catch(() => {});
    });
  }

  /** Sends a message unless the link is closed. */
  post(message: Incoming[Exclude<End, E>]): void {
    if (!this.#closing.signal.aborted) this.#channel.postMessage(message);
  }

  /** Calls `listener` when the other end, which must be ready, has closed or died. */
  whenPeerIsGone(listener: () => void): void {
    const { signal } = this.#closing;
    const notify = (): void => {
      if (!signal.aborted) listener();
    };
    navigator.locks.request(`${this.id}:${this.#peer}`, { signal }, notify).catch(() => {});
  }

  close(): void {
    this.#channel.close();
    this.#closing.abort();
  }
}
