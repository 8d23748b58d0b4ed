// Decides when a figure's slider changes its scale (docs/decisions/0077-stories.md).
//
// 1. A new run opens the action that it plays, or else the one at its position.
// 2. Releasing the slider in a compressed action opens that action.
// 3. Step and Back change no scale, so the thumb moves in their direction. If Back restores a run
//    that a press had replaced, all of that run lies to the left of the thumb.

import { untrack } from 'svelte';
import type { AnyPlayer } from '../play/player.svelte.ts';
import type { Story } from '../play/story.svelte.ts';
import { type Opening, PHONE_LINE_PX } from './slider-layout.ts';
import { eventScale, type Scale, StepScale, VALUES } from './slider-scale.ts';

interface Context {
  /** Set if this position should have the scale of events. */
  readonly countsEvents: boolean;
  /** Set if Step would make a press here. */
  readonly beginsPress: boolean;
}

interface View {
  /** The view lasts while these are the same. */
  readonly keys: readonly unknown[];
  /** Undefined for the scale of events. */
  readonly opening: Opening | undefined;
}

/** The greatest share of the steps before the empty segment, and the part of it that Back keeps. */
const BEFORE_PRESS = 0.3;
const KEPT_BY_BACK = 0.8;

export class Slider {
  widthPx = $state(PHONE_LINE_PX);
  readonly #player: AnyPlayer;
  readonly #story: Story;
  readonly #context: () => Context;
  #releaseCount = $state(0);
  #latest: View | undefined;
  #shown = VALUES;

  readonly #view: View = $derived.by(() => {
    const { run, attempt, playing, isAtPrompt, openedAt } = this.#player;
    const { countsEvents, beginsPress } = this.#context();
    const keys = [run, attempt, this.#releaseCount];
    const hasNoPress = this.#story.isPastPrompt || (isAtPrompt && !beginsPress);
    const { opening } = this.#latest ?? {};
    const isOutdated =
      keys.some((key, nth) => key !== this.#latest?.keys[nth]) ||
      (playing && countsEvents !== !opening) ||
      (hasNoPress && opening && 'end' in opening && opening.end === openedAt);
    if (isOutdated)
      this.#latest = { keys, opening: countsEvents ? undefined : untrack(() => this.#choose()) };
    return this.#latest as View;
  });
  readonly #scale: Scale = $derived.by(() => {
    const { opening } = this.#view;
    return opening
      ? new StepScale(this.#player, this.#story, opening, this.widthPx)
      : eventScale(this.#player);
  });

  constructor(player: AnyPlayer, story: Story, context: () => Context) {
    this.#player = player;
    this.#story = story;
    this.#context = context;
  }

  get scale(): Scale {
    return this.#scale;
  }
  get countsEvents(): boolean {
    return !this.#view.opening;
  }

  /** Reports the value that the thumb shows, which is lost once the run has changed. */
  noteShown(value: number): void {
    this.#shown = value;
  }

  release(value: number): void {
    const { scale } = this;
    const action = scale instanceof StepScale ? scale.compressedAt(value) : undefined;
    const isCompressed = action !== undefined && action === this.#player.currentStep?.action;
    if (isCompressed || this.countsEvents !== this.#context().countsEvents) this.#releaseCount++;
  }

  #choose(): Opening {
    const { run, isMoving, isAtPrompt, openedAt, currentStep, nextStep, start } = this.#player;
    const isRestored = this.#story.isRestored && !isMoving && this.#latest?.keys[0] !== run;
    const share = Math.min(BEFORE_PRESS, isRestored ? (this.#shown / VALUES) * KEPT_BY_BACK : 1);
    if (isAtPrompt && this.#context().beginsPress) return { end: openedAt, share };
    if (isRestored) return { end: Infinity, share };
    const isSetup =
      currentStep &&
      currentStep.end <= start &&
      (run.spans[currentStep.action]?.first ?? 0) < start;
    const step = isSetup ? nextStep : (currentStep ?? nextStep);
    return { action: isMoving || !step ? run.spans.length - 1 : step.action };
  }
}
