// A client of the distributed database as a node of a simulation. It wraps the production
// `ClientProgram`, and takes JSON commands of two kinds:
//
// 1. Requests from outside the simulation (external-calls.ts), which it translates and passes on.
// 2. Workloads, which it runs itself, any number at a time: named transactions, watches, backups
//    and administrative changes. It traces how each attempt ends.
//
// A command can also be a function, which `startOnClient` uses to run any code on the client.

import { type AdminCall, administer } from '../../distributed/client/admin.ts';
import { ClientProgram } from '../../distributed/client/client-program.ts';
import type {
  DatabaseClient,
  DatabaseClientOptions,
} from '../../distributed/client/database-client.ts';
import type { Location } from '../../distributed/client/locations.ts';
import { rethrow, runSteps, type Steps } from '../../distributed/client/steps.ts';
import { type TransactResult, transact } from '../../distributed/client/transact.ts';
import type { SteppedTransaction } from '../../distributed/client/transaction.ts';
import type { NodeMetrics } from '../../distributed/metrics.ts';
import type {
  NodeEffects,
  NodeEnvironment,
  NodeId,
  NodeInput,
  RunningProgram,
} from '../../env/program.ts';
import type { WorldTrace } from '../../trace/events.ts';
import type { World } from '../world.ts';
import { type BackupCall, backUp } from './backup-client.ts';
import { type ExternalCall, toClientCommand } from './external-calls.ts';
import { type ProgramCall, runProgram, type SqlCall } from './programs.ts';
import { RecordedTransaction } from './recorded-transaction.ts';
import { type WatchCall, watchKey } from './watch-client.ts';

type Job = (client: DatabaseClient) => void;
type WorkloadCall = ProgramCall | AdminCall | WatchCall | BackupCall | Job;

/** The state of a simulated client that figures can inspect. */
export interface ClientView extends RunningProgram {
  /** The client's cache of the range map. */
  readonly locations: readonly Location[];
  readonly metrics: NodeMetrics;
}

/** An attempt of a transaction, which is traced from its start to its end. */
export interface TracedAttempt {
  readonly id: number;
  end(
    outcome: 'committed' | 'conflict' | 'unknown' | 'failed',
    version: number,
    value: string,
    steps?: readonly object[],
  ): void;
}

/** The parts of a simulated client on which a layer runs. */
export interface LayerHost {
  readonly client: DatabaseClient;
  readonly trace: WorldTrace | undefined;
  nextId(): number;
  traceAttempt(tx: SteppedTransaction, call: string): TracedAttempt;
}

/** Starts the SQL layer on a client. It is injected, so that other simulations do not load it. */
export type SqlLayer = (host: LayerHost) => (call: SqlCall) => void;

/** Returns the program of a simulated client. */
export function databaseClient(
  options: DatabaseClientOptions,
  sql?: SqlLayer,
): (environment: NodeEnvironment) => ClientView {
  return (environment) => new SimulatedClient(options, environment, sql);
}

/** Starts a coroutine on a simulated client. It proceeds as the world runs. */
export function startOnClient<T>(
  world: World,
  node: NodeId,
  steps: (client: DatabaseClient) => Steps<T>,
  done: (result: T) => void,
): void {
  const command: Job = (client) => runSteps(steps(client), done, rethrow);
  world.act({ do: 'command', node, command });
}

class SimulatedClient implements ClientView {
  readonly #environment: NodeEnvironment;
  readonly #program: ClientProgram;
  readonly #client: DatabaseClient;
  readonly #runSql: ((call: SqlCall) => void) | undefined;
  /** The ID of the latest attempt, watch or backup. Each boot starts at a random value. */
  #lastId: number;

  constructor(options: DatabaseClientOptions, environment: NodeEnvironment, sql?: SqlLayer) {
    this.#environment = environment;
    this.#lastId = environment.random.below(1 << 30) * 1000;
    this.#program = new ClientProgram(options, environment);
    this.#client = this.#program.client;
    this.#runSql = sql?.({
      client: this.#client,
      trace: environment.trace,
      nextId: () => ++this.#lastId,
      traceAttempt: (tx, call) => this.#traceAttempt(tx, call),
    });
  }

  get locations(): readonly Location[] {
    return this.#client.locations.all;
  }

  get metrics(): NodeMetrics {
    return { client: this.#client.metrics };
  }

  step(nowTicks: number, input: NodeInput): NodeEffects {
    if (input.type !== 'command') return this.#program.step(nowTicks, input);
    const call = input.command as ExternalCall | WorkloadCall;
    if ('ask' in call) {
      const command = toClientCommand(call, this.#environment.trace);
      if (command !== undefined) return this.#program.step(nowTicks, { type: 'command', command });
    } else {
      this.#client.nowTicks = nowTicks;
      this.#startWorkload(call);
    }
    // Any step sends the requests that the workload has queued.
    return this.#program.step(nowTicks, { type: 'wake' });
  }

  #startWorkload(call: WorkloadCall): void {
    const { trace } = this.#environment;
    if (typeof call === 'function') {
      call(this.#client);
      return;
    }
    if ('run' in call) {
      if (call.run === 'sql' && this.#runSql !== undefined) this.#runSql(call);
      else this.#run(call);
      return;
    }
    if ('watch' in call) {
      runSteps(watchKey(this.#client, ++this.#lastId, call, trace), () => {}, rethrow);
      return;
    }
    if ('backup' in call) {
      runSteps(backUp(this.#client, ++this.#lastId, call, trace), () => {}, rethrow);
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
    let attempt: TracedAttempt | undefined;
    let steps: readonly object[] = [];
    const body = (tx: SteppedTransaction) => {
      attempt?.end('conflict', 0, '', steps);
      attempt = this.#traceAttempt(tx, call.run);
      const recorded = new RecordedTransaction(tx, `${this.#environment.id}.${attempt.id}`);
      steps = recorded.steps;
      return runProgram(recorded, call);
    };
    const done = (result: TransactResult<string>) => {
      if (result.outcome === 'committed')
        attempt?.end('committed', result.version, result.value, steps);
      else attempt?.end(result.outcome, 0, result.outcome === 'failed' ? result.reason : '', steps);
    };
    runSteps(transact(this.#client, body), done, rethrow);
  }

  #traceAttempt(tx: SteppedTransaction, call: string): TracedAttempt {
    const { trace } = this.#environment;
    const id = ++this.#lastId;
    trace?.({ type: 'transaction.begin', id, call });
    tx.onBegun = (version) => trace?.({ type: 'transaction.version', id, version });
    return {
      id,
      end: (outcome, version, value, steps = []) =>
        trace?.({ type: 'transaction.end', id, call, outcome, version, value, steps }),
    };
  }
}
