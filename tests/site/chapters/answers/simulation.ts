import type { TimedRun } from '../../../../engine/sim/shrink.ts';
import { BUGS, type RuleId } from '../../../../src/chapters/operation/simulation/bugs.ts';
import { namesRule } from '../../../../src/chapters/operation/simulation/names-rule.ts';
import { runSeed, wholeRun } from '../../../../src/chapters/operation/simulation/search.ts';
import { answers, judged } from './table.ts';

interface Answer {
  readonly engine: string;
  /** One that shows it. */
  readonly seed: number;
  readonly rule: RuleId;
}

async function judge({ engine, seed, rule }: Answer) {
  const bug = BUGS.find(({ id }) => id === engine)!;
  const { swarmWorld: make } = await bug.load();
  const run: TimedRun = wholeRun('everything', seed, runSeed(make, 'everything', seed));
  return judged(namesRule({ bug, make, seed, run, rule }));
}

export const findsRule = answers<Answer>({
  id: 'simulation/find-rule',
  judge,
  right: {
    'a second vote': { engine: 'bug-1', seed: 1, rule: 'one vote' },
    'the same by another seed': { engine: 'bug-1', seed: 13, rule: 'one vote' },
    'applied too early': { engine: 'bug-2', seed: 3, rule: 'committed' },
    'told too early': { engine: 'bug-3', seed: 160, rule: 'synced' },
  },
  wrong: {
    'any rule, for a run that does not fail': [
      { engine: 'bug-3', seed: 101, rule: 'one vote' },
      'This run has no violation',
    ],
    'another way to two leaders': [
      { engine: 'bug-1', seed: 1, rule: 'this election' },
      'Engine 1 has this rule, and the run still fails',
    ],
    'the other reason for different commands': [
      { engine: 'bug-2', seed: 3, rule: 'synced' },
      'have applied different commands',
    ],
  },
});
