// Whether the missing rule was named: the same run, once more, on an engine that surely has it.

import { swarmWorld, type TimedRun } from '../../../../engine/index.ts';
import type { Verdict } from '../../../exercise/check.ts';
import { type Bug, RULES, type RuleId } from './bugs.ts';
import { type MakeSwarm, runSeed } from './search.ts';

export interface Named {
  readonly bug: Bug;
  /** Of the engine that lacks it. */
  readonly make: MakeSwarm;
  readonly seed: number;
  readonly run: TimedRun;
  readonly rule: RuleId;
}

export function namesRule({ bug, make, seed, run, rule }: Named): Verdict {
  // Putting back a rule that was there changes nothing.
  const mended = rule === bug.missing ? swarmWorld : make;
  const { violation } = runSeed(mended, 'everything', seed, run);
  return violation === undefined
    ? {
        verdict: 'right',
        say: `“${RULES[rule]}” With this rule put back, nothing goes wrong in the same run.`,
      }
    : {
        verdict: 'wrong',
        say: `${bug.name} has this rule. The run was made again with it, and ${violation.message}.`,
      };
}
