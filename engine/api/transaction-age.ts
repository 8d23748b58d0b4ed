// How old a transaction may become.
//
//     run fn ───── first read ─ ─ the database begins it ─ ─ ───── ... ───> over
//          counts              doesn't: nothing is read yet         counts

export class Age {
  readonly #over: () => void;
  #leftMs: number;
  #sinceMs = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #hasEnded = false;

  /** @param over called once, when `ageMs` have gone by */
  constructor(ageMs: number, over: () => void) {
    this.#leftMs = ageMs;
    this.#over = over;
    this.#count();
  }

  /** It stands still until this settles. */
  async waitFor(begun: Promise<unknown>): Promise<void> {
    clearTimeout(this.#timer);
    this.#leftMs -= performance.now() - this.#sinceMs;
    await begun.catch(() => {}); // whoever reads is told
    if (!this.#hasEnded) this.#count();
  }

  end(): void {
    this.#hasEnded = true;
    clearTimeout(this.#timer);
  }

  #count(): void {
    this.#sinceMs = performance.now();
    this.#timer = setTimeout(this.#over, Math.min(this.#leftMs, TIMER_MS_MAX));
  }
}

/** Node fires at once what is set for later than this. */
const TIMER_MS_MAX = 2 ** 31 - 1;
