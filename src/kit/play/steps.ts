// Steps: the units in which a run is narrated. A step is one sentence and one highlighted change,
// and may cover many events. A scenario's `narrate` divides each action into one to five steps.
//
//     events   | put  append  append  sync.begin  sync.end  delete  ack |
//     steps    |------------- at >|--------------- at >|--- result >|
//
// 1. A step plays the events up to `at`. Its caption appears first, and they play under it.
// 2. Its phrase is true while they play, and its sentence is true afterward. Without a phrase, they
//    play within half a second, before the sentence can be read.
// 3. A step without `at` describes the state that the previous step left, and plays no events.
// 4. The last step ends with the action.
// 5. A detail is an additional step, which Step and Back visit but playback passes over.
//
// Steps are derived from the run and are not stored. A share link names one only as a hint.

import type { Recorded } from '../engine.ts';
import type { Caption, CaptionSource } from '../text/caption.ts';
import { GLANCE_MS } from '../text/caption.ts';
import type { AnyEvent } from './action.ts';

export const STEPS_MAX = 5;

type EntryOf<E, T> = Recorded<Extract<E, { readonly type: T }>>;

/** The part of a run that one action produced. A power cut or another press may have cut it short. */
export class Passage<A, S, E extends AnyEvent> {
  readonly action: A;
  readonly entries: readonly Recorded<E>[];
  /** The cursor positions before the first event and after the last. */
  readonly first: number;
  readonly end: number;
  /** Returns the description of an event (src/kit/events/). */
  readonly describe: (entry: Recorded<E>) => Caption;
  readonly #stateAt: (cursor: number) => S;

  constructor(
    action: A,
    entries: readonly Recorded<E>[],
    first: number,
    stateAt: (cursor: number) => S,
    describe: (entry: Recorded<E>) => Caption,
  ) {
    this.action = action;
    this.entries = entries;
    this.first = first;
    this.end = first + entries.length;
    this.#stateAt = stateAt;
    this.describe = describe;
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

  /** Returns the part between two cursor positions. */
  slice(first: number, end = this.end): Passage<A, S, E> {
    const entries = this.entries.slice(first - this.first, end - this.first);
    return new Passage(this.action, entries, first, this.#stateAt, this.describe);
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

  /**
   * Returns a step that shows the description of an event, or of the first event of a type. Returns
   * undefined if there is none, as after a power cut.
   */
  stepAt(
    event: E['type'] | Recorded<E> | undefined,
    focus?: StepDraft['focus'],
    name?: string,
  ): StepDraft | undefined {
    const at = typeof event === 'string' ? (this.find(event) as Recorded<E> | undefined) : event;
    return at && { caption: this.describe(at), at, focus, name };
  }
}

/** A step as a scenario declares it. Positions are entries, which are included, or cursors. */
export interface StepDraft {
  readonly caption: CaptionSource;
  /**
   * Up to seven words that replace the sentence during playback, and are true throughout. Required
   * if the events play for over half a second.
   */
  readonly phrase?: CaptionSource | undefined;
  /** A word or two for the slider. It names a phase, and not an outcome. */
  readonly name?: string | undefined;
  /** The result on which a repeated press ends, if the last step's caption does not state it. */
  readonly recap?: CaptionSource | undefined;
  /** The position at which the step ends. */
  readonly at?: Recorded<unknown> | number | undefined;
  /** The first event that the drawing shows. The step's earlier events take no time. */
  readonly from?: Recorded<unknown> | undefined;
  /** The parts of the drawing to highlight, as named by their `data-part` attributes. */
  readonly focus?: string | readonly string[] | undefined;
  /** The time in which the events play: 0 if they change no picture, and at most 1.5 s by default. */
  readonly motionMs?: number;
  /**
   * Returns the weight, within `motionMs`, of the virtual time that precedes an event. By default,
   * that time passes at a constant rate, so a timeout would leave no time to see a message.
   */
  readonly weightOf?: ((entry: Recorded<unknown>) => number) | undefined;
  /**
   * Set if the drawing follows `player.between` for `motionMs`, so that the slider can rest inside
   * the step.
   */
  readonly isContinuous?: boolean | undefined;
  /**
   * The events after which an object travels. They make the step continuous, and divide its motion
   * equally: a leg jumps to its event, and `player.leg` then advances. Those of other steps are ignored.
   */
  readonly legs?: readonly (Recorded<unknown> | undefined)[] | undefined;
  /** Set for a step that only Step and Back visit. It does not count toward STEPS_MAX. */
  readonly isDetail?: boolean | undefined;
  /** Set for a step that changes no picture. It is omitted unless its action ends the run. */
  readonly isFiller?: boolean | undefined;
  /**
   * The code that the caption is about (src/kit/play/breakpoint.ts): the name of a breakpoint, an
   * event that has one, or a name and the event that selects the call. Default: the event `at`.
   */
  readonly code?:
    | string
    | Recorded<unknown>
    | { readonly name: string; readonly at: Recorded<unknown> | undefined }
    | undefined;
}

/** The result of `narrate`. Falsy elements are skipped, so a step can depend on an event. */
export type StepDrafts = readonly (StepDraft | false | undefined)[];

export interface Step
  extends Pick<
    StepDraft,
    'phrase' | 'name' | 'recap' | 'at' | 'code' | 'weightOf' | 'isContinuous' | 'isDetail'
  > {
  /** Index of the action in the history, or -1 for the events that precede all actions. */
  readonly action: number;
  /** The step's position among the `count` steps of its action. */
  readonly index: number;
  readonly count: number;
  /** The cursor position up to which the step's events take no time, if there is one. */
  readonly from?: number | undefined;
  /** The cursor position after the step. */
  readonly end: number;
  /** The cursor position during each leg, if the step has any. */
  readonly legs?: readonly number[] | undefined;
  readonly caption: Caption;
  readonly focus: readonly string[];
  readonly motionMs: number | undefined;
}

export type StepId = Pick<Step, 'action' | 'index' | 'count'>;

export function isSameStep(one: StepId | undefined, other: StepId | undefined): boolean {
  return one?.action === other?.action && one?.index === other?.index;
}

export function precedes(one: StepId, other: StepId): boolean {
  return (one.action - other.action || one.index - other.index) < 0;
}

/** Returns the cursor position at which a draft ends, if it names one. */
export function endOfDraft({ at }: StepDraft): number | undefined {
  return typeof at === 'object' ? at.index + 1 : at;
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

/**
 * The default narration: the action's last event, after up to four others. Rare types come first,
 * because repeated events are usually housekeeping. A step highlights the part named after its type.
 */
export function narrateEvents<S, E extends AnyEvent>(passage: Passage<unknown, S, E>): StepDrafts {
  const last = passage.entries.at(-1);
  const counts = new Map<string, number>();
  for (const { event } of passage.entries)
    counts.set(event.type, (counts.get(event.type) ?? 0) + 1);
  const others = passage.entries
    .slice(0, -1)
    .sort((a, b) => counts.get(a.event.type)! - counts.get(b.event.type)!)
    .slice(0, STEPS_MAX - 1)
    .sort((a, b) => a.index - b.index);
  return [...others, last].map(
    (at) => at && { caption: passage.describe(at), at, focus: at.event.type, motionMs: GLANCE_MS },
  );
}

/** Removes the names from shared narration, in a figure where they would answer a prediction. */
export function unnamed(drafts: StepDrafts): StepDrafts {
  return drafts.map((draft) => draft && { ...draft, name: undefined });
}
