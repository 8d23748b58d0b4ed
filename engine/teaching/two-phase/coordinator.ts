// The coordinator: it asks all participants for their votes, and decides.
//
//     request ── prepare ──> votes ── all yes ── decision written ──sync──> committed: tell everybody
//                              └──── a no, or none in time ──> aborted: tell everybody
//
// 1. A transaction is committed at one moment and in one place: when the decision is durable on
//    this disk. Whatever is said about a commit, to a participant or to the client, is said later.
// 2. Of an abort nothing is written. What this log doesn't know is aborted (presumed abort), so a
//    coordinator that comes back has an answer for every participant that is in doubt.
// 3. A commit is repeated until all participants have acknowledged it.
// 4. The number of a transaction holds those of the coordinator and of its run: there may be others,
//    and a vote from before a crash must not count for a transaction after it.
// 5. A request that was sent to an earlier run, and left no decision, is aborted for good: a late
//    copy of it must not pay again. So a client says which run it takes this one for.

import type {
  NodeEffects,
  NodeEnvironment,
  NodeId,
  NodeInput,
  RunningProgram,
} from '../../env/program.ts';
import type { DecisionReason } from '../../trace/events-two-phase.ts';
import { holdersOf, type Transfer } from './ledger.ts';
import { decodeTwoPhase, type TwoPhaseMessage } from './message.ts';
import { Outbox } from './outbox.ts';
import type { TwoPhaseRecord } from './record.ts';
import { RecordLog } from './record-log.ts';

export interface CoordinatorOptions {
  /** A vote that isn't here after so long counts as a no. */
  readonly voteTicks: number;
  /** Pause before a commit is repeated to those who haven't acknowledged it. */
  readonly repeatTicks: number;
}

/** So many transactions belong to one run, and so many runs to one coordinator. */
const RUN_TRANSACTIONS = 1_000_000;
const RUNS = 1000;

type Request = Extract<TwoPhaseMessage, { type: 'request' }>;
type Decision = Extract<TwoPhaseRecord, { type: 'decision' }>;

/** A transaction that isn't decided, or whose decision isn't durable. */
interface Open {
  readonly client: NodeId;
  readonly request: number;
  readonly transfer: Transfer;
  /** Whose votes are missing. */
  readonly missing: Set<NodeId>;
  /** Infinity when the votes are complete. */
  abortAtTicks: number;
}

/** A committed transaction that isn't acknowledged by all. */
interface Committed {
  readonly missing: Set<NodeId>;
  repeatAtTicks: number;
}

/** The newest request of a client; `committed` is undefined while it is open. */
interface Newest {
  readonly request: number;
  committed: boolean | undefined;
}

/** The program of the coordinator. */
export function coordinator(
  options: CoordinatorOptions,
): (environment: NodeEnvironment) => RunningProgram {
  return (environment) => new Coordinator(options, environment);
}

class Coordinator implements RunningProgram {
  readonly #options: CoordinatorOptions;
  readonly #environment: NodeEnvironment;
  readonly #outbox: Outbox;
  readonly #log: RecordLog;
  readonly #open = new Map<number, Open>();
  readonly #committed = new Map<number, Committed>();
  readonly #newest = new Map<NodeId, Newest>();
  #isReady = false;
  #transactions = 0;
  #nowTicks = 0;

  constructor(options: CoordinatorOptions, environment: NodeEnvironment) {
    this.#options = options;
    this.#environment = environment;
    this.#outbox = new Outbox(environment.id);
    this.#log = new RecordLog(environment.files, (record) => this.#recover(record));
  }

