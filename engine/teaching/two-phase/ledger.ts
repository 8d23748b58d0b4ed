// The accounts of one participant: what its records say, one after the other.
//
//    prepare 7: 30 from 101 to 201     101 is locked
//    outcome 7: commit                 101 has 30 less, and is free
//
// 1. State changes by records alone, so what a crash leaves of them is what the participant
//    comes back with, locks and all.
// 2. An account is locked from the prepare to the outcome. Another transfer that touches it
//    meanwhile is refused, and doesn't wait: so there are no deadlocks.

import { assert } from '../../base/assert.ts';
import type { NodeId } from '../../env/program.ts';
import type { RefusalReason } from '../../trace/events-two-phase.ts';
import type { TwoPhaseRecord } from './record.ts';

/** Its hundreds are the number of the participant that holds it: account 201 is on node 2. */
export type AccountId = number;

export interface Transfer {
  readonly from: AccountId;
  readonly to: AccountId;
  readonly amount: number;
}

/** A transfer that waits for the decision of its coordinator. */
interface Prepared extends Transfer {
  readonly coordinator: NodeId;
}

function holderOf(account: AccountId): NodeId {
  return Math.floor(account / 100);
}

/** Who takes part in a transfer: two participants, or one that holds both accounts. */
export function holdersOf({ from, to }: Transfer): NodeId[] {
  return [...new Set([holderOf(from), holderOf(to)])];
}

export class Ledger {
  readonly balances: Map<AccountId, number>;
  /** Transactions whose outcome isn't known here yet. */
  readonly prepared = new Map<number, Prepared>();
  readonly #holder: NodeId;
  readonly #committed = new Set<number>();

  constructor(holder: NodeId, balances: Iterable<readonly [AccountId, number]>) {
    this.#holder = holder;
    this.balances = new Map(balances);
  }

  hasCommitted(transaction: number): boolean {
    return this.#committed.has(transaction);
  }

  /** The accounts that wait for an outcome. */
  get locked(): AccountId[] {
    return [...this.prepared.values()].flatMap((transfer) => this.#accountsOf(transfer));
  }

  /** Why this participant can't commit to the transfer; undefined: it can. */
  refusalOf(transfer: Transfer): RefusalReason | undefined {
    const { locked } = this;
    const accounts = this.#accountsOf(transfer);
    if (!accounts.every((account) => this.balances.has(account))) return 'no such account';
    if (accounts.some((account) => locked.includes(account))) return 'account is locked';
    const balance = this.balances.get(transfer.from) ?? Number.POSITIVE_INFINITY;
    return balance < transfer.amount ? 'not enough money' : undefined;
  }

  apply(record: TwoPhaseRecord): void {
    if (record.type === 'prepare') this.prepared.set(record.transaction, record);
    if (record.type !== 'outcome') return;
    const { transaction, commit } = record;
    const transfer = this.prepared.get(transaction);
    assert(transfer !== undefined, 'an outcome follows its prepare');
    this.prepared.delete(transaction);
    if (commit === 0) return;
    this.#committed.add(transaction);
    this.#add(transfer.from, -transfer.amount);
    this.#add(transfer.to, transfer.amount);
  }

  /** Those of the two that are held here. */
  #accountsOf({ from, to }: Transfer): AccountId[] {
    return [from, to].filter((account) => holderOf(account) === this.#holder);
  }

  #add(account: AccountId, amount: number): void {
    const balance = this.balances.get(account);
    if (balance !== undefined) this.balances.set(account, balance + amount);
  }
}
