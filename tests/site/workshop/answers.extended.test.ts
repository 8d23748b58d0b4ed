// Runs sample answers through the workshop steps: correct answers in many styles, and plausible
// mistakes with their expected feedback. To add an answer, add it to its step's table in answers/.

import { describe, expect, test } from 'vitest';
import type { CaseResult } from '../../../src/tools/runner/harness.ts';
import { judgeCode } from '../../../src/tools/runner/judge-code.ts';
import { programOf } from '../../../src/tools/runner/program-in-node.ts';
import { harnessOf } from '../../../src/workshop/checks/harness.ts';
import { reportOf } from '../chapters/answers/table.ts';

export interface StepAnswers {
  readonly step: number;
  /** Correct designs other than the solution, which must pass every case of the step. */
  readonly right: Readonly<Record<string, string>>;
  /**
   * Correct changes to a design, within the subject of this step. They run the step's own cases,
   * whose random runs also cover the earlier steps.
   */
  readonly variants?: Readonly<Record<string, string>>;
  /** Mistakes, each with the message that the reader must get. */
  readonly wrong: Readonly<Record<string, Mistake>>;
}

/** `title` is part of the failing case's title. It saves running the cases before that one. */
type Mistake = readonly [code: string, told: string | RegExp, title?: string];

const files = import.meta.glob<Record<string, StepAnswers>>('./answers/*.ts', { eager: true });
const tables = Object.values(files)
  .flatMap((file) => Object.values(file))
  .filter((table) => typeof table === 'object')
  .toSorted((a, b) => a.step - b.step);

/** The titles of the cases that each program has passed. A complete store answers several steps. */
const passed = new Map<string, Set<string>>();

/** Returns the failed cases, and skips the earlier cases that the code has passed before. */
async function failuresOf(step: number, code: string, isVariant: boolean): Promise<CaseResult[]> {
  const titles = passed.get(code) ?? new Set();
  passed.set(code, titles);
  const harness = harnessOf(step);
  const cases = harness.cases.filter(
    ({ title, isEarlier }) => !isEarlier || !(isVariant || titles.has(title)),
  );
  const report = await reportOf({ ...harness, cases }, code);
  expect(report.message).toBeUndefined();
  for (const result of report.cases) if (result.passed) titles.add(result.title);
  return report.cases.filter((result) => !result.passed);
}

/** Runs the cases until one fails with the expected message. Returns all messages up to there. */
async function feedbackOf(step: number, [code, told, title = '']: Mistake): Promise<string> {
  const program = await programOf(code, 'open');
  if ('message' in program) return program.message;
  const messages: string[] = [];
  const harness = harnessOf(step);
  for (const one of harness.cases.filter((one) => one.title.includes(title))) {
    await judgeCode(
      { ...harness, cases: [one] },
      async () => program,
      (message) => message.kind === 'case' && messages.push(message.result.message ?? ''),
    );
    const message = messages.at(-1) ?? '';
    if (typeof told === 'string' ? message.includes(told) : told.test(message)) break;
  }
  return messages.filter(Boolean).join('\n');
}

describe.each(tables)('step $step', ({ step, right, variants = {}, wrong }) => {
  test.each(Object.entries({ ...right, ...variants }))('right: %s', async (name, code) => {
    const failures = await failuresOf(step, code, name in variants);
    expect(failures.map(({ title, message }) => `${title}: ${message}`)).toEqual([]);
  });

  test.each(Object.entries(wrong))('wrong: %s', async (_, mistake) => {
    expect(await feedbackOf(step, mistake)).toMatch(mistake[1]);
  });
});
