// Runs one round of one microbenchmark: `node child.ts PART ROW` prints one number.

import { crc32 as zlibCrc32 } from 'node:zlib';
import sdsl from 'js-sdsl';
import btree from 'sorted-btree';
import { crc32 } from '../../engine/base/crc32.ts';
import { Random } from '../../engine/base/random.ts';
import { readVarint, VARINT_BYTES_MAX, writeVarint } from '../../engine/base/varint.ts';
import { KIND_PUT } from '../../engine/lsm/entry.ts';
import { Memtable } from '../../engine/lsm/memtable/memtable.ts';
import { Data, KEY_BYTES, VALUE_BYTES } from '../data.ts';
import { AFTER_DELETED, MEMTABLE, SCANS, TUPLES } from './parts.ts';

const BTree = (btree as unknown as { default: typeof btree }).default;

async function main(part: string, row: string): Promise<number> {
  // Imported lazily, because the other parts need no stores.
  if (part === AFTER_DELETED) return (await import('./deleted.ts')).scanAfterDeletedUs(row);
  if (part === SCANS) return (await import('./api.ts')).scanSpeed(row);
  if (part === TUPLES) return (await import('./api.ts')).tupleSpeed(row);
  if (part.startsWith('crc32')) return crcSpeed(row);
  if (part.startsWith('varints')) return varintSpeed(row);
  const count = Number(/\d+/.exec(part)?.[0]);
  insertSpeed(row, 20_000); // warms up the JIT compiler
  globalThis.gc?.();
  return insertSpeed(row, count);
}

const CRCS: Record<string, (bytes: Uint8Array) => number> = {
  'slicing by 16': (bytes) => crc32(bytes),
  'a byte at a time': byteAtATime,
  "Node's own, in C++": (bytes) => zlibCrc32(bytes),
};

function crcSpeed(row: string): number {
  const block = new Random(1).bytes(4096);
  const sum = CRCS[row] as (bytes: Uint8Array) => number;
  if (sum(block) !== zlibCrc32(block)) throw new Error('a wrong checksum');
  const blocks = 20_000;
  const round = () => {
    const startMs = performance.now();
    for (let i = 0; i < blocks; i++) sum(block);
    return (block.length * blocks) / 1000 / (performance.now() - startMs);
  };
  round();
  return round();
}

const table = Int32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ 0xedb88320 : crc >>> 1;
  return crc;
});

function byteAtATime(bytes: Uint8Array): number {
  let crc = -1;
  for (let i = 0; i < bytes.length; i++)
    crc = (crc >>> 8) ^ (table[(crc ^ (bytes[i] as number)) & 0xff] as number);
  return ~crc >>> 0;
}

function varintSpeed(row: string): number {
  const random = new Random(1);
  const count = 1_000_000;
  const numbers = Uint32Array.from({ length: count }, () => random.u32() >>> random.below(32));
  const bytes = new Uint8Array(count * VARINT_BYTES_MAX);
  const ends = new Uint32Array(count);
  const write = () => {
    for (let i = 0, at = 0; i < count; i++)
      ends[i] = at = writeVarint(bytes, at, numbers[i] as number);
  };
  const read = () => {
    for (let i = 0; i < count; i++) {
      const at = i === 0 ? 0 : (ends[i - 1] as number);
      if (readVarint(bytes, at) !== numbers[i]) throw new Error('a wrong number');
    }
  };
  write();
  const action = row === 'write' ? write : read;
  action();
  const startMs = performance.now();
  action();
  return count / 1000 / (performance.now() - startMs);
}

/** A sorted structure into which records are inserted one at a time. */
interface Sorted {
  insert(nth: number): void;
  readonly size: number;
}

function insertSpeed(row: string, count: number): number {
  const input = new Input(count);
  const sorted = (STRUCTURES[row] as (input: Input) => Sorted)(input);
  globalThis.gc?.();
  const startMs = performance.now();
  for (let i = 0; i < count; i++) sorted.insert(i);
  const ms = performance.now() - startMs;
  if (sorted.size !== count) throw new Error('keys were lost');
  return count / ms;
}

const RECORD_BYTES = KEY_BYTES + VALUE_BYTES;

/**
 * Input records as a store receives them: bytes that are valid only until the call returns. They
 * have random keys but are contiguous in arrival order, so that the benchmark measures the
 * structure rather than cache misses on a million small arrays.
 */
class Input {
  readonly bytes: Buffer<ArrayBuffer>;
  readonly count: number;

  constructor(count: number) {
    const data = new Data(count);
    this.count = count;
    this.bytes = Buffer.alloc(count * RECORD_BYTES);
    for (const [nth, index] of data.shuffled.entries()) {
      this.bytes.set(data.keys[index] as Uint8Array, nth * RECORD_BYTES);
      this.bytes.set(data.value(index), nth * RECORD_BYTES + KEY_BYTES);
    }
  }

  /** Returns the key as a Latin-1 string, using the fastest method that works for any length. */
  keyText(nth: number): string {
    const at = nth * RECORD_BYTES;
    return (this.bytes as unknown as Latin1).latin1Slice(at, at + KEY_BYTES);
  }
}

/** The internal method that `toString('latin1')` calls after checking its arguments. */
interface Latin1 {
  latin1Slice(start: number, end: number): string;
}

/** Value storage in fixed chunks, for structures that have no arena of their own. */
class ValueLog {
  #chunk = new Uint8Array(1 << 20);
  readonly #chunks = [this.#chunk];
  #used = 0;

  /** Copies the value of a record; returns its address. */
  add({ bytes }: Input, nth: number): number {
    const at = nth * RECORD_BYTES + KEY_BYTES;
    if (this.#used + VALUE_BYTES > this.#chunk.length) this.#begin();
    this.#chunk.set(bytes.subarray(at, at + VALUE_BYTES), this.#used);
    this.#used += VALUE_BYTES;
    return (this.#chunks.length << 20) + this.#used - VALUE_BYTES;
  }

  #begin(): void {
    this.#chunk = new Uint8Array(1 << 20);
    this.#chunks.push(this.#chunk);
    this.#used = 0;
  }
}

const compareStrings = (a: string, b: string) => (a < b ? -1 : a > b ? 1 : 0);

/** Keyed by the row names in parts.ts. */
const STRUCTURES: Record<string, (input: Input) => Sorted> = {
  [MEMTABLE]: memtable,
  'sorted-btree (copies key and value)': (input) => {
    const values = new ValueLog();
    const tree = new BTree<string, number>(undefined, compareStrings);
    return {
      insert: (nth) => void tree.set(input.keyText(nth), values.add(input, nth)),
      get size() {
        return tree.size;
      },
    };
  },
  'js-sdsl OrderedMap (copies key and value)': (input) => {
    const values = new ValueLog();
    const map = new sdsl.OrderedMap<string, number>([], compareStrings);
    return {
      insert: (nth) => void map.setElement(input.keyText(nth), values.add(input, nth)),
      get size() {
        return map.size();
      },
    };
  },
};

function memtable({ bytes }: Input): Sorted {
  const table = new Memtable({ number: 1 });
  return {
    insert: (nth) => {
      const at = nth * RECORD_BYTES;
      const valueAt = at + KEY_BYTES;
      table.insertFrom(bytes, KIND_PUT, at, valueAt, valueAt, at + RECORD_BYTES, nth + 1);
    },
    get size() {
      return table.count;
    },
  };
}

const [part = '', row = ''] = process.argv.slice(2);
console.log(await main(part, row));
