// Shrinks a failing run to the few moves that the violation needs.
//
//     thousands of moves
//       ->  only the causal past of the evidence
//       ->  without idle ticks, repeated messages, earlier terms, other clients and calls
//       ->  without any chunk of steps that can go, down to single steps (delta debugging)
//       ->  with three servers instead of five
//       ->  reordered, so that a response follows its request
//
// 1. Every candidate is run, and is accepted only if it violates the same property.
// 2. A candidate has no fault that the step rules out: it never has more leaders than the original,
//    and it leaves a majority up if the original does. A run without elections keeps its primary,
//    and its crashes, which are what lets clients fail over.
// 3. The budget counts moves rather than time, so the result is the same on every machine.
//
// The engine's `minimize` does not fit, because removing one step here also removes the steps that
// depended on it, and the search must continue from that shorter list.

import type { Program } from '../../../../tools/runner/harness.ts';
import type { ClusterOptions, Run } from '../../sim/moves.ts';
import type { Property } from '../replay.ts';
import {
  beforeNextCrash,
  causalPast,
  inCausalOrder,
  removableGroups,
  withMergedTicks,
  withoutServers,
} from './edits.ts';
import { type DoneStep, type Step, Trial } from './trial.ts';

/** About two CPU seconds. */
const COST_MAX = 250_000;
/** Trying every pair of steps takes cubic time, so only short runs get that treatment. */
const PAIRED_STEPS_MAX = 60;
/** Limits the recursion depth of reordering. */
const ORDERED_STEPS_MAX = 500;

/** The cost of one call of `stillFails`, which simulates several virtual seconds. */
const ENDING_COST = 1_500;

/** Returns a shorter run that violates the same safety property, or undefined if `run` doesn't. */
export function shrink(program: Program, run: Run, property: Property): Run | undefined {
  const original = trialOf(program, run);
  const wanted = original.violation;
  if (wanted?.property !== property) return undefined;
  // Errors are the only events with a line here, and another line would be another bug.
  const fails = ({ violation }: Trial) =>
    violation?.property === property && violation.evidence[0]?.line === wanted.evidence[0]?.line;
  return new Search(program, original, fails).run().toRun();
}

/**
 * Shrinks the faults that lead to a stall or an excessive cost. The ending cannot be shrunk, because
 * any program stalls if its messages are removed. The result is the last run that `stillFails` accepts.
 */
export function shrinkFaults(
  program: Program,
  faults: Run,
  stillFails: (faults: Run) => boolean,
): void {
  const original = trialOf(program, faults);
  const fails = (trial: Trial) => {
    trial.cost += ENDING_COST;
    return trial.violation === undefined && stillFails(trial.toRun());
  };
  new Search(program, original, fails).run();
}

function trialOf(program: Program, { options, moves }: Run): Trial {
  return new Trial(
    program,
    options,
    moves.map((move, id) => ({ id, move })),
  );
}

class Search {
  readonly #program: Program;
  readonly #fails: (trial: Trial) => boolean;
  readonly #leadersMax: number;
  readonly #needsMajority: boolean;
  /** The IDs of the steps that must stay. */
  readonly #pinned = new Set<number>();
  #best: Trial;
  #cost: number;

  constructor(program: Program, original: Trial, fails: (trial: Trial) => boolean) {
    this.#program = program;
    this.#fails = fails;
    this.#leadersMax = original.leaders;
    this.#needsMajority = original.hasMajority;
    this.#best = original;
    this.#cost = original.cost;
    const started = new Set<number>();
    for (const { id, node, move } of original.steps) {
      if (move.do === 'start' && !started.has(node)) this.#pinned.add(id);
      if (move.do === 'start') started.add(node);
      if (move.do === 'crash' && original.leaders === 0) this.#pinned.add(id);
    }
  }

