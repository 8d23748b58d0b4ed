// The Raft judge must accept every solution, and other valid designs of the last step.

import { expect, test } from 'vitest';
import { firstFailure } from '../../../../mutants/raft-workshop/verdict.ts';
import { raftHarnessOf } from '../../../../src/workshop/raft/checks.ts';
import { raftSolutionOf } from '../../../../src/workshop/raft/solutions.ts';
import { raftSteps } from '../../../../src/workshop/raft/steps.ts';
import { sampleSize } from '../../../support/tiers.ts';

// Steps 9 and 10 run nearly the same cases on nearly the same code as step 11.
const steps = raftSteps.filter(({ number }) => number <= sampleSize(8, 10) || number === 11);

test.each(steps)('solution $number passes its step', async ({ number }) => {
  expect(await firstFailure(raftHarnessOf(number), raftSolutionOf(number))).toBeUndefined();
});

// The limits of the timing that the workshop's pages promise to accept.
test.each([
  { HEARTBEAT_MS: 30, ELECTION_MS_MIN: 150, ELECTION_MS_MAX: 300, ENTRIES_PER_MESSAGE: 3 },
  { HEARTBEAT_MS: 100, ELECTION_MS_MIN: 150, ELECTION_MS_MAX: 200, ENTRIES_PER_MESSAGE: 2 },
  { HEARTBEAT_MS: 100, ELECTION_MS_MIN: 500, ELECTION_MS_MAX: 600, ENTRIES_PER_MESSAGE: 1 },
])('the last solution passes with %o', async (constants) => {
  let code = raftSolutionOf(raftSteps.length);
  for (const [name, value] of Object.entries(constants)) {
    const declaration = new RegExp(`const ${name} = \\d+`);
    expect(code).toMatch(declaration);
    code = code.replace(declaration, `const ${name} = ${value}`);
  }
  const harness = raftHarnessOf(raftSteps.length, { seeds: sampleSize(6, 100), firstSeed: 1000 });
  expect(await firstFailure(harness, code)).toBeUndefined();
});
