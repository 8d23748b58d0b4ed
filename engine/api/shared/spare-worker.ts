// An idle worker that a page keeps so that it can take over a database on OPFS. By the time of the
// takeover, the page may be offline, or a new deployment may have removed the worker's script.
//
// The owner keeps one too, because it must end its worker when it is frozen.

import type { Trace } from '../../trace/events.ts';
import { WorkerClient } from '../worker/worker-client.ts';

/** The interval at which a spare whose script could not be loaded is replaced. */
const CHECK_MS = 5000;

export class SpareWorker {
  readonly #trace: Trace | undefined;
  #worker: WorkerClient | undefined;
  #timer: ReturnType<typeof setInterval> | undefined;

  constructor(trace: Trace | undefined) {
    this.#trace = trace;
  }

  /** Starts or stops keeping a spare. */
  keep(isNeeded: boolean): void {
    clearInterval(this.#timer);
    if (isNeeded) {
      this.#timer = setInterval(() => this.#replace(), CHECK_MS);
      this.#replace();
    } else this.#worker?.end();
  }

  /** Returns the spare, or else a new worker. @throws FERRIS_UNSUPPORTED if none can be started */
  take(): WorkerClient {
    const worker = this.#usable();
    this.#worker = undefined;
    return worker;
  }

  #replace(): void {
    try {
      this.#worker = this.#usable();
    } catch {
      // `take` reports the error.
    }
  }

  #usable(): WorkerClient {
    return this.#worker?.ended === false ? this.#worker : new WorkerClient(this.#trace);
  }
}
