// Provides banks whose accounts are open. The opening is the same in every run, and is not part of
// any run's events. It takes longer than most moves, so a page opens a spare bank in advance.

import type { Recorded, Safeguard } from '../../kit/engine.ts';
import { inSlices } from '../../kit/play/idle.ts';
import type { Context } from '../../kit/play/scenario.ts';
import { Bank, type BankEvent, SEED } from './bank.ts';
import { type BankState, projectBank, UNOPENED } from './state.ts';

interface Spare {
  readonly bank: Bank;
  /** The remaining steps of its opening. */
  readonly steps: Generator<void>;
}

let spare: Spare | undefined;
let opened: BankState | undefined;

/** Opens the bank for the next run, without blocking the page. */
export function prepareBank(): Promise<void> {
  spare ??= newSpare();
  return inSlices(spare.steps);
}

/** Returns the state in which every run starts. */
export function openedState(): BankState {
  if (!opened) finishSpare();
  return opened as BankState;
}

/** Returns an open bank for one run, with the safeguard `off` turned off. */
export function takeBank(context: Context<BankEvent>, off: Safeguard | undefined): Bank {
  if (context.isInspected) spare = undefined;
  const bank = finishSpare();
  spare = undefined;
  bank.handOver(context, off);
  return bank;
}

/** Returns a context that passes each event to `onEntry`, with its index, node and time. */
export function recordingContext(
  onEntry: (entry: Recorded<BankEvent>) => void,
): Context<BankEvent> {
  let [index, node, timeTicks] = [0, 0, 0];
  return {
    seed: SEED,
    trace: (event) => onEntry({ index: index++, node, timeTicks, event }),
    stamp: (...stamp) => {
      [node, timeTicks] = stamp;
    },
  };
}

function finishSpare(): Bank {
  spare ??= newSpare();
  for (const _ of spare.steps);
  return spare.bank;
}

/** Only the first opening is folded into a state. */
function newSpare(): Spare {
  let state = UNOPENED;
  const bank = new Bank(
    recordingContext((entry) => {
      if (opened) return;
      state = projectBank(state, entry);
      if (entry.event.type === 'bank.open') opened = state;
    }),
  );
  return { bank, steps: bank.open() };
}
