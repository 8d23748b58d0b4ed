// Computes the outcome of a power cut at one event. The history is rerun up to that event, the
// power is cut, and the recovered contents are checked and described:
//
//     asked     1  2  3  4  5  6          the client's writes, in order
//     promised        ^                   acknowledged as durable: 1, 2 and 3
//     survived  1  2  3  4                must be a prefix that includes all promised writes

import type { Recorded } from '../../../kit/engine.ts';
import type { Verdict } from '../../../kit/exercise/check.ts';
import { correct, incorrect } from '../../../kit/exercise/verdicts.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import { DURABLE } from '../../../kit/play/concepts.ts';
import { actionsAt, type Run, run } from '../../../kit/play/history.ts';
import { sentence } from '../../../kit/play/sentence.ts';
import type { WriteState } from '../../../kit/worlds/projections/store.ts';
import {
  type CrashState,
  durableCount,
  livingWrites,
  projectCrash,
  promisedCount,
} from './projection.ts';
import { crashAnywhere } from './scenario.ts';
import type { CrashAction, CrashEvent, DiskChoice, MapEntry } from './world.ts';

export type CrashRun = Run<CrashAction, CrashEvent>;

/** The result of a power cut at one event and the subsequent recovery. */
export interface Outcome {
  /** The events from the power cut onward. */
  readonly entries: readonly Recorded<CrashEvent>[];
  /** The number of writes requested, and how many of them were acknowledged as durable. */
  readonly asked: number;
  readonly promised: number;
  /** The number of recovered writes, or undefined if the store fails to open. */
  readonly survived: number | undefined;
  /** True if the store holds exactly a prefix of the writes that includes all promised ones. */
  readonly kept: boolean;
}

/** Spaces the seeds so that each combination of roll and cursor gets a different one. */
const CHANCES_PER_ROLL = 100_000;

/** Returns the restart that follows a power cut at `cursor`. */
export function restartAt(cursor: number, { keeps, roll }: DiskChoice): CrashAction {
  return { do: 'restart', survive: keeps, luck: roll * CHANCES_PER_ROLL + cursor };
}

/**
 * Cuts the power at `cursor`, restarts and checks the result. `before` is the state at `cursor`.
 */
export function crashAt(
  whole: CrashRun,
  cursor: number,
  before: CrashState,
  disk: DiskChoice = before.disk,
): Outcome {
  const actions = [
    ...actionsAt(whole, cursor, { do: 'cut' } as CrashAction),
    restartAt(cursor, disk),
  ];
  return outcomeOf(run(crashAnywhere, { ...whole.history, actions }), cursor, before);
}

/** Returns the state after recovery. */
export function stateAfter(before: CrashState, { entries }: Outcome): CrashState {
  return entries.reduce(projectCrash, before);
}

/** Returns the store's expected contents after the first `count` writes. */
function mapAfter(writes: readonly WriteState[], count: number): MapEntry[] {
  const map = new Map<string, string>();
  for (const { operations } of writes.slice(0, count)) {
    for (const [key, value] of operations) {
      if (value === null) map.delete(key);
      else map.set(key, value);
    }
  }
  return [...map].sort(([a], [b]) => (a < b ? -1 : 1));
}

/** Checks a run in which the power was cut at `cursor`. `before` is the state at `cursor`. */
export function outcomeOf(crashed: CrashRun, cursor: number, before: CrashState): Outcome {
  const entries = crashed.entries.slice(cursor);
  const writes = livingWrites(before);
  const asked = writes.length;
  const promised = promisedCount(before);
  const facts = { entries, asked, promised };
  const lastSequence = lastOf(entries, 'store.open.end')?.lastSequence;
  const map = lastOf(entries, 'client.map')?.entries;
  if (lastSequence === undefined || map === undefined)
    return { ...facts, survived: undefined, kept: false };
  const survived = writes.filter((write) => isIn(write, lastSequence)).length;
  const isPrefix = sameEntries(map, mapAfter(writes, survived));
  return { ...facts, survived, kept: isPrefix && survived >= promised };
}

