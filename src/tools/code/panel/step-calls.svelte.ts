// Keeps the panel's code in step with the sentence that a figure shows.
//
// 1. One request is in progress at a time, and only the latest one waits, so dragging the scrubber
//    never builds up a backlog.
// 2. Code stays on display until the next step's replaces it, and `isStale` is true in between.
// 3. One replay serves all steps of an action.
// 4. A step without code keeps the function on display, or shows the opening one, without marks.

import { untrack } from 'svelte';
import type { Run } from '../../../kit/play/history.ts';
import type { AnyPlayer } from '../../../kit/play/player.svelte.ts';
import type { AnyAction, AnyEvent } from '../../../kit/play/scenario.ts';
import type { Step } from '../../../kit/play/steps.ts';
import type { Failure } from '../../../kit/play/trial.ts';
import type { Call, CodeEngine, Editable, FunctionSource } from '../protocol.ts';
import { callsIn, codeOfSteps, type StepCode } from '../step-code.ts';
import type { Edit } from './edit.ts';

type AnyRun = Run<AnyAction, AnyEvent>;

interface Position {
  readonly engine: CodeEngine;
  readonly run: AnyRun;
  readonly failure: Failure | undefined;
  /** A step, or else the cursor after a single event. It is 0 until the figure has been used. */
  readonly at: Step | number;
}

export interface ShownCode {
  readonly source?: FunctionSource | undefined;
  readonly call?: Call | undefined;
  readonly note: string;
}

const NOTES = {
  opening: 'Press a button in the figure to see which lines run.',
  call: 'Lines with a bar ran. The shaded line is this step.',
  none: 'There is no code to show for this step.',
  edit: 'The edit changes these lines.',
  latest: 'The latest call of the edited function.',
  culprit: 'This call of the edited function led to the failure.',
};

export class StepCalls {
  readonly #player: AnyPlayer;
  readonly #original: CodeEngine;
  #found: { readonly position: Position; readonly shown: ShownCode } | undefined = $state.raw();
  #latest: Position | undefined = $state.raw();
  #isWorking = false;
  readonly #codeOfAction = new WeakMap<readonly Step[], StepCode[]>();

  constructor(player: AnyPlayer, original: CodeEngine) {
    this.#player = player;
    this.#original = original;
  }

  get shown(): ShownCode | undefined {
    return this.#found?.shown;
  }
  /** The engine from which `shown` comes. */
  get engine(): CodeEngine | undefined {
    return this.#found?.position.engine;
  }
  get isStale(): boolean {
    return this.#found?.position !== this.#latest;
  }

  /** Call this in an effect, with the edit that the figure runs on, if any. */
  follow(edit: Edit | undefined): void {
    const engine = edit?.engine ?? this.#original;
    const { run, step, cursor, playing, isPrompting } = this.#player;
    untrack(() => {
      const latest = this.#latest;
      const isBetweenSentences = playing && !step;
      const at = isPrompting || isBetweenSentences ? 0 : (step ?? cursor);
      const isSame = isBetweenSentences || (run === latest?.run && at === latest.at);
      if (isSame && engine === latest?.engine) return;
      this.#latest = { engine, run, at, failure: edit?.outcomeOf(run).failure };
      if (!this.#isWorking) void this.#catchUp();
    });
  }

  async #catchUp(): Promise<void> {
    this.#isWorking = true;
    while (this.isStale) {
      const position = this.#latest as Position;
      const shown = await this.#find(position).catch(({ message }: Error) => ({ note: message }));
      if (position === this.#latest) this.#found = { position, shown };
    }
    this.#isWorking = false;
  }

  async #find(position: Position): Promise<ShownCode> {
    const { engine, at } = position;
    const { opening, editable } = engine;
    if (editable && engine !== this.#original) return this.#findEdited(position, editable);
    if (at === 0)
      return { source: opening && (await engine.sourceOf(opening)), note: NOTES.opening };
    const code = await this.#codeAt(position);
    if (code?.kind !== 'call') {
      const kept = this.engine === engine ? this.shown?.source : undefined;
      const source = kept ?? (opening && (await engine.sourceOf(opening)));
      return { source, note: code?.kind === 'idle' ? code.reason : NOTES.none };
    }
    const { call, breakpoint } = code;
    return { source: await engine.sourceOf(call), call, note: breakpoint.note ?? NOTES.call };
  }

  async #codeAt({ engine, run, at }: Position): Promise<StepCode | undefined> {
    if (typeof at === 'number') {
      const action = run.spans.findLastIndex(({ first }) => first < at);
      return (await codeOfSteps(engine, run, [{ action, end: at, at: run.entries[at - 1] }]))[0];
    }
    const steps = this.#player.stepsOf(at.action);
    const codes = this.#codeOfAction.get(steps) ?? (await codeOfSteps(engine, run, steps));
    this.#codeOfAction.set(steps, codes);
    return codes[at.index];
  }

  /** A failing run shows one call, from the step in which it breaks a rule. */
  async #findEdited(
    { engine, run, at, failure }: Position,
    editable: Editable,
  ): Promise<ShownCode> {
    const source = await engine.sourceOf(editable);
    const cursor = typeof at === 'number' ? at : at.end;
    const end = failure?.broken.cursor ?? cursor;
    const request = {
      breakpoint: editable.breakpoint,
      first: 0,
      last: end - 1,
      end,
      values: failure?.values,
    };
    const [call] = await callsIn(engine, run, cursor < end ? [] : [request]);
    if (!call) return { source, note: NOTES.edit };
    return { source, call, note: failure ? NOTES.culprit : NOTES.latest };
  }
}
