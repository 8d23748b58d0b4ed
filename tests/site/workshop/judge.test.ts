// Tests how the storage workshop's judge reports failures: shrinking, console output and repeats.

import { expect, test } from 'vitest';
import { sizeBugsOf } from '../../../mutants/storage-workshop/size-bugs.ts';
import type { CaseResult } from '../../../src/tools/runner/harness.ts';
import { harnessOf, STEPS } from '../../../src/workshop/checks/harness.ts';
import { reportOf } from '../chapters/answers/table.ts';
import { changed, solutionOf } from './answers/solution.ts';

async function resultsOf(step: number, title: RegExp, code: string): Promise<CaseResult[]> {
  const harness = harnessOf(step);
  const cases = harness.cases.filter((one) => title.test(one.title));
  return [...(await reportOf({ ...harness, cases }, code)).cases];
}

/** Lists a failing run's calls and console output. */
function transcriptOf(result: CaseResult | undefined): string[] {
  return (result?.run ?? []).flatMap(({ event, line }) => {
    if (event.type === 'program.call') return [event.call];
    if (event.type === 'program.mute') return [`muted for the ${event.scope}`];
    return event.type === 'program.log' ? [`line ${line}: ${event.text}`] : [];
  });
}

/** A store that forgets every write, and runs `statement` on line 3. */
const forgetful = (statement: string) => `export const open = () => ({
  put(key, value) {
    ${statement}
  },
  get(key) { console.log('no', key); },
});`;

test('a random failure shrinks to the calls and arguments that matter', async () => {
  const code = changed(solutionOf(9), [
    'this.scan())]',
    'this.scan().filter(([, value]) => value))]',
  ]);
  const [result] = await resultsOf(9, /^random/, code);
  expect(transcriptOf(result)).toEqual([
    'open(files)',
    'scan()',
    'put("a", "")',
    'compact()',
    'get("a")',
  ]);
});

const withBug = (step: number, name: string) =>
  sizeBugsOf(step, solutionOf(step)).find((bug) => bug.name === `size: ${name}`)?.code ?? '';

test('a missed conflict with a large commit shrinks to two keys', {
  tags: 'extended',
}, async () => {
  const code = withBug(12, 'records the first key of a commit');
  const [result] = await resultsOf(12, /long histories/, code);
  expect(result?.message).toMatch(/^t1\.commit\(\) returns true, although t1 read "b".*false\.$/);
  expect(transcriptOf(result).filter((call) => call.startsWith('t.put'))).toHaveLength(2);
});

test('a failure that needs a long run names its size', { tags: 'extended' }, async () => {
  const [result] = await resultsOf(4, /long histories/, withBug(4, 'reads the last 100 logs'));
  expect(result?.message).toContain('fails with 101 restarts, but passes with one fewer.');
  const appends = result?.run?.filter(({ event }) => event.type === 'file.append');
  expect(appends).toHaveLength(101); // reads have not displaced any write from the replay
});

test('every size bug still applies to its solution', () => {
  for (let step = 1; step <= STEPS; step++)
    expect(sizeBugsOf(step, solutionOf(step))).not.toEqual([]);
});

test('the replay has the console output of the failing run only, with its lines', async () => {
  const [result] = await resultsOf(1, /was put/, forgetful('console.log(key, value);'));
  expect(transcriptOf(result)).toEqual([
    'open(files)',
    'put("ada", "5")',
    'line 3: ada 5',
    'get("ada")',
    'line 5: no ada',
  ]);
});

test('a call that floods the console does not hide the output of the next call', async () => {
  const code = forgetful('for (let n = 1; n <= 1000; n++) console.log(n);');
  const [result] = await resultsOf(1, /was put/, code);
  expect(transcriptOf(result).slice(-4)).toEqual([
    'line 3: 30',
    'muted for the call',
    'get("ada")',
    'line 5: no ada',
  ]);
});

test.each([
  ['a missing method', 12, /transaction|commit|random/, solutionOf(11), /has no method begin/],
  ['an exception', 1, /./, forgetful('key.encode();'), /encode is not a function/],
])('%s is reported once', { tags: 'extended' }, async (_, step, title, code, message) => {
  const [first, ...others] = await resultsOf(step, title, code);
  expect(first?.message).toMatch(message);
  const says = new Set(others.map(({ message }) => message));
  expect(says).toEqual(new Set([`Same failure as in “${first?.title}”.`]));
});
