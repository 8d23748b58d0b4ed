// The playback that every figure shares: the frame loop, play and pause, speed, visibility and
// reduced motion. The frame, the transport and the keyboard shortcuts use only this class.
//
// It has two modes, which differ in what the cursor counts:
//
//     Player       the events of a finite run, narrated in steps      player.svelte.ts
//     LivePlayer   the latest samples of an endless run               live-player.svelte.ts
//
// The frame loop runs only while something moves and the figure is visible.

import type { MarkKind } from '../events/marks.ts';

/** A notable position, marked on the scrubber. */
export interface Mark {
  readonly kind: MarkKind;
  readonly cursor: number;
}

/** The commands of Step, Back and Play. A figure's story (story.svelte.ts) extends its player's. */
export type Stepper = Pick<Playback, 'forward' | 'back' | 'toggle'>;

const SPEEDS = [1, 2, 4, 0.5];
/** Names the reader's speed in the tab's storage, and the event that announces a change. */
const SPEED_KEY = 'ferrisdb:speed';
/** Caps the time that one late frame can skip. */
const FRAME_MS_MAX = 100;

export abstract class Playback {
  /** True while the reader holds the scrubber. */
  isScrubbing = $state(false);
  #playing = $state(false);
  #speed = $state(1);
  /** Identifies the current attempt. It changes whenever the reader starts over. */
  #attempt: object = $state.raw({});
  #isStill = $state(false);
  #isVisible = true;
  #frameRequest: number | undefined;
  #previousMs = 0;

  /** The displayed position, from 0 to `length`. */
  abstract get cursor(): number;
  abstract get length(): number;
  abstract get marks(): readonly Mark[];
  /** Pauses and shows a position. */
  abstract seek(cursor: number): void;
  abstract back(): void;
  abstract forward(): void;
  /** Advances by one animation frame, and reports whether another frame is needed. */
  protected abstract tick(elapsedMs: number): boolean;

  /** The first position that the playback controls offer. */
  get start(): number {
    return 0;
  }
  get playing(): boolean {
    return this.#playing;
  }
  /** Differs from `playing` if playback continues after a press has had its effect. */
  get isPlayingPress(): boolean {
    return this.playing;
  }
  get speed(): number {
    return this.#speed;
  }
  get speedText(): string {
    return `${this.#speed === 0.5 ? '½' : this.#speed}×`;
  }
  get attempt(): object {
    return this.#attempt;
  }
  /** True if the reader prefers reduced motion. */
  get isStill(): boolean {
    return this.#isStill;
  }

  play(): void {
    this.#playing = true;
    this.requestFrames();
  }
  pause(): void {
    this.#playing = false;
  }
  toggle(): void {
    if (this.playing) this.pause();
    else this.play();
  }
  /** Selects the next speed for every figure, until the reader closes the tab. */
  changeSpeed(): void {
    this.#speed = SPEEDS[(SPEEDS.indexOf(this.#speed) + 1) % SPEEDS.length] as number;
    try {
      sessionStorage.setItem(SPEED_KEY, String(this.#speed));
      dispatchEvent(new Event(SPEED_KEY));
    } catch {
      // Storage is blocked or full, so the speed applies only to this figure.
    }
  }
  /** Moves the cursor by the smallest amount. */
  nudge(direction: 1 | -1): void {
    this.seek(this.cursor + direction);
  }

  /**
   * Follows the visibility of the figure and the reader's speed and motion preference, and exposes
   * the player as `figure.ferrisFigure`. Returns a function that destroys the player.
   */
  mount(figure: HTMLElement): () => void {
    const motion = matchMedia('(prefers-reduced-motion: reduce)');
    const followMotion = (): void => this.setReducedMotion(motion.matches);
    followMotion();
    const followSpeed = (): void => void (this.#speed = savedSpeed() ?? this.#speed);
    followSpeed();
    const listeners = new AbortController();
    const { signal } = listeners;
    motion.addEventListener('change', followMotion, { signal });
    for (const type of [SPEED_KEY, 'pageshow']) addEventListener(type, followSpeed, { signal });
    // A batch can hold several changes of the same element, and only the last one is current.
    const observer = new IntersectionObserver((entries) =>
      this.setVisible(entries.at(-1)?.isIntersecting ?? true),
    );
    observer.observe(figure);
    Object.assign(figure, { ferrisFigure: this });
    return () => {
      observer.disconnect();
      listeners.abort();
      this.destroy();
    };
  }
  /** Time stands still while the figure is hidden. */
  setVisible(isVisible: boolean): void {
    this.#isVisible = isVisible;
    if (isVisible) this.requestFrames();
    else this.#cancelFrame();
  }
  setReducedMotion(isReduced: boolean): void {
    this.#isStill = isReduced;
  }
  destroy(): void {
    this.pause();
    this.setVisible(false);
  }

  protected beginAttempt(): void {
    this.pause();
    this.#attempt = {};
  }

  /** Calls `tick` on every animation frame until it returns false. */
  protected requestFrames(): void {
    if (this.#frameRequest !== undefined || !this.#isVisible) return;
    this.#previousMs = performance.now();
    this.#frameRequest = requestAnimationFrame(this.#onFrame);
  }

  #cancelFrame(): void {
    if (this.#frameRequest !== undefined) cancelAnimationFrame(this.#frameRequest);
    this.#frameRequest = undefined;
  }

  readonly #onFrame = (nowMs: number): void => {
    const elapsedMs = Math.min(Math.max(nowMs - this.#previousMs, 0), FRAME_MS_MAX);
    this.#previousMs = nowMs;
    this.#frameRequest = undefined;
    if (this.tick(elapsedMs) && this.#isVisible)
      this.#frameRequest ??= requestAnimationFrame(this.#onFrame);
  };
}

function savedSpeed(): number | undefined {
  try {
    return SPEEDS.find((speed) => String(speed) === sessionStorage.getItem(SPEED_KEY));
  } catch {
    return undefined;
  }
}
