// The writes of one statement. A statement buffers its writes here and hands them over only after
// every check has passed. That makes the statement atomic, and it keeps a scan from finding the
// rows that the statement itself has written.
//
// Constraint checks do have to see those rows, so point reads go through the buffer. `prefetch`
// loads the keys of many checks in one round trip, and the checks then run one row at a time.

import { equalBytes } from '../../base/bytes.ts';
import { SqlError } from '../errors.ts';
import type { SqlLimits } from '../limits.ts';
import { hashEntryBytes, rowBytes } from '../query/execution.ts';
import {
  getKeys,
  type Source,
  type SqlWrite,
  type Steps,
  type StoredValues,
  write,
} from '../requests.ts';

/** Added to the size of each write, so that the limit also bounds the number of small writes. */
export const WRITE_OVERHEAD_BYTES = 16;

/** The heap size of a `keyId` and a reference to it, without its characters. */
const ID_OVERHEAD_BYTES = 32;

/** Returns a string that identifies `key` in a `Map`. */
export function keyId(key: Uint8Array): string {
  return Reflect.apply(String.fromCharCode, undefined, key);
}

/** Most statements use few keys, and comparing those is faster than computing a `keyId`. */
const COMPARED_KEYS_MAX = 4;

/** Gives consecutive numbers to distinct keys. */
class KeyNumbers {
  readonly #first: Uint8Array[] = [];
  #others: Map<string, number> | undefined;
  /** A key is usually written right after it is checked, so the last result is kept. */
  #lastKey: Uint8Array | undefined;
  #last = 0;

  of(key: Uint8Array): number {
    if (key !== this.#lastKey) this.#last = this.#find(key);
    this.#lastKey = key;
    return this.#last;
  }

  #find(key: Uint8Array): number {
    const first = this.#first;
    for (let i = 0; i < first.length; i++) if (equalBytes(first[i] as Uint8Array, key)) return i;
    if (first.length < COMPARED_KEYS_MAX) return first.push(key) - 1;
    const others = (this.#others ??= new Map());
    const id = keyId(key);
    const number = others.get(id) ?? first.length + others.size;
    if (number === first.length + others.size) others.set(id, number);
    return number;
  }
}

export class PendingWrites {
  readonly #limits: SqlLimits;
  readonly #remedy: string;
  readonly #numbers = new KeyNumbers();
  /** The current value of each key that was read or written, by its number, or null if absent. */
  readonly #known: (Uint8Array | null | undefined)[] = [];
  readonly #writes: SqlWrite[] = [];
  /** The estimated heap size of the keys that have been read. */
  readKeyBytes = 0;
  #sizeBytes = 0;

  /** @param remedy what the user can do if the statement is too large */
  constructor(limits: SqlLimits, remedy: string) {
    this.#limits = limits;
    this.#remedy = remedy;
  }

  /** The writes so far, in order. */
  get writes(): readonly SqlWrite[] {
    return this.#writes;
  }

  /** Reads those of `keys` that are not known yet, in one round trip. Returns their heap size. */
  *prefetch(source: Source, keys: readonly Uint8Array[]): Steps<number> {
    const numbers: number[] = [];
    const unknown: Uint8Array[] = [];
    let idBytes = 0;
    for (const key of keys) {
      const number = this.#numbers.of(key);
      if (this.#known[number] !== undefined) continue;
      this.#known[number] = null;
      this.readKeyBytes += hashEntryBytes(key);
      idBytes += ID_OVERHEAD_BYTES + key.length;
      numbers.push(number);
      unknown.push(key);
    }
    if (unknown.length === 0) return 0;
    const found = (yield* getKeys(source, unknown)).map((value) => value ?? null);
    for (let i = 0; i < found.length; i++) this.#known[numbers[i] as number] = found[i];
    return idBytes + rowBytes(found);
  }

  /** Saves the read of a key that a scan has shown to be absent, and that has not been written. */
  assumeAbsent(key: Uint8Array): void {
    this.#known[this.#numbers.of(key)] = null;
  }

  /** Reports whether `key` has been read or written, so that `get` needs no request. */
  knows(key: Uint8Array): boolean {
    return this.#known[this.#numbers.of(key)] !== undefined;
  }

  /** Returns the value that `key` has after the writes so far. */
  *get(source: Source, key: Uint8Array): Steps<Uint8Array | undefined> {
    const number = this.#numbers.of(key);
    const known = this.#known[number];
    if (known !== undefined) return known ?? undefined;
    const value = ((yield { kind: 'get', source, keys: [key] }) as StoredValues)[0];
    this.#known[number] = value ?? null;
    this.readKeyBytes += hashEntryBytes(key);
    return value;
  }

  put(source: Source, key: Uint8Array, value: Uint8Array): void {
    this.add({ kind: 'put', source, key, value });
    this.#known[this.#numbers.of(key)] = value;
  }

  delete(source: Source, key: Uint8Array): void {
    this.add({ kind: 'delete', source, key });
    this.#known[this.#numbers.of(key)] = null;
  }

  /** Adds a write that `get` does not have to see. */
  add(write: SqlWrite): void {
    this.#writes.push(write);
    const key = write.kind === 'deleteRange' ? write.start : write.key;
    const valueBytes = write.kind === 'put' ? write.value.length : 0;
    this.#sizeBytes += WRITE_OVERHEAD_BYTES + key.length + valueBytes;
    this.checkRoom(0);
  }

  /** @throws FERRIS_TOO_LARGE if `bytes` more would exceed the limit */
  checkRoom(bytes: number): void {
    const { writeBytesMax } = this.#limits;
    if (this.#sizeBytes + bytes <= writeBytesMax) return;
    throw new SqlError(
      'FERRIS_TOO_LARGE',
      `the statement would write more than ${writeBytesMax} bytes, so it changed nothing; ` +
        `${this.#remedy}, or raise limits.writeBytesMax`,
    );
  }

  /** Hands the writes to the transaction. */
  flush(): Steps<void> {
    return write(this.#writes);
  }
}
