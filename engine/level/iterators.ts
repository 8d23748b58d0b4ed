// Level's entry, key and value iterators. abstract-level manages their state and decoding, and
// pages.ts reads the data. Its three iterator classes have no exported common base, so the shared
// code is in a helper class.
//
// Each constructor creates its helper before it calls `super`, which registers the iterator with
// the database. If creating the helper throws, the database has no half-built iterator to close.

import {
  AbstractIterator,
  type AbstractIteratorOptions,
  AbstractKeyIterator,
  type AbstractSnapshot,
  AbstractValueIterator,
} from 'abstract-level';
import type { Backend } from '../api/backend.ts';
import { withLevelErrors } from './errors.ts';
import { type Format, type Formatted, fromBytes, toKey } from './formats.ts';
import { Pages, type RangeOptions } from './pages.ts';
import { type PendingSnapshot, releaseSnapshot, snapshotOf, takeSnapshot } from './snapshots.ts';

/** Iterator options as abstract-level passes them to an implementation. */
export interface IteratorOptions extends RangeOptions {
  readonly keys?: boolean;
  readonly values?: boolean;
  readonly keyEncoding: Format;
  readonly valueEncoding: Format;
  readonly signal?: AbortSignal;
  readonly snapshot?: AbstractSnapshot;
}

type Item = Formatted | undefined;
type Pick<T> = (key: Uint8Array, value: Uint8Array) => T;

/** The number of items that `all` requests at a time. */
const ALL_ITEMS = 1000;

/** The implementation that the three iterators share. */
class RangeReader<T> {
  readonly #backend: Backend;
  readonly #pages: Pages<T>;
  /** The implicit snapshot, held until `close`. Undefined if the caller passed a snapshot. */
  readonly #ownSnapshot: PendingSnapshot | undefined;

  constructor(backend: Backend, options: IteratorOptions, keysOnly: boolean, pick: Pick<T>) {
    const given = snapshotOf(backend, options.snapshot);
    this.#ownSnapshot = given === undefined ? takeSnapshot(backend) : undefined;
    const snapshotId = (given ?? this.#ownSnapshot) as PendingSnapshot;
    const { signal } = options;
    this.#backend = backend;
    this.#pages = new Pages({ backend, snapshotId, keysOnly, signal, pick }, options);
  }

  async next(): Promise<T | undefined> {
    const pages = this.#pages;
    return pages.ready ? pages.shift() : withLevelErrors(() => pages.next());
  }

  take(count: number): Promise<T[]> {
    return withLevelErrors(() => this.#pages.take(count));
  }

  async all(): Promise<T[]> {
    const items = await this.take(ALL_ITEMS);
    for (let more = items; more.length > 0;) {
      more = await this.take(ALL_ITEMS);
      for (const item of more) items.push(item);
    }
    return items;
  }

  seek(target: Formatted): void {
    this.#pages.seek(toKey(target));
  }

  async close(): Promise<void> {
    await this.#pages.close();
    if (this.#ownSnapshot !== undefined) await releaseSnapshot(this.#backend, this.#ownSnapshot);
  }
}

/** The iterator that `db.iterator()` returns. */
export class FerrisIterator<TDatabase, K, V> extends AbstractIterator<TDatabase, K, V> {
  readonly #reader: RangeReader<[Item, Item]>;

  constructor(db: TDatabase, backend: Backend, options: IteratorOptions) {
    const { keys = true, values = true, keyEncoding, valueEncoding } = options;
    const reader = new RangeReader<[Item, Item]>(backend, options, !values, (key, value) => [
      keys ? fromBytes(key, keyEncoding) : undefined,
      values ? fromBytes(value, valueEncoding) : undefined,
    ]);
    super(db, options as AbstractIteratorOptions<K, V>);
    this.#reader = reader;
  }

  _next(): Promise<[Item, Item] | undefined> {
    return this.#reader.next();
  }

  _nextv(size: number): Promise<[Item, Item][]> {
    return this.#reader.take(size);
  }

  _all(): Promise<[Item, Item][]> {
    return this.#reader.all();
  }

  _seek(target: Formatted): void {
    this.#reader.seek(target);
  }

  _close(): Promise<void> {
    return this.#reader.close();
  }
}

/** The iterator that `db.keys()` returns. */
export class FerrisKeyIterator<TDatabase, K> extends AbstractKeyIterator<TDatabase, K> {
  readonly #reader: RangeReader<Formatted>;

  constructor(db: TDatabase, backend: Backend, options: IteratorOptions) {
    const { keyEncoding } = options;
    const reader = new RangeReader(backend, options, true, (key) => fromBytes(key, keyEncoding));
    super(db, options as AbstractIteratorOptions<K, unknown>);
    this.#reader = reader;
  }

  _next(): Promise<Item> {
    return this.#reader.next();
  }

  _nextv(size: number): Promise<Formatted[]> {
    return this.#reader.take(size);
  }

  _all(): Promise<Formatted[]> {
    return this.#reader.all();
  }

  _seek(target: Formatted): void {
    this.#reader.seek(target);
  }

  _close(): Promise<void> {
    return this.#reader.close();
  }
}

/** The iterator that `db.values()` returns. */
export class FerrisValueIterator<TDatabase, K, V> extends AbstractValueIterator<TDatabase, K, V> {
  readonly #reader: RangeReader<Formatted>;

  constructor(db: TDatabase, backend: Backend, options: IteratorOptions) {
    const { valueEncoding } = options;
    const pick = (_key: Uint8Array, value: Uint8Array) => fromBytes(value, valueEncoding);
    const reader = new RangeReader(backend, options, false, pick);
    super(db, options as AbstractIteratorOptions<K, V>);
    this.#reader = reader;
  }

  _next(): Promise<Item> {
    return this.#reader.next();
  }

  _nextv(size: number): Promise<Formatted[]> {
    return this.#reader.take(size);
  }

  _all(): Promise<Formatted[]> {
    return this.#reader.all();
  }

  _seek(target: Formatted): void {
    this.#reader.seek(target);
  }

  _close(): Promise<void> {
    return this.#reader.close();
  }
}
