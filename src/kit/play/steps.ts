// Steps: the units in which a run is narrated. A step is one sentence and one highlighted change,
// and may cover many events. A scenario's `narrate` divides each action into one to five steps.
//
//     events   | put  append  append  sync.begin  sync.end  delete  ack |
//     steps    |---- until ---------->|            at ^             result
//
// 1. A step with `until` describes motion. Its sentence appears first, and its events play under it.
// 2. A step with `at` describes a moment. Its events play first, so the sentence is true as soon as
//    it appears.
// 3. A step with neither describes the state that the previous step left, and plays no events.
// 4. The last step ends with the action, and appears after all of its events unless it has `until`.
//
// Steps are derived from the run and are not stored, so share links do not depend on them.

import type { Recorded } from '../engine.ts';
import { type Caption, captionOf } from './caption.ts';
import type { Run } from './history.ts';
import type { AnyAction, AnyEvent, Scenario } from './scenario.ts';

export const STEPS_MAX = 5;

type EntryOf<E, T> = Recorded<Extract<E, { readonly type: T }>>;

/** The part of a run that one action produced. A power cut or another press may have cut it short. */
export class Passage<A, S, E extends AnyEvent> {
  readonly action: A;
  readonly entries: readonly Recorded<E>[];
  /** The cursor positions before the first event and after the last. */
  readonly first: number;
  readonly end: number;
  readonly #stateAt: (cursor: number) => S;

  constructor(
    action: A,
    entries: readonly Recorded<E>[],
    first: number,
    stateAt: (cursor: number) => S,
  ) {
    this.action = action;
    this.entries = entries;
    this.first = first;
    this.end = first + entries.length;
    this.#stateAt = stateAt;
  }

  get before(): S {
    return this.#stateAt(this.first);
  }
  get after(): S {
    return this.#stateAt(this.end);
  }
  stateBefore({ index }: Recorded<unknown>): S {
    return this.#stateAt(index);
  }
  stateAfter({ index }: Recorded<unknown>): S {
    return this.#stateAt(index + 1);
  }

  /** Returns the entries of one event type. */
  all<T extends E['type']>(type: T): EntryOf<E, T>[] {
    return this.entries.filter(({ event }) => event.type === type) as EntryOf<E, T>[];
  }
  find<T extends E['type']>(
    type: T,
    matches: (entry: EntryOf<E, T>) => boolean = () => true,
  ): EntryOf<E, T> | undefined {
    return this.all(type).find(matches);
  }
}

/** A step as a scenario declares it. Positions are entries, which are included, or cursors. */
export interface StepDraft {
  readonly caption: Caption | string;
  readonly until?: Recorded<unknown> | number | undefined;
  readonly at?: Recorded<unknown> | number | undefined;
  /** The parts of the drawing to highlight, as named by their `data-part` attributes. */
  readonly focus?: string | readonly string[] | undefined;
  /** Overrides the time in which the step's events play, at most the reading time by default. */
  readonly motionMs?: number;
}

/** The result of `narrate`. Falsy elements are skipped, so a step can depend on an event. */
export type StepDrafts = readonly (StepDraft | false | undefined)[];

export interface Step {
  /** Index of the action in the history, or -1 for the events that precede all actions. */
  readonly action: number;
  /** The step's position among the `count` steps of its action. */
  readonly index: number;
  readonly count: number;
  /** The cursor position after the step. */
  readonly end: number;
  readonly caption: Caption;
  readonly focus: readonly string[];
  /** Whether the sentence appears before the events play, instead of after. */
  readonly describesMotion: boolean;
  readonly motionMs: number | undefined;
}

/** Returns the cursor position at which a draft ends, if it names one. */
export function endOfDraft({ until, at }: StepDraft): number | undefined {
  const position = until ?? at;
  return typeof position === 'object' ? position.index + 1 : position;
}

/**
 * Returns a step at each of the `count` most important events, in order. Use it where the events of
 * an action are unpredictable, as in a cluster. Of events with equal weight, the later one is kept.
 */
export function keySteps<S, E extends AnyEvent>(
  passage: Passage<unknown, S, E>,
  stepAt: (entry: Recorded<E>) => (StepDraft & { readonly weight?: number }) | undefined,
  count = STEPS_MAX - 1,
): StepDraft[] {
  return passage.entries
    .flatMap((at) => {
      const draft = stepAt(at);
      return draft ? [{ weight: 0, ...draft, at }] : [];
    })
    .sort((a, b) => b.weight - a.weight || b.at.index - a.at.index)
    .slice(0, count)
    .sort((a, b) => a.at.index - b.at.index);
}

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
      new Passage(of, entries.slice(first, end), first, this.#stateAt);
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

  #actionAt(cursor: number): number {
    return this.#run.spans.findLastIndex(({ first }) => first < cursor);
  }

  #spanOf(action: number): { readonly first: number; readonly end: number } {
    const { spans, entries } = this.#run;
    return spans[action] ?? { first: 0, end: spans[0]?.first ?? entries.length };
  }

  #narrate(action: number): Step[] {
    const { first, end } = this.#spanOf(action);
    const declared = this.draftsOf(action);
    const last = declared.pop() ?? this.#fallback(action);
    if (!last) return [];
    const drafts = [...declared.slice(0, STEPS_MAX - 1), last];
    let reached = first;
    return drafts.map((draft, index) => {
      const named = Math.min(Math.max(endOfDraft(draft) ?? reached, reached), end);
      reached = draft === last ? end : named;
      return {
        action,
        index,
        count: drafts.length,
        end: reached,
        caption: captionOf(draft.caption),
        focus: [draft.focus ?? []].flat(),
        describesMotion: draft.until !== undefined,
        motionMs: draft.motionMs,
      };
    });
  }

  /** A run always ends on a step. If its last action has none, the last event's caption serves. */
  #fallback(action: number): StepDraft | undefined {
    const { spans, entries } = this.#run;
    const entry = entries.at(-1);
    if (action < spans.length - 1 || !entry) return undefined;
    const { first, end } = this.#spanOf(action);
    if (first === end) return { caption: 'That action changes nothing here.' };
    return { caption: this.#scenario.caption(entry, this.#stateAt(entries.length)) };
  }
}
