// Write batches: groups of entries that are applied atomically.
//
// An encoded batch is both the payload of a log record and the message that a page sends to its
// worker, so it is encoded only once on its way to disk:
//
//    0          8       12
//    +----------+-------+-------+-------+-----
//    | sequence | count | entry | entry | ...
//    +----------+-------+-------+-------+-----
//
//    entry:  kind u8 | key length varint | key | value length varint | value
//            (a delete ends after its key)
//
// The meaning of the key and value depends on the kind; see docs/decisions/0007.
//
// The header holds the sequence number of the first entry, and entry i has sequence + i. The client
// writes 0 there, and the store fills in the number just before logging the batch.
//
// Every write passes through this code, so it creates no object per entry. Callers that copy the
// bytes anyway receive offsets (`walkBatch`), and other callers receive views (`readBatch`).

import { compareBytes, EMPTY_BYTES } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
import { layout, u32, u64 } from '../base/layout.ts';
import { putU32, putU64, u32At } from '../base/little-endian.ts';
import { readVarint, VARINT_BYTES_MAX, varintSize, writeVarint } from '../base/varint.ts';
import {
  type EntryKind,
  KEY_BYTES_MAX,
  KIND_DELETE,
  KIND_DELETE_RANGE,
  KIND_EXPIRING,
  KIND_MERGE,
  KIND_PUT,
  VALUE_BYTES_MAX,
} from './entry.ts';
import { checkExpiresMs, EXPIRY_BYTES, expiresMsOf, writeExpiry } from './expiry.ts';
import { operatorId, type StoredOperator } from './operators.ts';

export const BatchHeader = layout('batch header', {
  sequence: u64('sequence number of the first entry', 'sequence'),
  count: u32('number of entries', 'length'),
});

const SEQUENCE_AT = BatchHeader.at.sequence;
const COUNT_AT = BatchHeader.at.count;
const ENTRIES_AT = BatchHeader.size;

/** Maximum size of a batch in bytes. A batch must fit in one log record. */
export const BATCH_BYTES_MAX = 64 << 20;

/** Small batches are carved out of a shared slab, which is much cheaper than a buffer for each. */
const SLAB_BYTES = 1 << 15;
const SLAB_SHARE_BYTES_MAX = 1 << 10;
let slab = new ArrayBuffer(0);
let slabUsedBytes = 0;

function newMemory(bytes: number): Uint8Array<ArrayBuffer> {
  if (bytes > SLAB_SHARE_BYTES_MAX) return new Uint8Array(bytes);
  if (slabUsedBytes + bytes > slab.byteLength) {
    slab = new ArrayBuffer(SLAB_BYTES);
    slabUsedBytes = 0;
  }
  slabUsedBytes += bytes;
  return new Uint8Array(slab, slabUsedBytes - bytes, bytes);
}

/** Allocation dominates the cost, so a batch quadruples below this size and doubles above it. */
const GROW_SLOWER_BYTES = 1 << 16;

/** Builds an encoded batch. Call `clear` to reuse it. */
export class Batch {
  #bytes: Uint8Array<ArrayBuffer>;
  readonly #valueBytesMax: number;
  #size = ENTRIES_AT;
  #count = 0;

  /** @param valueBytesMax raised for scan pages, where merged values can exceed the put limit */
  constructor(capacityBytes = 256, valueBytesMax = VALUE_BYTES_MAX) {
    this.#valueBytesMax = valueBytesMax;
    this.#bytes = newMemory(Math.max(capacityBytes, ENTRIES_AT));
  }

  /** Number of entries. */
  get count(): number {
    return this.#count;
  }

  /** Size of `bytes`. */
  get size(): number {
    return this.#size;
  }

  /** @throws FERRIS_TOO_LARGE if the key, the value or the batch exceeds its limit */
  put(key: Uint8Array, value: Uint8Array): this {
    this.#start(KIND_PUT, key, 0, value);
    this.#copy(value);
    return this;
  }

