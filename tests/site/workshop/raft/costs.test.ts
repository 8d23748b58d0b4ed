// The costs that are reported after a pass.

import { expect, test } from 'vitest';
import type { CodeMessage, Harness, Program } from '../../../../src/tools/runner/harness.ts';
import { judgeCode } from '../../../../src/tools/runner/judge-code.ts';
import { programOf } from '../../../../src/tools/runner/program-in-node.ts';
import { withCosts } from '../../../../src/workshop/raft/costs/compare.ts';
import { raftSolutionOf } from '../../../../src/workshop/raft/solutions.ts';

const LENIENT: Harness = { functionName: 'start', cases: [] };

async function rowsOf(harness: Harness, code: string) {
  const messages: CodeMessage[] = [];
  const load = async () => (await programOf(code, 'start')) as Program;
  await judgeCode(harness, load, (message) => messages.push(message));
  const last = messages.at(-1);
  if (last?.kind !== 'end') throw new Error('The run must end normally.');
  return last.comparison?.rows ?? [];
}

test.each([
  [3, 0],
  [5, 2],
  [6, 1],
  [7, 3],
  [11, 3],
])('the solution to step %i equals itself in %i costs', async (step, count) => {
  const rows = await rowsOf(withCosts(LENIENT, step), raftSolutionOf(step));
  expect(rows).toHaveLength(count);
  for (const { yours, solution } of rows) {
    expect(yours).toBe(solution);
    expect(Number.parseFloat(yours)).toBeGreaterThan(0);
  }
});

test('sending only on heartbeats raises the latency, and long timeouts the failover time', {
  tags: 'extended',
}, async () => {
  const slow = raftSolutionOf(8)
    .replace(/(this.log.push\(entry\);)\s*this.broadcast\(\);/, '$1')
    .replace(/(ELECTION_MS_M.. = )/g, '$1 1000 + ');
  const [messages, latency, failover] = (await rowsOf(withCosts(LENIENT, 8), slow)).map(
    ({ yours }) => Number.parseFloat(yours),
  );
  expect(messages).toBeCloseTo(4, 0);
  expect(latency).toBeCloseTo(50, -1);
  expect(failover).toBeGreaterThan(1150);
});

test('a program that can’t be measured still passes, and one that fails is not measured', async () => {
  const silent = 'export const start = () => ({});';
  const harness = withCosts(LENIENT, 6);
  expect(await rowsOf(harness, silent)).toMatchObject([{ yours: 'unfinished' }]);
  const compare = (): never => {
    throw new Error('unmeasurable');
  };
  expect(await rowsOf({ ...harness, compare }, silent)).toEqual([]);
  const cases = [{ title: 'a case', run: () => 'It fails.' }];
  expect(await rowsOf({ ...harness, cases }, silent)).toEqual([]);
});
