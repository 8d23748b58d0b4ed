// Runs sample answers through the workshop steps: correct answers in many styles, and plausible
// mistakes with their expected feedback. To add an answer, add it to its step's table in answers/.

import { describe, expect, test } from 'vitest';
import type { Case } from '../../../src/runner/harness.ts';
import { harnessOf } from '../../../src/workshop/checks/harness.ts';
import { byCode, type Judged } from '../exercise/answers/table.ts';

export interface StepAnswers {
  readonly step: number;
  /** By how they go about it. */
  readonly right: Readonly<Record<string, string>>;
  /** By the mistake. */
  readonly wrong: Readonly<Record<string, readonly [code: string, told: string | RegExp]>>;
}

const files = import.meta.glob<Record<string, StepAnswers>>('./answers/*.ts', { eager: true });
const tables = Object.values(files)
  .flatMap((file) => Object.values(file))
  .filter((table) => typeof table === 'object')
  .toSorted((a, b) => a.step - b.step);

/** What each code has passed. A whole store is an answer to several steps, and is judged once. */
const passed = new Map<string, Set<Case['run']>>();

/** One case after the other, until one fails as it should; without `told`, until any does. */
async function judge(step: number, code: string, told?: string | RegExp): Promise<Judged> {
  const seen = passed.get(code) ?? new Set();
  passed.set(code, seen);
  const { functionName, cases } = harnessOf(step);
  let last: Judged = { verdict: 'right', say: '' };
  for (const one of cases.filter(({ run }) => !seen.has(run))) {
    const judged = await byCode({ functionName, cases: [one] })(code);
    if (judged.verdict === 'right') seen.add(one.run);
    else last = judged;
    if (judged.verdict !== 'right' && (!told || isTold(judged.say, told))) return judged;
  }
  return last;
}

function isTold(say: string, told: string | RegExp): boolean {
  return typeof told === 'string' ? say.includes(told) : told.test(say);
}

describe.each(tables)('step $step', ({ step, right, wrong }) => {
  test.each(Object.entries(right))('right: %s', async (_, code) => {
    expect(await judge(step, code)).toMatchObject({ verdict: 'right' });
  });

  test.each(Object.entries(wrong))('wrong: %s', async (_, [code, told]) => {
    const { verdict, say } = await judge(step, code, told);
    expect(say).toMatch(told);
    expect(verdict).toBe('wrong');
  });
});
