// What happens when, in virtual time: of two things at the same moment, the one planned first.

interface Plan {
  readonly atMs: number;
  readonly run: (nowMs: number) => void;
}

export class Agenda {
  /** By time; what is next stands last. */
  readonly #plans: Plan[] = [];

  at(atMs: number, run: (nowMs: number) => void): void {
    let index = this.#plans.length;
    while (index > 0 && (this.#plans[index - 1] as Plan).atMs <= atMs) index--;
    this.#plans.splice(index, 0, { atMs, run });
  }

  /** Does everything that is planned before `endMs`, and what comes of it. */
  runUntil(endMs: number): void {
    for (let next = this.#plans.at(-1); next && next.atMs < endMs; next = this.#plans.at(-1)) {
      this.#plans.pop();
      next.run(next.atMs);
    }
  }
}
