// Real time for the API: the system clock, deferred tasks, and yielding during synchronous work.

import type { Clock } from '../env/clock.ts';

/** The timer functions as they were on import, before a test could install fake timers. */
const {
  setImmediate: initialSetImmediate,
  setTimeout: initialSetTimeout,
  clearTimeout: initialClearTimeout,
} = globalThis;

const waiting: (() => void)[] = [];
let channel: MessageChannel | undefined;
const RESOLVED = Promise.resolve();

/**
 * Runs `task` in a microtask. Unlike `queueMicrotask`, it is not replaced by fake timers, and it
 * creates no async resource in Node.
 */
export function soon(task: () => void): void {
  void RESOLVED.then(task);
}

/**
 * Runs `task` in a new event-loop task, after the messages that have already arrived. Unlike nested
 * calls to `setTimeout`, it is not subject to a minimum delay of 4 ms.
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

/** Reports whether a test has installed fake timers since the import. */
export function hasFakeTimers(): boolean {
  return setTimeout !== initialSetTimeout;
}

/** Resolves after `ms` milliseconds, even if fake timers were installed after import. */
export function sleep(ms: number): Promise<void> {
  return new Promise((resolve) => {
    setTimeout(resolve, ms);
    if (hasFakeTimers()) initialSetTimeout(resolve, ms);
  });
}

/**
 * A timer for optional work. It keeps neither the process nor its owner alive, and fake timers that
 * are installed after import do not see it.
 */
export class BackgroundTimer {
  readonly #task: () => void;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** The timer refers to this weakly. `clear` empties it, because a new `WeakRef` briefly pins it. */
  readonly #slot: { fire?: (() => void) | undefined } = {};

  constructor(task: () => void) {
    this.#task = task;
  }

  get isSet(): boolean {
    return this.#timer !== undefined;
  }

  /** Runs the task in `ms` milliseconds, instead of at any time that was set before. */
  set(ms: number): void {
    this.clear();
    this.#slot.fire = this.#fire;
    const slot = new WeakRef(this.#slot);
    this.#timer = initialSetTimeout(() => slot.deref()?.fire?.(), ms);
    (this.#timer as { unref?(): void }).unref?.();
  }

  clear(): void {
    initialClearTimeout(this.#timer);
    this.#timer = undefined;
    this.#slot.fire = undefined;
  }

  readonly #fire = (): void => {
    this.clear();
    this.#task();
  };
}

/** Runs tasks one at a time, in the order of the calls. */
export class TaskQueue {
  #last: Promise<unknown> = RESOLVED;
  #length = 0;

  get isEmpty(): boolean {
    return this.#length === 0;
  }

  async run<T>(task: () => Promise<T>): Promise<T> {
    const previous = this.#last;
    const end = Promise.withResolvers<void>();
    // This is set first, because the task may call `run` before it returns.
    this.#last = end.promise;
    if (this.#length++ > 0) await previous;
    try {
      return await task();
    } finally {
      this.#length--;
      end.resolve();
    }
  }
}

function once(task: () => void): () => void {
  let hasRun = false;
  return () => {
    if (hasRun) return;
    hasRun = true;
    task();
  };
}

/** The time that a caller may hold the thread before yielding. A browser frame lasts 16 ms. */
const TASK_MS_MAX = 4;
/** The time of the current task's first call. Reset once the event loop has run. */
let taskStartMs: number | undefined;

/** Reports whether the current task has used up its time. Each call reads the clock once. */
export function isYieldDue(): boolean {
  const nowMs = performance.now();
  if (taskStartMs !== undefined) return nowMs - taskStartMs >= TASK_MS_MAX;
  taskStartMs = nowMs;
  later(() => {
    taskStartMs = undefined;
  });
  return false;
}

/**
 * Returns a promise to await if the current task has used up its time, or else undefined.
 *
 * Calls that can complete immediately use this because awaiting a resolved promise does not yield
 * to the event loop, so a loop of such calls would starve timers, I/O and abort signals.
 */
export function yieldIfDue(): Promise<void> | undefined {
  return isYieldDue() ? new Promise<void>(later) : undefined;
}

/** Returns `result`, after yielding to the event loop if that is due. */
export function returnAfterYield<T>(result: T): T | Promise<T> {
  return yieldIfDue()?.then(() => result) ?? result;
}

/** A lookup takes only 1 to 2 microseconds, so the clock is not read after each one. */
const LOOKUPS_PER_YIELD_CHECK = 64;
let lookups = 0;

/** Like `returnAfterYield`, for the result of a single lookup. */
export function returnAfterLookup<T>(result: T): T | Promise<T> {
  return ++lookups % LOOKUPS_PER_YIELD_CHECK === 0 ? returnAfterYield(result) : result;
}

function newChannel(): MessageChannel {
  const opened = new MessageChannel();
  opened.port1.onmessage = () => waiting.shift()?.();
  return opened;
}

export type { Clock } from '../env/clock.ts';

/** Reports milliseconds since the Unix epoch. */
export const SYSTEM_CLOCK: Clock = { nowMs: () => Date.now() };
