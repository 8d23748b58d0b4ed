// Judges the source file of a downloaded project, and prints the results to the terminal.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileText } from '../../kit/engine.ts';
import { captionOf, captionText } from '../../kit/text/caption.ts';
import { codeVerdict } from '../../tools/runner/code-verdict.ts';
import type {
  CaseResult,
  CodeMessage,
  CodeReport,
  Comparison,
  Harness,
} from '../../tools/runner/harness.ts';
import { judgeCode } from '../../tools/runner/judge-code.ts';
import { keepDeepStacks } from '../../tools/runner/program.ts';
import { programOf } from '../../tools/runner/program-in-node.ts';
import { PROJECTS, type ProjectKind } from './kinds.ts';

export interface Workshop {
  readonly kind: ProjectKind;
  readonly stepCount: number;
  harnessOf(step: number): Harness;
  /** Formats the failing run of a case, if it has one. */
  describeFailure(result: CaseResult, code: string): string | undefined;
}

/** Prints each case, and the first run that fails. Returns true if all cases pass. */
export async function judgeFile(
  { kind, stepCount, harnessOf, describeFailure }: Workshop,
  folder: string,
  step: number,
): Promise<boolean> {
  if (!(Number.isInteger(step) && step >= 1 && step <= stepCount)) {
    console.log(`Specify a step from 1 to ${stepCount}, for example: node test.js 3`);
    return false;
  }
  keepDeepStacks();
  // An async method fails its case. As in a browser, its rejected promise must not end the process.
  process.on('unhandledRejection', () => {});
  const file = `${PROJECTS[kind].source}.ts`;
  let code: string;
  try {
    code = fileText(readFileSync(join(folder, file)), { name: file });
  } catch (error) {
    console.log(`${(error as Error).message}.`);
    return false;
  }
  const report = await reportOf(code, harnessOf(step), file);
  const failed = report.cases.find(({ run, replay }) => run ?? replay);
  if (failed) console.log(`\n${describeFailure(failed, code)}`);
  if (report.message) console.log(`${report.message}${where(file, report.line)}`);
  if (report.comparison) console.log(`\n${comparisonText(report.comparison)}`);
  const { verdict, message } = codeVerdict(report);
  console.log(`\nStep ${step}: ${captionText(captionOf(message))}`);
  return verdict === 'right';
}

/** Prints each case as soon as it is judged. */
async function reportOf(code: string, harness: Harness, file: string): Promise<CodeReport> {
  const program = await programOf(code, harness.functionName);
  const cases: CaseResult[] = [];
  let report: CodeReport = { kind: 'ended', cases };
  if ('message' in program) return { ...program, kind: 'broken', cases };
  const onMessage = (message: CodeMessage) => {
    if (message.kind === 'end') report = { ...message, kind: 'ended', cases };
    if (message.kind === 'broken') report = { ...message, cases };
    if (message.kind !== 'case') return;
    cases.push(message.result);
    console.log(caseText(message.result, file));
  };
  await judgeCode(harness, async () => program, onMessage);
  return report;
}

function caseText({ passed, title, message, line, output = [] }: CaseResult, file: string): string {
  const result = passed
    ? [`passes  ${title}`]
    : [`fails   ${title}`, `${message}${where(file, line)}`];
  return [...result, ...output.map((text) => `| ${text}`)].join('\n        ');
}

function comparisonText({ rows, method }: Comparison): string {
  const table = [{ label: '', yours: 'your code', solution: 'solution' }, ...rows].map(
    ({ label, yours, solution }) => label.padEnd(20) + yours.padStart(12) + solution.padStart(12),
  );
  return [...table, '', ...method].join('\n');
}

/** Formats a location as file:line, which terminals and editors can open. */
function where(file: string, line: number | undefined): string {
  return line === undefined ? '' : ` (${file}:${line})`;
}
