// Builds each step's test harness from its cases.

import type { Case, Harness } from '../../tools/runner/harness.ts';
import { type Check, checksOf } from './judge/cases.ts';
import { failureIn } from './judge/outcome-failure.ts';
import { findDamage, findViolation, isSymptom, type SeedRange } from './judge/search.ts';

export function raftHarnessOf(step: number, range: SeedRange = {}): Harness {
  const cases = checksOf(step).map((check) => caseOf(check, step, range));
  return { functionName: 'start', cases, stopsAtFailure: true };
}

function caseOf(check: Check, step: number, range: SeedRange): Case {
  return {
    title: check.title,
    ...(check.since < step && { isEarlier: true }),
    run(_, program, onprogress) {
      const outcome = findViolation(program, check, step, range, onprogress);
      if (outcome === undefined) return undefined;
      const found = (isSymptom(outcome) && findDamage(program, check, step)) || { check, outcome };
      const failure = failureIn(program, found.outcome);
      return failure && { ...failure, title: found.check.title };
    },
  };
}
