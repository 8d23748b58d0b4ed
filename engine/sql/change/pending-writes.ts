// The writes of one statement. A statement buffers its writes here and hands them over only after
// every check has passed. That makes the statement atomic, and it keeps a scan from finding the
// rows that the statement itself has written.
//
// Constraint checks do have to see those rows, so point reads go through the buffer. `prefetch`
// loads the keys of many checks in one round trip, and the checks then run one row at a time.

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

/** Returns a string that identifies `key` in a `Map`. */
export function keyId(key: Uint8Array): string {
  // V8 spreads a plain array much faster than a typed one.
  const codes: number[] = new Array(key.length);
  for (let i = 0; i < key.length; i++) codes[i] = key[i] as number;
  return String.fromCharCode.apply(null, codes);
}

export class PendingWrites {
  readonly #limits: SqlLimits;
  readonly #remedy: string;
  /** The current value of each key that was read or written, or null if the key is absent. */
  readonly #known = new Map<string, Uint8Array | null>();
  readonly #writes: SqlWrite[] = [];
  /** The estimated heap size of the keys that have been read. */
  readKeyBytes = 0;
  #sizeBytes = 0;
  #lastKey: Uint8Array | undefined;
  #lastId = '';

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
    const ids: string[] = [];
    const unknown: Uint8Array[] = [];
    for (const key of keys) {
      const id = keyId(key);
      if (this.#known.has(id)) continue;
      this.#known.set(id, null);
      this.readKeyBytes += hashEntryBytes(id);
      ids.push(id);
      unknown.push(key);
    }
    const values = yield* getKeys(source, unknown);
    const found = values.map((value) => value ?? null);
    for (let i = 0; i < found.length; i++) this.#known.set(ids[i] as string, found[i] ?? null);
    return found.length > 0 ? rowBytes(ids) + rowBytes(found) : 0;
  }

  /** Saves the read of a key that a scan has shown to be absent, and that has not been written. */
  assumeAbsent(key: Uint8Array): void {
    this.#known.set(this.#idOf(key), null);
  }

  /** Reports whether `key` has been read or written, so that `get` needs no request. */
  knows(key: Uint8Array): boolean {
    return this.#known.has(this.#idOf(key));
  }

  /** Returns the value that `key` has after the writes so far. */
  *get(source: Source, key: Uint8Array): Steps<Uint8Array | undefined> {
    const id = this.#idOf(key);
    const known = this.#known.get(id);
    if (known !== undefined) return known ?? undefined;
    const value = ((yield { kind: 'get', source, keys: [key] }) as StoredValues)[0];
    this.#known.set(id, value ?? null);
    this.readKeyBytes += hashEntryBytes(id);
    return value;
  }

  put(source: Source, key: Uint8Array, value: Uint8Array): void {
    this.add({ kind: 'put', source, key, value });
    this.#known.set(this.#idOf(key), value);
  }

  delete(source: Source, key: Uint8Array): void {
    this.add({ kind: 'delete', source, key });
    this.#known.set(this.#idOf(key), null);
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

  /** A key is usually written right after it is checked, so the last ID is kept. */
  #idOf(key: Uint8Array): string {
    if (key !== this.#lastKey) this.#lastId = keyId(key);
    this.#lastKey = key;
    return this.#lastId;
  }
}
