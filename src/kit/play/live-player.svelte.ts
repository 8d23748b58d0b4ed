// Plays an endless run in real time. A lab supplies the run as a `LiveSource`.
//
// 1. The cursor is an index into the latest samples, each of which holds a frame to draw.
// 2. A seek only shows a cached frame. `settle` then moves the run there, which may be slow.
// 3. After a rewind, playback repeats the later actions. A new action replaces them.

import { CaptionPacer } from './caption-pacer.ts';
import { savesData } from './data-saver.ts';
import type { LiveAccess } from './live-access.ts';
import { type Mark, Playback } from './playback.svelte.ts';

interface Instant {
  readonly atTicks: number;
}

/** An action of the reader, as the chart and the scrubber mark it. */
export interface ActionMark extends Instant {
  readonly name: string;
}

/** A run in the page or in a worker. Its properties must be reactive. */
export interface LiveSource {
  /** Virtual ticks per millisecond of playback. */
  readonly ticksPerMs: number;
  /** The time between two samples. */
  readonly sampleTicks: number;
  /** The instant that the run is at. */
  readonly frame: Instant;
  /** The latest samples, oldest first. Each is also a frame. */
  readonly samples: readonly Instant[];
  /** The array is replaced only when the actions change. */
  readonly actions: readonly ActionMark[];
  /** True if the run cannot continue from its instant. */
  readonly hasEnded: boolean;
  /** Replaces the run with another. */
  open(start: never): void;
  /** Continues the run. Does nothing while the source is busy. */
  advance(ticks: number): void;
  /** Moves the run to the time of a sample, forward or backward. */
  moveTo(atTicks: number): void;
  /** Applies an action at the run's instant, and discards any later actions. */
  act(action: never): void;
  /** Resolves when the run has started, and every `open` and `moveTo` has finished. */
  settle(): Promise<void>;
  destroy(): void;
  /** Loads what the browser console needs to read and change the run. */
  access?(): Promise<LiveAccess>;
}

/** A longer gap between frames slows playback down, so that a slow device can keep up. */
const FRAME_MS_MAX = 50;
/** Waiting after a seek lets repeated arrow keys share one replay. */
const SETTLE_MS = 250;
/** The number of samples by which `back` and `forward` move. */
const STEP_SAMPLES = 10;

export class LivePlayer<S extends LiveSource = LiveSource> extends Playback {
  readonly source: S;
  readonly #pacer = new CaptionPacer();
  /** The sample on display, until the run has moved there. */
  #preview: Instant | undefined = $state.raw();
  /** The preview to which the run is moving. */
  #target: Instant | undefined;
  /** The samples and the time before a rewind, until playback catches up with them. */
  #beforeRewind: (Instant & Pick<S, 'samples'>) | undefined = $state.raw();
  #settleTimer: ReturnType<typeof setTimeout> | undefined;
  /** A press on Play before hydration is replayed afterward, and must not pause the run. */
  readonly #isPlayQueued = Boolean(
    globalThis.document?.querySelector('[data-control="play"][data-taken]'),
  );

  readonly #cursor = $derived.by(() => {
    const nowTicks = this.frame.atTicks;
    const index = this.samples.findLastIndex(({ atTicks }) => atTicks <= nowTicks);
    return Math.max(index, 0);
  });

  constructor(source: S) {
    super();
    this.source = source;
  }

  /** The displayed instant. */
  get frame(): S['frame'] {
    return this.#preview ?? this.source.frame;
  }
  get samples(): S['samples'] {
    return (this.#beforeRewind ?? this.source).samples;
  }
  get cursor(): number {
    return this.#cursor;
  }
  get length(): number {
    return Math.max(this.samples.length - 1, 0);
  }
  get marks(): readonly Mark[] {
    const { actions, sampleTicks } = this.source;
    const fromTicks = this.samples[0]?.atTicks ?? 0;
    return actions
      .filter(({ atTicks }) => atTicks >= fromTicks)
      .map(({ atTicks }) => Math.min((atTicks - fromTicks) / sampleTicks, this.length))
      .map((cursor) => ({ kind: 'crash', cursor }));
  }
  override get playing(): boolean {
    return super.playing && (this.#preview !== undefined || !this.source.hasEnded);
  }

  /** Returns the caption to display, given the one that describes the displayed instant. */
  pace(current: string): string {
    const { ticksPerMs, actions } = this.source;
    return this.#pacer.pace(current, this.frame.atTicks / ticksPerMs, this.playing, actions);
  }

  override play(): void {
    void this.settle();
    super.play();
  }
  /** Plays when the figure has loaded, unless the reader prefers reduced motion or saves data. */
  autoplay(): void {
    if (!this.isStill && !savesData() && !this.#isPlayQueued) this.play();
  }

  seek(cursor: number): void {
    const { samples } = this;
    this.pause();
    this.#preview = samples[Math.min(Math.max(cursor, 0), this.length)];
    this.#beforeRewind ??= { samples, atTicks: this.source.frame.atTicks };
    this.#settleSoon();
  }
  back(): void {
    this.seek(this.cursor - STEP_SAMPLES);
  }
  forward(): void {
    if (this.cursor < this.length) this.seek(this.cursor + STEP_SAMPLES);
  }

  /** Resolves when the run is at the displayed instant. */
  async settle(): Promise<void> {
    const preview = this.#preview;
    if (preview && preview !== this.#target) this.source.moveTo(preview.atTicks);
    this.#target = preview;
    await this.source.settle();
    if (this.#target !== preview) return;
    this.#target = undefined;
    if (this.#preview === preview) this.#preview = undefined;
  }

  /** Applies actions at the displayed instant, and plays. */
  async act(...actions: readonly Parameters<S['act']>[0][]): Promise<void> {
    const { attempt } = this;
    await this.settle();
    if (attempt !== this.attempt) return;
    this.#forgetRewind();
    for (const action of actions) this.source.act(action as never);
    this.play();
  }

  /** Pauses, and replaces the run with another. */
  open(start: Parameters<S['open']>[0]): void {
    this.beginAttempt();
    this.#forgetRewind();
    this.source.open(start as never);
  }

  override destroy(): void {
    super.destroy();
    this.#forgetRewind();
    this.source.destroy();
  }

  protected tick(elapsedMs: number): boolean {
    const { source } = this;
    if (!this.playing || this.#preview) return this.playing;
    source.advance(Math.min(elapsedMs, FRAME_MS_MAX) * this.speed * source.ticksPerMs);
    if (this.#beforeRewind && source.frame.atTicks >= this.#beforeRewind.atTicks)
      this.#forgetRewind();
    return this.playing;
  }

  #settleSoon(): void {
    clearTimeout(this.#settleTimer);
    this.#settleTimer = setTimeout(() => {
      if (this.isScrubbing) this.#settleSoon();
      else void this.settle();
    }, SETTLE_MS);
  }

  #forgetRewind(): void {
    clearTimeout(this.#settleTimer);
    this.#preview = undefined;
    this.#beforeRewind = undefined;
  }
}
