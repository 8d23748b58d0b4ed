// Reclaims the space of dead entries when no writes arrive to trigger compactions.
//
// The reclaimer works in rounds of two phases:
//
//     survey    sample each table (survey.ts), and credit its dead bytes to the tables that hide
//               them, or to the table itself if it is mostly dead
//     compact   merge each table with enough credit into the next level, or rewrite it in place
//               if the dead bytes are its own
//
// 1. Each round frees dead entries or moves a delete one level closer to the entries that it hides,
//    so a store that receives no writes eventually needs no more rounds.
// 2. A compaction must free a fixed share of its input, which bounds the additional writes.
// 3. The survey reads the tables themselves, so it needs no bookkeeping that a restart could lose.
// 4. Before a round, adjacent small tables are merged.
// 5. A table in which one of these compactions has found corruption is left alone.

import { isFerrisError } from '../../base/errors.ts';
import { tableName } from '../file-names.ts';
import type { TableRecord } from '../manifest/edit.ts';
import { levelsOf } from '../manifest/version.ts';
import { type RunSet, TableRun } from '../runs.ts';
import type { Store, StoreParts } from '../store.ts';
import { smallTables, withOverlap } from './leveled.ts';
import { type Choice, type Levels, totalBytes } from './policy.ts';
import type { CompactionRequest, QueuedCompaction } from './queue.ts';
import { type DeadSample, rewriteAlone, Survey } from './survey.ts';

/** Limits one step to a few dozen block reads. */
const TABLES_PER_STEP = 4;
/** A compaction may read at most this many bytes for each byte that it is expected to free. */
const COST_RATIO_MAX = 8;
/** Dead bytes below this fraction of a memtable are ignored. */
const GAIN_MIN_MEMTABLES = 1 / 32;
/** While changes are retained, each flush leaves a log file behind, so it must gain more. */
const RETAINED_GAIN_MIN_MEMTABLES = 1 / 4;
/** Overwrites seldom make this much of a table dead before the policy compacts it anyway. */
const MOSTLY_DEAD_SHARE = 0.7;
/** Stands for the memtables and all of level 0, which is always merged as a whole. */
const TOP = 0;

/** The dead bytes that compacting one table would free. */
interface Credit {
  /** A table number, or `TOP`. */
  readonly table: number;
  ownBytes: number;
  deeperBytes: number;
  needsFlush: boolean;
}

/** The inputs of a round, which is not repeated until one of them changes. */
interface Round {
  readonly runs: RunSet;
  readonly horizon: number;
  readonly nowMs: number;
  readonly isIdle: boolean;
  nextExpiryMs: number;
}

export class Reclaimer {
  readonly #store: Store;
  readonly #parts: StoreParts;
  readonly #credits = new Map<number, Credit>();
  #unsurveyed: number[] = [];
  #round: Round | undefined;
  #hasCompacted = false;
  #lastRequest: QueuedCompaction | undefined;
  readonly #corruptFiles = new Set<string | undefined>();

  /** @throws if the store is not writable */
  constructor(store: Store) {
    this.#store = store;
    this.#parts = store.parts();
  }

