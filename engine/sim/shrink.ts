// Shrinks a failing run to a small one that fails in the same way.
//
//     120 actions, 3,000 messages  ->  4 actions, 37 messages
//
// Shrinking first cuts off everything after the failure. It then removes actions by delta debugging
// (ddmin: Zeller and Hildebrandt, 2002), in chunks of a half, a quarter, an eighth and so on, and
// shortens the waits between the remaining actions. Optionally, it also drops each message that the
// failure does not need, from the first to the last.
//
// 1. The caller's `fails` function decides whether a candidate fails in the same way.
// 2. Removing an action does not shift the others, because actions have absolute times and each
//    source of randomness has its own stream.
// 3. The number of candidates is limited. The result always fails, even if the limit is reached.

import type { TimedAction } from './nemesis.ts';

/** The actions of a run, and its duration. */
export interface TimedRun {
  /** Sorted by time. */
  readonly actions: readonly TimedAction[];
  readonly endTicks: number;
}

/** The failure of a candidate that failed in the same way as the original. */
export interface SameFailure {
  readonly atTicks: number;
  /** The numbers and send times of the messages that were delivered. */
  readonly delivered: readonly { readonly message: number; readonly sentAtTicks: number }[];
}

type Fails = (candidate: TimedRun) => SameFailure | undefined;

export interface ShrinkOptions {
  /** The maximum number of candidates to try. Default 2000. */
  readonly runsMax?: number;
  /** Also try to drop messages. Default false. */
  readonly messages?: boolean;
}

export interface Shrunk {
  readonly run: TimedRun;
  /** The number of candidates tried. */
  readonly runs: number;
}

/** Returns the smallest failing run that was found. `run` itself must fail. */
export function shrinkRun(
  run: TimedRun,
  fails: Fails,
  { runsMax = 2000, messages = false }: ShrinkOptions = {},
): Shrunk {
  const shrinker = new Shrinker(run, fails, runsMax);
  shrinker.cutEnd();
  shrinker.removeActions();
  shrinker.shortenWaits();
  shrinker.removeActions();
  if (messages) shrinker.dropMessages();
  return { run: shrinker.run, runs: shrinker.runs };
}

class Shrinker {
  run: TimedRun;
  runs = 0;
  readonly #fails: Fails;
  readonly #runsMax: number;

  constructor(run: TimedRun, fails: Fails, runsMax: number) {
    this.run = run;
    this.#fails = fails;
    this.#runsMax = runsMax;
  }

  /** Keeps the candidate if it fails. */
  #try(candidate: TimedRun): SameFailure | undefined {
    if (this.runs >= this.#runsMax) return undefined;
    this.runs++;
    const failure = this.#fails(candidate);
    if (failure !== undefined) this.run = candidate;
    return failure;
  }

  /** Removes everything after the failure. */
  cutEnd(): void {
    const failure = this.#try(this.run);
    if (failure === undefined) return;
    const { actions } = this.run;
    const before = actions.filter(({ atTicks }) => atTicks <= failure.atTicks);
    this.#try({ actions: before, endTicks: failure.atTicks });
  }

  removeActions(): void {
    const { endTicks } = this.run;
    minimize(this.run.actions, (actions) => this.#try({ actions, endTicks }) !== undefined);
  }

  /** Halves each wait for as long as the run still fails, from the last wait to the first. */
  shortenWaits(): void {
    for (let index = this.run.actions.length; index >= 0; index--) while (this.#shorten(index));
  }

  /** Halves the wait before an action (or before the end) by moving everything after it earlier. */
  #shorten(index: number): boolean {
    const { actions, endTicks } = this.run;
    const begin = actions[index - 1]?.atTicks ?? 0;
    const wait = (actions[index]?.atTicks ?? endTicks) - begin;
    const less = wait - Math.floor(wait / 2);
    if (wait < WAIT_TICKS_MIN) return false;
    const moved = actions.map((timed, at) =>
      at < index ? timed : { ...timed, atTicks: timed.atTicks - less },
    );
    return this.#try({ actions: moved, endTicks: endTicks - less }) !== undefined;
  }

  /** Dropping a message changes later messages, so the list is refreshed after each drop. */
  dropMessages(): void {
    let failure = this.#try(this.run);
    for (let after = 0; failure !== undefined;) {
      const next = failure.delivered.find(({ message }) => message > after);
      if (next === undefined || this.runs >= this.#runsMax) return;
      after = next.message;
      const drop = { do: 'drop', message: next.message } as const;
      const dropped = { atTicks: next.sentAtTicks, action: drop };
      const actions = [...this.run.actions, dropped].sort((a, b) => a.atTicks - b.atTicks);
      failure = this.#try({ ...this.run, actions }) ?? failure;
    }
  }
}

/** Shorter waits aren't worth a run. */
const WAIT_TICKS_MIN = 1000;

/**
 * Delta debugging: returns a failing sublist from which no single item can be removed. `fails` is
 * called with subsequences of `items`, and must be true for the whole list.
 */
export function minimize<T>(
  items: readonly T[],
  fails: (part: readonly T[]) => boolean,
): readonly T[] {
  if (items.length === 0 || fails([])) return [];
  let parts = 2;
  while (items.length >= 2) {
    const size = Math.ceil(items.length / parts);
    const smaller = withoutOnePart(items, size, fails);
    if (smaller !== undefined) {
      items = smaller;
      parts = Math.max(parts - 1, 2);
    } else if (size === 1) return items;
    else parts = Math.min(parts * 2, items.length);
  }
  return items;
}

function withoutOnePart<T>(
  items: readonly T[],
  size: number,
  fails: (part: readonly T[]) => boolean,
): readonly T[] | undefined {
  for (let from = 0; from < items.length; from += size) {
    const rest = [...items.slice(0, from), ...items.slice(from + size)];
    if (fails(rest)) return rest;
  }
  return undefined;
}
