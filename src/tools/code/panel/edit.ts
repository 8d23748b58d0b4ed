// One edit of a function: the engine that runs it, and what the checks found in each of its runs.

import type { History, Run } from '../../../kit/play/history.ts';
import { Narration } from '../../../kit/play/narration.ts';
import type { Mark } from '../../../kit/play/playback.svelte.ts';
import type { EditedEngine } from '../../../kit/play/run-player.svelte.ts';
import type { AnyAction, AnyEvent, AnyScenario } from '../../../kit/play/scenario.ts';
import type { Step } from '../../../kit/play/steps.ts';
import type { CheckedRun, CodeEngine } from '../protocol.ts';
import {
  EventNarration,
  FailureNarration,
  findingsOf,
  firstActionOf,
  replayOf,
  tolerant,
} from './edited-narration.ts';

type AnyRun = Run<AnyAction, AnyEvent>;

interface Outcome extends Omit<CheckedRun, 'run'> {
  /** True if the original engine produces the same events. */
  readonly isUnchanged?: boolean;
  /** The steps of a failing run. */
  readonly replay?: readonly Step[] | undefined;
}

export class Edit implements EditedEngine<unknown, AnyAction, unknown, AnyEvent> {
  readonly scenario: AnyScenario;
  /** The edited function. */
  readonly text: string;
  readonly engine: CodeEngine;
  readonly #original: CodeEngine;
  readonly #outcomes = new WeakMap<AnyRun, Outcome>();

  constructor(scenario: AnyScenario, text: string, engine: CodeEngine, original: CodeEngine) {
    this.scenario = tolerant(scenario);
    this.text = text;
    this.engine = engine;
    this.#original = original;
  }

  async run(history: History<AnyAction>): Promise<AnyRun> {
    try {
      const [checked, original] = await Promise.all([
        this.engine.run(history),
        this.#original.run(history),
      ]);
      // The player recognizes the run of a branch by the identity of its history.
      const run = { ...checked.run, history };
      return this.#keep({ ...checked, run }, original.run);
    } catch (error) {
      const { message } = error as Error;
      const stopped = { kind: 'threw', action: -1, message } as const;
      return { history, entries: [], spans: [], hash: '', error: stopped };
    }
  }

  /** Returns the run that a search has found, after preparing its replay. */
  async adopt(found: CheckedRun): Promise<AnyRun> {
    return this.#keep(found, (await this.#original.run(found.run.history)).run);
  }

  /** Records the outcome of a run, and returns the run. */
  #keep({ run, ...outcome }: CheckedRun, original: AnyRun): AnyRun {
    const replay = outcome.failure && replayOf(this.scenario, run, original, outcome.failure);
    this.#outcomes.set(run, { ...outcome, replay, isUnchanged: run.hash === original.hash });
    return run;
  }

  outcomeOf(run: AnyRun): Outcome {
    return this.#outcomes.get(run) ?? {};
  }

  narrate(
    run: AnyRun,
    stateAt: (cursor: number) => unknown,
  ): Narration<unknown, AnyAction, unknown, AnyEvent> {
    const { replay, isUnchanged } = this.outcomeOf(run);
    if (replay) return new FailureNarration(this.scenario, run, stateAt, replay);
    return new (isUnchanged ? Narration : EventNarration)(this.scenario, run, stateAt);
  }

  marksOf(run: AnyRun): Mark[] {
    const { failure } = this.outcomeOf(run);
    return failure ? findingsOf(failure).map(({ cursor }) => ({ kind: 'error', cursor })) : [];
  }

  tabOf(run: AnyRun): string | undefined {
    const { failure } = this.outcomeOf(run);
    return failure && (failure.tab ?? 'stage');
  }

  startOf(run: AnyRun): number {
    const { failure, replay = [] } = this.outcomeOf(run);
    return failure ? firstActionOf(replay, failure) : run.spans.length - 1;
  }
}
