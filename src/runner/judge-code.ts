// Runs a harness's test cases against the reader's program, in a worker or in Node.js.

import {
  type Case,
  type CaseResult,
  type CodeMessage,
  type Harness,
  type Program,
  shortened,
  thrownText,
} from './harness.ts';
import { lineOf } from './program.ts';

/** Reports the result of each case, or the reason that no case could run. */
export async function judgeCode(
  { cases }: Harness,
  load: () => Promise<Program>,
  post: (message: CodeMessage) => void,
): Promise<void> {
  try {
    const program = await load();
    program.restart();
    for (const one of cases) {
      post({ kind: 'begin', title: one.title });
      const { isEarlier } = one;
      const result = await runCase(one, program);
      post({ kind: 'case', result: isEarlier ? { ...result, isEarlier } : result });
    }
    post({ kind: 'end' });
  } catch (thrown) {
    post({ kind: 'broken', ...describeError(thrown) });
  }
}

/** Runs one case. An exception from the reader's code fails the case. */
async function runCase({ title, run }: Case, program: Program): Promise<CaseResult> {
  try {
    const wrong = await program.time.skipDelays(() => run(program.restart(), program));
    if (wrong === undefined) return { title, passed: true };
    if (typeof wrong === 'string') return { title, passed: false, say: shortened(wrong) };
    return { title, passed: false, ...wrong, say: shortened(wrong.say) };
  } catch (thrown) {
    const { message, ...where } = describeError(thrown);
    return { title, passed: false, say: message, ...where };
  }
}

function describeError(thrown: unknown): { message: string; line?: number } {
  const line = lineOf(thrown);
  return { message: thrownText(thrown), ...(line !== undefined && { line }) };
}
