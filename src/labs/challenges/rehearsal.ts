// Runs moves without a figure, for code that chooses each move from the state before it.

import type { Safeguard, World } from '../../kit/engine.ts';
import { Bank, type BankEvent, SEED } from './bank.ts';
import { type Move, WAIT } from './moves.ts';
import { type BankState, projectBank, UNOPENED } from './state.ts';

/** Enough turns for a request to pass all of its stages twice. */
const TURNS_MAX = 8;

export class Rehearsal {
  state: BankState = UNOPENED;
  readonly #bank: Bank;

  constructor(off: Safeguard | undefined) {
    let place = { index: 0, node: 0, timeTicks: 0 };
    const stamp = (node: number, timeTicks: number): void => {
      place = { ...place, node, timeTicks };
    };
    const trace = (event: BankEvent): void => {
      this.state = projectBank(this.state, { ...place, event });
      place.index++;
    };
    this.#bank = new Bank({ seed: SEED, trace, stamp }, off);
  }

  get simulator(): World {
    return this.#bank.simulator;
  }

  get isBusy(): boolean {
    return this.#bank.isBusy;
  }

  run(...moves: readonly Move[]): void {
    for (const move of moves) this.#bank.apply(move);
  }

  /** Continues until every request has ended, or until a whole turn passes without progress. */
  finish(): void {
    for (let turn = 0; turn < TURNS_MAX && this.isBusy; turn++) {
      this.run(WAIT);
      if (this.state.isStalled) return;
    }
  }
}
