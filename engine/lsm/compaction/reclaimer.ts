// Reclaims the space of dead entries when no writes arrive to trigger compactions.
//
// An entry is dead if it has expired, or if a newer entry or a range delete hides it from every
// reader. Only a compaction that includes both the dead entry and the one that hides it frees the
// space. The reclaimer alternates between two phases:
//
//     survey    sample each table, and credit its dead bytes to the tables that hide them
//     compact   merge each table with enough credit into the next level, or rewrite it in place
//               if it hides its own entries
//
// 1. Each round moves a delete one level closer to the entries that it hides, so a store that
//    receives no writes eventually needs no more rounds.
// 2. A compaction must free a fixed share of its input, which bounds the additional writes.
// 3. The survey reads the tables themselves, so it needs no bookkeeping that a restart could lose.

import { KIND_EXPIRING, KIND_MERGE, LookupResult } from '../entry.ts';
import { isExpired } from '../expiry.ts';
import { overlaps } from '../levels.ts';
import type { TableRecord } from '../manifest/edit.ts';
import { levelsOf } from '../manifest/version.ts';
import type { Run, RunSet, TableRun } from '../runs.ts';
import type { Store } from '../store.ts';
import { withOverlap } from './leveled.ts';
import { type Choice, type Levels, totalBytes } from './policy.ts';

const SAMPLES_PER_TABLE = 8;
/** Limits one step to a few dozen block reads. */
const TABLES_PER_STEP = 4;
/** A compaction may read at most this many bytes for each byte that it is expected to free. */
const COST_RATIO_MAX = 8;
/** Dead bytes below this fraction of a memtable are ignored. */
const GAIN_MIN_MEMTABLES = 1 / 32;
/** Stands for the memtables and all of level 0, which is always compacted as a whole. */
const TOP = 0;

/** The dead bytes that one table hides. */
interface Credit {
  /** A table number, or `TOP`. */
  readonly table: number;
  ownBytes: number;
  deeperBytes: number;
  needsFlush: boolean;
}

export class Reclaimer {
  readonly #store: Store;
  readonly #found = new LookupResult();
  readonly #credits = new Map<number, Credit>();
  #unsurveyed: number[] = [];
  /** The inputs of the latest survey, which is not repeated until one of them changes. */
  #surveyed: { runs: RunSet; horizon: number; nowMs: number } | undefined;
  #hasCompacted = false;

  constructor(store: Store) {
    this.#store = store;
  }

  /**
   * Samples a few tables or requests one compaction, which `Store.work` then carries out. Returns
   * false when a round has found nothing to reclaim, so that the caller can pause.
   * @throws FERRIS_CORRUPTION, FERRIS_NO_SPACE, FERRIS_IO
   */
  step(): boolean {
    if (this.#store.workDue || this.#store.compaction.busy) return true;
    if (this.#unsurveyed.length > 0) this.#survey(this.#unsurveyed.splice(0, TABLES_PER_STEP));
    else if (this.#credits.size > 0) this.#compactNext();
    else return this.#startRound();
    return this.#unsurveyed.length > 0 || this.#credits.size > 0 || this.#hasCompacted;
  }

  #startRound(): boolean {
    const { runs, settings } = this.#store.parts();
    const { horizon } = this.#store;
    const nowMs = settings.clock.nowMs();
    const last = this.#surveyed;
    this.#hasCompacted = false;
    if (last?.runs === runs.current && last.horizon === horizon && last.nowMs === nowMs)
      return false;
    this.#surveyed = { runs: runs.current, horizon, nowMs };
    this.#unsurveyed = runs.current.tables.map(({ record }) => record.number);
    return this.#unsurveyed.length > 0;
  }

  #survey(numbers: readonly number[]): void {
    const set = this.#store.parts().runs.current;
    for (const table of set.tables)
      if (numbers.includes(table.record.number)) this.#sample(set, table);
  }

  /** Examines the first entry of evenly spaced blocks. */
  #sample(set: RunSet, table: TableRun): void {
    const { index } = table.handle;
    const samples = Math.min(SAMPLES_PER_TABLE, index.count);
    const cursor = table.handle.cursor({ cache: false });
    const nowMs = this.#store.parts().settings.clock.nowMs();
    const { horizon } = this.#store;
    const newer = runsAbove(set, table);
    for (let i = 0; i < samples; i++) {
      const block = Math.floor(((i + 0.5) * index.count) / samples);
      cursor.seek(index.separatorKey(block), index.separatorSequence(block));
      const { key, sequence, kind, value } = cursor;
      const hasExpired = kind === KIND_EXPIRING && isExpired(value, nowMs);
      const hider = hasExpired
        ? table
        : [table, ...newer].find((run) => this.#hides(run, key, sequence, horizon));
      if (hider !== undefined) this.#credit(hider, table, table.record.sizeBytes / samples);
    }
  }

  /** Reports whether `run` hides the entry from every reader. */
  #hides(run: Run, key: Uint8Array, sequence: number, horizon: number): boolean {
    if (isTable(run) && !overlaps(run, { smallestKey: key, largestKey: key })) return false;
    if (run.rangeDeletes.covering(key, horizon) > sequence) return true;
    const found = this.#found;
    return run.find(key, horizon, found) && found.sequence > sequence && found.kind !== KIND_MERGE;
  }

