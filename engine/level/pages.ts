// Reads a range page by page, for iterators and `clear`.
//
//     range   |--------------------------------------------------|
//             |  returned  | items of this page |     the rest    |
//                          ^ next, take          ^ fetched on demand
//
// 1. All pages are read from one snapshot, so they are consistent with each other.
// 2. A page is decoded when it arrives. Bytes are returned as views into the page, which avoids a
//    copy, but retaining one view retains the whole page of about 64 KiB.
// 3. The first fetch reads only as many entries as requested, because callers often need only the
//    first entry after a key. Later fetches read whole pages and keep the backend's scan open, so a
//    caller that stops early must call `close`.
// 4. A failed fetch returns no entries and skips none. The next one restarts at the same position.

import type { Backend, ScanId, ScanPage } from '../api/backend.ts';
import { compareBytes, copyOf } from '../base/bytes.ts';
import { readBatch } from '../lsm/batch.ts';
import type { ScanRange } from '../lsm/scan.ts';
import { throwIfAborted } from './errors.ts';
import { type Formatted, ownKey } from './formats.ts';
import type { PendingSnapshot } from './snapshots.ts';

/** Range options as abstract-level passes them, with encoded bounds and -1 for no limit. */
export interface RangeOptions {
  readonly gte?: Formatted;
  readonly gt?: Formatted;
  readonly lte?: Formatted;
  readonly lt?: Formatted;
  readonly reverse: boolean;
  readonly limit: number;
}

/** The source of the pages and the conversion of their entries. */
export interface PageReading<T> {
  readonly backend: Backend;
  readonly snapshotId: PendingSnapshot;
  readonly keysOnly: boolean;
  readonly signal?: AbortSignal | undefined;
  /** Converts an entry to an item, which may retain the bytes. */
  readonly pick: (key: Uint8Array, value: Uint8Array) => T;
}

/** The number of entries that the first `next` fetches. */
const FIRST_ENTRIES = 8;

export class Pages<T> {
  readonly #reading: PageReading<T>;
  readonly #whole: ScanRange;
  /** The range that remains after the fetched items, or undefined at the end. */
  #rest: ScanRange | undefined;
  #items: T[] = [];
  #at = 0;
  #left: number;
  #first = true;
  /** The open scan, if any, which is positioned at the start of `#rest`. */
  #scan: ScanId | undefined;

  constructor(reading: PageReading<T>, options: RangeOptions) {
    this.#reading = reading;
    this.#whole = rangeOf(options);
    this.#rest = this.#whole;
    this.#left = options.limit < 0 ? Number.POSITIVE_INFINITY : options.limit;
  }

  /** True if `shift` has an item to return. */
  get ready(): boolean {
    return this.#at < this.#items.length;
  }

  /** Returns the next item that has already been fetched. */
  shift(): T | undefined {
    this.#left--;
    return this.#items[this.#at++];
  }

  /**
   * Returns the next item, or undefined at the end.
   * @throws LEVEL_ABORTED, or the errors of `Backend.scanPage`
   */
  async next(): Promise<T | undefined> {
    if (!this.ready) await this.#fetch(FIRST_ENTRIES);
    return this.ready ? this.shift() : undefined;
  }

