// Each step of the Raft workshop must reject the previous solution, for the reason that the step
// teaches, and accept its own. steps.extended.test.ts runs the solutions on all the seeds.

import { expect, test } from 'vitest';
import { firstFailure } from '../../../../mutants/raft-workshop/verdict.ts';
import { raftHarnessOf } from '../../../../src/workshop/raft/checks.ts';
import type { Property } from '../../../../src/workshop/raft/judge/replay.ts';
import { raftSolutionOf } from '../../../../src/workshop/raft/solutions.ts';
import { raftSteps } from '../../../../src/workshop/raft/steps.ts';

const OPENING_FAILURES: readonly (readonly [Property, RegExp])[] = [
  ['linearizability', /returned null/],
  ['progress', /must retry/],
  ['linearizability', /twice/],
  ['linearizability', /S2 never received/],
  ['progress', /did not finish/],
  ['progress', /No leader was elected/],
  ['progress', /node\.applied/],
  ['state machine safety', /won term 2/],
  ['election safety', /restart/],
  ['state machine safety', /committed an entry from term 1/],
  ['cost', /during a get/],
];

test.each(raftSteps)(
  'the first case of step $number rejects the previous solution',
  { tags: 'extended' },
  async (step) => {
    const [property, message] = OPENING_FAILURES[step.number - 1] ?? [];
    const harness = raftHarnessOf(step.number);
    const failure = await firstFailure(harness, raftSolutionOf(step.number - 1));
    expect(failure).toMatchObject({ title: harness.cases[0]?.title, replay: { property } });
    expect(failure?.message).toMatch(message as RegExp);
  },
);

test.each(raftSteps)(
  'solution $number passes a few seeds of every case',
  { tags: 'extended' },
  async ({ number }) => {
    const harness = raftHarnessOf(number, { seeds: 3 });
    expect(await firstFailure(harness, raftSolutionOf(number))).toBeUndefined();
  },
);
