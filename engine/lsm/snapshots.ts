// Snapshots: consistent, read-only views of a store.
//
// A snapshot is a registered sequence number. Until it is released, flushes and compactions keep
// every version that it can see (compaction/retention.ts).
//
// A snapshot also detects whether keys were written after it, for transaction conflict checks.
//
//     memtable     c@9   f@12  m@3         since 8:  c to d  changed (c@9)
//     table 7      newest 8                          g to z  not changed
//                  ^ has no newer entry, so it is skipped
//
// Every entry carries its sequence number, so the store already records when each key was written.
// Transactions need no extra bookkeeping, and a database that uses none pays nothing.
//
// 1. While the snapshot at `since` is live, compaction keeps the versions that the
//    snapshot sees and the entries that shadow them. A key that was absent at the snapshot, then
//    written and deleted, may be reported as unchanged. That is safe, because it reads the same.
// 2. A table with no entry newer than `since` is not read. The search continues below it, because
//    runs are ordered by age only for each key, and that table may not hold the key.

import { compareBytes } from '../base/bytes.ts';
import type { Position } from './change-log.ts';
import { SnapshotStripes } from './compaction/retention.ts';
import type { Cursor } from './cursor.ts';
import { LookupResult, SEQUENCE_MAX } from './entry.ts';
import { isBefore, type KeySpan, spansMeet, successor } from './key-span.ts';
import { type Run, type RunSet, TableRun } from './runs.ts';

/** The number of steps after which a conflict check seeks past the other versions of a key. */
const STEPS_PER_SEEK = 128;

/** The point in the store's history at which a read takes place. */
export interface ReadPoint {
  /** Every write with a sequence number up to this one is visible. */
  readonly sequence: number;
}

/** A registered read point. Release it promptly, because it keeps old versions alive. */
export interface Snapshot extends ReadPoint {
  /** The last commit that it contains, which may not be durable yet, if changes are retained. */
  readonly position?: Position | undefined;
  /**
   * Returns true if `key` was written after the snapshot.
   * @throws FERRIS_CORRUPTION, FERRIS_IO, FERRIS_CLOSED
   */
  hasChanged(key: Uint8Array): boolean;
  /** Returns a key in the span that was written after the snapshot. Throws like `hasChanged`. */
  changeIn(span: KeySpan): Uint8Array | undefined;
  release(): void;
}

/** Finds writes made after a sequence number; see `Changes`. */
export interface ChangesSince {
  hasChanged(key: Uint8Array, since: number): boolean;
  changeIn(span: KeySpan, since: number): Uint8Array | undefined;
}

/** A live snapshot's sequence number and its position in the list of live snapshots. */
interface Registration extends ReadPoint {
  index: number;
}

/** The set of live snapshots. */
export class Snapshots {
  /** An unordered array, because every transaction takes a snapshot and a `Set` is slower. */
  readonly #taken: Registration[] = [];
  /** All versions after this sequence number are kept, so reads can use any later sequence. */
  keptAfter = SEQUENCE_MAX;
  readonly #changes: () => ChangesSince;

  constructor(changes: () => ChangesSince) {
    this.#changes = changes;
  }

  get count(): number {
    return this.#taken.length;
  }

  take(sequence: number, position?: Position): Snapshot {
    const registration: Registration = { sequence, index: this.#taken.length };
    this.#taken.push(registration);
    return {
      sequence,
      position,
      hasChanged: (key) => this.#changes().hasChanged(key, sequence),
      changeIn: (span) => this.#changes().changeIn(span, sequence),
      release: () => this.#release(registration),
    };
  }

  #release(registration: Registration): void {
    const taken = this.#taken;
    if (taken[registration.index] !== registration) return; // already released
    const last = taken.pop() as Registration;
    if (last === registration) return;
    last.index = registration.index;
    taken[last.index] = last;
  }

  /** Returns the stripes that the live snapshots define. */
  stripes(): SnapshotStripes {
    return new SnapshotStripes(this.sequences(), this.keptAfter);
  }

  /** Returns the distinct sequence numbers of the live snapshots, in ascending order. */
  sequences(): readonly number[] {
    const sequences = new Set(this.#taken.map(({ sequence }) => sequence));
    return [...sequences].sort((a, b) => a - b);
  }
}

/** Finds changed keys. A store reuses one instance for all checks. */
export class Changes {
  readonly #found = new LookupResult();
  #key: Uint8Array = new Uint8Array(0);
  #since = 0;
  #changed = false;

  /**
   * Returns true if `key` was put, deleted or merged after `since`.
   * @throws FERRIS_CORRUPTION, FERRIS_IO
   */
  ofKey(set: RunSet, key: Uint8Array, since: number): boolean {
    this.#key = key;
    this.#since = since;
    this.#changed = false;
    set.walk(key, this);
    return this.#changed;
  }

  /** Returns a key in the span that changed after `since`, or undefined. Throws like `ofKey`. */
  ofSpan(set: RunSet, span: KeySpan, since: number): Uint8Array | undefined {
    const { memtable, frozen, tables } = set;
    const newer = tables.filter(
      (table) => table.record.largestSequence > since && touches(table, span),
    );
    for (const run of frozen === undefined ? [memtable, ...newer] : [memtable, frozen, ...newer]) {
      const key = deletedIn(run, span, since) ?? writtenIn(run.cursor(), span, since, set);
      if (key !== undefined) return key;
    }
    return undefined;
  }

  /** Checks one run. Returns true if older runs cannot affect the result. */
  visit(run: Run): boolean {
    const since = this.#since;
    if (run instanceof TableRun && run.record.largestSequence <= since) return false;
    const found = run.find(this.#key, SEQUENCE_MAX, this.#found);
    this.#changed =
      (found && this.#found.sequence > since) ||
      run.rangeDeletes.covering(this.#key, SEQUENCE_MAX) > since;
    return this.#changed || found;
  }
}

function touches({ smallestKey, largestKey }: TableRun, { start, end }: KeySpan): boolean {
  return compareBytes(largestKey, start) >= 0 && isBefore(smallestKey, end);
}

function writtenIn(entries: Cursor, { start, end }: KeySpan, since: number, set: RunSet) {
  entries.seek(start, SEQUENCE_MAX);
  for (let steps = 1; entries.valid; steps++) {
    if (!isBefore(entries.key, end)) return undefined;
    if (entries.sequence > since) return entries.key.slice();
    // The key's other versions are older still, and so is an empty span at the snapshot. An
    // occasional seek is cheaper than comparing keys.
    if (steps % STEPS_PER_SEEK === 0) {
      const empty = set.emptySpans.find(entries.key, { sequence: since, nowMs: Infinity });
      entries.seek(empty?.end ?? successor(entries.key), SEQUENCE_MAX);
    } else entries.next();
  }
  return undefined;
}

/** Returns the first key of the span that a range delete after `since` covers. */
function deletedIn({ rangeDeletes: { list } }: Run, span: KeySpan, since: number) {
  let first: Uint8Array | undefined;
  for (const range of list.slice(list.findLastIndex(({ sequence }) => sequence <= since) + 1))
    if (spansMeet(range, span) && isBefore(range.start, first)) first = range.start;
  return first !== undefined && compareBytes(first, span.start) < 0 ? span.start : first;
}
