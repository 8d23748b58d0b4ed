// Reports each mistake once. A missing method or an exception on one line can fail many cases, and
// only the first of them needs a message and a replay.

import { type Case, type Failure, type Program, thrownText } from '../../tools/runner/harness.ts';
import { lineOf } from '../../tools/runner/program.ts';

/** Wraps cases so that a failure that an earlier case has reported refers to that case. */
export function withoutRepeats(cases: readonly Case[]): Case[] {
  /** For each program, the title of the first case that failed with each mistake. */
  const reported = new WeakMap<Program, Map<string, string>>();
  return cases.map((one) => ({
    ...one,
    async run(...given) {
      const [, program] = given;
      const failure = await failureOf(() => one.run(...given));
      if (!failure) return undefined;
      const titles = reported.get(program) ?? new Map<string, string>();
      const mistake = mistakeOf(failure);
      const first = titles.get(mistake) ?? one.title;
      reported.set(program, titles.set(mistake, first));
      return first === one.title ? failure : `Same failure as in “${first}”.`;
    },
  }));
}

async function failureOf(run: () => ReturnType<Case['run']>): Promise<Failure | undefined> {
  try {
    const outcome = await run();
    return typeof outcome === 'string' ? { message: outcome } : outcome;
  } catch (thrown) {
    const line = lineOf(thrown);
    return { message: thrownText(thrown), ...(line !== undefined && { line }) };
  }
}

/** Identifies an exception by its line and text, whichever call threw it. */
function mistakeOf({ message, line }: Failure): string {
  return line === undefined ? message : `${line} ${message.replace(/^.*? throws: |\.$/g, '')}`;
}
