// Judges the correct implementations on a few seeds, and a sample of mutants with one case each.
// `npm run raft-workshop:mutants` judges all of them with every case.

import { describe, expect, test } from 'vitest';
import { raftHarnessOf } from '../../../../src/workshop/raft/checks.ts';
import type { Bug } from './implementations/bugs.ts';
import { IMPLEMENTATIONS, mutantOf } from './implementations/mutants.ts';
import { firstFailure } from './implementations/verdict.ts';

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