  /**
   * Adds a put that expires at `expiresMs`, in milliseconds on the store's clock.
   * @throws FERRIS_TOO_LARGE; FERRIS_INVALID_ARGUMENT unless `expiresMs` is a non-negative integer
   */
  putExpiring(key: Uint8Array, value: Uint8Array, expiresMs: number): this {
    checkExpiresMs(expiresMs);
    this.#start(KIND_EXPIRING, key, EXPIRY_BYTES, value);
    writeExpiry(this.#bytes, this.#size, expiresMs);
    this.#size += EXPIRY_BYTES;
    this.#copy(value);
    return this;
  }

  /**
   * Adds a merge, which is applied to the existing value when the key is read (see operators.ts).
   * @throws FERRIS_TOO_LARGE; FERRIS_INVALID_ARGUMENT if the operator is unknown
   */
  merge(key: Uint8Array, operator: StoredOperator, operand: Uint8Array): this {
    const id = operatorId(operator);
    this.#start(KIND_MERGE, key, 1, operand);
    this.#bytes[this.#size++] = id;
    this.#copy(operand);
    return this;
  }

  /** Adds a put or a merge whose value is already in its stored form. @throws FERRIS_TOO_LARGE */
  addStored(kind: EntryKind, key: Uint8Array, stored: Uint8Array): this {
    this.#start(kind, key, 0, stored);
    this.#copy(stored);
    return this;
  }

  /** @throws FERRIS_TOO_LARGE if the key or the batch exceeds its limit */
  delete(key: Uint8Array): this {
    this.#start(KIND_DELETE, key, 0, undefined);
    return this;
  }

  /**
   * Deletes the keys from `start` (inclusive) to `end` (exclusive). An empty range is ignored.
   * @throws FERRIS_INVALID_ARGUMENT if `end` is before `start`; FERRIS_TOO_LARGE
   */
  deleteRange(start: Uint8Array, end: Uint8Array): this {
    const order = compareBytes(start, end);
    if (order > 0) throw new FerrisError('FERRIS_INVALID_ARGUMENT', INVERTED_RANGE);
    if (end.length > KEY_BYTES_MAX) throw tooLarge('key', end.length, KEY_BYTES_MAX);
    if (order === 0) return this;
    this.#start(KIND_DELETE_RANGE, start, 0, end);
    this.#copy(end);
    return this;
  }

  /** Removes the entries added since the batch had this `size` and `count`. */
  truncate(size: number, count: number): void {
    this.#size = size;
    this.#count = count;
  }

  /** Removes all entries and keeps the buffer. */
  clear(): void {
    this.#size = ENTRIES_AT;
    this.#count = 0;
  }

  /** The encoded batch. The view is valid until the batch is next modified. */
  get bytes(): Uint8Array<ArrayBuffer> {
    putU64(this.#bytes, SEQUENCE_AT, 0);
    putU32(this.#bytes, COUNT_AT, this.#count);
    return this.#bytes.subarray(0, this.#size);
  }

  /**
   * Writes an entry's kind, key and value length. The caller then writes the value: `headBytes`
   * bytes followed by `rest`.
   */
  #start(kind: EntryKind, key: Uint8Array, headBytes: number, rest: Uint8Array | undefined): void {
    if (key.length > KEY_BYTES_MAX) throw tooLarge('key', key.length, KEY_BYTES_MAX);
    const valueBytes = rest === undefined ? 0 : headBytes + rest.length;
    if (valueBytes > this.#valueBytesMax) throw tooLarge('value', valueBytes, this.#valueBytesMax);
    const needed = this.#size + 1 + 2 * VARINT_BYTES_MAX + key.length + valueBytes;
    if (needed > this.#bytes.length) this.#grow(needed);
    this.#bytes[this.#size] = kind;
    this.#size = writeVarint(this.#bytes, this.#size + 1, key.length);
    this.#copy(key);
    this.#count++;
    if (rest !== undefined) this.#size = writeVarint(this.#bytes, this.#size, valueBytes);
  }

  #copy(from: Uint8Array): void {
    if (from.length === 0) return; // `set` would throw for a detached buffer
    this.#bytes.set(from, this.#size);
    this.#size += from.length;
  }

  #grow(needed: number): void {
    if (needed > BATCH_BYTES_MAX) throw tooLarge('batch', needed, BATCH_BYTES_MAX);
    const { length } = this.#bytes;
    const faster = length < GROW_SLOWER_BYTES ? length * 4 : length * 2;
    const grown = new Uint8Array(Math.max(needed, faster));
    grown.set(this.#bytes.subarray(0, this.#size));
    this.#bytes = grown;
  }
}

/** Writes a sequence number into an encoded batch in place, and returns its entry count. */
export function stampBatch(bytes: Uint8Array, sequence: number): number {
  putU64(bytes, SEQUENCE_AT, sequence);
  return u32At(bytes, COUNT_AT);
}

/** Returns the number of entries in an encoded batch. */
export function entryCountOf(bytes: Uint8Array): number {
  return u32At(bytes, COUNT_AT);
}

/** Receives the offsets of each entry's key and value. A delete has an empty value. */
type EntryOffsetsVisitor = (
  kind: EntryKind,
  keyAt: number,
  keyEnd: number,
  valueAt: number,
  valueEnd: number,
  sequence: number,
) => void;

/** Receives each entry's key and value as views into the batch. */
export type BatchVisitor = (
  kind: EntryKind,
  key: Uint8Array,
  value: Uint8Array,
  sequence: number,
) => void;

/** The fields of a batch header. */
export interface BatchInfo {
  readonly sequence: number;
  readonly count: number;
}

/**
 * Visits every entry in order. Entries before a corrupt one are visited before the error is thrown,
 * so call `checkBatch` first if a partial batch must not be applied.
 * @throws FERRIS_CORRUPTION if the batch is malformed
 */
export function readBatch(bytes: Uint8Array, visit: BatchVisitor): BatchInfo {
  return walkBatch(bytes, (kind, keyAt, keyEnd, valueAt, valueEnd, sequence) => {
    const value = valueAt === valueEnd ? EMPTY_BYTES : bytes.subarray(valueAt, valueEnd);
    visit(kind, bytes.subarray(keyAt, keyEnd), value, sequence);
  });
}

/** Validates a batch without visiting its entries. @throws FERRIS_CORRUPTION if it is malformed */
export function checkBatch(bytes: Uint8Array): BatchInfo {
  return walkBatch(bytes, undefined);
}

/** Like `readBatch`, but passes offsets instead of views. */
export function walkBatch(bytes: Uint8Array, visit: EntryOffsetsVisitor | undefined): BatchInfo {
  if (bytes.length < ENTRIES_AT) throw corrupt('has a truncated header', 0);
  const sequence = sequenceAt(bytes);
  const count = u32At(bytes, COUNT_AT);
  const end = walkEntries(bytes, ENTRIES_AT, count, sequence, visit);
  if (end !== bytes.length) throw corrupt('has trailing bytes after its last entry', end);
  return { sequence, count };
}

/** Visits `count` entries from offset `at`, numbered from `sequence`. Returns their end offset. */
export function walkEntries(
  bytes: Uint8Array,
  at: number,
  count: number,
  sequence: number,
  visit: EntryOffsetsVisitor | undefined,
): number {
  let next = at;
  for (let i = 0; i < count; i++) {
    const kind = kindAt(bytes, next);
    const keyEnd = endOf(bytes, next + 1, KEY_BYTES_MAX);
    const keyAt = keyEnd - readVarint(bytes, next + 1);
    let valueAt = keyEnd;
    let valueEnd = keyEnd;
    if (kind !== KIND_DELETE) {
      valueEnd = endOf(bytes, keyEnd, BATCH_BYTES_MAX);
      valueAt = valueEnd - readVarint(bytes, keyEnd);
      if (kind !== KIND_PUT) checkValue(bytes, kind, keyAt, keyEnd, valueAt, valueEnd);
    }
    visit?.(kind, keyAt, keyEnd, valueAt, valueEnd, sequence + i);
    next = valueEnd;
  }
  return next;
}

/** Validates a value for its kind. Merge operator IDs are checked later, when they are applied. */
function checkValue(
  bytes: Uint8Array,
  kind: EntryKind,
  keyAt: number,
  keyEnd: number,
  valueAt: number,
  valueEnd: number,
): void {
  if (kind === KIND_MERGE && valueAt === valueEnd)
    throw corrupt('has a merge with no operator', valueAt);
  if (kind === KIND_EXPIRING) expiresMsOf(bytes.subarray(valueAt, valueEnd));
  if (kind !== KIND_DELETE_RANGE) return;
  const start = bytes.subarray(keyAt, keyEnd);
  const end = bytes.subarray(valueAt, valueEnd);
  if (end.length > KEY_BYTES_MAX || compareBytes(start, end) >= 0)
    throw corrupt('has a range delete that ends before it begins', keyAt);
}

function kindAt(bytes: Uint8Array, at: number): EntryKind {
  const kind = bytes[at] as number;
  if (kind <= KIND_DELETE_RANGE) return kind as EntryKind;
  throw corrupt('has an entry of an unknown kind', at);
}

/** Returns the end offset of the length-prefixed field at `at`. */
function endOf(bytes: Uint8Array, at: number, max: number): number {
  const length = readVarint(bytes, at);
  const end = at + varintSize(length) + length;
  if (length > max || end > bytes.length) throw corrupt('has an entry with an invalid length', at);
  return end;
}

/** Returns the sequence number of a batch's first entry. */
export function sequenceAt(bytes: Uint8Array): number {
  const sequence = u32At(bytes, SEQUENCE_AT + 4) * 0x100000000 + u32At(bytes, SEQUENCE_AT);
  if (sequence <= Number.MAX_SAFE_INTEGER) return sequence;
  throw corrupt('has a sequence number over 2^53 - 1', SEQUENCE_AT);
}

const INVERTED_RANGE = 'the range to delete ends before it begins; pass the lower key first';

function tooLarge(what: string, size: number, max: number): FerrisError {
  return new FerrisError(
    'FERRIS_TOO_LARGE',
    `a ${what} of ${size} bytes exceeds the limit of ${max}; split it`,
  );
}

function corrupt(what: string, offsetBytes: number): FerrisError {
  return new FerrisError('FERRIS_CORRUPTION', `a batch ${what}`, { offsetBytes });
}
