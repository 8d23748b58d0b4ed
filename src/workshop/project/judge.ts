// The entry point of judge.js in a downloaded project. It exports the workshop's judge and the
// engine's Node.js storage backend. judge-text.mjs bundles it.
//
//     await judge('store.ts', 4)     prints each case, and the first run that fails; true if all pass

import { readFileSync } from 'node:fs';
import { nodeFiles } from '../../../engine/node.ts';
import { captionOf } from '../../exercise/check.ts';
import { captionText } from '../../player/caption.ts';
import { codeVerdict } from '../../runner/code-verdict.ts';
import type { CaseResult, CodeMessage, CodeReport } from '../../runner/harness.ts';
import { judgeCode } from '../../runner/judge-code.ts';
import { programOf } from '../../runner/program-in-node.ts';
import type { RecordedRun } from '../../runner/recorded-run.ts';
import { scenarioOf } from '../../runner/run/scenario.ts';
import { harnessOf, STEPS } from '../checks/harness.ts';

export { nodeFiles };

export async function judge(file: string, step: number): Promise<boolean> {
  if (!(step >= 1 && step <= STEPS)) {
    console.log(`Specify a step from 1 to ${STEPS}, for example: node test.js 3`);
    return false;
  }
  const code = readFileSync(file, 'utf8');
  const report = await reportOf(code, step, file);
  const failed = report.cases.find((result) => result.run);
  if (failed?.run) console.log(`\n${describeRun(failed.run, code)}`);
  if (report.message) console.log(`${report.message}${where(file, report.line)}`);
  const { verdict, say } = codeVerdict(report);
  console.log(`\nStep ${step}: ${captionText(captionOf(say))}`);
  return verdict === 'right';
}

/** Prints each case as soon as it is judged. */
async function reportOf(code: string, step: number, file: string): Promise<CodeReport> {
  const harness = harnessOf(step);
  const program = await programOf(code, harness.functionName);
  const cases: CaseResult[] = [];
  let report: CodeReport = { kind: 'ended', cases };
  if ('message' in program) return { ...program, kind: 'broken', cases };
  const onMessage = (message: CodeMessage) => {
    if (message.kind === 'broken') report = { ...message, cases };
    if (message.kind !== 'case') return;
    cases.push(message.result);
    console.log(line(message.result, file));
  };
  await judgeCode(harness, async () => program, onMessage);
  return report;
}

function line({ passed, title, say, line }: CaseResult, file: string): string {
  return passed ? `passes  ${title}` : `fails   ${title}\n        ${say}${where(file, line)}`;
}

/** Formats a location as file:line, which terminals and editors can open. */
function where(file: string, line: number | undefined): string {
  return line === undefined ? '' : ` (${file}:${line})`;
}

/** Formats a run's events as captions, each below the line of code that caused it. */
function describeRun(run: RecordedRun, code: string): string {
  const { initial, project, caption } = scenarioOf(run);
  const lines = code.split('\n');
  let state = initial;
  let shown: number | undefined;
  const text = run.flatMap(({ event, line }, index) => {
    const entry = { index, node: 0, timeTicks: 0, event: { ...event, ...(line && { line }) } };
    state = project(state, entry);
    const sentence = `    ${captionText(caption(entry, state))}`;
    if (line === undefined || line === shown) return [sentence];
    shown = line;
    return [`${String(line).padStart(4)}  ${lines[line - 1]?.trim()}`, sentence];
  });
  return text.join('\n');
}
