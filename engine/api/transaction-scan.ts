// A scan in a transaction, and the part of its range that counts as read.
//
//     stored pages ──> does the transaction write in the range? ── no ──> pass them on
//                          └── yes ──> merge its writes into new pages
//
// 1. The range counts as read up to the last entry that the caller has consumed, or completely if
//    the caller has reached its end before the limit.
// 2. Consuming an entry of a page only notes its key. The read set is updated when the scan closes,
//    and when the transaction's function returns.

import { EMPTY_BYTES } from '../base/bytes.ts';
import type { KeySpan } from '../lsm/key-span.ts';
import type { KeyAndValue, OwnScan, StoredRead } from '../txn/own-scan.ts';
import type { ScanState } from '../txn/transaction-state.ts';
import type { DirectAccess, DirectCursor, PageSource } from './backend.ts';
import type { Attempt, OpenScan } from './transaction-attempt.ts';

/** The range and options of a scan. */
export interface ScanRequest {
  readonly span: KeySpan;
  readonly reverse: boolean;
  readonly limit: number;
  /** Whether a concurrent write to the part that was read is a conflict. */
  readonly isTracked: boolean;
}

/** Merging costs several times as much as reading, so it runs only this far ahead of the caller. */
const MERGED_ENTRIES_MAX = 64;

export class TransactionPages implements PageSource, OpenScan {
  hasMore = true;
  readonly #attempt: Attempt;
  readonly #request: ScanRequest;
  /** Undefined until the first page is requested. */
  #scan: ScanState | undefined;
  #source: PageSource | undefined;
  #fetching: Promise<readonly KeyAndValue[]> | undefined;
  #consumed = 0;
  #consumedKey: Uint8Array | undefined;

  constructor(attempt: Attempt, request: ScanRequest) {
    this.#attempt = attempt;
    this.#request = request;
  }

  async next(): Promise<readonly KeyAndValue[]> {
    this.#attempt.assertOpen();
    this.#source ??= this.#open();
    const fetching = this.#source.next();
    this.#fetching = fetching;
    // A limit of 0 reads nothing from the backend.
    const isRead = this.#source !== NO_PAGES;
    const page = await (isRead ? this.#attempt.track(fetching) : fetching);
    if (isRead) this.#attempt.onPageDelivered();
    this.hasMore = this.#source.hasMore;
    return page;
  }

  onEntry(key: Uint8Array): void {
    this.#attempt.assertOpen();
    this.#consumed++;
    this.#consumedKey = key;
  }

  end(): void {
    if (this.#consumedKey) this.#scan?.extendTo(this.#consumedKey);
    this.#fetching?.then(() => this.#source?.close(false)).catch(() => {});
  }

  close(isExhausted: boolean): Promise<void> | undefined {
    if (this.#scan === undefined) return undefined;
    const { span, limit } = this.#request;
    if (isExhausted && this.#consumed < limit) Object.assign(this.#scan.scanned, span);
    else if (this.#consumedKey) this.#scan.extendTo(this.#consumedKey);
    this.#attempt.removeScan(this);
    return this.#source?.close(isExhausted);
  }

  #open(): PageSource {
    const attempt = this.#attempt;
    const { span, reverse, limit, isTracked } = this.#request;
    this.#scan = attempt.state.scan(span, reverse, limit, isTracked);
    attempt.addScan(this);
    if (limit === 0) return NO_PAGES;
    const open = (read: StoredRead) => attempt.storedPages(read, reverse, read.limit);
    if (!this.#scan.own || !attempt.state.writes.mayAffect(span)) return open({ ...span, limit });
    return new MergedPages(open, this.#scan.own, limit);
  }
}

/** An exhausted source. A limit of 0 uses it, so as not to take the transaction's snapshot. */
const NO_PAGES: PageSource = {
  hasMore: false,
  next: async () => [],
  close: () => undefined,
};

/** Stored pages with a transaction's writes applied, up to a limit. */
class MergedPages implements PageSource {
  hasMore = true;
  readonly #open: (read: StoredRead) => PageSource;
  readonly #own: OwnScan;
  #stored = NO_PAGES;
  /** The rest of the current stored page. */
  #merged: Iterator<KeyAndValue> | undefined;
  #remaining: number;

  constructor(open: (read: StoredRead) => PageSource, own: OwnScan, limit: number) {
    this.#open = open;
    this.#own = own;
    this.#remaining = limit;
  }

  async next(): Promise<readonly KeyAndValue[]> {
    if (this.#merged === undefined && !this.#stored.hasMore)
      this.#stored = this.#open(this.#own.read as StoredRead);
    this.#merged ??= this.#own.merge(await this.#stored.next(), !this.#stored.hasMore);
    const page: KeyAndValue[] = [];
    const count = Math.min(this.#remaining, MERGED_ENTRIES_MAX);
    while (this.#merged !== undefined && page.length < count) {
      const step = this.#merged.next();
      if (step.done) this.#merged = undefined;
      else page.push(step.value);
    }
    this.#remaining -= page.length;
    this.hasMore = this.#remaining > 0 && this.#own.read !== undefined;
    return page;
  }

  close(isExhausted: boolean): Promise<void> | undefined {
    return this.#stored.close(isExhausted);
  }
}

/** The synchronous counterpart of `TransactionPages`, for a store in this thread. */
export class TransactionCursor implements DirectCursor, OpenScan {
  key: Uint8Array = EMPTY_BYTES;
  value: Uint8Array = EMPTY_BYTES;
  readonly #attempt: Attempt;
  readonly #entries: Generator<KeyAndValue, void, void> | undefined;

  constructor(attempt: Attempt, direct: DirectAccess, request: ScanRequest) {
    const { span, reverse, limit, isTracked } = request;
    attempt.assertOpen();
    this.#attempt = attempt;
    const scan = attempt.state.scan(span, reverse, limit, isTracked && !attempt.isSync);
    if (limit === 0) return;
    this.#entries = scan.entries((range) => direct.scanNow(range, attempt.readSnapshot()));
    attempt.addScan(this);
  }

  next(): boolean {
    this.#attempt.assertOpen();
    const entry = this.#entries?.next().value;
    if (entry === undefined) {
      this.close();
      return false;
    }
    this.key = entry[0];
    this.value = entry[1];
    return true;
  }

  close(): void {
    this.#entries?.return();
    this.#attempt.removeScan(this);
  }

  end(): void {
    this.close();
  }
}
