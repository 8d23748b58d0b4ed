// An in-memory hash table with separate chaining: the simplest key-value store.
//
//     key --murmur3--> 32 bits --the low bits--> bucket --walk the chain--> entry
//
//     bucket 00   [ann 10] -> [eve 50]         a chain: entries whose hashes end in 00
//     bucket 01
//     bucket 10   [bob 20]
//     bucket 11   [cy 30] -> [dee 40]
//
// A key's hash determines its bucket, so a lookup examines one bucket regardless of the table's
// size. Adjacent keys land in unrelated buckets, so the table cannot be scanned in key order.
// Memcached, Redis dictionaries and the JavaScript Map are all built on hash tables.
//
// 1. The number of buckets is a power of two, and the low bits of a hash select the bucket.
// 2. A chain holds each key once, in insertion order.
// 3. The table doubles when it would exceed `loadMax` entries per bucket. One more bit of each hash
//    then counts, so an entry in bucket b either stays or moves to b plus the old bucket count. A
//    put that grows the table moves every entry, but the amortized cost is less than two moves per
//    put.
// 4. Each entry caches its hash, so growing never rehashes a key, and most mismatches are detected
//    without comparing bytes.
// 5. The table never shrinks, and nothing is written to disk.
//
// The hash function is fixed, so that runs are reproducible. An attacker who chooses the keys can
// therefore force them all into one bucket. A server for untrusted clients would use a secret seed
// (SipHash: Aumasson and Bernstein, 2012).

import { copyOf, equalBytes } from '../../base/bytes.ts';
import { FerrisError } from '../../base/errors.ts';
import { Murmur3 } from '../../base/murmur3.ts';
import type { Trace } from '../../trace/events.ts';
import { announce } from '../../trace/systems.ts';

const BUCKETS = 8;
const BUCKETS_MAX = 1 << 30;

export interface HashTableOptions {
  /** The initial number of buckets, a power of two. Default 8. */
  readonly buckets?: number;
  /** The maximum load factor: average entries per bucket before the table grows. Default 1. */
  readonly loadMax?: number;
  readonly trace?: Trace | undefined;
}

/** An entry of the table. Its bytes belong to the table, so copy them before modifying them. */
export interface HashEntry {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  readonly hash: number;
}

/** A node in a bucket's chain. */
interface Link extends HashEntry {
  value: Uint8Array;
  next: Link | undefined;
}

/** The position of a key: its node, if any, and the previous node in the chain. */
interface Place {
  readonly hash: number;
  readonly bucket: number;
  readonly previous: Link | undefined;
  readonly link: Link | undefined;
}

const hasher = new Murmur3();

/** An unordered, in-memory map from byte keys to byte values. */
export class HashTable {
  readonly #loadMax: number;
  readonly #trace: Trace | undefined;
  readonly #buckets: (Link | undefined)[];
  #count = 0;
  /** Counts puts and deletes, so that an iteration can detect concurrent modification. */
  #changes = 0;

  /**
   * @throws FERRIS_INVALID_ARGUMENT unless `buckets` is a power of two and `loadMax` is positive
   */
  constructor({ buckets = BUCKETS, loadMax = 1, trace }: HashTableOptions = {}) {
    const fits = Number.isInteger(buckets) && buckets >= 1 && buckets <= BUCKETS_MAX;
    if (!fits || (buckets & (buckets - 1)) !== 0)
      throw invalid(`buckets must be a power of two, got ${buckets}`);
    if (!(loadMax > 0)) throw invalid(`loadMax must be positive, got ${loadMax}`);
    this.#buckets = new Array<Link | undefined>(buckets).fill(undefined);
    this.#loadMax = loadMax;
    this.#trace = trace;
    announce('hash table', this);
  }

  /** The number of keys. */
  get count(): number {
    return this.#count;
  }

  /** The current number of buckets. */
  get bucketCount(): number {
    return this.#buckets.length;
  }