  step(nowTicks: number, input: NodeInput): NodeEffects {
    this.#nowTicks = nowTicks;
    if (!this.#isReady && !this.#begin()) return this.#outbox.take([]);
    if (input.type === 'message') this.#hear(input.from, input.bytes);
    this.#log.advance();
    for (const [transaction, { abortAtTicks }] of this.#open)
      if (nowTicks >= abortAtTicks) this.#abort(transaction, 'a vote is missing');
    for (const [transaction, committed] of this.#committed)
      if (nowTicks >= committed.repeatAtTicks) this.#tell(transaction, committed);
    const wakes = [...this.#open.values()].map(({ abortAtTicks }) => abortAtTicks);
    for (const { repeatAtTicks } of this.#committed.values()) wakes.push(repeatAtTicks);
    return this.#outbox.take(wakes);
  }

  // Starting.

  #recover(record: TwoPhaseRecord): void {
    if (record.type === 'decision') this.#remember(record);
    if (record.type === 'end') this.#committed.delete(record.transaction);
  }

  #begin(): boolean {
    if (!this.#log.ready) return false;
    this.#isReady = true;
    const { run } = this.#log;
    const committed = [...this.#committed.keys()];
    this.#environment.trace?.({ type: 'two-phase.coordinate', run, committed });
    return true;
  }

  /** What is committed, its client and its participants may ask for. */
  #remember(decision: Decision): void {
    const { transaction, client, request } = decision;
    const missing = new Set(holdersOf(decision));
    this.#committed.set(transaction, { missing, repeatAtTicks: this.#nowTicks });
    const newest = this.#newest.get(client);
    if (newest === undefined || newest.request <= request)
      this.#newest.set(client, { request, committed: true });
  }

  // Messages.

  #hear(from: NodeId, bytes: Uint8Array): void {
    const message = decodeTwoPhase(bytes, from, this.#environment.id);
    if (message?.type === 'request') this.#request(from, message);
    if (message?.type === 'vote') this.#vote(from, message.transaction, message.yes === 1);
    if (message?.type === 'inquire') this.#answer(from, message.transaction);
    if (message?.type === 'acknowledge') this.#acknowledged(from, message.transaction);
  }

  #request(client: NodeId, message: Request): void {
    const { request, run } = message;
    const newest = this.#newest.get(client);
    if (newest !== undefined && request < newest.request) return;
    if (newest?.request === request) {
      if (newest.committed !== undefined) this.#reply(client, request, newest.committed);
    } else if (run === this.#log.run) this.#prepare(client, message);
    else this.#reply(client, request, false);
  }

  #prepare(client: NodeId, { request, from, to, amount }: Request): void {
    const runs = this.#environment.id * RUNS + this.#log.run;
    const transaction = runs * RUN_TRANSACTIONS + ++this.#transactions;
    const transfer = { from, to, amount };
    const participants = holdersOf(transfer);
    const abortAtTicks = this.#nowTicks + this.#options.voteTicks;
    const missing = new Set(participants);
    this.#newest.set(client, { request, committed: undefined });
    this.#open.set(transaction, { client, request, transfer, missing, abortAtTicks });
    const asked = { client, request, participants, ...transfer };
    this.#environment.trace?.({ type: 'two-phase.begin', transaction, ...asked });
    for (const to of participants)
      this.#outbox.send(to, { type: 'prepare', transaction, ...transfer });
  }

  #vote(from: NodeId, transaction: number, isYes: boolean): void {
    const open = this.#open.get(transaction);
    if (open === undefined) {
      if (isYes) this.#answer(from, transaction);
      return;
    }
    // What is decided stays decided, and a late copy of a vote decides nothing.
    if (open.missing.size === 0) return;
    if (isYes) open.missing.delete(from);
    if (!isYes) this.#abort(transaction, 'a participant has voted no');
    else if (open.missing.size === 0) this.#commit(transaction, open);
  }

  /** A participant is in doubt. While nothing is decided it gets no answer. */
  #answer(from: NodeId, transaction: number): void {
    if (this.#open.has(transaction)) return;
    const commit = this.#committed.has(transaction) ? 1 : 0;
    this.#outbox.send(from, { type: 'decision', transaction, commit });
  }

  #acknowledged(from: NodeId, transaction: number): void {
    const committed = this.#committed.get(transaction);
    if (!committed?.missing.delete(from) || committed.missing.size > 0) return;
    this.#committed.delete(transaction);
    this.#log.append({ type: 'end', transaction });
    this.#environment.trace?.({ type: 'two-phase.end', transaction });
  }

  // Decisions.

  #commit(transaction: number, open: Open): void {
    const { client, request, transfer } = open;
    open.abortAtTicks = Number.POSITIVE_INFINITY;
    this.#decide(transaction, true, 'all have voted yes');
    const decision = { type: 'decision', transaction, client, request, ...transfer } as const;
    this.#log.append(decision);
    this.#log.whenDurable(() => {
      this.#open.delete(transaction);
      this.#remember(decision);
      this.#environment.trace?.({ type: 'two-phase.commit', transaction });
      this.#reply(client, request, true);
    });
  }

  #abort(transaction: number, reason: DecisionReason): void {
    const { client, request, transfer } = this.#open.get(transaction) as Open;
    this.#open.delete(transaction);
    this.#decide(transaction, false, reason);
    for (const to of holdersOf(transfer))
      this.#outbox.send(to, { type: 'decision', transaction, commit: 0 });
    const newest = this.#newest.get(client);
    if (newest?.request === request) newest.committed = false;
    this.#reply(client, request, false);
  }

  #decide(transaction: number, commit: boolean, reason: DecisionReason): void {
    this.#environment.trace?.({ type: 'two-phase.decide', transaction, commit, reason });
  }

  #tell(transaction: number, committed: Committed): void {
    committed.repeatAtTicks = this.#nowTicks + this.#options.repeatTicks;
    for (const to of committed.missing)
      this.#outbox.send(to, { type: 'decision', transaction, commit: 1 });
  }

  #reply(client: NodeId, request: number, isCommitted: boolean): void {
    const { run } = this.#log;
    this.#outbox.send(client, { type: 'reply', run, request, committed: isCommitted ? 1 : 0 });
  }
}
