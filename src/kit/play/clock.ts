// The clock behind all playback: an animation frame loop that runs only while there is something to
// play and the figure is visible.

/** Caps the time that one late frame can skip. */
const FRAME_MS_MAX = 100;

export class FrameClock {
  readonly #onFrame: (elapsedMs: number) => boolean;
  #request: number | undefined;
  #previousMs = 0;
  #isVisible = true;

  /** @param onFrame advances playback, and returns whether it needs another frame */
  constructor(onFrame: (elapsedMs: number) => boolean) {
    this.#onFrame = onFrame;
  }

  /** Requests frames until `onFrame` returns false. Does nothing if the clock is running. */
  start(): void {
    if (this.#request !== undefined || !this.#isVisible) return;
    this.#previousMs = performance.now();
    this.#request = requestAnimationFrame(this.#frame);
  }

  /** Time stands still while the figure is hidden. */
  setVisible(isVisible: boolean): void {
    this.#isVisible = isVisible;
    if (isVisible) this.start();
    else this.stop();
  }

  stop(): void {
    if (this.#request !== undefined) cancelAnimationFrame(this.#request);
    this.#request = undefined;
  }

  readonly #frame = (nowMs: number): void => {
    const elapsedMs = Math.min(Math.max(nowMs - this.#previousMs, 0), FRAME_MS_MAX);
    this.#previousMs = nowMs;
    this.#request = undefined;
    if (this.#onFrame(elapsedMs) && this.#isVisible)
      this.#request ??= requestAnimationFrame(this.#frame);
  };
}

/** Reports each change in the visibility of an element. Returns a function that stops watching. */
export function watchVisibility(
  element: Element,
  onChange: (visible: boolean) => void,
): () => void {
  // A batch can hold several changes of the same element, and only the last one is current.
  const observer = new IntersectionObserver((entries) =>
    onChange(entries.at(-1)?.isIntersecting ?? true),
  );
  observer.observe(element);
  return () => observer.disconnect();
}
