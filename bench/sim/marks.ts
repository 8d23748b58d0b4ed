// The simulator's performance targets, each with a bound from the same run (scripts/sim/floor.ts).

import type { SimSpeeds } from './run.ts';

export interface SimMark {
  readonly what: string;
  readonly unit: 'times real time' | '% more time' | 'times its first speed';
  readonly bound: 'at least' | 'at most';
  readonly wanted: number;
  readonly reached: number;
  /** The bound: the result with no-op servers, or with events that are created and discarded. */
  readonly limit: number;
  readonly passed: boolean;
}

export interface SimResult extends SimSpeeds {
  readonly marks: readonly SimMark[];
}

export function judgeSim(speeds: SimSpeeds): SimResult {
  const { busy, database } = speeds;
  const marks = [judgeBusy(busy), judgeRecording(busy), ...judgeDatabase(database)];
  return { ...speeds, marks };
}

/** Returns the extra run time at `speed` compared with `silent`, as a percentage. */
export const percentMore = (silent: number, speed: number): number => (silent / speed - 1) * 100;

function judgeBusy({ silent, floor }: SimSpeeds['busy']): SimMark {
  return judged({
    what: 'five servers, 100 writes a second',
    unit: 'times real time',
    bound: 'at least',
    wanted: 800,
    reached: silent,
    limit: floor.records.timesRealTime,
  });
}

function judgeRecording({ silent, told, recorded }: SimSpeeds['busy']): SimMark {
  return judged({
    what: 'the same, with every event kept',
    unit: '% more time',
    bound: 'at most',
    wanted: 25,
    reached: percentMore(silent, recorded),
    limit: percentMore(silent, told),
  });
}

function judgeDatabase({ today, first, floor }: SimSpeeds['database']): SimMark[] {
  if (first === undefined) return [];
  const mark = judged({
    what: 'the distributed database',
    unit: 'times its first speed',
    bound: 'at least',
    wanted: 10,
    reached: today / first,
    limit: floor.records.timesRealTime / first,
  });
  return [mark];
}

function judged(mark: Omit<SimMark, 'passed'>): SimMark {
  const { bound, wanted, reached } = mark;
  return { ...mark, passed: bound === 'at least' ? reached >= wanted : reached <= wanted };
}