  run(): Trial {
    this.#keepCausalPast();
    this.#removeQuietPeriod();
    this.#try(withMergedTicks(this.#best.steps));
    for (let before: Trial | undefined; before !== this.#best && this.#hasBudget;) {
      before = this.#best;
      this.#removeGroups();
      this.#removeServers();
      this.#removeChunks(true);
      if (before === this.#best) this.#removeChunks(false);
      if (before === this.#best) this.#removePairs();
    }
    this.#removeCrashPoints();
    const { options, steps } = this.#best;
    if (steps.length > ORDERED_STEPS_MAX) return this.#best;
    const ordered = new Trial(this.#program, options, inCausalOrder(steps));
    return this.#fails(ordered) ? ordered : this.#best;
  }

  get #hasBudget(): boolean {
    return this.#cost < COST_MAX;
  }

  #keepCausalPast(): void {
    const { steps, violation } = this.#best;
    if (!violation) return;
    const past = causalPast(steps, violation.evidence);
    this.#remove(new Set(steps.map(({ id }) => id)).difference(past));
  }

  /** A live run may be healthy for so long that removing chunks would exhaust the budget. */
  #removeQuietPeriod(): void {
    const { steps, violation } = this.#best;
    if (violation) this.#remove(beforeNextCrash(steps, violation.evidence));
  }

  #removeGroups(): void {
    for (const group of removableGroups(this.#best.steps))
      if (!this.#remove(group, true)) this.#remove(group, false);
    this.#keepCausalPast();
  }

  #removeServers(): void {
    const { servers } = this.#best.options;
    if (servers < 5) return;
    const options = { ...this.#best.options, servers: servers - 2 };
    const lowest = this.#leadersMax === 0 ? 2 : 1;
    for (let one = servers; one > 1; one--)
      for (let other = one - 1; other >= lowest; other--)
        if (this.#try(withoutServers(this.#best.steps, [one, other]), true, options)) return;
  }

  /** Works backward, because fewer steps depend on a late step than on an early one. */
  #removeChunks(substitutes: boolean): void {
    for (let size = this.#best.steps.length >> 1; size > 0; size = smallerChunk(size)) {
      const before = this.#best;
      const ids = before.steps.map(({ id }) => id);
      const stride = size <= 4 && ids.length <= PAIRED_STEPS_MAX ? 1 : size;
      for (let end = ids.length; end > 0; end -= stride)
        this.#remove(new Set(ids.slice(Math.max(end - size, 0), end)), substitutes);
      if (before !== this.#best) this.#keepCausalPast();
    }
  }

  /** Some steps can go only together, such as one timeout on each of two servers. */
  #removePairs(): void {
    const before = this.#best;
    const ids = before.steps.map(({ id }) => id).filter((id) => !this.#pinned.has(id));
    if (ids.length > PAIRED_STEPS_MAX) return;
    for (const [index, one] of ids.entries())
      for (const other of ids.slice(index + 2))
        if (this.#remove(new Set([one, other]), true)) return;
  }

  #removeCrashPoints(): void {
    for (const { id, move } of this.#best.steps) {
      if (!move.crashAtSave) continue;
      const without = (step: DoneStep) =>
        step.id === id ? { ...step, move: { ...step.move, crashAtSave: 0 } } : step;
      this.#try(this.#best.steps.map(without));
    }
  }

  #remove(ids: ReadonlySet<number>, substitutes = false): boolean {
    if (!this.#hasBudget) return false;
    const rest = this.#best.steps.filter(({ id }) => !ids.has(id) || this.#pinned.has(id));
    return rest.length < this.#best.steps.length && this.#try(rest, substitutes);
  }

  #try(
    steps: readonly Step[],
    substitutes = false,
    options: ClusterOptions = this.#best.options,
  ): boolean {
    if (!this.#hasBudget) return false;
    const trial = new Trial(this.#program, options, steps, substitutes);
    const isAllowed =
      trial.leaders <= this.#leadersMax && (trial.hasMajority || !this.#needsMajority);
    const fails = isAllowed && this.#fails(trial);
    this.#cost += trial.cost;
    if (fails) this.#best = trial;
    return fails;
  }
}

const smallerChunk = (size: number): number => (size <= 4 ? size - 1 : Math.max(size >> 1, 4));
