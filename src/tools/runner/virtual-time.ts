// The timers and clocks that the reader's code sees. While a test case runs, the clock jumps ahead
// to the next timeout whenever the program is only waiting, so backoff costs no real time.
//
// 1. Timeouts fire in the order in which they are due, each in its own event-loop task.
// 2. `Date` and `performance.now` include the skipped time, so deadlines work as expected.
// 3. The clock never jumps during a call into the engine, so a request does not lose a race against
//    its own timeout.
// 4. Every timeout is also a real one, so it still fires when the clock cannot jump.

/** The longest delay that `setTimeout` supports. */
const DELAY_MS_MAX = 2 ** 31 - 1;

interface Timeout {
  readonly dueMs: number;
  readonly callback: () => void;
  readonly real: ReturnType<typeof setTimeout>;
}

export class VirtualTime {
  readonly #timeouts = new Map<number, Timeout>();
  #lastId = 0;
  #skippedMs = 0;
  #isSkipping = false;
  #isJumpScheduled = false;
  #callsInFlight = 0;

  /** Replacements for the globals of the same names. globals.ts passes them to the program. */
  readonly globals = {
    setTimeout: (callback: (...given: unknown[]) => void, delayMs = 0, ...given: unknown[]) =>
      this.#set(() => callback(...given), delayMs),
    clearTimeout: (id: number) => this.#clear(id),
    performance: { now: () => this.#nowMs() },
    Date: dateWith(() => Date.now() + Math.round(this.#skippedMs)),
  };

  /** Skips delays until `run` has finished, and then cancels the timeouts that remain. */
  async skipDelays<T>(run: () => T | Promise<T>): Promise<T> {
    this.#isSkipping = true;
    try {
      return await run();
    } finally {
      this.#isSkipping = false;
      for (const id of this.#timeouts.keys()) this.#clear(id);
    }
  }

  /** Keeps the clock from jumping until a call into the engine has settled. */
  async waitFor<T>(call: Promise<T>): Promise<T> {
    this.#callsInFlight++;
    try {
      return await call;
    } finally {
      this.#callsInFlight--;
      this.#scheduleJump();
    }
  }

  #nowMs(): number {
    return performance.now() + this.#skippedMs;
  }

  #set(callback: () => void, givenMs: number): number {
    const id = ++this.#lastId;
    const delayMs = Math.min(Math.max(Number(givenMs) || 0, 0), DELAY_MS_MAX);
    const real = setTimeout(() => this.#fire(id), delayMs);
    this.#timeouts.set(id, { dueMs: this.#nowMs() + delayMs, callback, real });
    this.#scheduleJump();
    return id;
  }

  #clear(id: number): void {
    clearTimeout(this.#timeouts.get(id)?.real);
    this.#timeouts.delete(id);
  }

  #fire(id: number): void {
    const timeout = this.#timeouts.get(id);
    this.#clear(id);
    this.#scheduleJump();
    timeout?.callback();
  }

  /** Uses a message, because browsers delay nested calls to `setTimeout` by at least 4 ms. */
  #scheduleJump(): void {
    if (!this.#isSkipping || this.#isJumpScheduled || this.#timeouts.size === 0) return;
    this.#isJumpScheduled = true;
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => {
      port1.close();
      this.#isJumpScheduled = false;
      this.#jump();
    };
    port2.postMessage(undefined);
  }

  #jump(): void {
    const [next] = [...this.#timeouts].sort(([, a], [, b]) => a.dueMs - b.dueMs);
    if (next === undefined || !this.#isSkipping || this.#callsInFlight > 0) return;
    const [id, { dueMs }] = next;
    this.#skippedMs += Math.max(dueMs - this.#nowMs(), 0);
    this.#fire(id);
  }
}

/** Returns a `Date` constructor that takes the current time from `nowMs`. */
export function dateWith(nowMs: () => number): DateConstructor {
  return new Proxy(Date, {
    get: (target, name) => (name === 'now' ? nowMs : Reflect.get(target, name)),
    apply: () => new Date(nowMs()).toString(),
    construct: (target, given, subclass) =>
      Reflect.construct(target, given.length === 0 ? [nowMs()] : given, subclass),
  });
}
