// The result of `scan`: [key, value] pairs that are fetched page by page.
//
//     PageSource ──> pages of views ──> EntryCursor ──> all(), pages() or the async iterator
//
// A store in this thread supplies views of its own memory. Any other backend sends encoded pages,
// and a transaction adds its own writes to either kind (transaction-scan.ts).
//
// A scan sees one consistent snapshot. The backend keeps it open between pages and closes it when
// the loop finishes, exits early or is aborted.

import { FerrisError } from '../base/errors.ts';
import { ignoring, type KnownOptions } from '../base/options.ts';
import { walkBatch } from '../lsm/batch.ts';
import type { ScanRange } from '../lsm/scan.ts';
import type { KeyAndValue } from '../txn/own-scan.ts';
import { checkSignal } from './arguments.ts';
import type { Backend, PageSource, ScanId, SnapshotId } from './backend.ts';
import { ASYNC_DISPOSE } from './dispose.ts';
import type {
  BytesLike,
  Encoded,
  Encoding,
  EncodingPair,
  KeyEncoding,
  ValueEncoding,
  ValueOptions,
} from './encoding.ts';
import { Handle } from './handle.ts';
import { KEY_RANGE, type KeyRange } from './operations.ts';

/** A range of keys of type `Key`, with an order and a limit. */
export interface OrderedRange<Key = BytesLike> extends KeyRange<Key> {
  /** Returns entries in descending key order. Default false. */
  readonly reverse?: boolean | undefined;
  /** The maximum number of entries to return. Default: no limit. */
  readonly limit?: number | undefined;
}

const ORDERED_RANGE: KnownOptions<OrderedRange> = {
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
  ...ignoring('sync'),
};

/** Converts scan options to a range with byte bounds. @throws FERRIS_INVALID_ARGUMENT */
export function rangeOf(options: OrderedRange<unknown>, encodings: EncodingPair): ScanRange {
  const { reverse, limit } = options;
  const { gte, gt, lte, lt } = encodings.encodeRange(options);
  return { gte, gt, lte, lt, reverse, limit };
}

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

type Step<T> = IteratorResult<T, void>;

const END = { done: true, value: undefined } as const;

/**
 * The async iterator of a scan. An async generator would be shorter, but it awaits three promises
 * per entry, which takes longer than reading the entry. As in a generator, calls made while a page
 * is being fetched are queued and run in order.
 */
class EntryIterator<T> implements AsyncGenerator<T, void, void> {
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

  async [ASYNC_DISPOSE](): Promise<void> {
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

/** A position in the pages. It decodes an entry only when it is taken, as many scans stop early. */
class EntryCursor<T> {
  readonly #source: PageSource;
  readonly #encodings: EncodingPair;
  readonly #signal: AbortSignal | undefined;
  #page: readonly KeyAndValue[] = [];
  #at = 0;
  #isClosed = false;
  #closing: Promise<void> | undefined;

  constructor(source: PageSource, encodings: EncodingPair, signal: AbortSignal | undefined) {
    this.#source = source;
    this.#encodings = encodings;
    this.#signal = signal;
  }

  /** Whether the current page has another entry to `take`. */
  get hasEntry(): boolean {
    return this.#at < this.#page.length;
  }

  /**
   * Fetches pages until there is an entry to take. At the end of the range, it closes the cursor
   * and returns false. The caller must close the cursor if this throws.
   */
  async fill(): Promise<boolean> {
    if (this.#isClosed) return false;
    this.#signal?.throwIfAborted();
    while (!this.hasEntry) {
      if (!this.#source.hasMore) {
        const closing = this.close(true);
        if (closing !== undefined) await closing;
        return false;
      }
      this.#signal?.removeEventListener('abort', this.#onAbort);
      this.#page = await this.#source.next();
      this.#at = 0;
      this.#signal?.throwIfAborted();
      if (this.#source.hasMore) this.#signal?.addEventListener('abort', this.#onAbort);
    }
    return true;
  }

  /** Consumes and decodes the next entry. The caller must close the cursor if this throws. */
  take(): T {
    const entry = this.#consume();
    return this.#encodings.decodeEntry(entry[0], entry[1]) as T;
  }

  /** Consumes the rest of the current page without decoding it. */
  skipPage(): void {
    while (this.hasEntry) this.#consume();
  }

  /** Ends the scan. Calling it again has no effect. */
  close(isExhausted = false): Promise<void> | undefined {
    if (this.#isClosed) return undefined;
    this.#isClosed = true;
    this.#page = [];
    this.#signal?.removeEventListener('abort', this.#onAbort);
    return this.#closing ?? this.#source.close(isExhausted);
  }

  /** Releases the source between two pages, because the caller may never ask for another entry. */
  readonly #onAbort = (): void => {
    this.#closing = Promise.resolve(this.#source.close(false)).catch(() => {});
  };

  #consume(): KeyAndValue {
    const entry = this.#page[this.#at] as KeyAndValue;
    this.#signal?.throwIfAborted();
    this.#source.onEntry?.(entry[0]);
    this.#at++;
    return entry;
  }
}

/** Starts a scan of a backend. Nothing is read until the first page is requested. */
export function openPages(
  backend: Backend,
  range: ScanRange,
  snapshot: SnapshotId | undefined,
): PageSource {
  return backend.direct?.scanPages(range, snapshot) ?? new RemotePages(backend, range, snapshot);
}

class RemotePages implements PageSource {
  hasMore = true;
  readonly #backend: Backend;
  readonly #range: ScanRange;
  readonly #snapshot: SnapshotId | undefined;
  #scan: ScanId | undefined;

  constructor(backend: Backend, range: ScanRange, snapshot: SnapshotId | undefined) {
    this.#backend = backend;
    this.#range = range;
    this.#snapshot = snapshot;
  }

  async next(): Promise<KeyAndValue[]> {
    const { entries, scan } = await (this.#scan === undefined
      ? this.#backend.openScan(this.#range, this.#snapshot)
      : this.#backend.nextPage(this.#scan));
    this.#scan = scan;
    this.hasMore = scan !== undefined;
    const page: KeyAndValue[] = [];
    const { buffer, byteOffset } = entries;
    // The constructor is faster than `subarray`, which looks up the class and the buffer each time.
    const view = (at: number, end: number) => new Uint8Array(buffer, byteOffset + at, end - at);
    walkBatch(entries, (_kind, keyAt, keyEnd, valueAt, valueEnd) => {
      page.push([view(keyAt, keyEnd), view(valueAt, valueEnd)]);
    });
    return page;
  }

  close(): Promise<void> | undefined {
    return this.#scan === undefined ? undefined : this.#backend.closeScan(this.#scan);
  }
}
