// Runs a history, (version, scenario, seed, actions), to reproduce its events. For the rationale,
// see docs/decisions/0003-figure-histories.md.
//
//     actions   put         put    cut{after: 2}    restart
//     entries   0 1 2 3 4 | 5 6 ✕ | 7 8          | 9 10 11 ...
//
// 1. A power cut is injected from the trace function, which cuts the power at the chosen event and
//    throws `PowerCut` to unwind the engine's stack.
// 2. Between the cut and the return of `apply`, only the cut's own events are recorded and all
//    errors are swallowed, because the simulated process is dead.
// 3. A cut that emits no event found the power already off, as during a restart. It is deferred to
//    the first later event at which the power is on.
// 4. If the action ends before its `after`-th event, the cut follows the action.
// 5. `prepare` runs a history ahead of time, in slices: the script before the figure starts, and
//    then the suggested press. Either could otherwise block a phone's main thread for a second.
// 6. A run always terminates. After an uncaught error or EVENTS_MAX events it stops, keeps the
//    events so far, and reports the reason.
// 7. A scenario with `remainder` keeps its world, so that a longer history only runs its new part.

import { FerrisError, LINK_EVENTS_MAX, type Recorded, Recorder } from '../engine.ts';
import { inSlices } from './idle.ts';
import type { AnyAction, AnyEvent, Cut, Scenario } from './scenario.ts';

/** Limits the length of a run, so that a share link cannot hang the page. */
export const EVENTS_MAX = LINK_EVENTS_MAX;

/** The complete input of a run, as stored in a share link. */
export interface History<A extends AnyAction> {
  readonly version: number;
  readonly scenario: string;
  readonly seed: number;
  readonly actions: readonly A[];
}

/** The entries of one action: `[first, end)`. */
export interface ActionSpan {
  readonly first: number;
  readonly end: number;
}

/** The reason that a run stopped early. */
export interface RunError {
  readonly kind: 'threw' | 'too many events';
  /** Index of the action in the history, or -1 if creating the world failed. */
  readonly action: number;
  readonly message: string;
  /** The error code, for a FerrisError. */
  readonly code?: string;
}

export interface Run<A extends AnyAction, E extends AnyEvent> {
  readonly history: History<A>;
  readonly entries: readonly Recorded<E>[];
  /** One span per finished action. The last span may belong to the action that failed. */
  readonly spans: readonly ActionSpan[];
  /** Hash of all events, in order. */
  readonly hash: string;
  readonly error?: RunError;
}

/** Thrown through the engine at the event where the power is cut. */
export class PowerCut extends Error {
  override readonly name = 'PowerCut';
}

class TooManyEvents extends Error {
  override readonly name = 'TooManyEvents';
}

/** Returns a scenario's initial history, before any action by the reader. */
export function scriptOf<W, A extends AnyAction, S, E extends AnyEvent>(
  scenario: Scenario<W, A, S, E>,
): History<A> {
  const { id, version, seed, script } = scenario;
  return { version, scenario: id, seed, actions: script };
}

/** Histories are plain JSON, in which the order of fields changes when a link is decoded. */
export function isSame<A extends AnyAction>(one: History<A>, other: History<A>): boolean {
  if (one.actions.length !== other.actions.length) return false;
  return JSON.stringify(one, sortFields) === JSON.stringify(other, sortFields);
}

const sortFields = (_: string, value: object | null): unknown =>
  value?.constructor === Object
    ? Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))
    : value;

export function isScript<W, A extends AnyAction, S, E extends AnyEvent>(
  scenario: Scenario<W, A, S, E>,
  history: History<A>,
): boolean {
  return isSame(history, scriptOf(scenario));
}

/**
 * Runs a history. Deterministic, and never throws.
 * @param earlier a run of the scenario, which is continued if `history` extends it, but not changed
 */
export function run<W, A extends AnyAction, S, E extends AnyEvent>(
  scenario: Scenario<W, A, S, E>,
  history: History<A>,
  earlier?: Run<A, E>,
): Run<A, E> {
  const prepared = runners.get(scenario)?.get(keyOf(history)) as Runner<W, A, S, E> | undefined;
  const open = earlier && (openRunners.get(earlier) as Runner<W, A, S, E> | undefined);
  const runner = prepared ?? (open?.extend(history) ? open : new Runner(scenario, history));
  for (const _ of runner.steps);
  const result = runner.result(history);
  if (scenario.remainder && !prepared) openRunners.set(result, runner);
  return result;
}

