// Defers work until the browser is idle, so that input, scrolling and playback take priority.

/** Longer than any idle gap between two frames of scrolling or playback. */
const IDLE_MS = 40;

/** Maximum time to block the main thread, unless a single step takes longer. */
const SLICE_MS = 8;

interface Scheduler {
  postTask(task: () => void): Promise<void>;
}

/** Lets the browser handle input and render. A timer would also wait 4 ms between two slices. */
export function nextTask(): Promise<void> {
  const { scheduler } = globalThis as { scheduler?: Scheduler };
  return scheduler?.postTask(() => {}) ?? new Promise((resolve) => setTimeout(resolve));
}

/** Runs the steps in short tasks, which the caller's work before and after them does not share. */
export async function inSlices(steps: Iterable<void>): Promise<void> {
  await nextTask();
  let pauseMs = performance.now() + SLICE_MS;
  for (const _ of steps) {
    if (performance.now() < pauseMs) continue;
    await nextTask();
    pauseMs = performance.now() + SLICE_MS;
  }
  await nextTask();
}

/** Resolves after the next frame has been painted. */
export function nextFrame(): Promise<void> {
  return new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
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
