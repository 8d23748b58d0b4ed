// What programs have asked a client of a cluster, and is not answered yet.
//
//     ask ──> command to the client ──> ... ──> the event `database.answer` ──> resolves
//      └────── aborted: the client forgets it, too

import type { GuestCall } from '../../sim/workload/external-calls.ts';
import type { WorldEvent } from '../../trace/events.ts';

type WithoutId<T> = T extends unknown ? Omit<T, 'id'> : never;
export type Question = WithoutId<Exclude<GuestCall, { ask: 'forget' }>>;

interface Asked {
  readonly resolve: (answer: unknown) => void;
  readonly reject: (error: unknown) => void;
}

export class Questions {
  readonly #send: (command: GuestCall) => void;
  readonly #open = new Map<number, Asked>();
  #last = 0;

  /** @param send gives a command to the client */
  constructor(send: (command: GuestCall) => void) {
    this.#send = send;
  }

  get count(): number {
    return this.#open.size;
  }

  isOpen(id: number): boolean {
    return this.#open.has(id);
  }

  /** The answer is undefined when the cluster gave none in time. */
  ask(question: Question, signal?: AbortSignal): { id: number; answer: Promise<unknown> } {
    const id = ++this.#last;
    const answer = new Promise<unknown>((resolve, reject) => {
      signal?.throwIfAborted();
      this.#open.set(id, { resolve, reject });
      signal?.addEventListener('abort', () => {
        if (!this.fail(id, signal.reason)) return;
        this.#send({ ask: 'forget', id });
      });
      this.#send({ ...question, id });
    });
    return { id, answer };
  }

  hear(event: WorldEvent): void {
    if (event.type !== 'database.answer') return;
    this.#open.get(event.id)?.resolve(event.answer);
    this.#open.delete(event.id);
  }

  /** False when it is answered already. */
  fail(id: number, error: unknown): boolean {
    this.#open.get(id)?.reject(error);
    return this.#open.delete(id);
  }

  failAll(error: unknown): void {
    for (const id of [...this.#open.keys()]) this.fail(id, error);
  }
}
