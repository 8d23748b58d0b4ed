// The pages of a scan in a transaction, and the part of its range that counts as read.
//
//     stored pages ──> does the transaction write in the range? ── no ──> pass them on
//                          └── yes ──> merge its writes into new pages
//
// 1. The range counts as read up to the last entry that the caller has consumed, or completely if
//    the caller has reached its end before the limit.
// 2. Consuming an entry only notes its position. The read set is updated before that page is
//    replaced, when the scan closes, and when the transaction's function returns.

import { BATCH_BYTES_MAX, Batch } from '../lsm/batch.ts';
import { SEQUENCE_MAX } from '../lsm/entry.ts';
import { isBefore, type KeySpan, successor } from '../lsm/key-span.ts';
import { type KeyAndValue, OwnScan } from '../txn/own-scan.ts';
import type { OwnWrites } from '../txn/own-writes.ts';
import type { ScannedRange } from '../txn/read-set.ts';
import { PAGE_BYTES } from './backend.ts';
import { OFFSETS_PER_ENTRY, offsetsOf, type PageSource } from './scan.ts';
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
  /** The scan's entry in the read set. Undefined until the first page is requested. */
  #scanned: ScannedRange | undefined;
  #source: PageSource | undefined;
  #fetching: Promise<Uint8Array> | undefined;
  #consumed = 0;
  /** The page of the last consumed key, until that key has been added to the read set. */
  #page: Uint8Array | undefined;
  #keyAt = 0;
  #keyEnd = 0;

  constructor(attempt: Attempt, request: ScanRequest) {
    this.#attempt = attempt;
    this.#request = request;
  }

  async next(): Promise<Uint8Array> {
    this.#attempt.assertOpen();
    this.recordProgress();
    this.#source ??= this.#open();
    const fetching = this.#source.next();
    this.#fetching = fetching;
    // A limit of 0 reads nothing from the backend.
    const page = await (this.#source === NO_PAGES ? fetching : this.#attempt.track(fetching));
    this.hasMore = this.#source.hasMore;
    return page;
  }

  onEntry(page: Uint8Array, keyAt: number, keyEnd: number): void {
    this.#attempt.assertOpen();
    this.#consumed++;
    this.#page = page;
    this.#keyAt = keyAt;
    this.#keyEnd = keyEnd;
  }

  recordProgress(): void {
    const scanned = this.#scanned;
    if (scanned === undefined || this.#page === undefined) return;
    const key = this.#page.slice(this.#keyAt, this.#keyEnd);
    const { span, reverse } = this.#request;
    scanned.start = reverse ? key : span.start;
    scanned.end = reverse ? span.end : successor(key);
    this.#page = undefined;
  }

  release(): void {
    this.#fetching?.then(() => this.#source?.close(false)).catch(() => {});
  }

  close(isExhausted: boolean): Promise<void> | undefined {
    const scanned = this.#scanned;
    if (scanned === undefined) return undefined;
    this.recordProgress();
    const { span, limit } = this.#request;
    if (isExhausted && this.#consumed < limit) {
      scanned.start = span.start;
      scanned.end = span.end;
    }
    this.#attempt.removeScan(this);
    return this.#source?.close(isExhausted);
  }

  #open(): PageSource {
    const attempt = this.#attempt;
    const { span, reverse, limit, isTracked } = this.#request;
    const { writes } = attempt.state;
    const { scanned, storedLimit } = attempt.state.scan(span, reverse, limit, isTracked);
    this.#scanned = scanned;
    attempt.addScan(this);
    if (limit === 0) return NO_PAGES;
    if (!mayAffect(writes, span)) return attempt.storedPages(span, reverse, limit);
    const stored = attempt.storedPages(span, reverse, storedLimit);
    return new MergedPages(stored, new OwnScan(writes, span, reverse), limit);
  }
}

/** The source for a limit of 0, which must not take the transaction's snapshot. */
const NO_PAGES: PageSource = {
  hasMore: false,
  next: async () => new Batch().bytes,
  close: () => undefined,
};

/** Reports whether the transaction's writes may change the entries of `span`. */
function mayAffect(writes: OwnWrites, span: KeySpan): boolean {
  if (writes.count === 0) return false;
  const run = writes.sorted();
  if (run.rangeDeletes.pieceCount > 0) return true;
  const cursor = run.cursor();
  cursor.seek(span.start, SEQUENCE_MAX);
  return cursor.valid && isBefore(cursor.key, span.end);
}

/** Stored pages with a transaction's writes applied, up to a limit. */
class MergedPages implements PageSource {
  hasMore = true;
  readonly #stored: PageSource;
  readonly #own: OwnScan;
  readonly #page = new Batch(undefined, BATCH_BYTES_MAX);
  /** The rest of the current stored page. */
  #merged: Iterator<KeyAndValue> | undefined;
  #remaining: number;

  constructor(stored: PageSource, own: OwnScan, limit: number) {
    this.#stored = stored;
    this.#own = own;
    this.#remaining = limit;
  }

  async next(): Promise<Uint8Array> {
    this.#merged ??= this.#own.merge(entriesOf(await this.#stored.next()), !this.#stored.hasMore);
    const page = this.#page;
    page.clear();
    const count = Math.min(this.#remaining, MERGED_ENTRIES_MAX);
    while (this.#merged !== undefined && page.count < count && page.size < PAGE_BYTES) {
      const step = this.#merged.next();
      if (step.done) this.#merged = undefined;
      else page.put(step.value[0], step.value[1]);
    }
    this.#remaining -= page.count;
    this.hasMore = this.#remaining > 0 && (this.#merged !== undefined || this.#stored.hasMore);
    return page.bytes;
  }

  close(isExhausted: boolean): Promise<void> | undefined {
    return this.#stored.close(isExhausted);
  }
}

/** Yields views of a page's entries. They are created on demand, because many scans stop early. */
function* entriesOf(page: Uint8Array): Generator<KeyAndValue, void, void> {
  const offsets = offsetsOf(page);
  for (let i = 0; i < offsets.length; i += OFFSETS_PER_ENTRY)
    yield [
      page.subarray(offsets[i], offsets[i + 1]),
      page.subarray(offsets[i + 2], offsets[i + 3]),
    ];
}
