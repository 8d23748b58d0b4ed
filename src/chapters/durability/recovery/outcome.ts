// Computes the outcome of a power cut at one event. The history is rerun up to that event, the
// power is cut, and the recovered contents are checked:
//
//     asked     1  2  3  4  5  6          the client's writes, in order
//     promised        ^                   acknowledged as durable: 1, 2 and 3
//     survived  1  2  3  4                must be a prefix that includes all promised writes

import type { Recorded } from '../../../kit/engine.ts';
import { actionsAt, type Run, run } from '../../../kit/play/history.ts';
import type { WriteState } from '../../../kit/worlds/projections/store.ts';
import { type CrashState, livingWrites, projectCrash, promisedCount } from './projection.ts';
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
