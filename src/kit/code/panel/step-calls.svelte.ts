// Finds the calls behind the sentence that a figure shows.
//
// 1. One request is in progress at a time, and only the latest one waits, so dragging the scrubber
//    never builds up a backlog.
// 2. An answer stays on display until the next one replaces it, and `isStale` is true in between.

import type { Run } from '../../play/history.ts';
import type { AnyPlayer } from '../../play/player.svelte.ts';
import type { AnyAction, AnyEvent } from '../../play/scenario.ts';
import type { Step } from '../../play/steps.ts';
import type { Call, CodeEngine, FunctionSource } from '../protocol.ts';
import type { SymbolName } from '../symbols.ts';

/** The events `[first, end)` of a run. */
export interface Question {
  readonly engine: CodeEngine;
  readonly run: Run<AnyAction, AnyEvent>;
  readonly first: number;
  readonly end: number;
  /** The function to show if it ran, or if nothing did. */
  readonly preferred: SymbolName | undefined;
  /** Set if the reader has edited `preferred`. */
  readonly isEdited: boolean;
}

export interface SourcedCall extends Call {
  readonly source: FunctionSource;
}

export interface Answer {
  readonly question: Question;
  readonly calls: readonly SourcedCall[];
  readonly preferred: FunctionSource | undefined;
  /** A call of the edited function before the step, if the step has none. */
  readonly earlier?: Call | undefined;
  /** The reason that the calls are unknown. */
  readonly problem?: string;
}

const DIFFERS =
  'The replay of this run differs from the figure, so the lines that ran are unknown.';

/**
 * Returns the events that the caption is about, or undefined between two sentences. A step without
 * events describes the result of the previous step, so it is about the same events.
 */
export function eventsOf(player: AnyPlayer): Pick<Question, 'first' | 'end'> | undefined {
  const { step, cursor } = player;
  if (player.isPrompting || (cursor === 0 && !player.playing)) return { first: 0, end: 0 };
  if (!step) return player.playing ? undefined : { first: cursor - 1, end: cursor };
  let before: Step | undefined = step;
  while (before?.action === step.action && before.end === step.end)
    before = player.stepBefore(before);
  const actionFirst = player.run.spans[step.action]?.first ?? 0;
  return { first: Math.max(before?.end ?? 0, actionFirst), end: step.end };
}

export class StepCalls {
  #answer: Answer | undefined = $state.raw();
  #latest: Question | undefined = $state.raw();
  #isWorking = false;
  /** Whether each run on display has the hash of its replay. */
  readonly #agrees = new WeakMap<object, boolean>();

  get answer(): Answer | undefined {
    return this.#answer;
  }
  get isStale(): boolean {
    return this.#answer?.question !== this.#latest;
  }

  async ask(question: Question): Promise<void> {
    const keys = Object.keys(question) as (keyof Question)[];
    if (keys.every((key) => question[key] === this.#latest?.[key])) return;
    this.#latest = question;
    if (this.#isWorking) return;
    this.#isWorking = true;
    while (this.isStale) {
      const asked: Question = this.#latest;
      const answer = await this.#find(asked).catch(({ message: problem }: Error) => ({
        question: asked,
        calls: [],
        preferred: this.#answer?.preferred,
        problem,
      }));
      if (asked === this.#latest) this.#answer = answer;
    }
    this.#isWorking = false;
  }

  async #find(question: Question): Promise<Answer> {
    const { engine, run, first, end, preferred: name } = question;
    const preferred = await (name ? engine.sourceOf(name) : this.#standIn(question));
    const answer = { question, calls: [], preferred };
    if (first >= end) return answer;
    if (!this.#agrees.has(run))
      this.#agrees.set(run, (await engine.run(run.history)).run.hash === run.hash);
    if (!this.#agrees.get(run)) return { ...answer, problem: DIFFERS };
    const calls = await engine.callsIn(run.history, first, end, name);
    const withSource = async (call: Call): Promise<SourcedCall> => ({
      ...call,
      source: await engine.sourceOf(call),
    });
    const isPreferred = ({ path, symbol }: Call) => path === name?.path && symbol === name.symbol;
    const looksBack = question.isEdited && first > 0 && !calls.some(isPreferred);
    const before = looksBack ? await engine.callsIn(run.history, 0, first, name) : [];
    const earlier = before.find(isPreferred);
    return { ...answer, earlier, calls: await Promise.all(calls.map(withSource)) };
  }

  /** On a page that quotes no function, returns the one on display, or else any that the run calls. */
  async #standIn({ engine, run }: Question): Promise<FunctionSource | undefined> {
    const shown = this.#answer?.calls[0]?.source ?? this.#answer?.preferred;
    if (shown || run.entries.length === 0) return shown;
    const [call] = await engine.callsIn(run.history, 0, run.entries.length);
    return call && engine.sourceOf(call);
  }
}
