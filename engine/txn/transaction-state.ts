// A draft: all that a transaction has to remember until it commits. What was read, what was
// written, and how the two are put together.
//
//     get      own writes decide?  ---- yes ---->  value, and nothing was read
//                  | no
//              read it at the snapshot, note the key, fold own writes over it
//
// It reads nothing itself: whoever holds it asks the store, at once or by messages, and tells it
// what was there. So one draft serves the database of one machine, its worker, and simulations.
//
// What is checked at the commit is what makes the difference between isolation levels:
//
//     serializable      all that was read must be unchanged
//     snapshot          nobody else may have written what it writes
//     read committed    nothing
//
// Ranges passed to `addRead` are checked at every level.

import { copyOf } from '../base/bytes.ts';
import { walkBatch } from '../lsm/batch.ts';
import { KIND_DELETE_RANGE, KIND_MERGE } from '../lsm/entry.ts';
import { type KeySpan, successor } from '../lsm/key-span.ts';
import type { UserMerge } from '../lsm/operators.ts';
import type { Commit } from './committer.ts';
import { type KeyAndValue, OwnScan } from './own-scan.ts';
import { OwnWrites } from './own-writes.ts';
import { ReadSet, type ScannedRange } from './read-set.ts';

export const ISOLATIONS = ['serializable', 'snapshot', 'read committed'] as const;

/** What a transaction may see of others, and they of it. */
export type Isolation = (typeof ISOLATIONS)[number];

export class Draft {
  readonly isolation: Isolation;
  readonly writes: OwnWrites;
  readonly #reads = new ReadSet();
  readonly #explicitReads: KeySpan[] = [];
  readonly #touched = new ReadSet();
  readonly #stamps: number[] = [];

  constructor(isolation: Isolation, merge?: UserMerge | undefined) {
    this.isolation = isolation;
    this.writes = new OwnWrites(merge);
  }

  /** About how many bytes it takes. */
  get size(): number {
    return this.writes.batch.size + this.#reads.size + this.#touched.size;
  }

  /** A change of `key` by others is a conflict from now on. */
  addReadKey(key: Uint8Array): void {
    this.#reads.addKey(key);
  }

  /** Begins a scan: give it the snapshot's entries page by page. */
  scan(span: KeySpan, reverse: boolean, counts = true): DraftScan {
    const scan = new DraftScan(this.writes, span, reverse);
    if (counts) this.#reads.addScan(scan.shown);
    return scan;
  }

  /** Makes a concurrent write to `span` a conflict, at every isolation level. */
  addRead(span: KeySpan): void {
    this.#reads.addSpan(span);
    this.#explicitReads.push(span);
  }

  /** Others are to find this written, if the transaction writes anything. */
  addTouched(span: KeySpan): void {
    this.#touched.addSpan(span);
  }

  /** A versionstamp belongs there in the bytes of `writes`; the keys of the span can't be read. */
  addStamp(offsetBytes: number, unreadable: KeySpan): void {
    this.#stamps.push(offsetBytes);
    this.writes.hide(unreadable);
  }

  /** What to ask for in the end. */
  get commit(): Commit {
    return {
      writes: this.writes.batch.bytes,
      reads: this.#checked(),
      touched: this.#touched.size > 0 ? this.#touched.bytes : undefined,
      stamps: this.#stamps.length > 0 ? this.#stamps : undefined,
    };
  }

  #checked(): Uint8Array {
    if (this.isolation === 'serializable') return this.#reads.bytes;
    const checked = this.isolation === 'snapshot' ? this.#overwritten() : new ReadSet();
    for (const span of this.#explicitReads) checked.addSpan(span);
    return checked.bytes;
  }

  /** Merges are left out: they overwrite nothing, whoever comes first. */
  #overwritten(): ReadSet {
    const overwritten = new ReadSet();
    const { batch, openEnded } = this.writes;
    const { bytes } = batch;
    let index = 0;
    walkBatch(bytes, (kind, keyAt, keyEnd, valueAt, valueEnd) => {
      const start = bytes.subarray(keyAt, keyEnd);
      const isOpen = openEnded.includes(index++);
      const end = isOpen ? undefined : bytes.subarray(valueAt, valueEnd);
      if (kind === KIND_DELETE_RANGE) overwritten.addSpan({ start, end });
      else if (kind !== KIND_MERGE) overwritten.addKey(start);
    });
    return overwritten;
  }
}

/** A scan of a transaction, which remembers how far it was read. */
export class DraftScan {
  /** What of the range was shown, gaps included. */
  readonly shown: ScannedRange;
  readonly #span: KeySpan;
  readonly #reverse: boolean;
  readonly #own: OwnScan | undefined;

  constructor(writes: OwnWrites, span: KeySpan, reverse: boolean) {
    this.#span = span;
    this.#reverse = reverse;
    this.#own = writes.count === 0 ? undefined : new OwnScan(writes, span, reverse);
    // Nothing yet: it begins and ends where the scan begins.
    const from = reverse ? span.end : span.start;
    this.shown = { start: from ?? span.start, end: from ?? span.start };
  }

  /** What is seen of one page. Give the pages in order, and say which is the last. */
  *over(page: Iterable<KeyAndValue>, isLast: boolean): Generator<KeyAndValue, void, void> {
    for (const entry of this.#own === undefined ? page : this.#own.over(page, isLast)) {
      this.#show(entry[0]);
      yield entry;
    }
    if (!isLast) return;
    this.shown.start = this.#span.start;
    this.shown.end = this.#span.end;
  }

  #show(key: Uint8Array): void {
    if (this.#reverse) {
      this.shown.start = copyOf(key);
      this.shown.end = this.#span.end;
    } else this.shown.end = successor(key);
  }
}
