// A string-based wrapper of the engine's hash table, which the exercises pass to the reader's code.

import { HashTable, text, utf8 } from '../../../../kit/engine.ts';
import { shown } from '../../../../tools/runner/shown.ts';

export class TextTable {
  readonly #table = new HashTable();

  get count(): number {
    return this.#table.count;
  }

  put(key: unknown, value: unknown): void {
    this.#table.put(utf8(wanted('key', key)), utf8(wanted('value', value)));
  }

  get(key: unknown): string | undefined {
    const value = this.#table.get(utf8(wanted('key', key)));
    return value && text(value);
  }

  delete(key: unknown): boolean {
    return this.#table.delete(utf8(wanted('key', key)));
  }

  /** Returns all entries in bucket order. */
  entries(): [key: string, value: string][] {
    return Array.from(this.#table.entries(), ({ key, value }) => [text(key), text(value)]);
  }
}

function wanted(what: string, given: unknown): string {
  if (typeof given === 'string') return given;
  throw new TypeError(`the ${what} must be a string, but got ${shown(given)}`);
}
