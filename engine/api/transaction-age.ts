// The timer that enforces a transaction's `ageMsMax`.
//
//     run fn ───── first read ─ ─ waiting for a read version ─ ─ ───── ... ───> expired
//           counts                 paused: nothing is read yet        counts

export class AgeTimer {
  readonly #onExpired: () => void;
  #leftMs: number;
  #sinceMs = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #hasEnded = false;

  /** @param onExpired called once, when `ageMs` have elapsed */
  constructor(ageMs: number, onExpired: () => void) {
    this.#leftMs = ageMs;
    this.#onExpired = onExpired;
    this.#start();
  }

  /** Pauses the timer until `begun` settles. */
  async pauseUntil(begun: Promise<unknown>): Promise<void> {
    clearTimeout(this.#timer);
    this.#leftMs -= performance.now() - this.#sinceMs;
    await begun.catch(() => {}); // the read reports the error
    if (!this.#hasEnded) this.#start();
  }

  end(): void {
    this.#hasEnded = true;
    clearTimeout(this.#timer);
  }

  #start(): void {
    this.#sinceMs = performance.now();
    this.#timer = setTimeout(this.#onExpired, Math.min(this.#leftMs, TIMER_MS_MAX));
  }
}

/** Node fires a timer immediately if its delay is longer than this. */
const TIMER_MS_MAX = 2 ** 31 - 1;
