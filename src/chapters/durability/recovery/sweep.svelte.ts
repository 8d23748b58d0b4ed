// Simulates a power cut at every event of a run. The work is done in time slices to keep the page
// responsive, and the position at the cursor is computed on demand.

import { type CrashRun, crashAt, type Outcome } from './outcome.ts';
import type { CrashState } from './projection.ts';
import type { CrashScenario } from './scenario.ts';

/** The time budget of one slice. A frame lasts 16 ms. */
const SLICE_MS = 6;
/** The pause between slices, for rendering. A slice takes four times as long on a phone. */
const PAUSE_MS = 30;

export class Sweep {
  readonly #scenario: CrashScenario;
  readonly #run: CrashRun;
  readonly #stateAt: (cursor: number) => CrashState;
  readonly #outcomes: (Outcome | undefined)[];
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** The number of positions computed. It is reactive, so that the chart updates. */
  #known = $state(0);

  constructor(scenario: CrashScenario, run: CrashRun, stateAt: (cursor: number) => CrashState) {
    this.#scenario = scenario;
    this.#run = run;
    this.#stateAt = stateAt;
    this.#outcomes = new Array(run.entries.length + 1).fill(undefined);
  }

  /** The number of crash points, which is one more than the number of events. */
  get length(): number {
    return this.#outcomes.length;
  }

  /** The outcome at each position, or undefined where it has not been computed yet. */
  get outcomes(): readonly (Outcome | undefined)[] {
    return this.#known >= 0 ? this.#outcomes : [];
  }

  get done(): boolean {
    return this.#known === this.length;
  }

  /** Returns the outcome of a power cut at `cursor`, computing it if necessary. */
  at(cursor: number): Outcome {
    this.#outcomes[cursor] ??= crashAt(this.#scenario, this.#run, cursor, this.#stateAt(cursor));
    return this.#outcomes[cursor];
  }

  /** Computes all positions synchronously, for server-side rendering. */
  finish(): void {
    for (let cursor = 0; cursor < this.length; cursor++) this.at(cursor);
    this.#known = this.length;
  }

  /** Starts computing all positions in the background. Returns a function that cancels the work. */
  start(): () => void {
    let next = 0;
    const slice = () => {
      const endMs = performance.now() + SLICE_MS;
      while (next < this.length && performance.now() < endMs) this.at(next++);
      this.#known = next;
      if (next < this.length) this.#timer = setTimeout(slice, PAUSE_MS);
    };
    this.#timer = setTimeout(slice);
    return () => clearTimeout(this.#timer);
  }
}
