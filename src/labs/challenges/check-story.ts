// The sentences for a check of the balances.

import { listText } from '../../kit/text/format.ts';
import { TOTAL, totalOf } from './audit.ts';
import { ownerOf } from './moves.ts';
import type { Finding } from './state.ts';

export function balancesText(balances: readonly number[]): string {
  return listText(balances.map((balance, account) => `${ownerOf(account)} $${balance}`));
}

export function anomalyText({ anomaly, balances, isStale }: Finding): string {
  if (anomaly.kind === 'altered')
    return anomaly.amount === 0
      ? 'No series of payments explains these balances.'
      : `The total is $${totalOf(balances)} instead of $${TOTAL}.`;
  const { kind, amount, payer } = anomaly;
  if (isStale)
    return `Bob read an old version, from before the $${amount} that the bank confirmed to ${ownerOf(payer)}.`;
  return kind === 'missing'
    ? `The $${amount} that the bank confirmed to ${ownerOf(payer)} is not there.`
    : `${ownerOf(payer)} has been charged $${amount} too much.`;
}