function isIn({ firstSequence, lastSequence }: WriteState, recovered: number): boolean {
  return firstSequence > 0 && lastSequence <= recovered;
}

function lastOf<T extends CrashEvent['type']>(
  entries: readonly Recorded<CrashEvent>[],
  type: T,
): Extract<CrashEvent, { type: T }> | undefined {
  const found = entries.findLast(({ event }) => event.type === type)?.event;
  return found as Extract<CrashEvent, { type: T }> | undefined;
}

function sameEntries(a: readonly MapEntry[], b: readonly MapEntry[]): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}

/** The writes from index `from` up to, but not including, `to`. */
export interface WriteRange {
  readonly from: number;
  readonly to: number;
  readonly kind: 'guaranteed' | 'synced' | 'volatile' | 'table' | 'log' | 'lost';
}

const isNonEmpty = ({ from, to }: WriteRange) => from < to;

/** Splits the submitted writes by whether they were durable, and whether the client knew it. */
export function rangesBefore({ asked, promised }: Outcome, before: CrashState): WriteRange[] {
  const durable = Math.max(promised, durableCount(before));
  const ranges: WriteRange[] = [
    { from: 0, to: promised, kind: 'guaranteed' },
    { from: promised, to: durable, kind: 'synced' },
    { from: durable, to: asked, kind: 'volatile' },
  ];
  return ranges.filter(isNonEmpty);
}

/** Splits the submitted writes by where recovery found them. */
export function rangesAfter(outcome: Outcome, before: CrashState): WriteRange[] {
  const { asked, survived } = outcome;
  if (survived === undefined) return [];
  const { store, tableWrites } = stateAfter(before, outcome);
  const flushed = tableWrites
    .filter(({ table }) => store.tables.some(({ number, live }) => live && number === table))
    .flatMap(({ writes }) => writes);
  const recovered = livingWrites(before).slice(0, survived);
  const inTables = recovered.findLastIndex(({ id }) => flushed.includes(id)) + 1;
  const ranges: WriteRange[] = [
    { from: 0, to: inTables, kind: 'table' },
    { from: inTables, to: survived, kind: 'log' },
    { from: survived, to: asked, kind: 'lost' },
  ];
  return ranges.filter(isNonEmpty);
}

/** Describes which writes survived and whether they include every write acknowledged as durable. */
export function verdictOf(outcome: Outcome, { disk }: CrashState): Verdict {
  const { survived, promised, kept } = outcome;
  if (survived === undefined)
    return incorrect('The store detects that durable data is missing and refuses to open.');
  if (kept) return correct([...prefixOf(outcome, survived), ...promiseOf(outcome)]);
  const message: Caption = [
    `Guarantee broken: ${promised === 1 ? '1 write was' : `${promised} writes were`} acknowledged as `,
    DURABLE,
    `, but ${survived === 0 ? 'none' : `only ${survived}`} survived.`,
    disk.lies ? ' The disk lied.' : '',
  ];
  return incorrect(message);
}

function prefixOf({ asked }: Outcome, survived: number): Caption {
  if (asked === 0) return ['Nothing has been written yet, so recovery opens an empty store.'];
  if (survived === asked)
    return [asked === 1 ? 'The only write survived.' : `All ${asked} writes survived.`];
  if (survived === 0)
    return [asked === 1 ? 'The only write was lost.' : `All ${asked} writes were lost.`];
  return [`The first ${survived} of ${asked} writes survived.`];
}

function promiseOf({ asked, promised }: Outcome): Caption {
  if (asked === 0) return [];
  if (promised === 0) return sentence` No write had been acknowledged as ${DURABLE}.`;
  const upTo = promised === 1 ? 'write 1' : `writes 1 to ${promised}`;
  return sentence` That includes everything acknowledged as ${DURABLE}: ${upTo}.`;
}