  /** The time for which no round can find anything, unless the store is written to or reconfigured. */
  get quietMs(): number {
    const round = this.#round;
    if (this.#isManual || !this.#parts.health.mayWrite) return Number.POSITIVE_INFINITY;
    if (round?.runs !== this.#parts.runs.current || !round.isIdle) return 0;
    if (round.horizon < this.#store.lastSequence) return 0;
    return Math.max(0, round.nextExpiryMs - this.#parts.settings.clock.nowMs());
  }

  /**
   * Samples a few tables or requests one compaction, which `Store.work` then carries out. Returns
   * false when a round has found nothing to reclaim, so that the caller can pause.
   * @param isIdle if false, a round that starts now frees only mostly dead tables
   * @throws FERRIS_CORRUPTION, FERRIS_NO_SPACE, FERRIS_IO
   */
  step(isIdle = true): boolean {
    if (this.#isManual) return false;
    if (this.#store.workDue || this.#store.compaction.busy) return true;
    this.#store.assertWritable();
    const error = this.#lastRequest?.error;
    if (isFerrisError(error, 'FERRIS_CORRUPTION')) this.#corruptFiles.add(error.place.file);
    if (this.#unsurveyed.length > 0) this.#survey(this.#unsurveyed.splice(0, TABLES_PER_STEP));
    else if (this.#credits.size > 0) this.#compactNext();
    else return this.#startRound(isIdle);
    return this.#unsurveyed.length > 0 || this.#credits.size > 0 || this.#hasCompacted;
  }

  /** Makes the next round run even if nothing has changed, as it must after a failure. */
  retry(): void {
    this.#round &&= { ...this.#round, nextExpiryMs: 0 };
  }

  get #isManual(): boolean {
    return this.#store.options.compaction === 'none';
  }

  get #levels(): Levels {
    return levelsOf(this.#parts.manifest.version.tables);
  }

  #startRound(isIdle: boolean): boolean {
    const runs = this.#parts.runs.current;
    const { horizon } = this.#store;
    const nowMs = this.#parts.settings.clock.nowMs();
    const last = this.#round;
    this.#hasCompacted = false;
    if (last?.runs === runs && last.horizon === horizon && (last.isIdle || !isIdle)) {
      if (nowMs < last.nextExpiryMs) return false;
    }
    this.#round = { runs, horizon, nowMs, isIdle, nextExpiryMs: Number.POSITIVE_INFINITY };
    if (this.#prepare(this.#round)) return true;
    const { tables } = this.#parts.manifest.version;
    if (isWorthSampling(this.#store, tables)) this.#unsurveyed = tables.map(({ number }) => number);
    return this.#unsurveyed.length > 0;
  }

  /** Merges small tables, or flushes a mostly dead memtable. Returns false if neither is needed. */
  #prepare(round: Round): boolean {
    const store = this.#store;
    const merge = mergeSmallTables(store);
    if (this.#ifIntact(merge(this.#levels)) !== undefined) {
      this.#request(merge);
      return true;
    }
    if (!round.isIdle || !isWorthFlushing(store)) return false;
    const survey = new Survey(store);
    const isDead = survey.deadShareOfMemtable() >= MOSTLY_DEAD_SHARE;
    round.nextExpiryMs = survey.nextExpiryMs;
    if (isDead) this.#flush();
    return isDead;
  }

  #ifIntact(choice: Choice | undefined): Choice | undefined {
    const isCorrupt = choice?.inputs.some(({ number }) =>
      this.#corruptFiles.has(tableName(number)),
    );
    return isCorrupt ? undefined : choice;
  }

  #request(request: CompactionRequest): void {
    this.#lastRequest = this.#parts.compactor.request(request);
  }

  /** Starts a flush, whose table the next round surveys. */
  #flush(): void {
    this.retry(); // in case the flush cannot start yet
    this.#parts.flusher.startFlush();
  }

  #survey(numbers: readonly number[]): void {
    const { runs, tables } = this.#parts;
    const round = this.#round as Round;
    const survey = new Survey(this.#store);
    for (const table of runs.current.tables) {
      if (!numbers.includes(table.record.number)) continue;
      const dead = tables.briefly(() => survey.sample(table));
      const isAlone = isMostlyDead(this.#store, table, dead);
      if (isAlone || round.isIdle) for (const sample of dead) this.#credit(sample, table, isAlone);
    }
    round.nextExpiryMs = Math.min(round.nextExpiryMs, survey.nextExpiryMs);
  }

  #credit({ hider, bytes }: DeadSample, victim: TableRun, isAlone: boolean): void {
    const isInTable = hider instanceof TableRun;
    const hiding = isInTable && hider.record.level > 0 ? hider.record.number : TOP;
    const table = isAlone ? victim.record.number : hiding;
    const empty = { table, ownBytes: 0, deeperBytes: 0, needsFlush: false };
    const credit = this.#credits.get(table) ?? empty;
    this.#credits.set(table, credit);
    if (isAlone || hider === victim) credit.ownBytes += bytes;
    else credit.deeperBytes += bytes;
    credit.needsFlush ||= !isInTable;
  }

  #compactNext(): void {
    const levels = this.#levels;
    const mayFlush = this.#gainOfFlush() >= flushBytesMin(this.#store);
    for (const credit of this.#credits.values()) {
      this.#credits.delete(credit.table);
      if (credit.ownBytes + credit.deeperBytes < gainBytesMin(this.#store)) continue;
      if (credit.needsFlush && !mayFlush) continue;
      const choice = this.#ifIntact(choose(levels, credit));
      const isFlushOnly = credit.needsFlush && levels[0]?.length === 0;
      if (!isFlushOnly && choice === undefined) continue;
      this.#collect(credit, choice?.inputs[0]?.level === choice?.outputLevel);
      this.#hasCompacted = true;
      return;
    }
  }

  /** Returns the dead bytes that can be freed only after a flush. */
  #gainOfFlush(): number {
    const credits = [...this.#credits.values()].filter(({ needsFlush }) => needsFlush);
    return credits.reduce((sum, { ownBytes, deeperBytes }) => sum + ownBytes + deeperBytes, 0);
  }

  #collect(credit: Credit, isInPlace: boolean): void {
    if (credit.needsFlush) {
      this.#credits.clear();
      this.#flush();
    } else if (isInPlace) this.#request(rewriteAlone(this.#store, credit.table));
    else this.#request((levels) => choose(levels, credit));
  }
}

function gainBytesMin({ options }: Store): number {
  return options.memtableBytes * GAIN_MIN_MEMTABLES;
}

/** Returns the dead bytes that justify an early flush. */
function flushBytesMin({ options, changeLog }: Store): number {
  return (
    options.memtableBytes * (changeLog.isOn ? RETAINED_GAIN_MIN_MEMTABLES : GAIN_MIN_MEMTABLES)
  );
}

/** Returns false if the tables are too small to hold enough dead bytes. */
export function isWorthSampling(store: Store, tables: readonly TableRecord[]): boolean {
  return totalBytes(tables) >= gainBytesMin(store) || tables.some((table) => table.hasRangeDeletes);
}

/** Reports whether a table with these dead samples is worth rewriting even in a busy store. */
export function isMostlyDead(store: Store, table: TableRun, dead: readonly DeadSample[]): boolean {
  const deadBytes = dead.reduce((sum, { bytes }) => sum + bytes, 0);
  return deadBytes >= Math.max(gainBytesMin(store), table.record.sizeBytes * MOSTLY_DEAD_SHARE);
}

/** Reports whether the memtable is large enough to be flushed early for its dead entries. */
export function isWorthFlushing(store: Store): boolean {
  return store.parts().runs.memtable.approximateBytes >= flushBytesMin(store);
}

/** Returns a request to merge adjacent small tables, if there are any. */
export function mergeSmallTables(store: Store): CompactionRequest {
  return (levels) => smallTables(levels, store.options);
}

/** Returns the compaction that collects a credit, or undefined if none is worth its cost. */
function choose(levels: Levels, { table, ownBytes, deeperBytes }: Credit): Choice | undefined {
  const sources = levels
    .flat()
    .filter(({ level, number }) => (table === TOP ? level === 0 : number === table));
  const level = sources[0]?.level;
  if (level === undefined) return undefined;
  if (table === TOP || deeperBytes > 0) {
    const inputs = withOverlap(levels, sources, level + 1);
    const merge = ifWorthwhile(inputs, level + 1, ownBytes + deeperBytes);
    if (merge !== undefined || table === TOP) return merge;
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
