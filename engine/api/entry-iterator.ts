// The async iterator of a scan, which returns one entry per step.
//
//     next()  ──> the page has another entry ──> return it immediately
//        └──────> the page is exhausted ──> fetch the next page, then as above
//
// An async generator would be shorter, but it awaits three promises per entry, which takes longer
// than reading the entry.
//
// 1. Calls made while a page is being fetched are queued and run in order.
// 2. The cursor is closed when the loop finishes, exits early or fails.

import type { EntryCursor } from './entry-cursor.ts';

type Step<T> = IteratorResult<T, void>;

const END = { done: true, value: undefined } as const;

export class EntryIterator<T> implements AsyncGenerator<T, void, void> {
  readonly #cursor: EntryCursor<T>;
  /** The number of calls that are running or queued. */
  #pending = 0;
  /** The most recent of those calls. */
  #last: Promise<unknown> | undefined;

  constructor(cursor: EntryCursor<T>) {
    this.#cursor = cursor;
  }

  /** The tag of a native iterator, which keeps Vue from wrapping this one; see handle.ts. */
  get [Symbol.toStringTag](): string {
    return 'AsyncGenerator';
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  next(): Promise<Step<T>> {
    if (this.#pending > 0 || !this.#cursor.hasEntry) return this.#enqueue(() => this.#advance());
    try {
      return Promise.resolve({ done: false, value: this.#cursor.take() });
    } catch (error) {
      return this.throw(error);
    }
  }

  return(): Promise<Step<T>> {
    return this.#enqueue(() => this.#end());
  }

  throw(error: unknown): Promise<Step<T>> {
    return this.#enqueue(async () => {
      await this.#end();
      throw error;
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.return();
  }

  /** Runs `call` after the pending calls. It must decrement `#pending` when it is done. */
  #enqueue(call: () => Promise<Step<T>>): Promise<Step<T>> {
    const previous = this.#pending++ > 0 ? this.#last : undefined;
    const done = previous === undefined ? call() : previous.then(call, call);
    this.#last = done;
    return done;
  }

  async #advance(): Promise<Step<T>> {
    try {
      return (await this.#cursor.fill()) ? { done: false, value: this.#cursor.take() } : END;
    } catch (error) {
      await this.#cursor.close();
      throw error;
    } finally {
      this.#pending--;
    }
  }

  async #end(): Promise<Step<T>> {
    try {
      await this.#cursor.close();
      return END;
    } finally {
      this.#pending--;
    }
  }
}
