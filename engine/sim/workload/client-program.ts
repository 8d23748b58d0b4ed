// A client of the distributed database as a node of a simulation: it runs the transactions that it
// is asked for, several at once, and tells how each try of them ended.

import { type AdminCall, administer } from '../../distributed/client/admin.ts';
import {
  DatabaseClient,
  type DatabaseClientOptions,
} from '../../distributed/client/database-client.ts';
import type { Location } from '../../distributed/client/locations.ts';
import { rethrow, runSteps } from '../../distributed/client/steps.ts';
import { type TransactResult, transact } from '../../distributed/client/transact.ts';
import type { SteppedTransaction } from '../../distributed/client/transaction.ts';
import { DATABASE_CODEC, isDatabaseMessage } from '../../distributed/codec.ts';
import type { DatabaseMessage } from '../../distributed/messages.ts';
import type { NodeMetrics } from '../../distributed/metrics.ts';
import type { NodeEffects, NodeEnvironment, NodeInput, RunningProgram } from '../../env/program.ts';
import type { Message } from '../../raft/message.ts';
import { Outbox } from '../../wire/outbox.ts';
import { type BackupCall, backUp } from './backup-client.ts';
import { Guest, type GuestCall } from './external-calls.ts';
import { type ProgramCall, runProgram } from './programs.ts';
import { ToldTransaction } from './recorded-transaction.ts';
import { type WatchCall, watchKey } from './watch-client.ts';

type ClientCall = ProgramCall | AdminCall | GuestCall | WatchCall | BackupCall;

/** A client, to look at. */
export interface ClientView extends RunningProgram {
  /** What it remembers of the map. */
  readonly locations: readonly Location[];
  readonly metrics: NodeMetrics;
}

/** The program of a client. */
export function databaseClient(
  options: DatabaseClientOptions,
): (environment: NodeEnvironment) => ClientView {
  return (environment) => new ClientProgram(options, environment);
}

class ClientProgram implements ClientView {
  readonly #environment: NodeEnvironment;
  readonly #outbox: Outbox<Message | DatabaseMessage>;
  readonly #client: DatabaseClient;
  readonly #guest: Guest;
  /** Counts tries; each boot begins somewhere else. */
  #tries: number;

  constructor(options: DatabaseClientOptions, environment: NodeEnvironment) {
    this.#environment = environment;
    this.#tries = environment.random.below(1 << 30) * 1000;
    this.#outbox = new Outbox(environment.id, DATABASE_CODEC);
    this.#client = new DatabaseClient(options, environment.random.fork('client'), this.#outbox);
    this.#guest = new Guest(this.#client, environment.id);
  }

  get locations(): readonly Location[] {
    return this.#client.locations.all;
  }

  get metrics(): NodeMetrics {
    return { client: this.#client.metrics };
  }

  step(nowTicks: number, input: NodeInput): NodeEffects {
    this.#client.nowTicks = nowTicks;
    if (input.type === 'command') this.#command(input.command as ClientCall);
    else if (input.type === 'unreachable') this.#client.unreachable(nowTicks, input.node);
    else if (input.type === 'message') {
      const message = DATABASE_CODEC.decode(input.bytes, input.from, this.#environment.id);
      if (message !== undefined && isDatabaseMessage(message))
        this.#client.hear(nowTicks, input.from, message);
    }
    this.#client.work(nowTicks);
    return this.#outbox.take(this.#client.calls.wakeAtTicks);
  }

  #command(call: ClientCall): void {
    const { trace } = this.#environment;
    if ('run' in call) {
      this.#run(call);
      return;
    }
    if ('watch' in call) {
      runSteps(watchKey(this.#client, ++this.#tries, call, trace), () => {}, rethrow);
      return;
    }
    if ('backup' in call) {
      runSteps(backUp(this.#client, ++this.#tries, call, trace), () => {}, rethrow);
      return;
    }
    if ('ask' in call) {
      const { id } = call;
      const tell = (answer: unknown) => trace?.({ type: 'database.answer', id, answer });
      this.#guest.do(call, tell);
      return;
    }
    runSteps(
      administer(this.#client, call),
      (result) => {
        const outcome = typeof result === 'string' ? result : 'no effect';
        trace?.({ type: 'database.change', change: call.admin, outcome });
      },
      rethrow,
    );
  }

  #run(call: ProgramCall): void {
    const { trace, id: node } = this.#environment;
    let current: { readonly id: number; readonly told: ToldTransaction } | undefined;
    const end = (
      outcome: 'committed' | 'conflict' | 'unknown' | 'failed',
      version: number,
      value: string,
    ) => {
      if (current === undefined) return;
      const { id, told } = current;
      trace?.({
        type: 'transaction.end',
        id,
        call: call.run,
        outcome,
        version,
        value,
        steps: told.steps,
      });
    };
    const body = (tx: SteppedTransaction) => {
      end('conflict', 0, '');
      const id = ++this.#tries;
      const told = new ToldTransaction(tx, `${node}.${id}`);
      current = { id, told };
      trace?.({ type: 'transaction.begin', id, call: call.run });
      tx.onBegun = (version) => trace?.({ type: 'transaction.version', id, version });
      return runProgram(told, call);
    };
    const done = (result: TransactResult<string>) => {
      if (result.outcome === 'committed') end('committed', result.version, result.value);
      else end(result.outcome, 0, result.outcome === 'failed' ? result.reason : '');
    };
    runSteps(transact(this.#client, body), done, rethrow);
  }
}
