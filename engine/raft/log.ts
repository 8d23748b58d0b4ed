// The in-memory Raft log, which holds the entries after the snapshot.
//
//            start                                   last
//     ─────────┬──────────────────────────────────────┐
//     snapshot │ entry  entry  entry  entry  entry ... │
//     ─────────┴──────────────────────────────────────┘
//
// 1. Entries are contiguous, and `start` is the index before the first one. Its term is kept too,
//    because an append identifies the entry that precedes it (paper, 5.3).
// 2. Terms never decrease along the log, so a backward search can skip all entries of newer terms
//    (`lastAtOrBelow`).
// 3. If two logs have an entry with the same index and term, they are identical up to that entry
//    (Log Matching; paper, 5.3).

import { assert } from '../base/assert.ts';
import type { Entry, LogIndex, Term } from './message.ts';

/** The size of an entry for flow control: its data plus a fixed overhead. */
export function entryBytes(entry: Entry): number {
  return entry.data.length + 16;
}

export class RaftLog {
  #entries: Entry[];
  #startIndex: LogIndex;
  #startTerm: Term;

  /** @param entries contiguous, starting at `startIndex` + 1 */
  constructor(startIndex: LogIndex, startTerm: Term, entries: readonly Entry[]) {
    this.#startIndex = startIndex;
    this.#startTerm = startTerm;
    this.#entries = [];
    this.append(entries);
  }

  /** The index before the first entry. */
  get startIndex(): LogIndex {
    return this.#startIndex;
  }

  get lastIndex(): LogIndex {
    return this.#startIndex + this.#entries.length;
  }

  get lastTerm(): Term {
    const length = this.#entries.length;
    return length === 0 ? this.#startTerm : this.#entries[length - 1]!.term;
  }

  /** Returns undefined if the entry has been compacted or does not exist yet. */
  termAt(index: LogIndex): Term | undefined {
    if (index === this.#startIndex) return this.#startTerm;
    return this.#entries[index - this.#startIndex - 1]?.term;
  }

  entryAt(index: LogIndex): Entry | undefined {
    return this.#entries[index - this.#startIndex - 1];
  }

  /** Reports whether the log has this entry, and therefore all that precede it (paper, 5.3). */
  matches(index: LogIndex, term: Term): boolean {
    return this.termAt(index) === term;
  }

  /** Reports whether another log is at least as up to date as this one (paper, 5.4.1). */
  isUpToDate(lastIndex: LogIndex, lastTerm: Term): boolean {
    if (lastTerm !== this.lastTerm) return lastTerm > this.lastTerm;
    return lastIndex >= this.lastIndex;
  }

  append(entries: readonly Entry[]): void {
    for (const entry of entries) {
      const { index } = entry;
      // This runs for every entry, so the message is built only on failure.
      if (index !== this.lastIndex + 1) assert(false, `entry ${index} follows ${this.lastIndex}`);
      assert(entry.term >= this.lastTerm, 'entry has a lower term than its predecessor');
      this.#entries.push(entry);
    }
  }

  /** Drops the entries after `index`. */
  truncate(index: LogIndex): void {
    assert(index >= this.#startIndex, 'cannot truncate entries covered by the snapshot');
    this.#entries.length = Math.min(this.#entries.length, index - this.#startIndex);
  }

  /** Drops the entries up to `index`, which must be in the log. */
  compact(index: LogIndex): void {
    const term = this.termAt(index);
    assert(term !== undefined, 'compaction index is outside the log');
    this.#entries = this.#entries.slice(index - this.#startIndex);
    this.#startIndex = index;
    this.#startTerm = term;
  }

  /** Empties the log, which then starts after the given snapshot. */
  restart(startIndex: LogIndex, startTerm: Term): void {
    this.#entries = [];
    this.#startIndex = startIndex;
    this.#startTerm = startTerm;
  }

  /** Returns the entries from `from` to `to`, inclusive. */
  slice(from: LogIndex, to: LogIndex): Entry[] {
    return this.#entries.slice(from - this.#startIndex - 1, to - this.#startIndex);
  }

  /** Returns up to `bytesMax` of entries starting at `from`. The first may exceed the limit. */
  batch(from: LogIndex, bytesMax: number): Entry[] {
    let to = from;
    let bytes = 0;
    for (; to <= this.lastIndex; to++) {
      bytes += entryBytes(this.entryAt(to)!);
      if (bytes > bytesMax && to > from) break;
    }
    return this.slice(from, to - 1);
  }

  /** Returns the first of `entries` that is missing or has a different term here, if any. */
  findConflict(entries: readonly Entry[]): Entry | undefined {
    return entries.find((entry) => !this.matches(entry.index, entry.term));
  }

  /**
   * Returns the last index up to `index` whose term is at most `term`. The two logs cannot match
   * beyond it, so whole terms are skipped in one round trip (paper, end of 5.3).
   */
  lastAtOrBelow(index: LogIndex, term: Term): LogIndex {
    let at = Math.min(index, this.lastIndex);
    while (at > this.#startIndex && this.termAt(at)! > term) at--;
    return at;
  }

  /** Returns the term of each entry, in order. */
  terms(): Term[] {
    return this.#entries.map((entry) => entry.term);
  }
}
