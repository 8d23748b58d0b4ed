// A second client, which counts its own clicks with a separate instance of the reader's program.
// Its network loses nothing.

import type { Answer, Program } from '../../../../tools/runner/harness.ts';
import type { Db } from '../../../../tools/runner/transactions/trial.ts';
import { LossyNetwork } from './network.ts';

/** Above the first client's click numbers, so that IDs do not arrive in order. */
const FIRST_CLICK = 10;
/** After this many requests for one click, the client is assumed to be waiting for a lock. */
const REQUESTS_PER_CLICK_MAX = 20;

export class OtherClient {
  /** The number of clicks that the client has received. */
  clicks = 0;
  /** Resolves when all of those clicks are counted, and rejects if the reader's code throws. */
  finished: Promise<unknown> = Promise.resolve();
  readonly #count: Answer;
  readonly #network: LossyNetwork;
  /** The number of requests for the current click. */
  #requests = 0;

  constructor(db: Db, program: Program) {
    this.#count = program.restart();
    this.#network = new LossyNetwork(db, program.time);
  }

  /** Counts more clicks, one at a time. Resolves when the client has finished or is blocked. */
  count(clicks: number): Promise<void> {
    const { client, overrun } = this.#network;
    return new Promise((resolve) => {
      for (let left = clicks; left > 0; left--) {
        const id = `click ${FIRST_CLICK + this.clicks++}`;
        this.finished = this.finished.then(() => {
          this.#requests = 0;
          return Promise.race([this.#count(client, id), overrun.promise]);
        });
      }
      this.#network.onRequest = () => {
        if (++this.#requests > REQUESTS_PER_CLICK_MAX) resolve();
      };
      void this.finished.catch(() => {}).then(() => resolve());
    });
  }

  close(): void {
    this.#network.close();
  }
}
