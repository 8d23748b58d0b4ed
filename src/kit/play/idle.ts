// Defers work until the browser is idle, so that input, scrolling and playback take priority.

/** Longer than any idle gap between two frames of scrolling or playback. */
const IDLE_MS = 40;

interface Scheduler {
  postTask(task: () => void): Promise<void>;
}

/** Lets the browser handle input and render. A timer would also wait 4 ms between two slices. */
export function nextTask(): Promise<void> {
  const { scheduler } = globalThis as { scheduler?: Scheduler };
  return scheduler?.postTask(() => {}) ?? new Promise((resolve) => setTimeout(resolve));
}

export function whenIdle(): Promise<void> {
  return new Promise((resolve) => {
    // Safari has no requestIdleCallback.
    if (!('requestIdleCallback' in globalThis)) setTimeout(resolve, 5 * IDLE_MS);
    else {
      const ask = () =>
        requestIdleCallback((left) => (left.timeRemaining() < IDLE_MS ? ask() : resolve()));
      ask();
    }
  });
}
