// Judges a program in Node.js, and stops at its first failing case.

import type { Harness } from '../../src/tools/runner/harness.ts';
import { programOf } from '../../src/tools/runner/program-in-node.ts';
import { type Check, checksOf } from '../../src/workshop/raft/judge/cases.ts';
import type { Replay } from '../../src/workshop/raft/judge/replay.ts';
import { findViolation } from '../../src/workshop/raft/judge/search.ts';

export interface FailedCase {
  readonly title: string;
  readonly message: string;
  readonly replay: Replay | undefined;
}

export async function firstFailure(
  { functionName, cases }: Harness,
  code: string,
): Promise<FailedCase | undefined> {
  const program = await programOf(code, functionName);
  if ('message' in program) throw new Error(`line ${program.line}: ${program.message}`);
  for (const { title, run } of cases) {
    const outcome = await run(program.restart(), program);
    if (typeof outcome === 'string') return { title, message: outcome, replay: undefined };
    if (outcome)
      return {
        title: outcome.title ?? title,
        message: outcome.message,
        replay: outcome.replay as Replay | undefined,
      };
  }
  return undefined;
}

/**
 * Returns a function that finds a case that rejects a program, without shrinking or explaining.
 * That case is tried first on the next program, because similar mutants fail the same case.
 */
export function quickJudgeOf(step: number): (code: string) => Promise<Check | undefined> {
  const checks = checksOf(step);
  return async (code) => {
    const program = await programOf(code, 'start');
    if ('message' in program) throw new Error(`line ${program.line}: ${program.message}`);
    const index = checks.findIndex((check) => findViolation(program, check, step));
    if (index < 0) return undefined;
    checks.unshift(...checks.splice(index, 1));
    return checks[0];
  };
}

/** Returns the number of messages that a replay shows. */
export function messageCountOf({ events }: Replay): number {
  return new Set(events.flatMap((event) => ('message' in event ? [event.message.id] : []))).size;
}
