// The scales of a figure's slider, which map its positions to the run and back.
//
// The scale of events is linear. The scale of steps gives most of the width to the current action:
//
//     earlier actions          the current action           later actions
//     ──┬──┬─┬──┬────┼──────────┼───────▮··┼··········┼·········┼··┬···┬···
//                       Encode      Write      Sync      Recover
//
// At the prompt, a single empty segment takes the place of the current action.

import type { Playback } from '../play/playback.svelte.ts';
import type { AnyPlayer } from '../play/player.svelte.ts';
import { isSameStep, type Step } from '../play/steps.ts';

/** A `press` is a pointer that has not moved, and a `nudge` comes from assistive technology. */
export type Gesture = 'press' | 'drag' | 'drag by events' | 'nudge';

/** A part of the slider, between two fractions of its width. */
export interface Segment {
  readonly from: number;
  readonly to: number;
  /** The cursor positions at its ends. */
  readonly first: number;
  readonly end: number;
  /** A step, after the details that lead to it. Empty outside the current action. */
  readonly steps: readonly Step[];
}

export interface Scale {
  /** True once the player has changed its run, or has entered the empty segment. */
  readonly isStale: boolean;
  readonly min: number;
  readonly max: number;
  /** The value of the player's position. */
  readonly value: number;
  /** One for each step of the current action. */
  readonly segments: readonly Segment[];
  valueAt(cursor: number): number;
  move(value: number, gesture: Gesture): void;
}

const VALUES = 1000;
/** The share of the earlier actions, and that of the later ones. */
const SIDE = 0.15;
/** A drag that is this close to the end of a continuous step shows that end. */
const SNAP = 0.05;
/** The least width of a name, and the space around it, in characters. */
const NAME_MIN = 6;
const NAME_GAP = 2;

export function eventScale(player: Playback): Scale {
  return {
    isStale: false,
    get min() {
      return player.start;
    },
    get max() {
      return player.length;
    },
    get value() {
      return player.cursor;
    },
    segments: [],
    valueAt: (cursor) => cursor,
    move: (cursor) => player.seek(cursor),
  };
}

/** Returns the action whose steps the slider shows, which is the next one if none has begun. */
export function actionOnSlider(player: AnyPlayer): number | undefined {
  const { currentStep: step, start, run } = player;
  const isSetup = step && step.end <= start && (run.spans[step.action]?.first ?? 0) < start;
  return (step && !isSetup ? step : player.nextStep)?.action;
}

export function segmentOf(segments: readonly Segment[], step?: Step): Segment | undefined {
  return segments.find(({ steps }) => steps.some((one) => isSameStep(one, step)));
}

export class StepScale implements Scale {
  readonly min = 0;
  readonly max = VALUES;
  readonly segments: readonly Segment[];
  readonly #player: AnyPlayer;
  readonly #run: object;
  /** Also has a segment for the earlier actions, and one for the later ones. */
  readonly #all: readonly Segment[];
  readonly #stepper: Pick<Playback, 'forward' | 'back'>;

  /** @param action undefined for the empty segment, which acts as Step */
  constructor(player: AnyPlayer, stepper: Pick<Playback, 'forward' | 'back'>, action?: number) {
    const { run, start, length, openedAt } = player;
    const steps = action === undefined ? [] : player.stepsOf(action);
    const begin = action === undefined ? openedAt : (run.spans[action]?.first ?? 0);
    const [first, end] = [Math.max(begin, start), steps.at(-1)?.end ?? length];
    const [from, to] = [first > start ? SIDE : 0, end < length ? 1 - SIDE : 1];
    this.#run = run;
    this.#player = player;
    this.#stepper = stepper;
    this.segments = divide({ from, to, first, end, steps });
    this.#all = [
      { from: 0, to: from, first: start, end: first, steps: [] },
      ...this.segments,
      { from: to, to: 1, first: end, end: length, steps: [] },
    ].filter((segment) => segment.from < segment.to);
  }

  get isStale(): boolean {
    const { run, cursor, openedAt } = this.#player;
    return run !== this.#run || (this.segments.length === 0 && cursor > openedAt);
  }

  get value(): number {
    const { currentStep: step, cursor, between, isMoving, playing } = this.#player;
    const segment = segmentOf(this.segments, step);
    if (!step || !segment) return cursor > this.#player.start ? this.valueAt(cursor) : 0;
    const isReached = cursor >= step.end || (isMoving && !playing);
    if (between && !step.isDetail) return valueIn(segment, between.progress);
    if (!isReached && !step.isDetail) return valueIn(segment, partAt(segment, cursor));
    return valueIn(segment, 1 - (segment.steps.at(-1)!.index - step.index) / segment.steps.length);
  }

  valueAt(cursor: number): number {
    const segment = this.#all.find(({ end }) => cursor <= end);
    return segment ? valueIn(segment, partAt(segment, cursor)) : Infinity;
  }

  move(value: number, gesture: Gesture): void {
    const player = this.#player;
    const segment = this.#all.find(({ to }) => value / VALUES <= to);
    if (gesture === 'nudge' || !segment) {
      if (value > this.value + (gesture === 'nudge' ? 0 : SNAP * VALUES)) this.#stepper.forward();
      else if (gesture === 'nudge') this.#stepper.back();
      else player.seek(player.openedAt);
      return;
    }
    const { from, to, first, end, steps } = segment;
    const part = (value / VALUES - from) / (to - from);
    const cursor = Math.round(first + part * (end - first));
    const step = steps.at(-1);
    if (gesture === 'drag by events') player.seek(cursor);
    else if (!step) player.seek(nearestStop(player, cursor));
    else if (gesture === 'press' && value > 0)
      player.showStep(segment === this.segments[0] ? (steps[0] as Step) : step);
    else if (step.isContinuous && part > SNAP && part < 1 - SNAP) player.restInside(step, part);
    else {
      const before = this.segments[this.segments.indexOf(segment) - 1]?.steps.at(-1);
      const stop = [before, ...steps][Math.round(part * steps.length)];
      if (stop) player.showStep(stop);
      else player.seek(first);
    }
  }
}

/** Returns a segment for each step that playback shows. A longer name gets a wider one. */
function divide({ from, to, first, steps }: Segment): Segment[] {
  const played = steps.filter(({ isDetail }) => !isDetail);
  const isNamed = played.every(({ name }) => name);
  const weightOf = ({ name = '' }: Step): number =>
    isNamed ? Math.max(name.length, NAME_MIN) + NAME_GAP : 1;
  const share = (count: number): number =>
    played.slice(0, count).reduce((sum, step) => sum + weightOf(step), 0);
  const edge = (count: number): number =>
    count === played.length ? to : from + ((to - from) * share(count)) / share(played.length);
  return played.map((step, nth) => ({
    from: edge(nth),
    to: edge(nth + 1),
    first: Math.max(played[nth - 1]?.end ?? 0, first),
    end: step.end,
    steps: steps.slice((played[nth - 1]?.index ?? -1) + 1, step.index + 1),
  }));
}

function partAt({ first, end }: Segment, cursor: number): number {
  return end > first ? Math.max(cursor - first, 0) / (end - first) : 0;
}

function valueIn({ from, to }: Segment, part: number): number {
  return (from + part * (to - from)) * VALUES;
}

function nearestStop(player: AnyPlayer, cursor: number): number {
  let [below, above] = [cursor, cursor];
  while (!player.isStop(below)) below--;
  while (!player.isStop(above)) above++;
  return above - cursor < cursor - below ? above : below;
}