/** The runner of each run that can be continued. */
const openRunners = new WeakMap<object, unknown>();

/** The runners that `prepare` has started, by scenario and history. */
const runners = new WeakMap<object, Map<string, unknown>>();

const keyOf = ({ seed, actions }: History<AnyAction>): string => JSON.stringify([seed, actions]);

/**
 * Runs a history in time slices, and keeps the result for `run` as long as the page lives. If `run`
 * needs the result sooner, it finishes the remaining slices.
 */
export async function prepare<W, A extends AnyAction, S, E extends AnyEvent>(
  scenario: Scenario<W, A, S, E>,
  history: History<A> = scriptOf(scenario),
): Promise<void> {
  const started = runners.get(scenario) ?? new Map<string, unknown>();
  const key = keyOf(history);
  const runner = (started.get(key) ?? new Runner(scenario, history)) as Runner<W, A, S, E>;
  runners.set(scenario, started.set(key, runner));
  await inSlices(runner.steps);
}

/** Reports whether the scenario is slow enough that its figure has called `prepare`. */
export function isPrepared(scenario: object): boolean {
  return runners.has(scenario);
}

export function isCut(action: AnyAction | undefined): action is Cut {
  return action?.do === 'cut';
}

class Runner<W, A extends AnyAction, S, E extends AnyEvent> {
  readonly #scenario: Scenario<W, A, S, E>;
  #history: History<A>;
  #recorder = new Recorder<E>();
  #spans: ActionSpan[] = [];
  /** The remaining work. Each iteration does a part of it. */
  steps: Generator<void> = this.#steps();
  #world: W | undefined;
  #error: RunError | undefined;
  /** Index of the action being applied, and its first entry. */
  #action = -1;
  #first = 0;
  /** The pending cut, which fires when the entry count reaches `at`. */
  #armed: { readonly at: number; readonly cut: A } | undefined;
  #muted = false;
  #tooMany = false;

  constructor(scenario: Scenario<W, A, S, E>, history: History<A>) {
    this.#scenario = scenario;
    this.#history = history;
  }

