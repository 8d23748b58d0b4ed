// Tables of answers to an exercise, with the expected verdicts: correct answers in styles that
// differ from the author's, and plausible mistakes. Each answer is one table entry.

import type { Check, Verdict } from '../../../../src/kit/exercise/check.ts';
import { type HistoryResult, resultOfRun } from '../../../../src/kit/exercise/history.ts';
import type { AnyAction, AnyEvent, Scenario } from '../../../../src/kit/play/scenario.ts';
import { captionOf } from '../../../../src/kit/text/caption.ts';
import { codeVerdict } from '../../../../src/tools/runner/code-verdict.ts';
import type { CaseResult, CodeReport, Harness } from '../../../../src/tools/runner/harness.ts';
import { judgeCode } from '../../../../src/tools/runner/judge-code.ts';
import { programOf } from '../../../../src/tools/runner/program-in-node.ts';

export interface Judged {
  readonly verdict: Verdict['verdict'];
  /** The verdict's sentence, and those of the cases that fail. */
  readonly message: string;
}

export interface AnswerTable<Made = unknown> {
  /** What progress is kept under: `recovery/replay-twice`. */
  readonly id: string;
  judge(made: Made): Judged | Promise<Judged>;
  /** By how they go about it. */
  readonly right: Readonly<Record<string, Made>>;
  /** By the mistake, each with what the reader must be told. */
  readonly wrong: Readonly<Record<string, readonly [made: Made, told: string | RegExp]>>;
}

/** Forgets what is made, so that tables of all kinds fit into one list. */
export function answers<Made>(table: AnswerTable<Made>): AnswerTable {
  return table as unknown as AnswerTable;
}

export function judged({ verdict, message }: Verdict): Judged {
  const parts = captionOf(message).map((part) =>
    typeof part === 'string' ? part : Object.values(part).join(' '),
  );
  return { verdict, message: parts.join('') };
}

/** Judges the run that these actions make. */
export function byRun<W, A extends AnyAction, S, E extends AnyEvent>(
  scenario: Scenario<W, A, S, E>,
  check: Check<HistoryResult<A, S, E>>,
): (actions: readonly A[]) => Judged {
  return (actions) => judged(check(resultOfRun(scenario, actions)));
}

/** Judges the code of a reader as the worker does. */
export function byCode(harness: Harness): (code: string) => Promise<Judged> {
  return async (code) => {
    const report = await reportOf(harness, code);
    const { verdict, message } = judged(codeVerdict(report));
    const failed = report.cases.map((one: CaseResult) => one.message).filter(Boolean);
    return { verdict, message: [message, report.message, ...failed].filter(Boolean).join(' ') };
  };
}

export async function reportOf(harness: Harness, code: string): Promise<CodeReport> {
  const program = await programOf(code, harness.functionName);
  const cases: CaseResult[] = [];
  let report: CodeReport = { kind: 'broken', cases };
  if ('message' in program) return { ...report, ...program };
  await judgeCode(
    harness,
    async () => program,
    (message) => {
      if (message.kind === 'case') cases.push(message.result);
      if (message.kind === 'end') report = { kind: 'ended', cases };
      if (message.kind === 'broken') report = { ...message, cases };
    },
  );
  return report;
}
