// The result of `scan`: [key, value] pairs that are fetched page by page.
//
// A scan sees one consistent snapshot. The backend keeps it open between pages and closes it when
// the loop finishes, exits early or is aborted.

import { FerrisError } from '../base/errors.ts';
import type { ScanRange } from '../lsm/scan.ts';
import {
  type Backend,
  isInThisThread,
  type PageRange,
  type ScanId,
  type SnapshotId,
} from './backend.ts';
import type {
  BytesLike,
  Encoded,
  Encoding,
  KeyEncoding,
  ValueEncoding,
  ValueOptions,
} from './encoding.ts';
import type { EncodingPair } from './encoding-pair.ts';
import { EntryCursor, type PageSource } from './entry-cursor.ts';
import { EntryIterator } from './entry-iterator.ts';
import { Handle } from './handle.ts';
import type { KnownOptions } from './known-options.ts';
import { KEY_RANGE, type KeyRange } from './operations.ts';

/** A range of keys of type `Key`, with an order and a limit. */
export interface OrderedRange<Key = BytesLike> extends KeyRange<Key> {
  /** Returns entries in descending key order. Default false. */
  readonly reverse?: boolean | undefined;
  /** The maximum number of entries to return. Default: no limit. */
  readonly limit?: number | undefined;
}

export const ORDERED_RANGE: KnownOptions<OrderedRange> = {
  ...KEY_RANGE,
  reverse: true,
  limit: true,
};

