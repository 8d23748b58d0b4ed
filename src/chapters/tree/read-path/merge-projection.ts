// State of the merge figure: the position of each cursor, the merge's current entry and the
// visibility of each version.

import type { Projection, Recorded } from '../../../kit/engine.ts';
import { type MergeEvent, type Move, NEWEST, RUNS, type Version } from './merge-world.ts';

/** Whether a scan returns an entry and, if not, the reason. */
export type Verdict = 'shown' | 'too new' | 'older version' | 'tombstone' | 'range deleted';

export interface MergeState {
  readonly snapshot: number;
  readonly direction: 'forward' | 'backward' | 'by hand' | undefined;
  /** Each run's current entry: null if its cursor is exhausted, undefined if not yet positioned. */
  readonly cursors: readonly (Version | null | undefined)[];
  /** The merge cursor's current entry. */
  readonly current: Version | null | undefined;
  /** The sequence numbers of the entries that the merge has visited. */
  readonly passed: readonly number[];
  readonly shown: readonly { readonly key: string; readonly value: string }[];
  readonly seeks: number;
  readonly steps: number;
  readonly reads: number;
}

export const NO_MERGE: MergeState = {
  snapshot: NEWEST,
  direction: undefined,
  cursors: RUNS.map(() => undefined),
  current: undefined,
  passed: [],
  shown: [],
  seeks: 0,
  steps: 0,
  reads: 0,
};

export const projectMerge: Projection<MergeState, Recorded<MergeEvent>> = (state, { event }) => {
  switch (event.type) {
    case 'race.begin':
      return { ...NO_MERGE, snapshot: event.snapshot, direction: event.direction };
    case 'race.cursor': {
      const moved = { ...state, cursors: state.cursors.with(event.run, event.at) };
      return isStep(event.move)
        ? { ...moved, steps: state.steps + 1 }
        : { ...moved, seeks: state.seeks + 1 };
    }
    case 'race.merge':
      return { ...state, current: event.at, passed: passedBy(state, event.at) };
    case 'table.block.read':
      return { ...state, reads: state.reads + 1 };
    case 'race.show':
      return { ...state, shown: [...state.shown, { key: event.key, value: event.value }] };
    default:
      return state;
  }
};

function passedBy({ passed }: MergeState, at: Version | null): readonly number[] {
  if (at === null || passed.includes(at.sequence)) return passed;
  return [...passed, at.sequence];
}

/** Reports whether a move is a step to an adjacent entry rather than a seek. */
function isStep(move: Move): boolean {
  return move === 'next' || move === 'prev';
}

const ALL: readonly Version[] = RUNS.flatMap(({ tables }) => tables.flat());
const RANGES = RUNS.flatMap(({ ranges }) => ranges);

/** Classifies a version for a reader at `snapshot`. Tests compare this with the engine's scan. */
export function verdictOn({ key, sequence, value }: Version, snapshot: number): Verdict {
  if (sequence > snapshot) return 'too new';
  const isOlder = ALL.some(
    (other) => other.key === key && other.sequence > sequence && other.sequence <= snapshot,
  );
  const isCovered = RANGES.some(
    (range) =>
      range.start <= key &&
      key < range.end &&
      range.sequence > sequence &&
      range.sequence <= snapshot,
  );
  if (isCovered) return 'range deleted';
  if (isOlder) return 'older version';
  return value === null ? 'tombstone' : 'shown';
}

/** Returns the index of the run that holds a version. */
export function runOf({ sequence }: Version): number {
  return RUNS.findIndex(({ tables }) =>
    tables.flat().some((version) => version.sequence === sequence),
  );
}
