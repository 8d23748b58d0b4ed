// Checks the explanations against the correct implementations, on the judge's own schedules.

import { describe, expect, test } from 'vitest';
import type { Bug } from '../../../../mutants/raft-workshop/bugs.ts';
import { EARLY_RESPONSES, LABEL } from '../../../../mutants/raft-workshop/early-responses.ts';
import { IMPLEMENTATIONS, mutantOf } from '../../../../mutants/raft-workshop/mutants.ts';
import { firstFailure } from '../../../../mutants/raft-workshop/verdict.ts';
import type { Program } from '../../../../src/tools/runner/harness.ts';
import { programOf } from '../../../../src/tools/runner/program-in-node.ts';
import { raftHarnessOf } from '../../../../src/workshop/raft/checks.ts';
import { checksOf, settingOf } from '../../../../src/workshop/raft/judge/cases.ts';
import { firstBrokenRule } from '../../../../src/workshop/raft/judge/explain/calls.ts';
import { firstBreach } from '../../../../src/workshop/raft/judge/explain/rules.ts';
import { Story } from '../../../../src/workshop/raft/judge/explain/story.ts';
import { stalledFailure } from '../../../../src/workshop/raft/judge/failure.ts';
import { shrinkStall } from '../../../../src/workshop/raft/judge/shrink/stall.ts';
import {
  type Outcome,
  rerunEnding,
  runPlan,
} from '../../../../src/workshop/raft/judge/test-plan.ts';

const STALLS_PER_BUG = 3;
const CAUSES: readonly (readonly [Bug, RegExp])[] = [
  ['always truncates', /deleted entry/],
  ['has no election timer after leading', /no timer/],
  ['does not retry a failed election', /timer/],
  ['requires a later term and a longer log', /refused vote/],
  ['does not backtrack', /cycle/],
  ['waits for every follower', /uncommitted entry/],
];

const load = async (code: string): Promise<Program> => (await programOf(code, 'start')) as Program;

function* outcomesOf(program: Program, seeds: number): Generator<Outcome> {
  for (let seed = 0; seed < seeds; seed++)
    for (const check of checksOf(11))
      for (const plan of check.plans) yield runPlan(program, plan, settingOf(check, 11), seed);
}

describe.each(IMPLEMENTATIONS)('$name', (implementation) => {
  test('is never said to break a rule', async () => {
    const program = await load(implementation.code);
    for (const { run } of outcomesOf(program, 3)) {
      const story = new Story(program, run);
      expect((firstBreach(story, () => true) ?? firstBrokenRule(story))?.message).toBeUndefined();
    }
  });

  const early = EARLY_RESPONSES.filter((one) => one.implementation === implementation.name);
  test.each(early)('has the mistake marked for $title', async ({ find, replace }) => {
    const code = implementation.code.replace(find, replace);
    const { events, divergence, message } = (await firstFailure(raftHarnessOf(11), code))!.replay!;
    expect(code.split('\n')[events[divergence!]!.line! - 1], message).toContain(LABEL);
  });

  const causes = CAUSES.filter(([bug]) => bug in implementation.bugs);
  test.each(causes)('passes the shrunk stalls of a mutant that %s', async (bug, kind) => {
    const correct = await load(implementation.code);
    const mutant = await load(mutantOf(implementation, bug));
    let count = 0;
    for (const { violation, ...outcome } of outcomesOf(mutant, 20)) {
      if (!violation?.stall) continue;
      const short = shrinkStall(mutant, { ...outcome, violation });
      const { message, line } = stalledFailure(
        short.story,
        short.violation,
        short.faults.moves.length,
      );
      expect(short.kind, message).toMatch(kind);
      expect(line).toBeDefined();
      expect(rerunEnding(correct, short, short.faults).violation).toBeUndefined();
      if (++count === STALLS_PER_BUG) break;
    }
    expect(count).toBeGreaterThan(0);
  });
});
