// The simulator's driver: SQL connections on a client of a simulated cluster.
//
//     const world = sqlWorld({ seed: 7, trace });
//     world.act({ do: 'command', node: FIRST_CLIENT, command: { run: 'sql', text: 'SELECT 1' } });
//     world.run(100 * TICKS_PER_MS);           // emits the events of trace/events-sql.ts
//
// 1. A connection runs its calls in order. Different connections run concurrently.
// 2. A statement outside BEGIN and COMMIT is retried after a conflict, as `db.transact` would do.
// 3. A transaction that BEGIN started spans calls and is not retried: COMMIT reports the conflict.
//    Like any transaction on a cluster, it may expire five simulated seconds after its first read.
// 4. A client that crashes loses its connections and their transactions.

import { FerrisError } from '../../base/errors.ts';
import { Xoshiro } from '../../base/xoshiro.ts';
import { rethrow, runSteps, type Steps, waitFor } from '../../distributed/client/steps.ts';
import { TICKS_PER_MS } from '../../env/program.ts';
import { databaseWorld } from '../../sim/database/database-world.ts';
import type { LayerHost, SqlLayer } from '../../sim/workload/client-program.ts';
import type { SqlCall } from '../../sim/workload/programs.ts';
import type { World } from '../../sim/world.ts';
import type { SqlEvent } from '../../trace/events-sql.ts';
import { DEFAULT_RETRY_LIMITS, Retries } from '../../txn/retries.ts';
import { checkText } from '../api/statement-cache.ts';
import { bindParameters } from '../api/values.ts';
import {
  autocommitContext,
  createContext,
  type SqlContext,
  type SqlEnv,
  transactionContext,
} from '../context.ts';
import { backoffMs, checkControl, isControl, SqlConflict } from '../drivers/common.ts';
import { isSavepoint, outsideTransaction } from '../drivers/savepoints.ts';
import { SqlError } from '../errors.ts';
import type { SqlLimits } from '../limits.ts';
import { checkDeferredKeys } from '../modify/deferred-keys.ts';
import type { PlanNode } from '../plan/explain/plan-node.ts';
import type { Steps as ExecutorSteps, Outcome, SeparateRequest } from '../requests.ts';
import { executeStatement, type StatementResult } from '../statement.ts';
import type { Statement, TransactionControl } from '../syntax/ast.ts';
import { parse, parseScript } from '../syntax/parse.ts';
import type { Row, SqlValue } from '../values/value.ts';
import { type Shortcut, SimulatedTransaction } from './transaction.ts';

/** The options of the SQL layer on every client of a simulation. */
export interface SimulatedSqlOptions {
  /** The prefix of every key. Default: the tuple `('sql')`. */
  readonly prefix?: Uint8Array | undefined;
  readonly limits?: Partial<SqlLimits> | undefined;
  /** Default: the client's virtual clock, which starts in 1970, and its seeded randomness. */
  readonly env?: SqlEnv | undefined;
  /** A statement that returns more rows fails with FERRIS_TOO_LARGE. Default: no limit. */
  readonly rowsMax?: number | undefined;
  /** Adds the plan of EXPLAIN ANALYZE to the result of every SELECT, which is then not cached. */
  readonly measuresQueries?: boolean | undefined;
  /** A deliberate bug, for showing that it corrupts indexes. */
  readonly shortcut?: Shortcut | undefined;
}

/** The `sql.result` event, with the type of its plan. */
export type SqlResultEvent = Extract<SqlEvent, { type: 'sql.result' }> & {
  readonly plan: PlanNode | undefined;
};

/** The time for which a cluster keeps a read version by default. */
const AGE_MS_MAX = 5000;

type Result = StatementResult & { readonly rows: Row[] };

/** Like `databaseWorld`, but the clients also accept `{ run: 'sql' }`. */
export function sqlWorld(
  setup: Parameters<typeof databaseWorld>[0],
  options: SimulatedSqlOptions = {},
): World {
  return databaseWorld({ ...setup, sql: sqlLayer(options) });
}

