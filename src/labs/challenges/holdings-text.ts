// Describes what a server holds, for readers who cannot see the map.

import type { LoggedTransfer } from './holdings.ts';
import { ownerOf, transferOf } from './moves.ts';
import { type BankState, isClockStopped } from './state.ts';

const PLACES = { volatile: 'only in memory', durable: 'on disk', lost: 'lost' };

export function loggedText({ payer, storage, isVoid }: LoggedTransfer): string {
  return `${transferOf(payer)} ${PLACES[storage]}${isVoid ? ' but not applied' : ''}`;
}

/** Returns one phrase for each fact. A storage server's balances are a table, which reads as such. */
export function holdingsText(bank: BankState, node: number): string[] {
  const balances = bank.stores[node];
  if (balances)
    return balances.flatMap(({ isFlipped }, account) =>
      isFlipped ? [`a bit of ${ownerOf(account)}’s balance flipped on disk`] : [],
    );
  const log = bank.logs[node] ?? [];
  return [
    ...(isClockStopped(bank, node) ? ['clock stopped'] : []),
    ...(log.length > 0 ? log.map(loggedText) : ['empty log']),
  ];
}
