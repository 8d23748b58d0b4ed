// Judges the correct implementations on a few seeds, and a sample of mutants with one case each.
// `npm run raft-workshop:mutants` judges all of them with every case.

import { describe, expect, test } from 'vitest';
import type { Bug } from '../../../../mutants/raft-workshop/bugs.ts';
import {
  IMPLEMENTATIONS,
  mutantOf,
  referenceAt,
  sizeMutants,
} from '../../../../mutants/raft-workshop/mutants.ts';
import { firstFailure } from '../../../../mutants/raft-workshop/verdict.ts';
import type { Program } from '../../../../src/tools/runner/harness.ts';
import { programOf } from '../../../../src/tools/runner/program-in-node.ts';
import { raftHarnessOf } from '../../../../src/workshop/raft/checks.ts';
import { checksOf } from '../../../../src/workshop/raft/judge/cases.ts';
import { findViolation } from '../../../../src/workshop/raft/judge/search.ts';

const HARNESS = raftHarnessOf(11);

/** Bugs that random faults rarely expose, with a part of the case's title. */
const SAMPLE: readonly (readonly [bug: Bug, title: string])[] = [
  ['counts a late vote from an earlier term', 'late and duplicated votes'],
  ['does not save the vote', 'voter restarts'],
  ['grants a vote before saving it', 'voter restarts'],
  ['compares only log lengths', 'lacks a committed entry'],
  ['always truncates', 'survives late and duplicated messages'],
  ['commits entries of earlier terms by counting', 'the commit rule holds'],
  ['reads before it knows the commit index', 'a new leader serves no stale value'],
];

describe.each(IMPLEMENTATIONS)('$name', (implementation) => {
  test('passes without a bug', async () => {
    const harness = raftHarnessOf(11, { seeds: 6 });
    expect(await firstFailure(harness, implementation.code)).toBeUndefined();
  });

  test.each(SAMPLE)('%s', async (bug, part) => {
    const cases = HARNESS.cases.filter(({ title }) => title.includes(part));
    expect(cases).toHaveLength(1);
    const failed = await firstFailure({ ...HARNESS, cases }, mutantOf(implementation, bug));
    expect(failed?.replay?.property).toMatch(/safety|linearizability|progress/);
  });
});

test.each<[step: number, bug: Bug, title: string]>([
  [1, 'keeps values in a plain object', 'a get returns'],
  [6, 'ignores the winner as a candidate', 'follows the winner'],
  [9, 'does not save entries as a follower', 'entries survive restarts combined'],
  [8, 'keeps match indexes from an earlier term', 'acknowledgments from an earlier term'],
  [8, 'acknowledges entries from an earlier term', 'a reelected leader'],
  [8, 'lowers its commit index', 'delay and repeat messages'],
  [9, 'does not save as a candidate', 'votes survive a crash after any message'],
  [10, 'does not save its no-op entry', 'entries survive a crash after any message'],
  [11, 'returns null for an empty string', 'every server applies'],
  [11, 'echoes the round of an earlier term', 'entries survive restarts combined'],
  [11, 'leads the same term again after a restart', 'old messages again'],
])('step %i rejects a solution that %s', async (step, bug, part) => {
  const program = (await programOf(mutantOf(referenceAt(step), bug), 'start')) as Program;
  const check = checksOf(step).find(({ title }) => title.includes(part))!;
  expect(findViolation(program, check, step)?.violation?.property).toMatch(
    /safety|linearizability|quorum|durability|order|result type|progress/,
  );
});

test('a bug that stalls one case is reported with the case in which it loses a write', async () => {
  const code = referenceAt(8).code.replace(/const firstNew = .*/, 'const firstNew = 0;');
  const harness = raftHarnessOf(8);
  expect(await firstFailure({ ...harness, cases: harness.cases.slice(0, 1) }, code)).toMatchObject({
    title: 'a committed entry survives late and duplicated messages',
    message: expect.stringMatching(/A late message .* delete .* which it had acknowledged/),
  });
});

test('the verdict on an echoed round points to the response to an old message', async () => {
  const cases = HARNESS.cases.filter(({ title }) => title.includes('restart and be reelected'));
  const code = mutantOf(referenceAt(11), 'echoes the round of an earlier term');
  const failure = await firstFailure({ ...HARNESS, cases }, code);
  expect(failure?.message).toMatch(/had sent before its latest election/);
});

const SIZE_CASES = /many|very late|far behind|finished calls|outage|without a majority|larger/;

test.each(
  sizeMutants().filter(({ name, step }) => step <= 7 && /100|three|half|median/.test(name)),
)('step $step rejects a solution that $name', async ({ step, code }) => {
  const program = (await programOf(code, 'start')) as Program;
  const checks = checksOf(step).filter(({ title }) => step === 6 || SIZE_CASES.test(title));
  expect(checks.some((check) => findViolation(program, check, step))).toBe(true);
});

test('a failure that needs many clients is shown as an excerpt with its first call', async () => {
  const { code } = sizeMutants().find(
    ({ name, step }) => name === 'keeps 16 sessions' && step === 4,
  )!;
  const harness = raftHarnessOf(4);
  const cases = harness.cases.filter(({ title }) => title.includes('many clients'));
  const { events, notes } = (await firstFailure({ ...harness, cases }, code))!.replay!;
  expect(events.filter(({ type }) => type === 'call')).toHaveLength(1);
  expect(notes[0]?.message).toMatch(/and 17 clients, so only a part is shown/);
});