/** Returns the `sql` option of `databaseWorld` and `Deployment`. */
export function sqlLayer(options: SimulatedSqlOptions = {}): SqlLayer {
  return (host) => {
    const connections = new Map<string, SimulatedConnection>();
    return (call) => {
      const { connection: name = '' } = call;
      const connection = connections.get(name) ?? new SimulatedConnection(host, name, options);
      connections.set(name, connection);
      connection.enqueue(call);
    };
  };
}

class SimulatedConnection {
  readonly #host: LayerHost;
  readonly #name: string;
  readonly #context: SqlContext;
  readonly #shortcut: Shortcut | undefined;
  readonly #rowsMax: number;
  /** The call that is running, and those that wait for it. */
  readonly #calls: SqlCall[] = [];
  /** The transaction that BEGIN started. */
  #open: { readonly tx: SimulatedTransaction; readonly context: SqlContext } | undefined;
  /** The ID of the statement that is running. */
  #id = 0;

  constructor(host: LayerHost, name: string, options: SimulatedSqlOptions) {
    this.#host = host;
    this.#name = name;
    this.#context = createContext({ ...options, env: options.env ?? virtualEnv(host) });
    this.#shortcut = options.shortcut;
    this.#rowsMax = options.rowsMax ?? Number.POSITIVE_INFINITY;
  }

  enqueue(call: SqlCall): void {
    if (this.#calls.push(call) === 1) runSteps(this.#runCalls(), () => {}, rethrow);
  }

  *#runCalls(): Steps<void> {
    for (const calls = this.#calls; calls.length > 0; calls.shift())
      yield* this.#runCall(calls[0] as SqlCall);
  }

  /** Runs the statements of one call, and traces the result of each. */
  *#runCall({ text, parameters, isExact }: SqlCall): Steps<void> {
    let hasBegun = false;
    try {
      checkText(text);
      const { memoryBytesMax } = this.#context.limits;
      const statements =
        parameters === undefined
          ? parseScript(text, memoryBytesMax)
          : [parse(text, memoryBytesMax)];
      for (const statement of statements) {
        this.#traceBegin(statement.text);
        hasBegun = true;
        const values = isExact ? (parameters ?? []) : bindParameters(statement, parameters);
        this.#traceResult(yield* this.#run(statement, values));
      }
    } catch (error) {
      if (!(error instanceof FerrisError)) throw error;
      if (!hasBegun) this.#traceBegin(text);
      this.#traceResult(noResult(), error);
    }
  }

