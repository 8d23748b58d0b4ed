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

// A long backlog must not turn a slow or talkative design into a failure.
test.each([
  {
    design: 'one entry per heartbeat',
    steps: [5, 7],
    find: 'entries: this.log.slice(prevLogIndex)',
    replace: 'entries: this.log.slice(prevLogIndex, prevLogIndex + 1)',
  },
  {
    design: 'a message for each unacknowledged entry',
    steps: [5],
    find: /this\.node\.send\(peer, \{[^}]*\}\);/,
    replace: `for (let i = prevLogIndex; i < this.log.length; i++)
      this.node.send(peer, { type: 'AppendEntries', prevLogIndex: i, entries: [this.log[i]] });`,
  },
])('a leader that sends $design passes the long runs', async ({ steps, find, replace }) => {
  for (const step of steps) {
    const solution = raftSolutionOf(step);
    expect(solution).toMatch(find);
    const code = solution
      .replace(find, replace)
      .replace('HEARTBEAT_MS = 50', 'HEARTBEAT_MS = 100')
      .replace('// A duplicate or late', 'if (prevLogIndex > this.log.length) return; $&');
    const harness = raftHarnessOf(step);
    const cases = harness.cases.filter(({ title }) => /many|very late|far behind/.test(title));
    expect(await firstFailure({ ...harness, cases }, code)).toBeUndefined();
  }
});