  #credit(hider: Run, victim: TableRun, bytes: number): void {
    const table = isTable(hider) && hider.record.level > 0 ? hider.record.number : TOP;
    const empty = { table, ownBytes: 0, deeperBytes: 0, needsFlush: false };
    const credit = this.#credits.get(table) ?? empty;
    this.#credits.set(table, credit);
    if (hider === victim) credit.ownBytes += bytes;
    else credit.deeperBytes += bytes;
    credit.needsFlush ||= !isTable(hider);
  }

  #compactNext(): void {
    const store = this.#store;
    const gainMin = store.options.memtableBytes * GAIN_MIN_MEMTABLES;
    const current = levelsOf(store.parts().runs.current.tables.map(({ record }) => record));
    for (const credit of this.#credits.values()) {
      this.#credits.delete(credit.table);
      if (credit.ownBytes + credit.deeperBytes < gainMin) continue;
      const isFlushOnly = credit.needsFlush && current[0]?.length === 0;
      if (!isFlushOnly && choose(current, credit) === undefined) continue;
      if (credit.needsFlush) store.flush();
      store.requestCompaction((levels) => choose(levels, credit));
      this.#hasCompacted = true;
      return;
    }
  }
}

/** Returns the compaction that collects a credit, or undefined if none is worth its cost. */
function choose(levels: Levels, { table, ownBytes, deeperBytes }: Credit): Choice | undefined {
  const sources = levels
    .flat()
    .filter(({ level, number }) => (table === TOP ? level === 0 : number === table));
  const level = sources[0]?.level;
  if (level === undefined) return undefined;
  if (level === 0 || deeperBytes > 0) {
    const inputs = withOverlap(levels, sources, level + 1);
    const merge = ifWorthwhile(inputs, level + 1, ownBytes + deeperBytes);
    if (merge !== undefined || level === 0) return merge;
  }
  return ifWorthwhile(sources, level, ownBytes);
}

function ifWorthwhile(
  inputs: readonly TableRecord[],
  outputLevel: number,
  gainBytes: number,
): Choice | undefined {
  if (totalBytes(inputs) > gainBytes * COST_RATIO_MAX) return undefined;
  return { inputs, outputLevel, reason: 'to reclaim space', score: 0 };
}

/** Returns the runs that may hide entries of `table`, nearest first. */
function runsAbove(set: RunSet, table: TableRun): Run[] {
  const above = set.levels.slice(0, Math.max(1, table.record.level)).flat();
  const tables = above.filter((other) => other !== table && overlaps(other, table)).reverse();
  return set.frozen === undefined
    ? [...tables, set.memtable]
    : [...tables, set.frozen, set.memtable];
}

function isTable(run: Run): run is TableRun {
  return 'record' in run;
}
