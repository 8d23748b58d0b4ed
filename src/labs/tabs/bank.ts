// The bank workload of the tabs lab: eight accounts whose total never changes.

import type { Database, Transaction } from '../../kit/engine.ts';

export interface Bank {
  /** The balances at one version. */
  readonly accounts: readonly number[];
  /** The total number of transfers so far. */
  readonly transfers: number;
  /** Whether transfers are enabled. It is stored in the database, so all tabs share it. */
  readonly isMoving: boolean;
}

const ACCOUNTS = 8;
const AMOUNT = 100;
const AMOUNT_MOVED_MAX = 30;
export const ALL_MONEY = ACCOUNTS * AMOUNT;

const ACCOUNT = 'account/';
const TRANSFERS = 'transfers';
const MOVING = 'moving';

/** Creates the accounts unless they already exist. */
export function openAccounts(db: Database<'utf8'>): Promise<void> {
  return db.transact(async (tx) => {
    if (await tx.has(ACCOUNT + 1)) return;
    for (let i = 1; i <= ACCOUNTS; i++) tx.put(ACCOUNT + i, `${AMOUNT}`);
  });
}

export async function readBank(db: Database<'utf8'>): Promise<Bank> {
  const now = await db.snapshot();
  try {
    const [accounts, transfers, isMoving] = await Promise.all([
      now.scan({ prefix: ACCOUNT }).all(),
      now.getNumber(TRANSFERS),
      now.has(MOVING),
    ]);
    return {
      accounts: accounts.map(([, amount]) => Number(amount)),
      transfers: Number(transfers ?? 0n),
      isMoving,
    };
  } finally {
    await now.release();
  }
}

export async function setMoving(db: Database<'utf8'>, isMoving: boolean): Promise<void> {
  if (isMoving) await db.put(MOVING, 'yes');
  else await db.delete(MOVING);
}

/** Transfers a random amount between two accounts, if the source has any money. */
export function transfer(db: Database<'utf8'>): Promise<void> {
  const from = below(ACCOUNTS);
  const to = (from + 1 + below(ACCOUNTS - 1)) % ACCOUNTS;
  const wanted = 1 + below(AMOUNT_MOVED_MAX);
  return db.transact(async (tx) => {
    const [has, had] = await Promise.all([amountOf(tx, from), amountOf(tx, to)]);
    const amount = Math.min(wanted, has);
    tx.put(keyOf(from), `${has - amount}`);
    tx.put(keyOf(to), `${had + amount}`);
    tx.add(TRANSFERS);
  });
}

const below = (limit: number) => Math.floor(Math.random() * limit);
const keyOf = (account: number) => ACCOUNT + (account + 1);

async function amountOf(tx: Transaction<'utf8'>, account: number): Promise<number> {
  return Number(await tx.get(keyOf(account)));
}
