// The scales of a figure's slider, which map its positions to the run and back. The scale of events
// is linear. On the scale of steps, every step has its own place (slider-layout.ts).

import type { Playback } from '../play/playback.svelte.ts';
import type { AnyPlayer } from '../play/player.svelte.ts';
import { isSameStep, type Step } from '../play/steps.ts';
import {
  type Opening,
  PROMPT,
  type Segment,
  type Slot,
  type Span,
  segmentOf,
  segmentsOf,
  slotsOf,
} from './slider-layout.ts';

/** A `press` is a pointer that has not moved, and a `nudge` comes from assistive technology. */
export type Gesture = 'press' | 'drag' | 'drag by events' | 'nudge';

export interface Scale {
  readonly min: number;
  readonly max: number;
  /** The value of the player's position. */
  readonly value: number;
  /** One for each step of the open action. */
  readonly segments: readonly Segment[];
  valueAt(cursor: number): number;
  move(value: number, gesture: Gesture): void;
}

/** Enough to tell apart the steps of hundreds of actions. */
export const VALUES = 100_000;
/** A drag that is this close to the end of a continuous step shows that end. */
const SNAP = 0.05;

export function eventScale(player: Playback): Scale {
  return {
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

export class StepScale implements Scale {
  readonly min = 0;
  readonly max = VALUES;
  readonly segments: readonly Segment[];
  readonly #player: AnyPlayer;
  readonly #stepper: Pick<Playback, 'forward' | 'back'>;
  readonly #slots: readonly Slot[];
  readonly #open: Slot | undefined;
  /** The empty segment, which acts as Step. */
  readonly #press: Span | undefined;

  constructor(
    player: AnyPlayer,
    stepper: Pick<Playback, 'forward' | 'back'>,
    opening: Opening,
    linePx: number,
  ) {
    this.#player = player;
    this.#stepper = stepper;
    this.#slots = slotsOf(player, opening, linePx);
    if ('end' in opening)
      this.#press = {
        from: this.#slots.at(-1)?.to ?? 0,
        to: 1,
        first: opening.end,
        end: Infinity,
      };
    else this.#open = this.#slots.find(({ action }) => action === opening.action);
    this.segments = this.#open ? segmentsOf(player, this.#open, true) : [];
  }

  get value(): number {
    const { currentStep: step, cursor, between, isMoving, playing } = this.#player;
    const segment = this.#segmentOf(step);
    if (!step || !segment) return this.#valueOutsideSteps;
    const isReached = between || cursor >= step.end || (isMoving && !playing);
    if (between && !step.isDetail) return valueIn(segment, between.progress);
    const { steps } = segment;
    const reached = (steps.findIndex((one) => isSameStep(one, step)) + 1) / steps.length;
    return valueIn(segment, isReached ? reached : partAt(segment, cursor));
  }

  valueAt(cursor: number): number {
    const isAround = ({ end }: Span) => cursor <= end;
    const slot = this.#slots.find(isAround);
    const span = (slot === this.#open && this.segments.find(isAround)) || slot;
    return span ? valueIn(span, (cursor - span.first) / (span.end - span.first || 1)) : Infinity;
  }

  /** Returns the compressed action at a value, if there is one. */
  compressedAt(value: number): number | undefined {
    const slot = spanAt(this.#slots, value);
    return slot === this.#open ? undefined : slot?.action;
  }

  move(value: number, gesture: Gesture): void {
    const player = this.#player;
    const slot = spanAt(this.#slots, value);
    const segment = slot && spanAt(this.#segmentsIn(slot), value);
    if (gesture === 'nudge') this.#stepper[value > this.value ? 'forward' : 'back']();
    else if (value === 0) player.seek(player.start);
    else if (segment) this.#moveIn(segment, slot, partOf(segment, value), gesture);
    else if (slot) player.seek(slot.end);
    else if (this.#press) {
      player.seek(Math.min(this.#press.first, player.length));
      if (partOf(this.#press, value) > SNAP) this.#stepper.forward();
    }
  }

  #moveIn({ first, end, steps }: Segment, slot: Slot, part: number, gesture: Gesture): void {
    const player = this.#player;
    const step = steps.at(-1) as Step;
    const isOpen = slot === this.#open;
    if (gesture === 'drag by events') {
      player.seek(Math.round(first + part * (end - first)));
      if (!player.step && !player.isAtPrompt) player.moveByEvents(0); // instead of the phrase
    } else if (gesture === 'press' && isOpen)
      player.showStep(steps[0] === this.segments[0]?.steps[0] ? (steps[0] as Step) : step);
    else if (gesture === 'drag' && step.isContinuous && part > SNAP && part < 1 - SNAP)
      player.restInside(step, part);
    else {
      // In a compressed action, the position must stay in the action that a release would open.
      const count = (isOpen ? Math.round : Math.ceil)(part * steps.length);
      const stop = steps[count - 1] ?? player.stepsOf(slot.action)[(steps[0] as Step).index - 1];
      if (stop && (count > 0 || stop.end > player.start)) player.showStep(stop);
      else player.seek(first);
    }
  }

  /** The value of the start, of the prompt, or of events that belong to no step on the slider. */
  get #valueOutsideSteps(): number {
    const { cursor, start, isAtPrompt, nextStep } = this.#player;
    if (cursor <= start) return 0;
    const slot = this.#slots.find(({ end }) => cursor <= end);
    const next = isAtPrompt && slot?.end !== cursor && this.#segmentOf(nextStep);
    if (next) return valueIn(next, partAt(next, cursor) + PROMPT);
    return isAtPrompt && slot ? valueIn(slot, 1) : Math.min(this.valueAt(cursor), VALUES);
  }

  #segmentsIn(slot: Slot): readonly Segment[] {
    return slot === this.#open ? this.segments : segmentsOf(this.#player, slot, false);
  }

  #segmentOf(step: Step | undefined): Segment | undefined {
    const slot = this.#slots.find(({ action }) => action === step?.action);
    return slot && segmentOf(this.#segmentsIn(slot), step);
  }
}

/** A sum of widths may be a little short of the slider's end, so each edge is rounded. */
function spanAt<T extends Span>(spans: readonly T[], value: number): T | undefined {
  return spans.find(({ to }) => value <= Math.round(to * VALUES));
}

/** Returns the part of a segment that a cursor has passed. Each of its details has an equal share. */
function partAt({ first, steps }: Segment, cursor: number): number {
  const nth = steps.findIndex(({ end }) => end >= cursor);
  const [from, to] = [steps[nth - 1]?.end ?? first, steps[nth]?.end ?? 0];
  return nth < 0 ? 1 : (nth + Math.max(cursor - from, 0) / (to - from || 1)) / steps.length;
}

function partOf({ from, to }: Span, value: number): number {
  return Math.min((value / VALUES - from) / (to - from), 1);
}

function valueIn({ from, to }: Span, part: number): number {
  return (from + part * (to - from)) * VALUES;
}
