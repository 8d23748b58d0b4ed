// A client of two-phase commit, which requests transfers one at a time and retries each of them.
//
//     { from: 101, to: 201, amount: 30 }          as plain JSON
//
// 1. Every attempt of a request has the same number, so the transfer executes at most once. Numbers
//    increase across restarts too: each run has its own range of one million.
// 2. If the client times out, the outcome is unknown: the transfer may have committed, or may still
//    do so.

import { FerrisError } from '../../base/errors.ts';
import type {
  NodeEffects,
  NodeEnvironment,
  NodeId,
  NodeInput,
  RunningProgram,
} from '../../env/program.ts';
import type { Transfer } from './ledger.ts';
import { decodeTwoPhase } from './message.ts';
import { Outbox } from './outbox.ts';
import { RecordLog } from './record-log.ts';

export interface PayerOptions {
  readonly coordinator: NodeId;
  /** The interval at which a request without a response is resent. */
  readonly retryTicks: number;
  /** The timeout for a request, including its retries. */
  readonly giveUpTicks: number;
}

/** The request numbers reserved for each run. */
const RUN_REQUESTS = 1_000_000;

interface PendingRequest {
  readonly request: number;
  readonly transfer: Transfer;
  /** The coordinator run that the request was first sent to. */
  readonly run: number;
  readonly giveUpAtTicks: number;
  sendAtTicks: number;
}

/** Returns the program for a client. */
export function payer(options: PayerOptions): (environment: NodeEnvironment) => RunningProgram {
  return (environment) => new Payer(options, environment);
}

class Payer implements RunningProgram {
  readonly #options: PayerOptions;
  readonly #environment: NodeEnvironment;
  readonly #outbox: Outbox;
  /** Always empty. The client uses it only for its run number. */
  readonly #log: RecordLog;
  readonly #queue: Transfer[] = [];
  #requests = 0;
  #current: PendingRequest | undefined;
  /** The latest coordinator run that this client knows of. */
  #run = 1;

  constructor(options: PayerOptions, environment: NodeEnvironment) {
    this.#options = options;
    this.#environment = environment;
    this.#outbox = new Outbox(environment.id);
    this.#log = new RecordLog(environment.files, () => {});
  }

  step(nowTicks: number, input: NodeInput): NodeEffects {
    if (input.type === 'command') this.#queue.push(parseTransfer(input.command));
    if (!this.#log.ready) return this.#outbox.take([]);
    if (input.type === 'message') this.#onMessage(input.from, input.bytes);
    if (this.#current !== undefined && nowTicks >= this.#current.giveUpAtTicks)
      this.#complete(this.#current.request, 'unknown');
    this.#current ??= this.#next(nowTicks);
    const current = this.#current;
    if (current === undefined) return this.#outbox.take([]);
    if (nowTicks >= current.sendAtTicks) this.#send(nowTicks, current);
    return this.#outbox.take([current.sendAtTicks, current.giveUpAtTicks]);
  }

  #next(nowTicks: number): PendingRequest | undefined {
    const transfer = this.#queue.shift();
    if (transfer === undefined) return undefined;
    const request = this.#log.run * RUN_REQUESTS + ++this.#requests;
    this.#environment.trace?.({ type: 'two-phase.ask', request, ...transfer });
    const giveUpAtTicks = nowTicks + this.#options.giveUpTicks;
    return { request, transfer, run: this.#run, giveUpAtTicks, sendAtTicks: nowTicks };
  }

  #send(nowTicks: number, current: PendingRequest): void {
    const { run, request, transfer } = current;
    this.#outbox.send(this.#options.coordinator, { type: 'request', run, request, ...transfer });
    current.sendAtTicks = nowTicks + this.#options.retryTicks;
  }

  #onMessage(from: NodeId, bytes: Uint8Array): void {
    const message = decodeTwoPhase(bytes, from, this.#environment.id);
    if (message?.type !== 'reply') return;
    this.#run = Math.max(this.#run, message.run);
    if (message.request !== this.#current?.request) return;
    this.#complete(message.request, message.committed === 1 ? 'committed' : 'aborted');
  }

  #complete(request: number, outcome: 'committed' | 'aborted' | 'unknown'): void {
    this.#current = undefined;
    this.#environment.trace?.({ type: 'two-phase.answer', request, outcome });
  }
}

/** @throws FERRIS_INVALID_ARGUMENT if `value` is not a valid transfer */
function parseTransfer(value: unknown): Transfer {
  const { from, to, amount } = (value ?? {}) as Readonly<Record<string, unknown>>;
  if (isAccount(from) && isAccount(to) && from !== to && isAmount(amount))
    return { from, to, amount };
  const message =
    'a transfer must be { from, to, amount }, with two different accounts and a positive integer amount';
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

function isAccount(value: unknown): value is number {
  return isAmount(value) && value >= 100 && value < 100 * 100;
}

function isAmount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) > 0;
}
