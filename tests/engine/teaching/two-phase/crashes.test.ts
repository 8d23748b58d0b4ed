// Tests that two-phase commit preserves the total balance under any crashes and message loss.

import { expect, test } from 'vitest';
import type { Survival } from '../../../../engine/sim/actions.ts';
import { listened, randomRun } from './runs.ts';

const SEEDS = 200;

test(`${SEEDS} runs with crashes and a lossy network neither lose nor create money`, {
  tags: 'extended',
}, () => {
  let commits = 0;
  for (let seed = 1; seed <= SEEDS; seed++) {
    const run = randomRun(seed);
    expect(run.problems, `seed ${seed}`).toEqual([]);
    commits += run.commits;
  }
  expect(commits, 'enough is committed for this to mean something').toBeGreaterThan(2 * SEEDS);
});

/** One transfer, and a crash of `node` after so many steps of the world; false: it was over. */
function crashAfter(steps: number, node: number, survive: Survival): boolean {
  const { world, pay, run, judge } = listened({ seed: 3 });
  run(10);
  pay(101, 201, 30);
  const first = world.steps;
  while (world.steps < first + steps) if (!world.step()) return false;
  world.act({ do: 'crash', node, survive });
  run(250);
  const where = `node ${node} crashes after step ${steps}, its disk keeps ${survive}`;
  expect(judge(), where).toEqual([]);
  return true;
}

test('one transfer, and a crash of any node after any step', { tags: 'extended' }, () => {
  for (const node of listened({ seed: 3 }).world.nodes)
    for (const survive of ['nothing', 'everything'] as const) {
      let steps = 0;
      while (crashAfter(steps, node, survive)) steps++;
      expect(steps).toBeGreaterThan(10);
    }
});
