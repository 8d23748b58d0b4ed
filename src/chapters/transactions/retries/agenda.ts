// An event queue in virtual time. Events at the same time run in the order they were scheduled.

interface Plan {
  readonly atMs: number;
  readonly run: (nowMs: number) => void;
}

export class Agenda {
  /** Sorted by descending time, so the next event is last. */
  readonly #plans: Plan[] = [];

  at(atMs: number, run: (nowMs: number) => void): void {
    let index = this.#plans.length;
    while (index > 0 && (this.#plans[index - 1] as Plan).atMs <= atMs) index--;
    this.#plans.splice(index, 0, { atMs, run });
  }

  /** Runs all events before `endMs`, including those that are scheduled along the way. */
  runUntil(endMs: number): void {
    for (let next = this.#plans.at(-1); next && next.atMs < endMs; next = this.#plans.at(-1)) {
      this.#plans.pop();
      next.run(next.atMs);
    }
  }
}
