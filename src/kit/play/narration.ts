// The narration of one run: its steps (steps.ts), and the caption of each single event.

import type { Recorded } from '../engine.ts';
import { describeEvent } from '../events/describe.ts';
import { type Caption, captionOf } from '../text/caption.ts';
import { capitalize } from '../text/format.ts';
import type { Run } from './history.ts';
import type { AnyAction, AnyEvent, Scenario } from './scenario.ts';
import { endOfDraft, Passage, STEPS_MAX, type Step, type StepDraft } from './steps.ts';

/** The steps of a run. Each action is narrated when its steps are first needed. */
export class Narration<W, A extends AnyAction, S, E extends AnyEvent> {
  readonly #scenario: Scenario<W, A, S, E>;
  readonly #run: Run<A, E>;
  readonly #stateAt: (cursor: number) => S;
  readonly #steps = new Map<number, readonly Step[]>();

  constructor(scenario: Scenario<W, A, S, E>, run: Run<A, E>, stateAt: (cursor: number) => S) {
    this.#scenario = scenario;
    this.#run = run;
    this.#stateAt = stateAt;
  }

  /** Returns the steps of an action. An action that only prepares a later one may have none. */
  stepsOf(action: number): readonly Step[] {
    const steps = this.#steps.get(action) ?? this.#narrate(action);
    this.#steps.set(action, steps);
    return steps;
  }

  /** Returns the steps of an action as the scenario declares them. */
  draftsOf(action: number): StepDraft[] {
    const { history, entries } = this.#run;
    const { first, end } = this.#spanOf(action);
    const passageOf = <T>(of: T) =>
      new Passage(of, entries.slice(first, end), first, this.#stateAt, (entry) =>
        this.#describe(entry),
      );
    const drafts =
      action < 0
        ? this.#scenario.prologue?.(passageOf(undefined))
        : this.#scenario.narrate(passageOf(history.actions[action] as A));
    return (drafts ?? []).filter((draft) => typeof draft === 'object');
  }

  /** Returns the step that ends at `cursor`: the last such step of the action that led there. */
  endingAt(cursor: number): Step | undefined {
    return this.stepsOf(this.#actionAt(cursor)).findLast(({ end }) => end === cursor);
  }

  /** Returns the step that has played some of its events at `cursor`, unless a step ends there. */
  around(cursor: number): Step | undefined {
    const step = this.endingAt(cursor) ? undefined : this.after(cursor);
    return step && this.startOf(step) < cursor ? step : undefined;
  }

  /** Returns the first step of this action or, if it has none, of a later one. */
  firstFrom(action: number): Step | undefined {
    for (let next = action; next < this.#run.spans.length; next++) {
      const [step] = this.stepsOf(next);
      if (step) return step;
    }
    return undefined;
  }

  /** Returns the step that follows a step or a cursor position. */
  after(position: Step | number): Step | undefined {
    if (typeof position === 'object')
      return (
        this.stepsOf(position.action)[position.index + 1] ?? this.firstFrom(position.action + 1)
      );
    if (position === 0) return this.firstFrom(-1);
    const action = this.#actionAt(position);
    return this.stepsOf(action).find(({ end }) => end > position) ?? this.firstFrom(action + 1);
  }

  /** Returns this step or, if it is a detail, the next one that playback shows. */
  playedFrom(step: Step): Step {
    const steps = this.stepsOf(step.action).slice(step.index);
    return (step.isDetail && steps.find(({ isDetail }) => !isDetail)) || step;
  }

  /** Returns the cursor position from which a step plays. Playback passes over the details before it. */
  startOf({ action, index, isDetail }: Step): number {
    const earlier = this.stepsOf(action).slice(0, index);
    return earlier.findLast((one) => isDetail || !one.isDetail)?.end ?? this.#spanOf(action).first;
  }

  /** Returns the step that precedes a step or a cursor position. */
  before(position: Step | number): Step | undefined {
    const isStep = typeof position === 'object';
    const action = isStep ? position.action : this.#actionAt(position);
    const steps = this.stepsOf(action);
    let found = isStep ? steps[position.index - 1] : steps.findLast(({ end }) => end < position);
    for (let earlier = action - 1; !found && earlier >= -1; earlier--)
      found = this.stepsOf(earlier).at(-1);
    return found;
  }

  /** Returns the caption of the single event at a cursor position. */
  captionAt(cursor: number): Caption {
    const entry = this.#run.entries[cursor - 1];
    if (!entry) return captionOf(this.#scenario.opening);
    const system = this.#scenario.systemOf?.(entry);
    return system ? [`${capitalize(system)}: `, ...this.#describe(entry)] : this.#describe(entry);
  }

  #describe(entry: Recorded<E>): Caption {
    const stateAfter = () => this.#stateAt(entry.index + 1);
    return describeEvent(entry, this.#run.entries, this.#scenario, stateAfter);
  }

  #actionAt(cursor: number): number {
    return this.#run.spans.findLastIndex(({ first }) => first < cursor);
  }

  #spanOf(action: number): { readonly first: number; readonly end: number } {
    const { spans, entries } = this.#run;
    return spans[action] ?? { first: 0, end: spans[0]?.first ?? entries.length };
  }

  #narrate(action: number): Step[] {
    const { first, end } = this.#spanOf(action);
    const endsRun = action === this.#run.spans.length - 1;
    const declared = this.draftsOf(action).filter(({ isFiller }) => endsRun || !isFiller);
    const last = declared.pop() ?? this.#fallback(action);
    if (!last) return [];
    const played = declared.filter(({ isDetail }) => !isDetail).slice(0, STEPS_MAX - 1);
    const drafts = [...declared.filter((draft) => draft.isDetail || played.includes(draft)), last];
    let [reached, playedTo] = [first, first];
    return drafts.map((draft, index) => {
      const named = Math.min(Math.max(endOfDraft(draft) ?? reached, reached), end);
      const isDetail = draft.isDetail && draft !== last;
      const start = isDetail ? reached : playedTo;
      reached = draft === last ? end : named;
      if (!isDetail) playedTo = reached;
      const legs = (draft.legs ?? []).flatMap((entry) =>
        entry && start <= entry.index && entry.index < reached ? entry.index + 1 : [],
      );
      return {
        action,
        index,
        count: drafts.length,
        from: draft.from && Math.min(draft.from.index, reached),
        end: reached,
        legs: legs.length > 0 ? legs.sort((a, b) => a - b) : undefined,
        caption: captionOf(draft.caption),
        phrase: draft.phrase,
        name: draft.name,
        recap: draft.recap,
        focus: [draft.focus ?? []].flat(),
        isContinuous: legs.length > 0 || draft.isContinuous,
        motionMs: draft.motionMs,
        weightOf: draft.weightOf,
        at: draft.at,
        code: draft.code,
        isDetail,
      };
    });
  }

  /** A run always ends on a step. If its last action has none, the last event's caption serves. */
  #fallback(action: number): StepDraft | undefined {
    const { spans, entries } = this.#run;
    const entry = entries.at(-1);
    if (action < spans.length - 1 || !entry) return undefined;
    const { first, end } = this.#spanOf(action);
    if (first === end) return { caption: 'That action changes nothing here.', code: 'nothing' };
    return { caption: this.captionAt(entries.length), at: entry, motionMs: 0 };
  }
}