  *#run(statement: Statement, parameters: readonly SqlValue[]): Steps<Result> {
    if (isControl(statement)) {
      yield* this.#control(statement);
      return noResult();
    }
    const open = this.#open;
    if (isSavepoint(statement)) {
      if (open === undefined) throw outsideTransaction(statement);
      open.tx.runSavepoint(statement);
      return noResult();
    }
    if (open === undefined) return yield* this.#autocommit(statement, parameters);
    const rows: Row[] = [];
    const steps = executeStatement(statement, parameters, open.context);
    return { ...(yield* this.#drive(steps, open.tx, rows)), rows };
  }

  *#control(statement: TransactionControl): Steps<void> {
    checkControl(statement, this.#open !== undefined);
    if (this.#open === undefined) {
      const tx = this.#newTransaction('sql');
      const context = transactionContext(this.#context, () => tx.hasWrites, AGE_MS_MAX);
      this.#open = { tx, context };
      return;
    }
    const { tx, context } = this.#open;
    if (statement.kind === 'commit') yield* this.#drive(checkDeferredKeys(context), tx, []);
    this.#open = undefined;
    context.session.defersForeignKeys = false;
    if (statement.kind === 'commit') yield* tx.commit(context);
    else tx.abandon('rolled back');
  }

  *#autocommit(statement: Statement, parameters: readonly SqlValue[]): Steps<Result> {
    const { client } = this.#host;
    const nowMs = () => client.nowTicks / TICKS_PER_MS;
    const retries = new Retries(DEFAULT_RETRY_LIMITS, new Xoshiro(client.random.u32()), nowMs());
    for (;;) {
      const rows: Row[] = [];
      const context = autocommitContext(this.#context);
      const steps = executeStatement(statement, parameters, context);
      try {
        const tx = this.#newTransaction('sql');
        return { ...(yield* this.#transact(steps, tx, rows, context)), rows };
      } catch (error) {
        const pauseMs = error instanceof SqlConflict ? retries.pauseMs(nowMs()) : undefined;
        if (pauseMs === undefined) throw error;
        yield* this.#sleep(pauseMs);
      }
    }
  }

  *#separately({ purpose, failures, steps }: SeparateRequest): Steps<Outcome> {
    if (failures > 0) yield* this.#sleep(backoffMs(failures, this.#host.client.random.u32()));
    try {
      return { ok: true, value: yield* this.#transact(steps, this.#newTransaction(purpose), []) };
    } catch (error) {
      if (!(error instanceof FerrisError)) throw error;
      return { ok: false, error };
    }
  }

  /** Runs `steps` in `tx`, and commits it. */
  *#transact<T>(
    steps: ExecutorSteps<T>,
    tx: SimulatedTransaction,
    rows: Row[],
    context = this.#context,
  ): Steps<T> {
    let result: T;
    try {
      result = yield* this.#drive(steps, tx, rows);
    } catch (error) {
      tx.abandon(error instanceof FerrisError ? error.code : 'error');
      throw error;
    }
    yield* tx.commit(context);
    return result;
  }

  /** Answers each request of `steps` from `tx`, and appends the output to `rows`. */
  *#drive<T>(steps: ExecutorSteps<T>, tx: SimulatedTransaction, rows: Row[]): Steps<T> {
    let step = steps.next();
    while (!step.done) {
      const request = step.value;
      let response: unknown;
      if (request.kind === 'rows') for (const row of request.rows) rows.push(row);
      else if (request.kind === 'separately') response = yield* this.#separately(request);
      else response = yield* tx.respond(this.#id, request);
      if (rows.length > this.#rowsMax) {
        const message = `the result has more than ${this.#rowsMax} rows; add a condition or LIMIT`;
        throw new FerrisError('FERRIS_TOO_LARGE', message);
      }
      step = steps.next(response);
    }
    return step.value;
  }

  #newTransaction(purpose: 'sql' | SeparateRequest['purpose']): SimulatedTransaction {
    return new SimulatedTransaction(this.#host, purpose, this.#shortcut);
  }

  *#sleep(ms: number): Steps<void> {
    const { client } = this.#host;
    if (ms > 0)
      yield* waitFor<void>((resume) =>
        client.calls.later(client.nowTicks, resume, ms * TICKS_PER_MS),
      );
  }

  #traceBegin(text: string): void {
    this.#id = this.#host.nextId();
    this.#host.trace?.({ type: 'sql.begin', id: this.#id, connection: this.#name, text });
  }

  #traceResult({ columns, rows, changes, plan }: Result, error?: FerrisError): void {
    this.#host.trace?.({
      type: 'sql.result',
      id: this.#id,
      connection: this.#name,
      columns,
      rows,
      changes,
      plan,
      error: error && {
        code: error.code,
        message: error.message,
        position: error instanceof SqlError ? error.position : undefined,
        key: error instanceof SqlConflict ? error.key : undefined,
      },
      inTransaction: this.#open !== undefined,
    });
  }
}

function virtualEnv({ client }: LayerHost): SqlEnv {
  return {
    now: () => Math.floor(client.nowTicks / TICKS_PER_MS),
    random: () => client.random.u32(),
  };
}

function noResult(): Result {
  return { columns: [], changes: 0, rows: [] };
}
