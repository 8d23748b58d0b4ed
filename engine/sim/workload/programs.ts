// Named transactions for simulations and figures. Each is requested with a JSON command.
//
//     { run: 'open', accounts: 4, amount: 100 }        { run: 'transfer', from: 0, to: 2, amount: 5 }
//     { run: 'sum', accounts: 4 }                      { run: 'append', list: 1 }
//     { run: 'swap', keys: [0, 3] }                    { run: 'leave', doctor: 1, doctors: 2 }
//     { run: 'get', key: 'a' }                         { run: 'put', key: 'a', value: '1' }

import { utf8 } from '../../base/bytes.ts';
import { FerrisError } from '../../base/errors.ts';
import type { Steps } from '../../distributed/client/steps.ts';
import type { RecordedTransaction } from './recorded-transaction.ts';
import { scratch } from './scratch.ts';

/** SQL statements. They need a world that was created by `sqlWorld` (engine/sql/sim/client.ts). */
export interface SqlCall {
  readonly run: 'sql';
  /** One statement, or several that run in order until one fails. */
  readonly text: string;
  /** The values of the parameters of a single statement. An integral number is an INTEGER. */
  readonly parameters?: readonly (null | number | bigint | string | Uint8Array)[];
  /** Set if the parameters are already SQL values, so that every number is a REAL. */
  readonly isExact?: true;
  /** The name of one of the client's connections, each of which runs its calls in order. */
  readonly connection?: string;
}

export type ProgramCall =
  | SqlCall
  /** Creates accounts with an initial balance, unless they already exist. */
  | { readonly run: 'open'; readonly accounts: number; readonly amount: number }
  | {
      readonly run: 'transfer';
      readonly from: number;
      readonly to: number;
      readonly amount: number;
    }
  /** Returns the total of all balances. */
  | { readonly run: 'sum'; readonly accounts: number }
  /** Swaps the values of two keys. Each value names a key, so the values remain a permutation. */
  | { readonly run: 'swap'; readonly keys: readonly [number, number] }
  | { readonly run: 'append'; readonly list: number }
  /** A doctor goes off call only if another stays on call: the classic test for write skew. */
  | { readonly run: 'leave' | 'return'; readonly doctor: number; readonly doctors: number }
  /** A few random writes of every kind, and scans over them (scratch.ts). */
  | { readonly run: 'scratch'; readonly seed: number }
  /** Expiry probes. They bypass the transaction history, whose checker has no model of time. */
  | { readonly run: 'put expiring'; readonly key: string; readonly ttlMs: number }
  | { readonly run: 'exists'; readonly key: string }
  | { readonly run: 'get' | 'delete'; readonly key: string }
  | { readonly run: 'put'; readonly key: string; readonly value: string }
  /** Writes one value to several keys, without reading anything. */
  | { readonly run: 'put all'; readonly keys: readonly string[]; readonly value: string };

/** Returns the key of an account. The zero padding makes the keys sort numerically. */
export const accountKey = (account: number): string =>
  `account/${String(account).padStart(4, '0')}`;
const ringKey = (key: number): string => `ring/${key}`;
const doctorKey = (doctor: number): string => `on call/${doctor}`;

/** Runs the transaction that `call` names, and returns a short description of its result. */
export function* runProgram(tx: RecordedTransaction, call: ProgramCall): Steps<string> {
  switch (call.run) {
    case 'open':
      return yield* open(tx, call.accounts, call.amount);
    case 'transfer':
      return yield* transfer(tx, call.from, call.to, call.amount);
    case 'sum':
      return `${yield* sumOf(tx, call.accounts)}`;
    case 'swap': {
      const [a, b] = call.keys.map(ringKey) as [string, string];
      if (a === b) return 'the same';
      const values = [yield* tx.get(a), yield* tx.get(b)];
      tx.put(a, values[1] ?? b);
      tx.put(b, values[0] ?? a);
      return 'swapped';
    }
    case 'append':
      yield* tx.append(`list/${call.list}`);
      return 'appended';
    case 'leave':
      return yield* leave(tx, call.doctor, call.doctors);
    case 'return':
      tx.put(doctorKey(call.doctor), 'yes');
      return 'on call';
    case 'scratch':
      return yield* scratch(tx.unrecorded, call.seed);
    case 'put expiring':
      tx.unrecorded.writes.putExpiring(utf8(call.key), utf8('expiring'), call.ttlMs);
      return 'written';
    case 'exists':
      return (yield* tx.unrecorded.get(utf8(call.key))) === undefined ? 'no' : 'yes';
    case 'get':
      return (yield* tx.get(call.key)) ?? 'nothing';
    case 'put':
      tx.put(call.key, call.value);
      return 'written';
    case 'put all':
      for (const key of call.keys) tx.put(key, call.value);
      return 'written';
    case 'delete':
      tx.delete(call.key);
      return 'deleted';
    default:
      throw new FerrisError('FERRIS_INVALID_ARGUMENT', `unknown program: ${JSON.stringify(call)}`);
  }
}

function* open(tx: RecordedTransaction, accounts: number, amount: number): Steps<string> {
  if ((yield* tx.get(accountKey(0))) !== undefined) return 'open';
  for (let i = 0; i < accounts; i++) tx.put(accountKey(i), `${amount}`);
  return 'opened';
}

function* transfer(
  tx: RecordedTransaction,
  from: number,
  to: number,
  amount: number,
): Steps<string> {
  const source = accountKey(from);
  const target = accountKey(to);
  const sourceBalance = Number((yield* tx.get(source)) ?? 0);
  if (sourceBalance < amount || from === to) return 'refused';
  const targetBalance = Number((yield* tx.get(target)) ?? 0);
  tx.put(source, `${sourceBalance - amount}`);
  tx.put(target, `${targetBalance + amount}`);
  return 'transferred';
}

function* sumOf(tx: RecordedTransaction, accounts: number): Steps<number> {
  const found = yield* tx.scan(accountKey(0), accountKey(accounts));
  return found.reduce((sum, [, value]) => sum + Number(value), 0);
}

function* leave(tx: RecordedTransaction, doctor: number, doctors: number): Steps<string> {
  const onCall = yield* tx.scan(doctorKey(0), doctorKey(doctors));
  const others = onCall.filter(([key, value]) => key !== doctorKey(doctor) && value === 'yes');
  if (others.length === 0) return 'stays';
  tx.put(doctorKey(doctor), 'no');
  return 'left';
}
