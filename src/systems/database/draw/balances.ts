// The accounts in each range, and their balances as each storage server has them.

import { accountName } from '../../../kit/text/names.ts';
import type { DatabaseState, VersionView } from '../state.ts';
import type { RangeView } from '../world.ts';

export interface AccountRange extends RangeView {
  readonly keys: readonly string[];
  /** Such as `Ann and Bob`. */
  readonly name: string;
}

/** Returns the ranges that contain accounts. */
export function accountRanges(
  ranges: readonly RangeView[],
  accounts: readonly string[],
): AccountRange[] {
  return ranges.flatMap((range) => {
    const { start, end } = range;
    const keys = accounts.filter((key) => start <= key && (end === undefined || key < end)).sort();
    const [first, ...others] = keys.map(accountName);
    if (first === undefined) return [];
    const joint = others.length === 1 ? 'and' : 'to';
    const name = others.length === 0 ? first : `${first} ${joint} ${others.at(-1)}`;
    return [{ ...range, keys, name }];
  });
}

/**
 * Returns an account's balance on a server that has applied the log up to `applied`, or undefined if
 * the recent log does not reach back that far.
 */
export function balanceAt(
  { log, accounts }: Pick<DatabaseState, 'log' | 'accounts'>,
  key: string,
  applied: number,
): number | undefined {
  let balance = accounts[key];
  for (let i = log.length - 1; i >= 0; i--) {
    const { version, writes } = log[i] as VersionView;
    const write = writes.find((one) => one.key === key);
    if (write === undefined) continue;
    if (version <= applied) return Number(write.value);
    balance = write.replaced;
  }
  return applied + 1 < (log[0]?.version ?? 0) ? undefined : balance;
}

/** Returns the keys of the newest write up to `applied`. */
export function lastWritten(log: readonly VersionView[], applied: number): readonly string[] {
  const last = log.findLast(({ version, writes }) => version <= applied && writes.length > 0);
  return last?.writes.map(({ key }) => key) ?? [];
}
