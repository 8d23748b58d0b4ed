// A survey finds the dead entries of a store: those that no reader needs, now or later.
//
// An entry is dead in three cases:
//
// 1. It has expired.
// 2. A newer entry or a range delete hides it from every reader, including the oldest snapshot.
// 3. It is a tombstone that every reader sees, and no older run holds anything that it deletes.
//
// An ordinary compaction knows only its inputs and the key ranges of the other tables. A survey
// looks keys up in the other tables, so it can also free the dead entries of a single table. That
// costs more for each entry, but the work is limited to one table however large the store is.

import { compareBytes } from '../../base/bytes.ts';
import { Xoshiro } from '../../base/xoshiro.ts';
import type { Cursor } from '../cursor.ts';
import { KIND_DELETE, KIND_EXPIRING, KIND_MERGE, LookupResult, SEQUENCE_MAX } from '../entry.ts';
import { expiresMsOf } from '../expiry.ts';
import { LevelCursor, overlaps } from '../levels.ts';
import { RANGE_DELETE_BYTES } from '../memtable/memtable.ts';
import { type Run, type RunSet, TableRun } from '../runs.ts';
import type { Store } from '../store.ts';
import type { TableIndex } from '../table/table-index.ts';
import type { CompactionRequest } from './queue.ts';
import type { OtherRuns } from './retention.ts';

const SAMPLES_PER_TABLE = 8;
const MEMTABLE_SAMPLES_MAX = 64;
/** The approximate size of an entry's lengths and tag. */
const ENTRY_OVERHEAD_BYTES = 8;
/** Sampling a memtable steps through its entries, so it stops after this many. */
const MEMTABLE_STEPS_MAX = 1 << 17;

/** The bytes that one dead sample stands for. */
export interface DeadSample {
  /** The run that hides the entry. In cases (1) and (3), it is the entry's own run. */
  readonly hider: Run;
  readonly bytes: number;
}

/** A survey of the current runs. Its methods throw FERRIS_CORRUPTION and FERRIS_IO. */
export class Survey {
  /** The earliest time at which an entry that was found alive expires. */
  nextExpiryMs = Number.POSITIVE_INFINITY;
  readonly #set: RunSet;
  readonly #horizon: number;
  readonly #nowMs: number;
  readonly #found = new LookupResult();

  constructor(store: Store) {
    const { runs, settings } = store.parts();
    this.#set = runs.current;
    this.#horizon = store.horizon;
    this.#nowMs = settings.clock.nowMs();
  }

  /**
   * Examines a few entries and range deletes of a table, and returns the dead samples.
   * @param mayHide selects the newer runs to consider
   */
  sample(table: TableRun, mayHide: (run: Run) => boolean = () => true): DeadSample[] {
    const { index } = table.handle;
    const places = randomPlaces(index, table.record.number);
    const bytes = dataBytes(table) / places.length;
    const cursor = table.handle.cursor({ cache: false });
    const newer = this.#runsAbove(table).filter(mayHide);
    const dead = this.#sampleRangeDeletes(table);
    for (const { block, offset } of places) {
      cursor.seek(index.separatorKey(block), index.separatorSequence(block));
      skipBytes(cursor, offset);
      const hider = cursor.valid ? this.#hiderOf(cursor, table, newer) : undefined;
      if (hider !== undefined) dead.push({ hider, bytes });
    }
    return dead;
  }

