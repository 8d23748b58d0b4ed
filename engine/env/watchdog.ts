// The time limit on every wait for the browser, whose storage, locks and workers can stop
// responding without reporting an error.
//
// 1. The limit counts timer ticks instead of reading a clock. A frozen tab, a sleeping computer or
//    a long task therefore uses up one tick, however long it lasts.
// 2. It applies to a single browser call. An operation that makes many calls can take any time, and
//    so can a wait for a lock that another tab holds.
// 3. A call cannot be canceled and may still take effect, so a timeout must never be treated as a
//    result, such as "this database does not exist".

import { FerrisError } from '../base/errors.ts';

const TICK_MS = 1000;
/** The calls normally take milliseconds, but a sync on an overloaded disk can take seconds. */
export const TIMEOUT_SECONDS = 30;

/** The timer functions as they were on import, before a test could install fake timers. */
const { setInterval: startTimer, clearInterval: stopTimer } = globalThis;

/** The running watchdogs share one timer, so that a call does not have to set its own. */
const running = new Set<Watchdog>();
let timer: ReturnType<typeof setInterval> | undefined;

function tickAll(): void {
  for (const watchdog of [...running]) watchdog.tick();
  if (running.size > 0) return;
  stopTimer(timer);
  timer = undefined;
}

/** Calls `onTimeout` if it is not stopped or reset for `TIMEOUT_SECONDS`. */
export class Watchdog {
  readonly #onTimeout: () => void;
  readonly #onTick: (() => void) | undefined;
  #ticks = 0;

  /** @param onTick called about once a second until the timeout */
  constructor(onTimeout: () => void, onTick?: () => void) {
    this.#onTimeout = onTimeout;
    this.#onTick = onTick;
  }

  /** Has no effect if the watchdog is already running. */
  start(): void {
    running.add(this);
    timer ??= startTimer(tickAll, TICK_MS);
  }

  reset(): void {
    this.#ticks = 0;
  }

  stop(): void {
    running.delete(this);
    this.reset();
  }

  tick(): void {
    if (!running.has(this)) return;
    if (this.#ticks++ < TIMEOUT_SECONDS) this.#onTick?.();
    else {
      this.stop();
      this.#onTimeout();
    }
  }
}

/** The error for a browser call that has not returned. */
export class BrowserTimeout extends FerrisError {
  constructor(service: string) {
    super(
      'FERRIS_IO',
      `${service} did not respond for ${TIMEOUT_SECONDS} seconds, so a pending write may or may not be stored; reopen the database, or else reload the page or restart the browser`,
    );
  }
}

/**
 * Awaits one browser call.
 * @param discard releases a result that arrives after the timeout
 * @throws (rejects) BrowserTimeout, or the call's error
 */
export function limitWait<T>(
  service: 'OPFS' | 'IndexedDB' | 'the Web Locks API',
  call: Promise<T>,
  discard?: (late: T) => void,
): Promise<T> {
  return new Promise((resolve, reject) => {
    const watchdog = new Watchdog(() => {
      reject(new BrowserTimeout(service));
      call.then(discard).catch(() => {});
    });
    watchdog.start();
    call.then(resolve, reject).then(() => watchdog.stop());
  });
}

/** Ignores any error except a timeout (rule 3). */
export function rethrowTimeout(error: unknown): undefined {
  if (error instanceof BrowserTimeout) throw error;
}
