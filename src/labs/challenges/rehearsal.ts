// Runs moves without a figure, for code that chooses each move from the state before it.

import type { Safeguard, World } from '../../kit/engine.ts';
import type { Bank } from './bank.ts';
import { type Move, WAIT } from './moves.ts';
import { openedState, recordingContext, takeBank } from './opening.ts';
import { type BankState, projectBank } from './state.ts';

/** Enough turns for a request to pass all of its stages twice. */
const TURNS_MAX = 8;

export class Rehearsal {
  state: BankState = openedState();
  readonly #bank: Bank;

  constructor(off: Safeguard | undefined) {
    const context = recordingContext((entry) => {
      this.state = projectBank(this.state, entry);
    });
    this.#bank = takeBank(context, off);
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