  *#steps(): Generator<void> {
    const { seed } = this.#history;
    this.#attempt(() => {
      this.#world = this.#scenario.create({ seed, trace: this.#trace, stamp: this.#stamp });
    });
    if (!this.#error) yield* this.#attemptInSteps(() => this.#scenario.setUp?.(this.#world as W));
    yield* this.#applyFrom(0);
    // Frees stores and disks, because a prepared run lives as long as the page.
    if (!this.#scenario.remainder) this.#world = undefined;
  }

  *#applyFrom(first: number): Generator<void> {
    for (let index = first; index < this.#history.actions.length && !this.#error; index++) {
      yield;
      yield* this.#apply(index);
    }
  }

  /** Adopts a history that adds actions or prolongs the last one. Returns false for any other. */
  extend(history: History<A>): boolean {
    const { seed, actions } = this.#history;
    const [last, longer] = [actions.at(-1), history.actions[actions.length - 1]];
    const rest = last && longer && this.#scenario.remainder?.(last, longer);
    const kept = rest ? actions.slice(0, -1) : actions;
    const isPrefix = kept.every((action, index) => action === history.actions[index]);
    if (!isPrefix || seed !== history.seed || this.#error) return false;
    // The earlier result keeps its own entries, spans and hash.
    const { entries, node, timeTicks } = this.#recorder;
    this.#recorder = Object.assign(new Recorder<E>(), { entries: [...entries], node, timeTicks });
    this.#spans = [...this.#spans];
    this.#history = history;
    this.steps = this.#continue(rest);
    return true;
  }

  *#continue(rest: A | undefined): Generator<void> {
    if (rest) {
      yield* this.#attemptInSteps(() => this.#scenario.apply(this.#world as W, rest));
      this.#spans[this.#action] = { first: this.#first, end: this.#recorder.entries.length };
    }
    yield* this.#applyFrom(this.#spans.length);
  }

  /** Returns the finished run. `history` must equal the history that was run. */
  result(history: History<A>): Run<A, E> {
    const recorder = this.#recorder;
    return {
      history,
      entries: recorder.entries,
      spans: this.#spans,
      get hash() {
        return recorder.hash;
      },
      ...(this.#error && { error: this.#error }),
    };
  }

  readonly #trace = (event: E): void => {
    if (this.#muted) return;
    if (this.#recorder.entries.length >= EVENTS_MAX) {
      this.#tooMany = true;
      throw new TooManyEvents(`more than ${EVENTS_MAX} events`);
    }
    this.#recorder.trace(event);
    this.#afterEntry();
  };

  readonly #stamp = (node: number, timeTicks: number): void => {
    this.#recorder.node = node;
    this.#recorder.timeTicks = timeTicks;
  };

  *#apply(index: number): Generator<void> {
    const action = this.#history.actions[index] as A;
    const next = this.#history.actions[index + 1];
    const first = this.#recorder.entries.length;
    this.#action = index;
    this.#first = first;
    if (isCut(action)) {
      // A cut that fired inside the previous action already has its span.
      if (this.#spans.length === index) this.#attempt(() => this.#cut(action));
    } else {
      if (isCut(next) && next.after !== undefined)
        this.#armed = { at: first + next.after, cut: next };
      yield* this.#attemptInSteps(() => this.#scenario.apply(this.#world as W, action));
    }
    this.#armed = undefined;
    this.#muted = false;
    if (this.#spans.length === index)
      this.#spans.push({ first, end: this.#recorder.entries.length });
  }

  #afterEntry(): void {
    const armed = this.#armed;
    const { length } = this.#recorder.entries;
    if (!armed || length < armed.at) return;
    this.#armed = undefined;
    this.#cut(armed.cut);
    const { length: end } = this.#recorder.entries;
    if (end === length) {
      this.#armed = armed;
      return;
    }
    this.#spans.push({ first: this.#first, end: length }, { first: length, end });
    this.#muted = true;
    throw new PowerCut('the power went at this event');
  }

  #cut(action: A): void {
    if (!this.#scenario.cutPower) throw new Error(`scenario ${this.#scenario.id} can't lose power`);
    this.#scenario.cutPower(this.#world as W, action);
  }

  /** Calls `work`. An exception ends the run, unless a power cut caused it. */
  #attempt(work: () => void): void {
    try {
      work();
    } catch (error) {
      if (!this.#muted && !this.#tooMany) this.#fail('threw', error);
    }
    if (this.#tooMany) this.#fail('too many events');
  }

  /** Attempts `work`, and then each step of the iterator that it may return. */
  *#attemptInSteps(work: () => void | Iterator<void>): Generator<void> {
    let steps = undefined as void | Iterator<void>;
    this.#attempt(() => {
      steps = work();
    });
    while (steps !== undefined && !this.#error) {
      yield;
      this.#attempt(() => {
        if ((steps as Iterator<void>).next().done) steps = undefined;
      });
    }
  }

  #fail(kind: RunError['kind'], error?: unknown): void {
    const message =
      kind === 'threw'
        ? (error as Error)?.message || String(error)
        : `It has reached the limit of ${EVENTS_MAX} events.`;
    const code = error instanceof FerrisError && { code: error.code };
    this.#error = { kind, action: this.#action, message, ...code };
  }
}

/**
 * Returns the actions of the history that results from applying `action` after `cursor` events. A
 * cut fires at exactly that event, inside the action in progress. Any other action follows the
 * action in progress, or its current step if `shorten` can end it there. Later actions are
 * dropped.
 */
export function actionsAt<A extends AnyAction, E extends AnyEvent>(
  run: Run<A, E>,
  cursor: number,
  action: A,
  shorten?: (action: A, events: number) => A | undefined,
): readonly A[] {
  const { actions } = run.history;
  const done = run.spans.filter((span) => span.first < cursor || span.end <= cursor).length;
  const kept = actions.slice(0, done);
  const last = run.spans[done - 1];
  if (!isCut(action)) {
    const long = last && cursor < last.end ? kept.pop() : undefined;
    if (long) kept.push(shorten?.(long, cursor - (last as ActionSpan).first) ?? long);
    return [...kept, action];
  }
  // An action that an earlier cut interrupted is still in progress at the end of its span.
  const dropped = actions[done];
  const isUnfinished = isCut(dropped) && dropped.after !== undefined;
  const inside = last !== undefined && (cursor < last.end || isUnfinished) && !isCut(kept.at(-1));
  const { after: _, ...between } = action as A & Cut;
  return [...kept, (inside ? { ...between, after: cursor - last.first } : between) as A];
}
