// Trials. A trial makes a chapter's quoted function editable. It tells the search (search.ts) which
// histories of the chapter's opening figure to try on the edited engine, and how to judge a run.
//
// A chapter declares its trial in `trial.ts`, beside its scenario. No page imports it.

import type { Random } from '../engine.ts';
import type { SymbolName } from './breakpoint.ts';
import type { Run } from './history.ts';
import type { AnyAction, AnyEvent, Scenario } from './scenario.ts';

/** An edit that the reader can apply with one press. */
export interface Experiment {
  /** The button's text, such as "Grant a second vote". */
  readonly label: string;
  /** The name of a mutant (mutants/engine/), whose edits must all lie within the function. */
  readonly mutant: string;
}

/** One step of a failure's replay. */
export interface Finding {
  /** The number of events after which the sentence is true. */
  readonly cursor: number;
  /** At most 140 characters. */
  readonly sentence: string;
  /** The `data-part` names of the elements to outline. */
  readonly focus?: readonly string[];
}

export interface Failure {
  /** The first rule that the run broke, which may be invisible to a client. */
  readonly broken: Finding;
  /** The visible consequence, such as two leaders. Absent if the run ended before any. */
  readonly harm?: Finding;
  /**
   * The panel shows the last call of the edited function before `broken`. This selects an earlier
   * one, by the labels and the texts of its values.
   */
  readonly values?: Readonly<Record<string, string>>;
  /** The replay's other steps up to the harm. If absent, it uses the scenario's narration. */
  readonly context?: readonly Finding[];
  /** The ID of the figure's tab that shows the harm. Default: `stage`, the first tab. */
  readonly tab?: string;
}

export interface Trial<W, A extends AnyAction, S, E extends AnyEvent> {
  readonly scenario: Scenario<W, A, S, E>;
  /**
   * Scenarios with other settings, which a candidate can name by ID. The figure shows their runs
   * with the projection and the buttons of `scenario`.
   */
  readonly variants?: readonly Scenario<W, A, S, E>[];
  /** The function that the reader can edit, which the chapter quotes. */
  readonly editable: SymbolName;
  readonly experiments: readonly Experiment[];
  /** The properties that `check` verifies, such as "at most one leader per term". */
  readonly checks: string;
  /** Returns the history of the search's `attempt`-th run, counting from 0. */
  candidate(
    attempt: number,
    random: Random,
  ): { readonly scenario?: string; readonly seed: number; readonly actions: readonly A[] };
  /**
   * Applies the project's checkers to any run of the scenario. It must find nothing in a run of a
   * correct engine, however that engine is written.
   */
  check(run: Run<A, E>): Failure | undefined;
}

// biome-ignore lint/suspicious/noExplicitAny: a trial is invariant in its scenario's types
export type AnyTrial = Trial<any, any, any, any>;