  /** Returns the next `count` items, or fewer at the end. Throws the same errors as `next`. */
  async take(count: number): Promise<T[]> {
    const taken = this.#takeFetched(count);
    while (taken.length < count && this.#rest !== undefined && this.#left > 0) {
      await this.#fetch(count - taken.length);
      for (const item of this.#takeFetched(count - taken.length)) taken.push(item);
    }
    return taken;
  }

  /** Moves to the first key at or after `target` in scan order, or to the end if out of range. */
  seek(target: Uint8Array): void {
    const { gte, gt, lte, lt, reverse } = this.#whole;
    const key = copyOf(target);
    void this.close();
    this.#items = [];
    this.#at = 0;
    this.#first = true;
    if (isOutside(this.#whole, key)) this.#rest = undefined;
    else this.#rest = reverse ? { gte, gt, lte: key, reverse } : { gte: key, lte, lt, reverse };
  }

  /** Closes the open scan, if there is one. */
  async close(): Promise<void> {
    const scan = this.#scan;
    this.#scan = undefined;
    if (scan !== undefined) await this.#reading.backend.closeScan(scan).catch(() => {}); // the store may be closed
  }

  #takeFetched(count: number): T[] {
    const all = this.#at === 0 && count >= this.#items.length;
    const taken = all ? this.#items : this.#items.slice(this.#at, this.#at + count);
    this.#at += taken.length;
    this.#left -= taken.length;
    if (all) {
      this.#items = [];
      this.#at = 0;
    }
    return taken;
  }

  /** Fetches the next items: at most `count` on the first fetch, and a whole page after that. */
  async #fetch(count: number): Promise<void> {
    const range = this.#rest;
    const entriesMax = this.#first ? Math.min(count, this.#left) : this.#left;
    this.#items = [];
    this.#at = 0;
    if (range === undefined || entriesMax <= 0) return;
    const page = await this.#read(range, Number.isFinite(entriesMax) ? entriesMax : undefined);
    this.#scan = page.scan;
    throwIfAborted(this.#reading.signal);
    const { items, last } = this.#decode(page);
    const more = page.more || items.length === entriesMax;
    this.#rest = more && last !== undefined ? rangeAfter(range, last) : undefined;
    this.#items = items;
    this.#first = false;
  }

  async #read(range: ScanRange, limit: number | undefined): Promise<ScanPage> {
    const { backend, snapshotId, keysOnly } = this.#reading;
    const scan = this.#scan;
    this.#scan = undefined;
    if (scan !== undefined) return backend.nextPage(scan);
    const whole = { ...range, limit, keysOnly };
    return this.#first
      ? backend.scanPage(whole, await snapshotId)
      : backend.openScan(whole, await snapshotId);
  }

  #decode(page: ScanPage): { items: T[]; last: Uint8Array | undefined } {
    const { pick } = this.#reading;
    const items: T[] = [];
    let last: Uint8Array | undefined;
    readBatch(page.entries, (_kind, key, value) => {
      items.push(pick(key, value));
      last = key;
    });
    return { items, last };
  }
}

/** Returns the part of a range that follows `key` in scan order. */
function rangeAfter({ gte, gt, lte, lt, reverse }: ScanRange, key: Uint8Array): ScanRange {
  const from = copyOf(key); // sending a view to a worker would clone the whole page
  return reverse ? { gte, gt, lt: from, reverse } : { gt: from, lte, lt, reverse };
}

/** Copies the bounds of a range that will be read later. */
export function copyRange(options: RangeOptions): RangeOptions {
  return { ...rangeOf(options), reverse: options.reverse, limit: options.limit } as RangeOptions;
}

/** Keeps one bound on each side. In Level, `gte` overrides `gt`, and `lte` overrides `lt`. */
function rangeOf({ gte, gt, lte, lt, reverse }: RangeOptions): ScanRange {
  return {
    gte: boundOf(gte),
    gt: gte === undefined ? boundOf(gt) : undefined,
    lte: boundOf(lte),
    lt: lte === undefined ? boundOf(lt) : undefined,
    reverse,
  };
}

/** Copies a bound, because the caller may modify its bytes while the range is being read. */
function boundOf(given: Formatted | undefined): Uint8Array | undefined {
  return given === undefined ? undefined : ownKey(given);
}

function isOutside({ gte, gt, lte, lt }: ScanRange, key: Uint8Array): boolean {
  if (gte !== undefined && compareBytes(key, gte) < 0) return true;
  if (gt !== undefined && compareBytes(key, gt) <= 0) return true;
  if (lte !== undefined && compareBytes(key, lte) > 0) return true;
  return lt !== undefined && compareBytes(key, lt) >= 0;
}
