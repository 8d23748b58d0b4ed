// So many tasks go on at once; the others wait for their turn. More would only wait at the servers,
// be sent again when that takes long, and so be more.

import type { DatabaseClient } from './database-client.ts';

interface Waiting {
  /** Calls `end` once, when it is done. */
  readonly begin: (end: () => void) => void;
  readonly giveUp: () => void;
  readonly sinceTicks: number;
}

export class AtOnce {
  readonly #client: DatabaseClient;
  readonly #max: number;
  readonly #waiting: Waiting[] = [];
  /** Those that have begun. */
  underWay = 0;
  #isGoingOn = false;

  constructor(client: DatabaseClient, max: number) {
    this.#client = client;
    this.#max = max;
  }

  /** Calls `begin` when it is its turn, or `giveUp` when that comes after the client's patience. */
  run(begin: Waiting['begin'], giveUp: () => void): void {
    this.#waiting.push({ begin, giveUp, sinceTicks: this.#client.nowTicks });
    this.#goOn();
  }

  #goOn(): void {
    if (this.#isGoingOn) return; // a task ended within its own beginning: the loop below goes on
    this.#isGoingOn = true;
    while (this.underWay < this.#max) {
      const next = this.#waiting.shift();
      if (next === undefined) break;
      const { nowTicks, patienceTicks } = this.#client;
      if (nowTicks - next.sinceTicks >= patienceTicks) next.giveUp();
      else this.#begin(next);
    }
    this.#isGoingOn = false;
  }

  #begin({ begin }: Waiting): void {
    this.underWay++;
    begin(() => {
      this.underWay--;
      this.#goOn();
    });
  }
}