  /** Estimates the fraction of the memtable's keys and values that is dead. */
  deadShareOfMemtable(): number {
    const run = this.#set.memtable;
    const strideBytes = run.memtable.approximateBytes / MEMTABLE_SAMPLES_MAX;
    const cursor = run.cursor();
    let [bytes, samples, dead] = [0, 0, 0];
    cursor.seekToFirst();
    for (let steps = 0; cursor.valid && steps < MEMTABLE_STEPS_MAX; steps++, cursor.next()) {
      bytes += entryBytes(cursor);
      for (; samples * strideBytes < bytes; samples++)
        if (this.#hiderOf(cursor, run, []) !== undefined) dead++;
    }
    if (samples > 0) return dead / samples;
    return run.memtable.rangeDeletes.length > 0 ? 1 : 0;
  }

  /** Returns the run to flush or rewrite next in order to remove a deleted key, if it is dead. */
  runToClear(key: Uint8Array): Run | undefined {
    const entry = new LookupResult();
    const run = this.#runsWith(key).findLast((run) => run.find(key, this.#horizon, entry));
    if (run === undefined) return undefined;
    const newer = run instanceof TableRun ? this.#runsAbove(run) : [];
    const hider = this.#hiderOf({ ...entry, key }, run, newer);
    return hider instanceof TableRun ? run : hider;
  }

  /**
   * Returns the lookups for a compaction of `table` alone. They ignore the memtables, because a
   * power failure can undo a write that is not yet in a table.
   */
  lookupsFor(table: TableRun): OtherRuns {
    let older: Cursor[] | undefined;
    return {
      isHidden: (key, sequence) => {
        const runs = this.#runsWith(key);
        const newer = runs.slice(0, runs.indexOf(table));
        return newer.some((run) => run instanceof TableRun && this.#hides(run, key, sequence));
      },
      isDeeper: (key) => this.#isBelow(table, key),
      isRangeDeeper: (start, end) => {
        older ??= this.#cursorsBelow(table);
        return older.some((cursor) => {
          cursor.seek(start, SEQUENCE_MAX);
          return cursor.valid && compareBytes(cursor.key, end) < 0;
        });
      },
    };
  }

  /** A range delete counts with its size in memory, where it stays as long as its table exists. */
  #sampleRangeDeletes(table: TableRun): DeadSample[] {
    if (!table.record.hasRangeDeletes) return [];
    const { isRangeDeeper } = this.lookupsFor(table);
    const stored = table.handle.rangeDeletes;
    const samples = spaced(stored.length).flatMap((at) => stored[at] ?? []);
    const dead = samples.filter(
      ({ start, end, sequence }) =>
        sequence <= this.#horizon &&
        (table.rangeDeletes.covering(start, this.#horizon) > sequence ||
          !isRangeDeeper(start, end)),
    );
    const bytes = (stored.length * RANGE_DELETE_BYTES) / samples.length;
    return dead.map(() => ({ hider: table, bytes }));
  }

  /** Returns the `DeadSample.hider` of an entry of `run`, or undefined if the entry is alive. */
  #hiderOf(
    { key, sequence, kind, value }: Pick<Cursor, 'key' | 'sequence' | 'kind' | 'value'>,
    run: Run,
    newer: readonly Run[],
  ): Run | undefined {
    if (kind === KIND_EXPIRING) {
      const expiresMs = expiresMsOf(value);
      if (expiresMs <= this.#nowMs) return run;
      this.nextExpiryMs = Math.min(this.nextExpiryMs, expiresMs);
    }
    const hider = [run, ...newer].find((other) => this.#hides(other, key, sequence));
    if (hider !== undefined || kind !== KIND_DELETE) return hider;
    // A tombstone under merges can be needed as their base.
    const isNewest = run.find(key, this.#horizon, this.#found) && this.#found.sequence === sequence;
    return isNewest && !this.#isBelow(run, key) ? run : undefined;
  }

  /** Reports whether `run` hides the entry from every reader. */
  #hides(run: Run, key: Uint8Array, sequence: number): boolean {
    if (run instanceof TableRun && !overlaps(run, { smallestKey: key, largestKey: key }))
      return false;
    if (run.rangeDeletes.covering(key, this.#horizon) > sequence) return true;
    const found = this.#found;
    const isFound = run.find(key, this.#horizon, found);
    return isFound && found.sequence > sequence && found.kind !== KIND_MERGE;
  }

  /** Reports whether a run that is older than `run` holds a version of one of its keys. */
  #isBelow(run: Run, key: Uint8Array): boolean {
    const runs = this.#runsWith(key);
    const older = runs.slice(runs.indexOf(run) + 1);
    return older.some((other) => other.find(key, SEQUENCE_MAX, this.#found));
  }

  /** Returns the runs that may hold `key`, newest first. */
  #runsWith(key: Uint8Array): Run[] {
    const runs: Run[] = [];
    const visit = (run: Run): boolean => {
      runs.push(run);
      return false;
    };
    this.#set.walk(key, { visit });
    return runs;
  }

  /** Returns the runs that may hide entries of `table`, nearest first. */
  #runsAbove(table: TableRun): Run[] {
    const { levels, frozen, memtable } = this.#set;
    const above = levels.slice(0, Math.max(1, table.record.level)).flat();
    const tables = above.filter((other) => other !== table && overlaps(other, table)).reverse();
    return frozen === undefined ? [...tables, memtable] : [...tables, frozen, memtable];
  }

  /** Returns a cursor over each run that is older than `table`. */
  #cursorsBelow(table: TableRun): Cursor[] {
    const { level } = table.record;
    const [own = [], ...deeper] = this.#set.levels.slice(level);
    const olderLevel0 = level === 0 ? own.slice(own.indexOf(table) + 1) : [];
    const runs = [...olderLevel0.map((other) => [other]), ...deeper];
    return runs.map((tables) => new LevelCursor(tables.filter((other) => overlaps(other, table))));
  }
}

/** Returns a request to rewrite one table in its level, without its dead entries. */
export function rewriteAlone(store: Store, number: number): CompactionRequest {
  const { runs, health } = store.parts();
  return () => {
    const table = runs.current.tables.find(({ record }) => record.number === number);
    if (table === undefined || !health.mayWrite) return undefined;
    return {
      inputs: [table.record],
      outputLevel: table.record.level,
      reason: 'to reclaim space',
      score: 0,
      lookups: new Survey(store).lookupsFor(table),
    };
  };
}

/** Returns the size of a table's entries, with their part of its index and filter. */
function dataBytes({ record, handle }: TableRun): number {
  return record.hasRangeDeletes ? handle.index.dataEnd : record.sizeBytes;
}

/** Returns evenly spaced integers below `count`, one for each sample. */
function spaced(count: number): number[] {
  const length = Math.min(SAMPLES_PER_TABLE, count);
  return Array.from({ length }, (_, i) => Math.floor(((i + 0.5) * count) / length));
}

/** The position of a sample: a block's index, and an offset in that block. */
interface Place {
  readonly block: number;
  readonly offset: number;
}

/**
 * Returns a random byte from each equal part of a table. A large value thus has its share of the
 * samples, and a regular pattern, such as every other key, cannot avoid them all.
 */
function randomPlaces(index: TableIndex, seed: number): Place[] {
  const random = new Xoshiro(seed);
  const partBytes = Math.floor(index.dataEnd / SAMPLES_PER_TABLE);
  let block = 0;
  return Array.from({ length: index.count === 0 ? 0 : SAMPLES_PER_TABLE }, (_, part) => {
    const at = part * partBytes + (random.u32() % partBytes);
    while (block + 1 < index.count && index.block(block + 1).offset <= at) block++;
    return { block, offset: at - index.block(block).offset };
  });
}

/** Advances a cursor to the entry that is about `bytes` ahead. */
function skipBytes(cursor: Cursor, bytes: number): void {
  for (let left = bytes; cursor.valid && left >= entryBytes(cursor); cursor.next())
    left -= entryBytes(cursor);
}

function entryBytes({ key, value }: Cursor): number {
  return ENTRY_OVERHEAD_BYTES + key.length + value.length;
}
