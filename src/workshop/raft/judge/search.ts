// Searches the runs of a step's cases for a violation, and for the clearest one that is near.

import type { Program } from '../../../tools/runner/harness.ts';
import { type Check, checksOf, settingOf } from './cases.ts';
import { type Outcome, runPlan, type TestPlan } from './test-plan.ts';

/** Bounds the forks of one run, for a program that sends far more messages than it needs. */
const FORKS_MAX = 200;
/** Limits on the search for damage: the runs of each case, and the moves of all runs together. */
const DAMAGE_SEEDS_MAX = 60;
const DAMAGE_MOVES_MAX = 200_000;

export interface SeedRange {
  /** The number of runs in every case, instead of each case's own number. */
  readonly seeds?: number;
  /** The default is 0. */
  readonly firstSeed?: number;
}

/** Performs a case's runs one at a time, and reports the fraction that is done after each seed. */
function* outcomesOf(
  program: Program,
  check: Check,
  step: number,
  { seeds = check.seeds, firstSeed = 0 }: SeedRange,
  onprogress?: (fraction: number) => void,
): Generator<Outcome> {
  const { plans } = check;
  const setting = settingOf(check, step);
  for (let index = 0; index < seeds; index++) {
    // The plans take turns, and each one sees consecutive seeds.
    const turn = firstSeed + index;
    const plan = plans[turn % plans.length] as TestPlan;
    const seed = Math.floor(turn / plans.length);
    const outcome = runPlan(program, plan, setting, seed);
    yield outcome;
    for (let point = 1; plan.fork && point <= Math.min(outcome.crashPoints, FORKS_MAX); point++)
      yield runPlan(program, plan.fork(point), setting, seed);
    onprogress?.((index + 1) / seeds);
  }
}

/** Returns the first run of a case that violates a property. */
export function findViolation(
  program: Program,
  check: Check,
  step: number,
  range: SeedRange = {},
  onprogress?: (fraction: number) => void,
): Outcome | undefined {
  for (const outcome of outcomesOf(program, check, step, range, onprogress))
    if (outcome.violation) return outcome;
  return undefined;
}

/** A stall or a missing quorum often comes from a bug that can also lose or corrupt data. */
export const isSymptom = ({ violation }: Outcome): boolean =>
  ['progress', 'quorum', 'durability'].includes(violation?.property ?? '');

const isDamage = ({ violation }: Outcome): boolean =>
  violation?.property === 'state machine safety' || violation?.property === 'linearizability';

/** Looks for a run that loses or corrupts data, in a case and the step's later cases. */
export function findDamage(
  program: Program,
  first: Check,
  step: number,
): { readonly check: Check; readonly outcome: Outcome } | undefined {
  const checks = checksOf(step);
  let movesLeft = DAMAGE_MOVES_MAX;
  for (const check of checks.slice(checks.indexOf(first))) {
    // A monitor would stop a run before the damage, and a stall takes ten virtual seconds.
    const plans = check.plans.map(({ monitor: _, ...plan }) => ({
      ...plan,
      skipsEnding: () => true,
    }));
    const seeds = Math.min(check.seeds, DAMAGE_SEEDS_MAX);
    for (const outcome of outcomesOf(program, { ...check, plans }, step, { seeds })) {
      if (isDamage(outcome)) return { check, outcome };
      movesLeft -= outcome.run.moves.length;
      if (movesLeft <= 0) return undefined;
    }
  }
  return undefined;
}
