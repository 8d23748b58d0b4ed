// The Scenario interface: a system built from the real engine, and the actions that apply to it.
//
// A scenario does no rendering. It creates a world (files, a store or a cluster), applies actions
// by calling the engine, and folds the resulting events into a state to draw and caption.
//
//     (version, scenario, seed, actions)  --run-->  events  --project-->  states
//
// The player relies on these invariants:
//
// 1. The same seed and actions produce the same events. Use `new Random(seed)`, never the clock or
//    `Math.random`.
// 2. `apply` is synchronous, and has side effects only through the engine.
// 3. Actions are plain JSON with a `do` field, because share links contain them.
// 4. `parse` validates everything, because its input may come from an untrusted link.
// 5. `project` is pure and never mutates a state. States are plain data (objects, arrays, maps and
//    byte arrays), so they can be compared.

import type { EngineEvent, Projection, Recorded } from '../engine.ts';
import type { Caption } from './caption.ts';
import type { Passage, StepDrafts } from './steps.ts';

/** An action on a world. Must be plain JSON. */
export interface AnyAction {
  readonly do: string;
}

/**
 * A power cut. It fires inside the previous action, after that action's `after`-th event (`after`
 * >= 1), or between actions if `after` is absent. The player reserves the name `cut`.
 */
export interface Cut extends AnyAction {
  readonly do: 'cut';
  readonly after?: number;
}

/** An event emitted by a world. */
export interface AnyEvent {
  readonly type: string;
}

/** The argument of `create`. */
export interface Context<E> {
  readonly seed: number;
  /** The trace function to pass to the engine. */
  readonly trace: (event: E) => void;
  /** Sets the node and virtual time of subsequent events, in a multi-node simulation. */
  readonly stamp: (node: number, timeTicks: number) => void;
}

/** Shapes of marks on the scrubber; see `.scrubber-mark` in figure.css. */
export type MarkKind = 'write' | 'sync' | 'crash' | 'fork' | 'error';

/** A notable position in a run, marked on the scrubber. */
export interface Mark {
  readonly kind: MarkKind;
  readonly label: string;
}

/** A button that applies an action. */
export interface ActionButton<A> {
  readonly action: A;
  /** Defaults to the scenario's label for the action. */
  readonly label?: string | undefined;
  /** Set to `fault` for an action that injects a failure. */
  readonly kind?: 'fault' | undefined;
  /** The reason that the action is unavailable. The button stays in place, disabled. */
  readonly unavailable?: string | undefined;
  /** Marks the suggested press. By default, it is the first available button. */
  readonly isSuggested?: boolean | undefined;
  /** The keyboard shortcut, if the figure handles one. */
  readonly key?: string | undefined;
}

export interface Scenario<World, A extends AnyAction, State, E extends AnyEvent = EngineEvent> {
  /** Lower-case letters, digits and hyphens; part of every share link. */
  readonly id: string;
  /** Increment this when existing share links would replay differently. */
  readonly version: number;
  /** Reports whether a link from an earlier version replays unchanged. If absent, none does. */
  keeps?(version: number, seed: number, actions: readonly A[]): boolean;
  readonly seed: number;
  /** The actions of the initial run. */
  readonly script: readonly A[];

  /** Builds the world. Events that it emits come before the first action. */
  create(context: Context<E>): World;
  /**
   * Applies one action. An exception ends the run, and its message is shown. A slow action should
   * return an iterator of steps of a few milliseconds each, so the page stays responsive.
   */
  apply(world: World, action: A): void | Iterator<void>;
  /**
   * Computes results that are too slow for the main thread, and caches them for `apply`. The player
   * waits for the promise, if there is one, and shows each reported sentence in the meantime.
   */
  preload?(actions: readonly A[], report: (progress: string) => void): Promise<void> | undefined;
  /**
   * Cuts the power, after which the files accept no more operations. May be called from the trace
   * function during `apply`. The rest of that `apply` is then not recorded and has no effect. Omit
   * this method if the world does not support power cuts.
   */
  cut?(world: World, action: A): void;
  /**
   * Returns the action truncated after the step that emits its `events`-th event, so that a long
   * action can be interrupted. If absent or if it returns undefined, the action runs in full.
   */
  shorten?(action: A, events: number): A | undefined;
  /**
   * Reports whether the action interrupts one that is still playing, instead of waiting for it to
   * finish. A power cut always interrupts.
   */
  atOnce?(action: A): boolean;
  /**
   * Virtual ticks per millisecond of playback, before a step is fitted to its sentence. If absent,
   * a step's events play at equal intervals.
   */
  readonly ticksPerMs?: number;

  readonly initial: State;
  readonly project: Projection<State, Recorded<E>>;

  /** The caption before the first event, which poses the question. */
  readonly opening: Caption;
  /** Divides one action into at most five steps, of which the last states the result (steps.ts). */
  narrate(passage: Passage<A, State, E>): StepDrafts;
  /** Narrates the events that `create` emits. By default they have no steps. */
  prologue?(passage: Passage<undefined, State, E>): StepDrafts;
  /** Returns the caption for a single event. `state` is the state after the event. */
  caption(entry: Recorded<E>, state: State): Caption;
  /** Returns the scrubber mark for an event, if it has one. */
  mark?(entry: Recorded<E>): Mark | undefined;

  /** Returns a short label for the action's button and for the branch that it starts. */
  label(action: A): string;
  /** Returns all buttons, always in the same order. */
  buttons(state: State): readonly ActionButton<A>[];
  /** Returns a sentence explaining why the run cannot continue, or undefined if it can. */
  ended?(state: State): string | undefined;
  /** Validates untrusted data as an action. Returns undefined if it is invalid. */
  parse(action: unknown): A | undefined;

  /** Returns the cursor position for the static HTML. Defaults to the end of the script. */
  poster?(entries: readonly Recorded<E>[]): number;
  /** Returns a prompt that replaces the caption at the `poster` position. */
  posed?(state: State): Caption;
}

// For the player and for tests, which treat the world as opaque.
// biome-ignore lint/suspicious/noExplicitAny: a scenario is invariant in its world
export type AnyScenario = Scenario<any, any, any, any>;
