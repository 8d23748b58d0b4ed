// A client that asks the coordinator for transfers, one after the other, and again until it is told.
//
//     { from: 101, to: 201, amount: 30 }          as plain JSON
//
// 1. Each attempt of a request has the same number, so that it is paid once. Numbers grow over
//    restarts too: each run has its own million.
// 2. When it gives up, it doesn't know: the transfer may be committed, or may be yet.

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
  /** A request that has had no answer for so long is sent again. */
  readonly retryTicks: number;
  /** And after so long it is given up. */
  readonly giveUpTicks: number;
}

/** So many requests belong to one run. */
const RUN_REQUESTS = 1_000_000;

interface Current {
  readonly request: number;
  readonly transfer: Transfer;
  /** The run of the coordinator that it was sent to first. */
  readonly run: number;
  readonly giveUpAtTicks: number;
  sendAtTicks: number;
}

/** The program of such a client. */
export function payer(options: PayerOptions): (environment: NodeEnvironment) => RunningProgram {
  return (environment) => new Payer(options, environment);
}

class Payer implements RunningProgram {
  readonly #options: PayerOptions;
  readonly #environment: NodeEnvironment;
  readonly #outbox: Outbox;
  /** It stays empty: a client needs nothing of it but the number of its run. */
  readonly #log: RecordLog;
  readonly #queue: Transfer[] = [];
  #requests = 0;
  #current: Current | undefined;
  /** Which run of the coordinator it has heard of last. */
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
    if (input.type === 'message') this.#hear(input.from, input.bytes);
    if (this.#current !== undefined && nowTicks >= this.#current.giveUpAtTicks)
      this.#answer(this.#current.request, 'unknown');
    this.#current ??= this.#next(nowTicks);
    const current = this.#current;
    if (current === undefined) return this.#outbox.take([]);
    if (nowTicks >= current.sendAtTicks) this.#send(nowTicks, current);
    return this.#outbox.take([current.sendAtTicks, current.giveUpAtTicks]);
  }

  #next(nowTicks: number): Current | undefined {
    const transfer = this.#queue.shift();
    if (transfer === undefined) return undefined;
    const request = this.#log.run * RUN_REQUESTS + ++this.#requests;
    this.#environment.trace?.({ type: 'two-phase.ask', request, ...transfer });
    const giveUpAtTicks = nowTicks + this.#options.giveUpTicks;
    return { request, transfer, run: this.#run, giveUpAtTicks, sendAtTicks: nowTicks };
  }

  #send(nowTicks: number, current: Current): void {
    const { run, request, transfer } = current;
    this.#outbox.send(this.#options.coordinator, { type: 'request', run, request, ...transfer });
    current.sendAtTicks = nowTicks + this.#options.retryTicks;
  }

  #hear(from: NodeId, bytes: Uint8Array): void {
    const message = decodeTwoPhase(bytes, from, this.#environment.id);
    if (message?.type !== 'reply') return;
    this.#run = Math.max(this.#run, message.run);
    if (message.request !== this.#current?.request) return;
    this.#answer(message.request, message.committed === 1 ? 'committed' : 'aborted');
  }

  #answer(request: number, outcome: 'committed' | 'aborted' | 'unknown'): void {
    this.#current = undefined;
    this.#environment.trace?.({ type: 'two-phase.answer', request, outcome });
  }
}

/** @throws FERRIS_INVALID_ARGUMENT when `value` is no transfer */
function parseTransfer(value: unknown): Transfer {
  const { from, to, amount } = (value ?? {}) as Readonly<Record<string, unknown>>;
  if (isAccount(from) && isAccount(to) && from !== to && isAmount(amount))
    return { from, to, amount };
  const message =
    'a transfer is { from, to, amount }: two accounts, which differ, and a whole number above 0';
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

function isAccount(value: unknown): value is number {
  return isAmount(value) && value >= 100 && value < 100 * 100;
}

function isAmount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) > 0;
}
