// Scenarios. A scenario is the part of a figure that has no drawing: a system built from the real
// engine, the actions that apply to it, and the sentences that narrate them.
//
// It creates a world (files, a store or a cluster), applies actions by calling the engine, and
// folds the resulting events into a state to draw.
//
//     (version, scenario, seed, actions)  --run-->  events  --project-->  states
//
// The player relies on these invariants:
//
// 1. The same seed and actions produce the same events. Use `new Random(seed)`, never the clock or
//    `Math.random`.
// 2. `apply` is synchronous, and has side effects only through the engine.
// 3. Actions are plain JSON with a `do` field, because share links contain them.
// 4. Every field of an action is validated, because it may come from an untrusted link.
// 5. `project` is pure and never mutates a state. States are plain data (objects, arrays, maps and
//    byte arrays), so they can be compared.

import type { EngineEvent, Projection, Recorded, WorldEvent } from '../engine.ts';
import type { Descriptions } from '../events/description.ts';
import type { CaptionSource } from '../text/caption.ts';
import type { AnyAction, AnyEvent, Cut } from './action.ts';
import { type ActionSet, type ActionTable, actionSetOf } from './action-schema.ts';
import { narrateEvents, type Passage, type StepDrafts } from './steps.ts';

export type { AnyAction, AnyEvent, Cut };

/** The argument of `create`. */
export interface Context<E> {
  readonly seed: number;
  /** The trace function to pass to the engine. */
  readonly trace: (event: E) => void;
  /** Sets the node and virtual time of subsequent events, in a multi-node simulation. */
  readonly stamp: (node: number, timeTicks: number) => void;
  /** Set if the console needs to see each system as it is created, so none may be built earlier. */
  readonly isInspected?: boolean;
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
  /** Set if Step must leave the button to the reader, because it undoes the story. */
  readonly isManual?: boolean | undefined;
  /** The keyboard shortcut, if the figure handles one. */
  readonly key?: string | undefined;
}

/** A complete scenario. `defineScenario` supplies the members whose comments name a default. */
export interface Scenario<World, A extends AnyAction, State, E extends AnyEvent = EngineEvent>
  extends ActionSet<A> {
  /** Lower-case letters, digits and hyphens; part of every share link. */
  readonly id: string;
  /** Increment this when existing share links would replay differently. Default: 1. */
  readonly version: number;
  /** Set for a lab, whose runs are the reader's work even if they now replay differently. */
  readonly opensOlderLinks?: boolean;
  /** Default: 1. */
  readonly seed: number;
  /** The actions of the initial run. Default: none. */
  readonly script: readonly A[];
  /**
   * The number of the script's first actions that only set the figure up, such as a cluster's first
   * election. Back and the slider leave them out.
   */
  readonly setupCount?: number | undefined;

  /** Builds the world. Events that it emits come before the first action. */
  create(context: Context<E>): World;
  /** Does the slow part of building the world, in steps of a few milliseconds each. */
  setUp?(world: World): Iterator<void>;
  /**
   * Applies one action. An exception ends the run, and its message is shown. A slow action should
   * return an iterator of steps of a few milliseconds each, so the page stays responsive.
   * Default: the world's own `apply` method.
   */
  apply(world: World, action: A): void | Iterator<void>;
  /**
   * Computes results that are too slow for the main thread, and caches them for `apply`. `actions`
   * is the whole history that is about to be shown. The player waits for the promise, if there is
   * one, and shows each reported sentence in the meantime.
   */
  preload?(actions: readonly A[], report: (progress: string) => void): Promise<void> | undefined;
  /**
   * Cuts the power, after which the files accept no more operations. May be called from the trace
   * function during `apply`. The rest of that `apply` is then not recorded and has no effect. Omit
   * this method if the world does not support power cuts.
   */
  cutPower?(world: World, action: A): void;
  /**
   * Returns the action truncated after the step that emits its `events`-th event, so that a long
   * action can be interrupted. If absent or if it returns undefined, the action runs in full.
   */
  shorten?(action: A, events: number): A | undefined;
  /**
   * Returns the action that, after `done`, has the effect that `longer` has alone, if there is one.
   * With this method, a run can grow without a replay. A scenario with power cuts must omit it.
   */
  remainder?(done: A, longer: A): A | undefined;
  /**
   * Reports whether the action interrupts one that is still playing, or in which the figure opens,
   * instead of waiting for it to finish. A power cut always interrupts.
   */
  atOnce?(action: A): boolean;
  /** Reports whether a repeat of the action plays in full, so that the reader can interrupt it. */
  keepsPace?(action: A): boolean;
  /** Set if a step's events play in proportion to their times, instead of at equal intervals. */
  readonly isInVirtualTime?: boolean;

  readonly initial: State;
  readonly project: Projection<State, Recorded<E>>;

  /** The caption before the first action. Default: "Nothing has happened yet." */
  readonly opening: CaptionSource;
  /**
   * Divides one action into at most five steps, of which the last states the result (steps.ts).
   * Default: the descriptions of up to five of its events.
   */
  narrate(passage: Passage<A, State, E>): StepDrafts;
  /** Narrates the events that `create` emits. If absent, they have no steps. */
  prologue?(passage: Passage<undefined, State, E>): StepDrafts;
  /** Describes the event types that the figure adds to the engine's (src/kit/events/). */
  readonly events?: Descriptions<Exclude<E, WorldEvent>, State>;
  /** Names a node in the descriptions of messages, if the drawing doesn't use its letter. */
  nodeName?(node: number): string;
  /** Names the system that emitted an event, if the figure compares several. */
  systemOf?(entry: Recorded<E>): string | undefined;

  /** Returns all buttons, always in the same order. Default: one for each action without fields. */
  buttons(state: State): readonly ActionButton<A>[];
  /** Returns a sentence explaining why the run cannot continue, or undefined if it can. */
  ended?(state: State): string | undefined;

  /** Returns the cursor position at which the figure opens. If absent, the end of the script. */
  poster?(entries: readonly Recorded<E>[]): number;
  /** The caption when the figure opens, which asks for the suggested press. */
  readonly prompt?: CaptionSource | ((state: State) => CaptionSource);
}

