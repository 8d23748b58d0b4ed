// Schedules operations at a target rate, and decides when each operation's latency starts.
//
// Operations are due at fixed intervals. If the database is slow and all clients are busy, an
// operation starts late, and that delay counts toward its latency. Measuring from the actual start
// would hide the stall ("coordinated omission", Gil Tene). If a client was idle and only its timer
// fired late, the database is not at fault, so latency counts from when the client woke.

export class Pace {
  readonly #stepMs: number;
  #dueMs: number;
  #wokeMs: number;

  /** @param rate operations per second, or 0 for no limit */
  constructor(rate: number, nowMs: number) {
    this.#stepMs = rate === 0 ? 0 : 1000 / rate;
    this.#dueMs = nowMs;
    this.#wokeMs = nowMs;
  }

  /** Returns how long an idle client must wait for the next operation, or 0 if one is due. */
  waitMs(nowMs: number): number {
    return this.#stepMs === 0 ? 0 : Math.max(0, this.#dueMs - nowMs);
  }

  /** Claims the operation that is due, and returns the time from which its latency counts. */
  take(nowMs: number): number {
    if (this.#stepMs === 0) return nowMs;
    const dueMs = this.#dueMs;
    this.#dueMs += this.#stepMs;
    return Math.min(Math.max(dueMs, this.#wokeMs), nowMs);
  }

  /** Records that an idle client's timer has fired. */
  woke(nowMs: number): void {
    this.#wokeMs = nowMs;
  }

  /** Returns the number of overdue operations. */
  behind(nowMs: number): number {
    return this.#stepMs === 0 ? 0 : Math.max(0, Math.floor((nowMs - this.#dueMs) / this.#stepMs));
  }
}
