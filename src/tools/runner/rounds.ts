// Interrupts an endless loop in the reader's code, whose loops report each iteration.

import { ProgramError } from './harness.ts';

/** Loop iterations per call: more than a reasonable answer needs, but quick to reach. */
const ROUNDS_MAX = 5_000_000;
/** A lower limit that applies once one loop has been interrupted and the program has failed. */
const ROUNDS_MAX_LATER = 500_000;
/** Time limit per call, for loops with slow iterations such as file reads. */
const CALL_MS_MAX = 5_000;
/** Iterations between clock checks. */
const ROUNDS_TIMED = 50_000;
/** Extra iterations sampled after the limit, to tell the infinite loop from loops nested in it. */
const ROUNDS_WATCHED = 200_000;

export type CountRound = (line: number) => void;

/** Counts the iterations of all loops in one call. */
export class Rounds {
  #count = 0;
  #roundsMax = ROUNDS_MAX;
  /** The limit for this call, which is lowered if iterations are slow. */
  #countMax = ROUNDS_MAX;
  /** The count at which the limits are next checked. */
  #nextCheck = ROUNDS_TIMED;
  #firstCheckMs = 0;
  #watched = new Map<number, number>();
  error: ProgramError | undefined;

  begin(): void {
    if (this.#watched.size > 0) this.#watched = new Map();
    if (this.error) this.#roundsMax = ROUNDS_MAX_LATER;
    this.#countMax = this.#roundsMax;
    this.#count = 0;
    this.#nextCheck = ROUNDS_TIMED;
    this.error = undefined;
  }

  readonly count: CountRound = (line) => {
    if (++this.#count > this.#nextCheck) this.#checkLimits(line);
  };

  #checkLimits(line: number): void {
    if (this.#count > this.#countMax) {
      this.#watch(line);
      return;
    }
    const nowMs = performance.now();
    if (this.#nextCheck === ROUNDS_TIMED) this.#firstCheckMs = nowMs;
    if (nowMs - this.#firstCheckMs > CALL_MS_MAX) this.#countMax = this.#nextCheck;
    else this.#nextCheck = Math.min(this.#nextCheck + ROUNDS_TIMED, this.#countMax);
  }

  /** After sampling, throws on every iteration, so that a `catch` cannot keep a loop alive. */
  #watch(line: number): void {
    this.#watched.set(line, (this.#watched.get(line) ?? 0) + 1);
    if (this.#count <= this.#countMax + ROUNDS_WATCHED) return;
    this.error ??= endlessLoop(this.#watched, this.#countMax);
    throw this.error;
  }
}

/** Blames the loop with the fewest iterations, which is the outermost of nested loops. */
function endlessLoop(watched: ReadonlyMap<number, number>, countMax: number): ProgramError {
  const [line] = [...watched].reduce((least, one) => (one[1] < least[1] ? one : least));
  const rounds = countMax.toLocaleString('en-US');
  return new ProgramError(
    `The loop on line ${line} is still running after ${rounds} iterations.`,
    line,
  );
}
