// A participant in two-phase commit, which holds accounts and votes on transfers.
//
//              prepare                        decision
//     free ──────────────> locked ──sync──> in doubt ──────────> free; acknowledge a commit
//       └─ vote no                 vote yes    └ inquire ┘ periodically
//
// 1. A yes vote is a promise to commit, so it is made durable before it is sent.
// 2. A participant can abort unilaterally only by voting no. After a yes vote, the coordinator may
//    have decided either way, and the other participants may be in doubt too. The accounts
//    therefore stay locked for as long as the coordinator is unavailable, which is why two-phase
//    commit is called blocking (Skeen, "Nonblocking Commit Protocols", SIGMOD 1981).
// 3. A duplicate prepare that arrives after its commit is ignored.

import { assert } from '../../base/assert.ts';
import type {
  NodeEffects,
  NodeEnvironment,
  NodeId,
  NodeInput,
  RunningProgram,
} from '../../env/program.ts';
import type { RefusalReason } from '../../trace/events-two-phase.ts';
import { type AccountId, Ledger, type Transfer } from './ledger.ts';
import { decodeTwoPhase } from './message.ts';
import { Outbox } from './outbox.ts';
import { RecordLog } from './record-log.ts';

export interface ParticipantOptions {
  /** The initial balances. Account numbers start at 100 times the node ID. */
  readonly balances: readonly (readonly [AccountId, number])[];
  /** The interval at which a participant in doubt asks the coordinator for the decision. */
  readonly inquireTicks: number;
}

/** A read-only view of a running participant. */
export interface ParticipantView extends RunningProgram {
  readonly ledger: Ledger;
  /** The transactions that it has voted yes on, and whose decision it has not received. */
  readonly inDoubt: readonly number[];
}

/** Returns the program for a participant. */
export function participant(
  options: ParticipantOptions,
): (environment: NodeEnvironment) => ParticipantView {
  return (environment) => new Participant(options, environment);
}

class Participant implements ParticipantView {
  readonly ledger: Ledger;
  readonly #options: ParticipantOptions;
  readonly #environment: NodeEnvironment;
  readonly #outbox: Outbox;
  readonly #log: RecordLog;
  /** The time of the next inquiry for each transaction in doubt. */
  readonly #inquireAtTicks = new Map<number, number>();
  #isReady = false;
  #nowTicks = 0;

  constructor(options: ParticipantOptions, environment: NodeEnvironment) {
    this.#options = options;
    this.#environment = environment;
    this.#outbox = new Outbox(environment.id);
    this.ledger = new Ledger(environment.id, options.balances);
    this.#log = new RecordLog(environment.files, (record) => this.ledger.apply(record));
  }

  get inDoubt(): readonly number[] {
    return [...this.#inquireAtTicks.keys()];
  }

  step(nowTicks: number, input: NodeInput): NodeEffects {
    this.#nowTicks = nowTicks;
    if (!this.#isReady && !this.#begin()) return this.#outbox.take([]);
    if (input.type === 'message') this.#onMessage(input.from, input.bytes);
    this.#log.advance();
    this.#inquire();
    return this.#outbox.take([...this.#inquireAtTicks.values()]);
  }

  /** Resumes from the recovered state. Returns false until that state is durable. */
  #begin(): boolean {
    if (!this.#log.ready) return false;
    this.#isReady = true;
    const { balances, locked, prepared } = this.ledger;
    const inDoubt = [...prepared.keys()];
    for (const transaction of inDoubt) this.#inquireAtTicks.set(transaction, this.#nowTicks);
    this.#environment.trace?.({
      type: 'two-phase.recover',
      balances: [...balances],
      locked,
      inDoubt,
    });
    return true;
  }

  #onMessage(from: NodeId, bytes: Uint8Array): void {
    const message = decodeTwoPhase(bytes, from, this.#environment.id);
    if (message?.type === 'prepare') this.#prepare(from, message.transaction, message);
    if (message?.type === 'decision') this.#decided(from, message.transaction, message.commit);
  }

  #prepare(coordinator: NodeId, transaction: number, { from, to, amount }: Transfer): void {
    const { ledger } = this;
    if (ledger.prepared.has(transaction) || ledger.hasCommitted(transaction)) return;
    const refusal = ledger.refusalOf({ from, to, amount });
    if (refusal !== undefined) {
      this.#vote(coordinator, transaction, refusal);
      return;
    }
    const record = { type: 'prepare', transaction, coordinator, from, to, amount } as const;
    this.#log.append(record);
    ledger.apply(record);
    const { locked } = ledger;
    this.#environment.trace?.({ type: 'two-phase.prepare', transaction, locked });
    this.#log.whenDurable(() => {
      // The transaction may already have been aborted, because another participant voted no.
      if (ledger.prepared.has(transaction)) this.#vote(coordinator, transaction);
    });
  }

  #vote(coordinator: NodeId, transaction: number, refusal?: RefusalReason): void {
    const isYes = refusal === undefined;
    this.#environment.trace?.({ type: 'two-phase.vote', transaction, refusal });
    this.#outbox.send(coordinator, { type: 'vote', transaction, yes: isYes ? 1 : 0 });
    if (!isYes) return;
    this.#inquireAtTicks.set(transaction, this.#nowTicks + this.#options.inquireTicks);
  }

  #decided(coordinator: NodeId, transaction: number, commit: number): void {
    const { ledger } = this;
    if (ledger.prepared.has(transaction)) {
      const record = { type: 'outcome', transaction, commit } as const;
      this.#log.append(record);
      ledger.apply(record);
      this.#inquireAtTicks.delete(transaction);
      const { balances, locked } = ledger;
      this.#environment.trace?.({
        type: 'two-phase.apply',
        transaction,
        commit: commit === 1,
        balances: [...balances],
        locked,
      });
    }
    if (commit === 1) this.#acknowledge(coordinator, transaction);
  }

  /** Acknowledges a commit once it is durable, because the coordinator may then forget it. */
  #acknowledge(coordinator: NodeId, transaction: number): void {
    assert(this.ledger.hasCommitted(transaction), 'a commit decision must follow a yes vote');
    this.#log.whenDurable(() => {
      this.#outbox.send(coordinator, { type: 'acknowledge', transaction });
    });
  }

  #inquire(): void {
    for (const [transaction, atTicks] of this.#inquireAtTicks) {
      const prepared = this.ledger.prepared.get(transaction);
      if (prepared === undefined || this.#nowTicks < atTicks) continue;
      this.#environment.trace?.({ type: 'two-phase.inquire', transaction });
      this.#outbox.send(prepared.coordinator, { type: 'inquire', transaction });
      this.#inquireAtTicks.set(transaction, this.#nowTicks + this.#options.inquireTicks);
    }
  }
}
