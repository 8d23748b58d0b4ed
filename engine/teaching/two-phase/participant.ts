// A participant: it holds accounts, and promises to commit before it knows whether it will.
//
//              prepare                        decision
//     free ──────────────> locked ──sync──> in doubt ──────────> free, and acknowledged if committed
//       └─ vote no                 vote yes    └ inquire ┘ again and again
//
// 1. A yes is a promise, so it is durable before it is given.
// 2. Before its yes it may abort alone (by voting no). After it, it can't: the coordinator may have
//    decided either way. Nor can it ask the other participants: they may know as little. So it
//    keeps its accounts locked for as long as the coordinator is away. This is why two-phase
//    commit is called *blocking* (Skeen, "Nonblocking Commit Protocols", SIGMOD 1981).
// 3. A prepare that comes again after its commit is a late copy; it isn't done twice.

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
  /** What its accounts hold at first. Their numbers are `100 * node + ...`. */
  readonly balances: readonly (readonly [AccountId, number])[];
  /** After so long in doubt it asks, and then as often. */
  readonly inquireTicks: number;
}

/** A participant, to look at. */
export interface ParticipantView extends RunningProgram {
  readonly ledger: Ledger;
  /** Transactions that it has promised to commit, and wasn't told about. */
  readonly inDoubt: readonly number[];
}

/** The program of a participant. */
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
  /** When to ask about each transaction that is in doubt. */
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
    if (input.type === 'message') this.#hear(input.from, input.bytes);
    this.#log.advance();
    this.#inquire();
    return this.#outbox.take([...this.#inquireAtTicks.values()]);
  }

  /** Goes on from what the disk has kept. */
  #begin(): boolean {
    if (!this.#log.ready) return false;
    this.#isReady = true;
    const { balances, locked, prepared } = this.ledger;
    const inDoubt = [...prepared.keys()];
    for (const transaction of inDoubt) this.#inquireAtTicks.set(transaction, this.#nowTicks);
    const state = { balances: [...balances], locked, inDoubt };
    this.#environment.trace?.({ type: 'two-phase.recover', ...state });
    return true;
  }

  #hear(from: NodeId, bytes: Uint8Array): void {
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
      // Another participant may have voted no meanwhile, and then it is aborted already.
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
      const state = { commit: commit === 1, balances: [...balances], locked };
      this.#environment.trace?.({ type: 'two-phase.apply', transaction, ...state });
    }
    if (commit === 1) this.#acknowledge(coordinator, transaction);
  }

  /** The coordinator may forget the commit only when it is durable here. */
  #acknowledge(coordinator: NodeId, transaction: number): void {
    assert(this.ledger.hasCommitted(transaction), 'a commit needs the yes of this participant');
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
