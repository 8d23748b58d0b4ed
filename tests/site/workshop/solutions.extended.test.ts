// Tests that each solution passes its own step and fails the next, which adds a new requirement.

import { globSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { harnessOf, STEPS } from '../../../src/workshop/checks/harness.ts';
import { reportOf } from '../chapters/answers/table.ts';

const FOLDER = 'src/workshop/solutions';
const solutions = globSync('*.ts', { cwd: FOLDER }).sort();

test('each step has a solution', () => {
  const numbers = solutions.map((name) => Number.parseInt(name, 10));
  expect(numbers).toEqual(Array.from({ length: STEPS }, (_, index) => index + 1));
});

describe.each(solutions)('%s', (name) => {
  const code = readFileSync(`${FOLDER}/${name}`, 'utf8');
  const step = Number.parseInt(name, 10);

  test('passes its step', async () => {
    const { kind, cases } = await reportOf(harnessOf(step), code);
    expect(kind).toBe('ended');
    expect(cases.filter(({ passed }) => !passed)).toEqual([]);
  });

  if (step === STEPS) return;

  test('fails the next step with an explanation', async () => {
    const harness = harnessOf(step + 1);
    const own = harness.cases.filter(({ isEarlier }) => !isEarlier);
    const { cases } = await reportOf({ ...harness, cases: own }, code);
    const failed = cases.filter(({ passed }) => !passed);
    expect(failed.length).toBeGreaterThan(0);
    for (const { message } of failed) expect(message).toMatch(/\.$/);
  });
});
