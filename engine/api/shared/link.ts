// A connection between a client and the owner, on a `BroadcastChannel` that only they use.
//
// 1. A channel does not report that its other end is gone. Each end therefore holds a Web Lock,
//    which the browser releases when the tab closes or crashes, and waits for the other end's lock.
// 2. Chromium discards the messages that arrive while a tab is stopped at a breakpoint. Messages
//    are therefore numbered, and a gap breaks the link. A probe, which the owner's end echoes,
//    reveals a gap at the end of the sequence.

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
export interface Incoming {
  readonly client: Welcome | Goodbye | readonly WorkerResponse[];
  readonly owner: readonly Request[];
}

type End = keyof Incoming;

/** A message without a body is a probe. Every release must keep this format. */
interface Envelope<E extends End> {
  readonly sequence: number;
  readonly body: Incoming[E] | undefined;
}

/** The writes that a client makes while it unloads can arrive after its lock was released. */
const LAST_WRITES_MS = 500;

/**
 * Reports whether the client of a link holds its lock. After site data was cleared, Chromium
 * separates the locks of older and newer pages, and each set can have its own owner.
 */
export async function hasClient(id: string): Promise<boolean> {
  const state = await navigator.locks.query().catch(() => undefined);
  return state?.held?.some(({ name }) => name === `${id}:client`) ?? false;
}

export class Link<E extends End> {
  /** Resolves when this end holds its lock, after which the other end may be told about it. */
  readonly ready: Promise<void>;
  readonly #id: string;
  readonly #peer: End;
  readonly #channel: BroadcastChannel;
  readonly #closing = new AbortController();
  readonly #onBroken: () => void;
  #sentCount = 0;
  #receivedCount = 0;

  /** @param onBroken called if a message was lost or the other end is gone; must close the link */
  constructor(id: string, end: E, receive: (message: Incoming[E]) => void, onBroken: () => void) {
    this.#id = id;
    this.#onBroken = onBroken;
    this.#peer = end === 'client' ? 'owner' : 'client';
    this.#channel = new BroadcastChannel(id);
    this.#channel.onmessage = ({ data }: MessageEvent<Envelope<E>>) => {
      if (data.sequence !== this.#receivedCount++) onBroken();
      else if (data.body !== undefined) receive(data.body);
      else if (end === 'owner') this.post(undefined);
    };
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

  /** Sends a message, or a probe if `body` is undefined, unless the link is closed. */
  post(body: Incoming[Exclude<End, E>] | undefined): void {
    if (this.#closing.signal.aborted) return;
    this.#channel.postMessage({ sequence: this.#sentCount, body });
    this.#sentCount++; // not reached if the body cannot be cloned
  }

  /** Starts waiting for the lock of the other end, which must be ready. */
  watchPeer(): void {
    const { signal } = this.#closing;
    const notify = (): void => {
      if (!signal.aborted) this.#onBroken();
    };
    const released = this.#peer === 'client' ? () => setTimeout(notify, LAST_WRITES_MS) : notify;
    navigator.locks.request(`${this.#id}:${this.#peer}`, { signal }, released).catch(() => {});
  }

  close(): void {
    this.#channel.close();
    this.#closing.abort();
  }
}
