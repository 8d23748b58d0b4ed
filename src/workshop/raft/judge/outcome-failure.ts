// Turns the outcome of a plan into a failure.

import type { Failure, Program } from '../../../tools/runner/harness.ts';
import { failureOf, stalledFailure } from './failure.ts';
import { shrinkStall } from './shrink/stall.ts';
import type { Outcome } from './test-plan.ts';

/** Shrinks and explains the violation of an outcome. */
export function failureIn(program: Program, outcome: Outcome): Failure | undefined {
  const { run, violation } = outcome;
  if (violation === undefined) return undefined;
  if (violation.message === undefined) return failureOf(program, run, violation);
  const short = shrinkStall(program, { ...outcome, violation });
  return stalledFailure(short.story, short.violation, short.faults.moves.length);
}
