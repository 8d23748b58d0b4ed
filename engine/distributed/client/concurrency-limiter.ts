// Limits the number of tasks that run concurrently, and queues the rest. Without a limit, the extra
// requests would queue at the servers, time out and be resent, which adds to the overload.

import type { ClientContext } from './context.ts';

interface Waiting {
  /** Starts the task, which must call `end` once when it finishes. */
  readonly begin: (end: () => void) => void;
  readonly giveUp: () => void;
  readonly sinceTicks: number;
}

export class ConcurrencyLimiter {
  readonly #client: ClientContext;
  readonly #max: number;
  readonly #waiting: Waiting[] = [];
  /** The number of running tasks. */
  inFlight = 0;
  #isStarting = false;

  constructor(client: ClientContext, max: number) {
    this.#client = client;
    this.#max = max;
  }

  /** Calls `begin` when a slot is free, or `giveUp` if the task's deadline has passed by then. */
  run(begin: Waiting['begin'], giveUp: () => void): void {
    this.#waiting.push({ begin, giveUp, sinceTicks: this.#client.nowTicks });
    this.#startWaiting();
  }

  #startWaiting(): void {
    if (this.#isStarting) return; // a task finished synchronously; the loop below continues
    this.#isStarting = true;
    while (this.inFlight < this.#max) {
      const next = this.#waiting.shift();
      if (next === undefined) break;
      const { calls, nowTicks, totalTimeoutTicks } = this.#client;
      // The tasks ahead may have been slow only because they were large.
      const sinceTicks = Math.max(next.sinceTicks, calls.progressAtTicks);
      if (nowTicks - sinceTicks >= totalTimeoutTicks) next.giveUp();
      else this.#begin(next);
    }
    this.#isStarting = false;
  }

  #begin({ begin }: Waiting): void {
    this.inFlight++;
    begin(() => {
      this.inFlight--;
      this.#startWaiting();
    });
  }
}
