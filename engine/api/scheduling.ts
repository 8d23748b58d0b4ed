// Scheduling: run something after the events that are waiting now.

/** The timer functions as they were on import, before a test could install fake timers. */
const { setImmediate: initialSetImmediate, setTimeout: initialSetTimeout } = globalThis;

const waiting: (() => void)[] = [];
let channel: MessageChannel | undefined;

/**
 * Runs `task` as a task of its own, behind the messages that have arrived by now. Unlike
 * `setTimeout` it isn't held back by four milliseconds when tasks follow one another.
 */
export function later(task: () => void): void {
  if (typeof setImmediate === 'function') {
    if (setImmediate === initialSetImmediate) setImmediate(task);
    else {
      // Either function may be a fake that never fires, so the first one to fire runs the task.
      const run = once(task);
      initialSetImmediate?.(run);
      setImmediate(run);
    }
    return;
  }
  waiting.push(task);
  channel ??= newChannel();
  channel.port2.postMessage(undefined);
}

/** Resolves after `ms` milliseconds, even if fake timers were installed after import. */
export function sleep(ms: number): Promise<void> {
  return new Promise((resolve) => {
    setTimeout(resolve, ms);
    if (setTimeout !== initialSetTimeout) initialSetTimeout(resolve, ms);
  });
}

function once(task: () => void): () => void {
  let hasRun = false;
  return () => {
    if (hasRun) return;
    hasRun = true;
    task();
  };
}

/** What a program may have of the thread in one go: a page's frame has 16 ms. */
const TURN_MS = 4;
/** When the task that runs now first made a call; undefined once others have had their turn. */
let turnBeganMs: number | undefined;

/**
 * For calls that could answer at once, and that programs make in loops: between awaits that need
 * not wait, no timer, no request and no abort ever gets a turn. So when a task has had its time this
 * is something to wait for; else undefined, at the price of a look at the clock.
 */
export function turnOfOthers(): Promise<void> | undefined {
  const nowMs = performance.now();
  if (turnBeganMs === undefined) {
    turnBeganMs = nowMs;
    later(() => {
      turnBeganMs = undefined;
    });
    return undefined;
  }
  return nowMs - turnBeganMs < TURN_MS ? undefined : new Promise<void>(later);
}

/** An answer that is there, behind the turn of others when that is due. */
export function afterOthers<T>(answer: T): T | Promise<T> {
  return turnOfOthers()?.then(() => answer) ?? answer;
}

function newChannel(): MessageChannel {
  const opened = new MessageChannel();
  opened.port1.onmessage = () => waiting.shift()?.();
  return opened;
}
