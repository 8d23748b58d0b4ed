// Measures throughput and latency from transaction events, one sample at a time.

import type { Recorded } from '../../kit/engine.ts';
import type { DatabaseWorldEvent } from './world.ts';

export interface Sample {
  /** The end of the sampled interval. */
  readonly atTicks: number;
  readonly committed: number;
  /** Attempts that ended in a conflict, failed or timed out. */
  readonly aborted: number;
  /** The mean latency of the committed transactions, including their retries. */
  readonly latencyTicks: number | undefined;
}

export class Meter {
  /** The start of each open transaction's first attempt, by client and attempt. */
  readonly #beganAtTicks = new Map<string, number>();
  /** Set after a conflict, because the client's next event starts the retry. */
  #retriedFromTicks: number | undefined;
  #committed = 0;
  #aborted = 0;
  #latencySumTicks = 0;

  record({ event, node, timeTicks }: Recorded<DatabaseWorldEvent>): void {
    if (event.type === 'transaction.begin') {
      this.#beganAtTicks.set(`${node}.${event.id}`, this.#retriedFromTicks ?? timeTicks);
      this.#retriedFromTicks = undefined;
    }
    if (event.type !== 'transaction.end') return;
    const beganAtTicks = this.#beganAtTicks.get(`${node}.${event.id}`) ?? timeTicks;
    this.#beganAtTicks.delete(`${node}.${event.id}`);
    if (event.outcome === 'conflict') this.#retriedFromTicks = beganAtTicks;
    if (event.outcome === 'committed') {
      this.#committed++;
      this.#latencySumTicks += timeTicks - beganAtTicks;
    } else this.#aborted++;
  }

  /** Returns the sample that ends now, and starts the next one. */
  take(atTicks: number): Sample {
    const committed = this.#committed;
    const latencyTicks = committed === 0 ? undefined : this.#latencySumTicks / committed;
    const sample = { atTicks, committed, aborted: this.#aborted, latencyTicks };
    this.#committed = 0;
    this.#aborted = 0;
    this.#latencySumTicks = 0;
    return sample;
  }
}
