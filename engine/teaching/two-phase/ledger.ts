// A participant's accounts and locks, derived by applying its log records in order.
//
//     prepare 7: 30 from 101 to 201     101 is locked
//     outcome 7: commit                 101 is debited 30 and unlocked
//
// 1. Only log records change the state, so replaying the log after a crash restores both the
//    balances and the locks.
// 2. An account is locked from the prepare until the outcome. A conflicting transfer is rejected
//    instead of waiting, so deadlocks are impossible.

import { assert } from '../../base/assert.ts';
import type { NodeId } from '../../env/program.ts';
import type { RefusalReason } from '../../trace/events-two-phase.ts';
import type { TwoPhaseRecord } from './record.ts';

/** An account number. Its hundreds identify the participant: account 201 is on node 2. */
export type AccountId = number;

export interface Transfer {
  readonly from: AccountId;
  readonly to: AccountId;
  readonly amount: number;
}

/** A transfer that is waiting for its coordinator's decision. */
interface Prepared extends Transfer {
  readonly coordinator: NodeId;
}

function holderOf(account: AccountId): NodeId {
  return Math.floor(account / 100);
}

/** Returns the participants of a transfer: two, or one if it holds both accounts. */
export function holdersOf({ from, to }: Transfer): NodeId[] {
  return [...new Set([holderOf(from), holderOf(to)])];
}

export class Ledger {
  readonly balances: Map<AccountId, number>;
  /** The transactions whose outcome this participant does not know yet. */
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

  /** The accounts of all prepared transactions. */
  get locked(): AccountId[] {
    return [...this.prepared.values()].flatMap((transfer) => this.#accountsOf(transfer));
  }

  /** Returns the reason to vote no on a transfer, or undefined to vote yes. */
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
    assert(transfer !== undefined, 'an outcome record must follow a prepare record');
    this.prepared.delete(transaction);
    if (commit === 0) return;
    this.#committed.add(transaction);
    this.#add(transfer.from, -transfer.amount);
    this.#add(transfer.to, transfer.amount);
  }

  /** Returns the accounts of a transfer that this participant holds. */
  #accountsOf({ from, to }: Transfer): AccountId[] {
    return [from, to].filter((account) => holderOf(account) === this.#holder);
  }

  #add(account: AccountId, amount: number): void {
    const balance = this.balances.get(account);
    if (balance !== undefined) this.balances.set(account, balance + amount);
  }
}
