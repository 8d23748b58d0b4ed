// The judge of every challenge. It sees only the customers' requests and their results: nothing
// about the servers, the faults or the safeguard that is off.
//
// A list of balances is correct if a number of payments from each payer explains it. That number
// must include the payments that were confirmed before the check began. It may also include those
// that overlapped the check or timed out, because they could have taken effect at any time.

import { AMOUNTS, BOB, OPENING_BALANCE, OWNERS } from './moves.ts';

/** A payment or a check of the balances. Times are positions in the run. */
export interface Request {
  /** The customer's account. Bob's requests are checks. */
  readonly account: number;
  readonly beganAt: number;
  readonly endedAt: number | undefined;
  /** `declined` and `failed` promise that nothing was written; `unknown` promises nothing. */
  readonly outcome: 'pending' | 'confirmed' | 'declined' | 'failed' | 'unknown';
  /** The result of a confirmed check, by account. */
  readonly balances?: readonly number[];
}

export type Anomaly =
  /** No number of payments explains the balances. `amount` is the change in their total. */
  | { readonly kind: 'altered'; readonly amount: number }
  /** The balances lack confirmed payments, or have more than the payer made. */
  | { readonly kind: 'missing' | 'repeated'; readonly amount: number; readonly payer: number };

export const TOTAL = OPENING_BALANCE * OWNERS.length;

export const totalOf = (balances: readonly number[]): number =>
  balances.reduce((sum, balance) => sum + balance, 0);

/** Returns the anomalies in the result of a check. */
export function audit(check: Request, requests: readonly Request[]): Anomaly[] {
  const { balances } = check;
  if (check.account !== BOB || balances === undefined) return [];
  const surplus = totalOf(balances) - TOTAL;
  const anomalies: Anomaly[] = [];
  let isAltered = surplus !== 0;
  for (const [payer, each] of AMOUNTS) {
    const paid = OPENING_BALANCE - (balances[payer] ?? 0);
    const [least, most] = paidBounds(payer, check, requests);
    if (paid % each !== 0) isAltered = true;
    else if (paid < least) anomalies.push({ kind: 'missing', amount: least - paid, payer });
    else if (paid > most) anomalies.push({ kind: 'repeated', amount: paid - most, payer });
  }
  return isAltered ? [{ kind: 'altered', amount: surplus }, ...anomalies] : anomalies;
}

export function hasEndedBefore({ endedAt }: Request, check: Request): boolean {
  return endedAt !== undefined && endedAt < check.beganAt;
}

/** True if a payment was in progress during a check, which may therefore have missed its effects. */
export function overlapsPayment(check: Request, requests: readonly Request[]): boolean {
  const { endedAt = check.beganAt } = check;
  return requests.some(
    (one) => one.account !== BOB && one.beganAt < endedAt && !hasEndedBefore(one, check),
  );
}

/** Returns the correct balances that are closest to the result of a check. */
export function expectedBalances(check: Request, requests: readonly Request[]): number[] {
  const payments = OWNERS.map((_, account) => {
    const each = AMOUNTS.get(account);
    if (each === undefined) return 0;
    const [least, most] = paidBounds(account, check, requests);
    const paid = OPENING_BALANCE - (check.balances?.[account] ?? OPENING_BALANCE);
    return Math.min(Math.max(Math.round(paid / each) * each, least), most);
  });
  return payments.map(
    (paid, account) => OPENING_BALANCE + (account === BOB ? totalOf(payments) : -paid),
  );
}

/** Returns the least and the most that a check may find a payer to have paid. */
function paidBounds(
  payer: number,
  { beganAt, endedAt = beganAt }: Request,
  requests: readonly Request[],
): [least: number, most: number] {
  const each = AMOUNTS.get(payer) ?? 0;
  const payments = requests.filter((one) => one.account === payer && one.beganAt < endedAt);
  const possible = payments.filter(({ outcome }) => outcome !== 'declined' && outcome !== 'failed');
  const certain = payments.filter(
    (one) => one.outcome === 'confirmed' && (one.endedAt ?? beganAt) < beganAt,
  );
  return [certain.length * each, possible.length * each];
}
