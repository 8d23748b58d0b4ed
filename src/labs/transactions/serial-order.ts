// Searches for a serial order: one in which the committed transactions, run one at a time on a map,
// read the same values and leave the same data as they did on the cluster.
//
// Each round is judged alone, from the data that it began with. A client's transactions keep their order.

import { short, shortKey } from '../../systems/store/lsm/words.ts';
import { compareKeys, contains, isRead, spanOf } from './operations.ts';
import { dataOf, entryOf, isOpen, type LabState, type Transaction } from './state.ts';
import { sum } from './values.ts';

/** Two clients can interleave this many transactions in at most 20 orders. */
export const TRANSACTIONS_MAX = 6;

export type Verdict = Readonly<
  | { kind: 'serial'; order: readonly string[] }
  | { kind: 'anomaly'; failures: readonly { order: readonly string[]; reason: string }[] }
  | { kind: 'too many' }
>;

type Data = ReadonlyMap<string, string>;

/** Judges the latest round, once it has ended. An order includes the serial rounds before it. */
export function verdictOf(state: LabState): Verdict | undefined {
  const last = state.transactions.at(-1);
  if (!last || state.transactions.some(isOpen)) return undefined;
  let verdict = judgeRound(state, last.round);
  for (let round = last.round - 1; round > 0 && verdict.kind === 'serial'; round--) {
    const earlier = judgeRound(state, round);
    if (earlier.kind !== 'serial') break;
    verdict = { kind: 'serial', order: [...earlier.order, ...verdict.order] };
  }
  return verdict;
}

function judgeRound(state: LabState, round: number): Verdict {
  // A read-only transaction has no entry, and belongs just after its read version.
  const position = (tx: Transaction) => entryOf(state, tx)?.version ?? (tx.readVersion ?? 0) + 0.5;
  const committed = state.transactions
    .filter((tx) => tx.round === round && tx.status === 'committed')
    .sort((a, b) => position(a) - position(b));
  const before = dataAfter(state, round - 1);
  const after = dataAfter(state, round);
  const failures = [];
  for (const transactions of ordersOf(committed)) {
    const order = transactions.map(({ name }) => name);
    const reason = firstDifference(transactions, before, after);
    if (!reason) return { kind: 'serial', order };
    if (committed.length > TRANSACTIONS_MAX) return { kind: 'too many' };
    failures.push({ order, reason });
  }
  return { kind: 'anomaly', failures };
}

function dataAfter(state: LabState, round: number): Data {
  const later = state.transactions.filter((tx) => tx.round > round);
  const end = Math.min(...later.map((tx) => entryOf(state, tx)?.version ?? Infinity));
  return dataOf(state.versions.filter(({ version }) => version < end));
}

/** Yields each interleaving of the clients' transactions, starting with the given order. */
function* ordersOf(transactions: readonly Transaction[]): Generator<Transaction[]> {
  if (transactions.length === 0) yield [];
  for (const first of transactions) {
    if (first !== transactions.find(({ client }) => client === first.client)) continue;
    for (const rest of ordersOf(transactions.filter((tx) => tx !== first))) yield [first, ...rest];
  }
}

/** Runs the transactions in order, and describes the first result that differs from the cluster's. */
function firstDifference(
  order: readonly Transaction[],
  before: Data,
  after: Data,
): string | undefined {
  const data = new Map(before);
  const accesses = order.flatMap(({ name, accesses }) => accesses.map((one) => ({ ...one, name })));
  for (const { name, operation, found } of accesses) {
    const { key } = operation;
    if (isRead(operation)) {
      const visible = new Map([...data].filter(([key]) => contains(spanOf(operation), key)));
      const difference = describeDifference(visible, new Map(found));
      if (difference) return `${name} would read ${difference}`;
    } else if (operation.do === 'delete') data.delete(key);
    else
      data.set(key, operation.do === 'put' ? operation.value : sum(data.get(key), operation.value));
  }
  const difference = describeDifference(data, after);
  return difference && `the result would have ${difference}`;
}

function describeDifference(serial: Data, actual: Data): string | undefined {
  const keys = [...serial.keys(), ...actual.keys()].sort(compareKeys);
  const key = keys.find((one) => serial.get(one) !== actual.get(one));
  if (key === undefined) return undefined;
  const [expected, seen] = [serial.get(key), actual.get(key)];
  if (expected === undefined) return `no key ${shortKey(key, keys)}`;
  return `${shortKey(key, keys)} = ${short(expected)} instead of ${seen === undefined ? 'nothing' : short(seen)}`;
}
