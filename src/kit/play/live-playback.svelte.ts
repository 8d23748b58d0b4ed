// The playback state that the live clusters share. Unlike a figure's run, a live run has no end: its
// timeline is a moving window of sampled frames.

import { FrameClock, watchVisibility } from './clock.ts';
import { nextSpeed, type Speed } from './pace.ts';

interface Instant {
  readonly atTicks: number;
}

/** A longer gap between frames slows playback down, so that a slow device can keep up. */
const FRAME_MS_MAX = 50;

export abstract class LivePlayback {
  playing = $state(false);
  speed: Speed = $state(1);
  /** The displayed instant. */
  abstract readonly frame: Instant;
  abstract readonly timeline: { readonly frames: readonly Instant[] };
  readonly #clock = new FrameClock((elapsedMs) => {
    if (this.playing) this.advance(Math.min(elapsedMs, FRAME_MS_MAX) * this.speed);
    return this.playing;
  });

  /** Shows a frame of the timeline without moving the run. */
  abstract scrub(index: number): void;
  /** Resolves when the run is at the displayed instant. */
  abstract settle(): Promise<void>;
  abstract destroy(): void;
  /** Plays this much time, as measured at speed 1. */
  protected abstract advance(elapsedMs: number): void;

  /** The position of the displayed instant in the timeline. */
  get index(): number {
    const { frame, timeline } = this;
    const index = timeline.frames.findLastIndex(({ atTicks }) => atTicks <= frame.atTicks);
    return Math.max(index, 0);
  }

  play(): void {
    void this.settle();
    this.playing = true;
    this.#clock.start();
  }

  pause(): void {
    this.playing = false;
  }

  changeSpeed(): void {
    this.speed = nextSpeed(this.speed);
  }

  /**
   * Suspends playback while the figure is off screen, and exposes the player to tests as
   * `ferrisLive`. Returns a function that destroys the player.
   */
  mount(figure: HTMLElement): () => void {
    const stopWatching = watchVisibility(figure, (isVisible) => this.#clock.setVisible(isVisible));
    Object.assign(figure, { ferrisLive: this });
    return () => {
      stopWatching();
      this.destroy();
    };
  }
}
