// A parameter sweep of the costs of both compaction policies against the number of runs allowed.
//
// Each point runs the main figure's scenario with more keys and more batches. Write amplification
// covers the whole run. Read and space amplification cover only its second half, when the trees
// have grown.

import type { Recorded } from '../../../kit/engine.ts';
import type { Coordinates, Measure, Sweep, Values } from '../../../kit/sweep/sweep.ts';
import { type CostName, factor, NO_TREES, type Point, projectTrees } from './projection.ts';
import { CHOICES, compaction, treesAfter } from './scenario.ts';
import { POLICIES, type TreesEvent } from './world.ts';

export const SWEEP_KEYS = 1024;
export const SWEEP_BATCHES = 120;

const times = (value: number) => `${factor(value)}×`;
const measure = (id: string, label: string, show = times): Measure => ({ id, label, show });
const runsShown = (value: number) => `${factor(value)} runs`;

/** Computes the measurements of a run, under keys such as `leveled.write`. */
export function measureTrees(entries: readonly Recorded<TreesEvent>[]): Values {
  const { points, leveled } = entries.reduce(projectTrees, NO_TREES);
  const late = points.slice(Math.floor(points.length / 2));
  const last = points.at(-1);
  if (last === undefined) return {};
  const deep = leveled.tree.levels.slice(1).filter((tables) => tables.length > 0);
  const values: Record<string, number> = { levels: deep.length };
  for (const policy of POLICIES) {
    const of = (cost: CostName) => (point: Point) => point[policy][cost];
    values[`${policy}.write`] = last[policy].write;
    values[`${policy}.read`] = mean(late.map(of('read')));
    values[`${policy}.space`] = Math.max(...late.map(of('space')));
  }
  return values;
}

function mean(numbers: readonly number[]): number {
  const sum = numbers.reduce((total, number) => total + number, 0);
  return Math.round((sum * 100) / numbers.length) / 100;
}

const runAt = ({ runs = 4, fanout = 4 }: Coordinates) =>
  treesAfter({ keys: SWEEP_KEYS, runs, fanout }, SWEEP_BATCHES);

export const againstRuns: Sweep = {
  id: 'against-runs',
  scenario: compaction,
  x: { id: 'runs', label: 'runs allowed', values: CHOICES.runs },
  measures: [
    measure('leveled.write', 'leveled, bytes written'),
    measure('tiered.write', 'tiered, bytes written'),
  ],
  asides: [
    measure('leveled.read', 'leveled, read', runsShown),
    measure('tiered.read', 'tiered, read', runsShown),
    measure('leveled.space', 'leveled, peak space'),
    measure('tiered.space', 'tiered, peak space'),
  ],
  actions: runAt,
  measure: measureTrees,
};