  /** Stores copies of a key and value, growing the table first if necessary. */
  put(key: Uint8Array, value: Uint8Array): void {
    let place = this.#find(key);
    const isNew = place.link === undefined;
    if (isNew && this.#count + 1 > this.#buckets.length * this.#loadMax) {
      this.#grow();
      place = this.#find(key);
    }
    this.#set(place, copyOf(key), copyOf(value));
    this.#changes++;
    this.#trace?.({
      type: 'hash.put',
      bucket: place.bucket,
      key: copyOf(key),
      value: copyOf(value),
      isNew,
    });
  }

  /** Returns the value of a key. The caller must not modify it. */
  get(key: Uint8Array): Uint8Array | undefined {
    const { bucket, link } = this.#find(key);
    const value = link?.value;
    this.#trace?.({ type: 'hash.get', bucket, key: copyOf(key), value: value && copyOf(value) });
    return value;
  }

  /** Removes a key. Returns false if it did not exist. */
  delete(key: Uint8Array): boolean {
    const { bucket, previous, link } = this.#find(key);
    if (link !== undefined) {
      if (previous === undefined) this.#buckets[bucket] = link.next;
      else previous.next = link.next;
      this.#count--;
      this.#changes++;
    }
    const found = link !== undefined;
    this.#trace?.({ type: 'hash.delete', bucket, key: copyOf(key), found });
    return found;
  }

  /**
   * Yields all entries, bucket by bucket. The order is arbitrary, and changes when the table grows.
   * @throws FERRIS_INVALID_ARGUMENT if the table is modified during the iteration
   */
  *entries(): Generator<HashEntry, undefined> {
    const changes = this.#changes;
    for (let bucket = 0; bucket < this.#buckets.length; bucket++) {
      let link = this.#buckets[bucket];
      this.#trace?.({ type: 'hash.visit', bucket, entries: lengthOf(link) });
      for (; link !== undefined; link = link.next) {
        yield link;
        if (this.#changes !== changes)
          throw invalid('the table was modified during iteration; collect the entries first');
      }
    }
  }

  /** Returns the bucket that a key maps to at the current size. */
  bucketOf(key: Uint8Array): number {
    return bucketOf(hashOf(key), this.#buckets.length);
  }

  /** Hashes a key and searches the chain of its bucket. */
  #find(key: Uint8Array): Place {
    const hash = hashOf(key);
    const bucket = bucketOf(hash, this.#buckets.length);
    const trace = this.#trace;
    trace?.({ type: 'hash.pick', key: copyOf(key), hash, bucket, buckets: this.#buckets.length });
    let previous: Link | undefined;
    let link = this.#buckets[bucket];
    for (let position = 0; link !== undefined; position++) {
      const found = link.hash === hash && equalBytes(link.key, key);
      trace?.({ type: 'hash.probe', bucket, position, key: link.key.slice(), found });
      if (found) break;
      previous = link;
      link = link.next;
    }
    return { hash, bucket, previous, link };
  }

  #set({ hash, bucket, previous, link }: Place, key: Uint8Array, value: Uint8Array): void {
    if (link !== undefined) {
      link.value = value;
      return;
    }
    const added = { key, value, hash, next: undefined };
    if (previous === undefined) this.#buckets[bucket] = added;
    else previous.next = added;
    this.#count++;
  }

  /** Doubles the buckets and redistributes the entries, preserving their order in each chain. */
  #grow(): void {
    const buckets = this.#buckets;
    const from = buckets.length;
    if (from === BUCKETS_MAX) throw new FerrisError('FERRIS_TOO_LARGE', 'the table is full');
    this.#trace?.({ type: 'hash.grow', from, to: from * 2, entries: this.#count });
    for (let bucket = 0; bucket < from; bucket++) buckets.push(undefined);
    for (let bucket = 0; bucket < from; bucket++) this.#split(bucket, from);
  }

  /** Splits a bucket's chain by the newly significant bit of the hash. */
  #split(bucket: number, bit: number): void {
    const trace = this.#trace;
    const ends: [low?: Link, high?: Link] = [];
    let link = this.#buckets[bucket];
    this.#buckets[bucket] = undefined;
    while (link !== undefined) {
      const { key, next }: Link = link;
      const half = link.hash & bit ? 1 : 0;
      const to = half ? bucket + bit : bucket;
      const end: Link | undefined = ends[half];
      if (end === undefined) this.#buckets[to] = link;
      else end.next = link;
      ends[half] = link;
      link.next = undefined;
      trace?.({ type: 'hash.move', key: key.slice(), from: bucket, to });
      link = next;
    }
  }
}

function hashOf(key: Uint8Array): number {
  hasher.hash(key);
  return hasher.a;
}

function bucketOf(hash: number, buckets: number): number {
  return hash & (buckets - 1);
}

function lengthOf(link: Link | undefined): number {
  let length = 0;
  for (let at = link; at !== undefined; at = at.next) length++;
  return length;
}

function invalid(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