type Defaulted = 'version' | 'seed' | 'script' | 'opening' | 'narrate' | 'buttons';

/** The argument of `defineScenario`. */
export type ScenarioDefinition<W, A extends AnyAction, S, E extends AnyEvent = EngineEvent> = Omit<
  Scenario<W, A, S, E>,
  Defaulted | 'apply' | keyof ActionSet<A>
> &
  Partial<Pick<Scenario<W, A, S, E>, Defaulted | 'apply'>> & {
    /** A table (action-schema.ts), or else `parse` and `label` if a table cannot express them. */
    readonly actions: ActionTable<A> | ActionSet<A>;
  };

/** Returns the scenario with defaults for the members that `definition` omits. */
export function defineScenario<W, A extends AnyAction, S, E extends AnyEvent = EngineEvent>({
  actions,
  ...definition
}: NoInfer<ScenarioDefinition<W, A, S, E>>): Scenario<W, A, S, E> {
  const isTable = typeof (actions as Partial<ActionSet<A>>).parse !== 'function';
  const buttons = Object.entries(actions)
    .filter(([, row]) => typeof row === 'string')
    .map(
      ([name]): ActionButton<A> => ({
        action: { do: name } as A,
        ...(name === 'cut' && { kind: 'fault' }),
      }),
    );
  return {
    version: 1,
    seed: 1,
    script: [],
    apply: (world, action) => (world as { apply(action: A): void | Iterator<void> }).apply(action),
    opening: 'Nothing has happened yet.',
    narrate: narrateEvents,
    buttons: () => buttons,
    ...(isTable ? actionSetOf(actions as ActionTable<A>) : (actions as ActionSet<A>)),
    ...definition,
  };
}

// For the player and for tests, which treat the world as opaque.
// biome-ignore lint/suspicious/noExplicitAny: a scenario is invariant in its world
export type AnyScenario = Scenario<any, any, any, any>;

/** Returns the scenarios among the exports of a module. */
export function scenariosIn(module: object): AnyScenario[] {
  return Object.values(module).filter(
    (value) => typeof value?.id === 'string' && typeof value.project === 'function',
  );
}
