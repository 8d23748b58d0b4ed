// Runs a harness's test cases against the reader's program, in a worker or in Node.js.

import {
  type Case,
  type CaseResult,
  type CodeMessage,
  type Comparison,
  type Harness,
  type Program,
  shortened,
  thrownText,
} from './harness.ts';
import { lineOf } from './program.ts';

const OUTPUT_LINES_MAX = 20;
/** The smallest advance that is worth a progress message. */
const PROGRESS_STEP = 0.005;

/** Reports the result of each case, or the reason that no case could run. */
export async function judgeCode(
  { cases, stopsAtFailure, compare }: Harness,
  load: () => Promise<Program>,
  post: (message: CodeMessage) => void,
): Promise<void> {
  try {
    const program = await load();
    program.restart();
    const advance = progressReporter(post);
    let hasFailed = false;
    for (const [index, one] of cases.entries()) {
      post({ kind: 'begin', title: one.title });
      const { isEarlier } = one;
      const result = await runWithOutput(one, program, (fraction) =>
        advance((index + Math.min(fraction, 1)) / cases.length),
      );
      advance((index + 1) / cases.length);
      post({ kind: 'case', result: isEarlier ? { ...result, isEarlier } : result });
      hasFailed ||= !result.passed;
      const skippedCount = stopsAtFailure && hasFailed ? cases.length - index - 1 : 0;
      if (skippedCount > 0) return post({ kind: 'end', skippedCount });
    }
    const comparison = hasFailed ? undefined : tryCompare(compare, program);
    post({ kind: 'end', ...(comparison && { comparison }) });
  } catch (thrown) {
    post({ kind: 'broken', ...describeError(thrown) });
  }
}

function tryCompare(compare: Harness['compare'], program: Program): Comparison | undefined {
  try {
    return compare?.(program);
  } catch {
    return undefined; // the program has passed, whether or not it can be measured
  }
}

type Progress = (fraction: number) => void;

/** Posts only noticeable advances, so a case can report its progress as often as it likes. */
function progressReporter(post: (message: CodeMessage) => void): Progress {
  let posted = 0;
  return (fraction) => {
    if (!(fraction >= Math.min(posted + PROGRESS_STEP, 1)) || fraction === posted) return;
    posted = fraction;
    post({ kind: 'progress', fraction });
  };
}

/** Collects the first lines of console output, until the case replaces the ambient. */
async function runWithOutput(one: Case, program: Program, progress: Progress): Promise<CaseResult> {
  const output: string[] = [];
  const log = (text: string) =>
    void output.push(output.length < OUTPUT_LINES_MAX ? text : '… (further output is omitted)');
  program.reseed();
  program.ambient = {
    get log() {
      return output.length > OUTPUT_LINES_MAX ? undefined : log;
    },
  };
  const result = await runCase(one, program, progress);
  program.ambient = {};
  return output.length === 0 || result.run || result.replay ? result : { ...result, output };
}

/** Runs one case. An exception from the reader's code fails the case. */
async function runCase(
  { title, run }: Case,
  program: Program,
  progress: Progress,
): Promise<CaseResult> {
  try {
    const wrong = await program.time.skipDelays(() => run(program.restart(), program, progress));
    if (wrong === undefined) return { title, passed: true };
    if (typeof wrong === 'string') return { title, passed: false, message: shortened(wrong) };
    return { title, passed: false, ...wrong, message: shortened(wrong.message) };
  } catch (thrown) {
    const { message, ...where } = describeError(thrown);
    return { title, passed: false, message: message, ...where };
  }
}

function describeError(thrown: unknown): { message: string; line?: number } {
  const line = lineOf(thrown);
  return { message: thrownText(thrown), ...(line !== undefined && { line }) };
}
