// A bank with ten accounts and transfers between them.

import { type Database, isFerrisError } from '../../engine/index.ts';

const ACCOUNTS = 10;
const AMOUNT = 100;
const ATTEMPTS_MAX = 10;

const keyOf = (account: number) => `account/${account}`;

export function openAccounts(db: Database<'utf8'>): Promise<void> {
  return db.transact((tx) => {
    for (let i = 0; i < ACCOUNTS; i++) tx.put(keyOf(i), `${AMOUNT}`);
  });
}

/**
 * Moves money, or returns false if the balance is too low. `transact` retries conflicts for ten
 * seconds and limits each attempt to five, and a failover under contention can exceed either limit.
 * Neither error writes anything, so the transfer is safe to run again.
 */
export async function move(
  db: Database<'utf8'>,
  from: number,
  to: number,
  amount: number,
): Promise<boolean> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await transfer(db, from, to, amount);
    } catch (error) {
      const isAborted =
        isFerrisError(error, 'FERRIS_CONFLICT') || isFerrisError(error, 'FERRIS_TOO_OLD');
      if (!isAborted || attempt === ATTEMPTS_MAX) throw error;
    }
  }
}

function transfer(
  db: Database<'utf8'>,
  from: number,
  to: number,
  amount: number,
): Promise<boolean> {
  return db.transact(async (tx) => {
    const has = Number(await tx.get(keyOf(from)));
    if (has < amount) return false;
    tx.put(keyOf(from), `${has - amount}`);
    tx.put(keyOf(to), `${Number(await tx.get(keyOf(to))) + amount}`);
    return true;
  });
}

export async function sum(db: Database<'utf8'>): Promise<number> {
  const accounts = await db.scan({ prefix: 'account/' }).all();
  return accounts.reduce((total, [, amount]) => total + Number(amount), 0);
}
