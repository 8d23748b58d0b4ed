// Passes bytes to the engine the way Node programs do: as a Buffer, whose `slice` doesn't copy, in
// the middle of a larger allocation that the caller reuses as soon as the call returns.

import { utf8 } from '../../engine/base/bytes.ts';

const MEMORY_BYTES = 1 << 16;

/** The memory of a program that calls the engine. */
export class Lender {
  readonly #memory = Buffer.alloc(MEMORY_BYTES);
  #usedBytes = 0;

  /** A Buffer with these bytes, to be given to a call. */
  lend(given: Uint8Array | string): Buffer {
    const bytes = typeof given === 'string' ? utf8(given) : given;
    const start = this.#usedBytes + 1; // so that it never begins where its memory does
    this.#usedBytes = start + bytes.length;
    this.#memory.set(bytes, start);
    return this.#memory.subarray(start, this.#usedBytes);
  }

  /** The same object with every text and every Uint8Array in it lent, but for the fields in `except`. */
  lendAll<T extends object>(given: T, ...except: string[]): T {
    const lent = Object.entries(given).map(([name, value]) => {
      const isBytes = typeof value === 'string' || value instanceof Uint8Array;
      return [name, isBytes && !except.includes(name) ? this.lend(value) : value];
    });
    return Object.fromEntries(lent) as T;
  }

  /** What `call` answers, which may use what was lent until it returns, and must not change it. */
  during<T>(call: (lender: this) => T): T {
    const before = this.#usedBytes;
    const answer = call(this);
    const lent = this.#memory.subarray(before, this.#usedBytes);
    lent.fill(0xee);
    this.#usedBytes = before;
    return answer;
  }
}