/** The range, order and encoding of a scan. */
export interface ScanOptions<E extends Encoding = 'bytes', Key = BytesLike>
  extends OrderedRange<Key> {
  /** The encoding of the returned keys and values. It does not apply to the bounds. */
  readonly encoding?: E | undefined;
  /** Cancels the scan when aborted. The loop then throws the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}

/** Overrides the key and value encodings for one scan. */
export interface ScanEncodings<K extends KeyEncoding, V extends ValueEncoding>
  extends ValueOptions<V> {
  /** The encoding of the bounds and the returned keys. Default: the database's. */
  readonly keyEncoding?: K | undefined;
}

/** The options of a scan in any encoding. */
export type AnyScanOptions = ScanOptions<Encoding, unknown> &
  ScanEncodings<KeyEncoding, ValueEncoding>;

export const SCAN_ENCODINGS: KnownOptions<ScanEncodings<KeyEncoding, ValueEncoding>> = {
  keyEncoding: true,
  valueEncoding: true,
};

export const SCAN_OPTIONS: KnownOptions<AnyScanOptions> = {
  ...ORDERED_RANGE,
  encoding: true,
  ...SCAN_ENCODINGS,
  signal: true,
};

/** A key and its value, as a scan returns them. */
export type ScanEntry<K extends KeyEncoding, V extends ValueEncoding = K> = [
  key: Encoded<K>,
  value: Encoded<V>,
];

/** The entries of a range, which can be iterated or collected into an array. */
export interface Entries<K extends KeyEncoding, V extends ValueEncoding = K>
  extends AsyncIterable<ScanEntry<K, V>> {
  /** Collects all entries into an array. */
  all(): Promise<ScanEntry<K, V>[]>;
  /**
   * Yields the entries a page at a time, which avoids a promise per entry. Iterate each page before
   * requesting the next, which skips the rest of it. If a loop in a transaction exits early, the
   * entries that it has not reached do not count as read.
   * @example
   * for await (const page of db.scan({ prefix: 'order/' }).pages())
   *   for (const [key, value] of page) console.log(key, value);
   */
  pages(): AsyncIterable<Iterable<ScanEntry<K, V>>>;
}

export class EntryScan<K extends KeyEncoding, V extends ValueEncoding = K>
  extends Handle
  implements Entries<K, V>
{
  readonly #openSource: () => PageSource;
  readonly #encodings: EncodingPair;
  readonly #signal: AbortSignal | undefined;

  /** @param openSource called for each iteration, which reads the range from its start */
  constructor(
    openSource: () => PageSource,
    encodings: EncodingPair,
    signal: AbortSignal | undefined,
  ) {
    super();
    this.#openSource = openSource;
    this.#encodings = encodings;
    this.#signal = checkSignal(signal);
  }

  async all(): Promise<ScanEntry<K, V>[]> {
    const cursor = this.self().#openCursor();
    const entries: ScanEntry<K, V>[] = [];
    try {
      while (await cursor.fill()) while (cursor.hasEntry) entries.push(cursor.take());
    } catch (error) {
      await cursor.close();
      throw error;
    }
    return entries;
  }

  async *pages(): AsyncIterable<Iterable<ScanEntry<K, V>>> {
    const cursor = this.self().#openCursor();
    let page: EntryPage<ScanEntry<K, V>> | undefined;
    try {
      while (await cursor.fill()) {
        page = new EntryPage(cursor);
        yield page;
        page.expire();
        cursor.skipPage();
      }
    } finally {
      page?.expire();
      await cursor.close();
    }
  }

  [Symbol.asyncIterator](): AsyncGenerator<ScanEntry<K, V>, void, void> {
    return new EntryIterator(this.self().#openCursor());
  }

  #openCursor(): EntryCursor<ScanEntry<K, V>> {
    return new EntryCursor(this.#openSource(), this.#encodings, this.#signal);
  }
}

/** Iterates over the cursor's current page. A second loop continues where the first one stopped. */
class EntryPage<T> implements IterableIterator<T> {
  #cursor: EntryCursor<T> | undefined;

  constructor(cursor: EntryCursor<T>) {
    this.#cursor = cursor;
  }

  [Symbol.iterator](): this {
    return this;
  }

  next(): IteratorResult<T, undefined> {
    const cursor = this.#cursor;
    if (cursor === undefined) {
      const message = 'the scan has moved past this page; copy it with [...page] to keep it';
      throw new FerrisError('FERRIS_CLOSED', message);
    }
    if (!cursor.hasEntry) return { done: true, value: undefined };
    return { done: false, value: cursor.take() };
  }

  expire(): void {
    this.#cursor = undefined;
  }
}

/** A loop without a limit often exits early, and another page is cheap without a round trip. */
const FIRST_PAGE_BYTES = 2 << 10;

/** The pages of a backend's scan. */
export class BackendPages implements PageSource {
  hasMore = true;
  readonly #backend: Backend;
  readonly #range: PageRange;
  readonly #snapshot: SnapshotId | undefined;
  #scan: ScanId | undefined;

  constructor(backend: Backend, range: PageRange, snapshot: SnapshotId | undefined) {
    this.#backend = backend;
    const startsSmall = range.limit === undefined && isInThisThread(backend);
    this.#range = startsSmall ? { ...range, firstPageBytes: FIRST_PAGE_BYTES } : range;
    this.#snapshot = snapshot;
  }

  async next(): Promise<Uint8Array> {
    const { entries, scan } = await (this.#scan === undefined
      ? this.#backend.openScan(this.#range, this.#snapshot)
      : this.#backend.nextPage(this.#scan));
    this.#scan = scan;
    this.hasMore = scan !== undefined;
    return entries;
  }

  close(): Promise<void> | undefined {
    return this.#scan === undefined ? undefined : this.#backend.closeScan(this.#scan);
  }
}

/** @throws FERRIS_INVALID_ARGUMENT for anything but an AbortSignal */
export function checkSignal(signal: AbortSignal | undefined): AbortSignal | undefined {
  if (signal === undefined || typeof signal?.throwIfAborted === 'function') return signal;
  const message = 'signal must be an AbortSignal';
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

/** Converts scan options to a range with byte bounds. @throws FERRIS_INVALID_ARGUMENT */
export function rangeOf(options: OrderedRange<unknown>, encodings: EncodingPair): ScanRange {
  const { reverse, limit } = options;
  const { gte, gt, lte, lt } = encodings.encodeRange(options);
  return { gte, gt, lte, lt, reverse, limit };
}
