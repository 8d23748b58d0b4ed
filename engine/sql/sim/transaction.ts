// One transaction of a simulated SQL connection. It answers the executor's requests from a
// `SteppedTransaction`, traces them, and reports failures with the error codes of a real cluster.

import { FerrisError } from '../../base/errors.ts';
import type { Steps } from '../../distributed/client/steps.ts';
import {
  type Failure,
  SteppedTransaction,
  TransactionFailed,
} from '../../distributed/client/transaction.ts';
import type { LayerHost, TracedAttempt } from '../../sim/workload/client-program.ts';
import { reportConflict, type SqlContext } from '../context.ts';
import { appendWrites, SqlConflict } from '../drivers/common.ts';
import { Savepoints } from '../drivers/savepoints.ts';
import {
  type Entry,
  isTracked,
  observable,
  type SeparateRequest,
  type SqlRequest,
} from '../requests.ts';
import type { SavepointControl } from '../syntax/ast.ts';

/**
 * Tempting optimizations, each of which lets an online index build miss a concurrent write:
 *
 * - `untracked backfill`: the build's reads of the table cannot conflict.
 * - `untracked schema`: a statement's read of the table's descriptor cannot conflict.
 * - `snapshot writers`: statements run at snapshot isolation.
 */
export const SHORTCUTS = ['untracked backfill', 'untracked schema', 'snapshot writers'] as const;
export type Shortcut = (typeof SHORTCUTS)[number];

type Purpose = 'sql' | SeparateRequest['purpose'];
type Read = Extract<SqlRequest, { kind: 'get' | 'scan' }>;
type Write = Extract<SqlRequest, { kind: 'write' }>;

export class SimulatedTransaction {
  readonly #host: LayerHost;
  readonly #purpose: Purpose;
  readonly #shortcut: Shortcut | undefined;
  readonly #tx: SteppedTransaction;
  readonly #savepoints = new Savepoints();
  /** Undefined until the first request, so that a transaction that is never used leaves no trace. */
  #attempt: TracedAttempt | undefined;

  /** @param purpose the `call` of the transaction's trace events */
  constructor(host: LayerHost, purpose: Purpose, shortcut: Shortcut | undefined) {
    this.#host = host;
    this.#purpose = purpose;
    this.#shortcut = shortcut;
    const isWeak = shortcut === 'snapshot writers' && purpose === 'sql';
    this.#tx = new SteppedTransaction(host.client, isWeak ? 'snapshot' : 'serializable');
  }

  get hasWrites(): boolean {
    return this.#tx.state.writes.count > 0;
  }

  /** Answers a request of statement `id`. @throws FERRIS_TOO_OLD, FERRIS_NO_QUORUM */
  *respond(id: number, request: Read | Write): Steps<unknown> {
    const { trace } = this.#host;
    this.#attempt ??= this.#host.traceAttempt(this.#tx, this.#purpose);
    const transaction = this.#attempt.id;
    trace?.({ type: 'sql.request', id, transaction, request: observable(request) });
    if (request.kind === 'write') return appendWrites(this.#tx.writes, request.writes);
    const response = yield* this.#read(request);
    trace?.({ type: 'sql.response', id, transaction, ...summarize(request, response) });
    return response;
  }

  /** Runs SAVEPOINT, RELEASE or ROLLBACK TO. */
  runSavepoint(statement: SavepointControl): void {
    this.#savepoints.run(statement, this.#tx.state.writes);
  }

  /** @throws SqlConflict, FERRIS_UNKNOWN_OUTCOME, FERRIS_TOO_OLD, FERRIS_NO_QUORUM */
  *commit(context: SqlContext): Steps<void> {
    const attempt = this.#attempt;
    if (attempt === undefined) return;
    const decision = yield* this.#tx.commit();
    if (decision === undefined) {
      attempt.end('unknown', 0, '');
      const message = 'the cluster did not respond to the commit; check whether it took effect';
      throw new FerrisError('FERRIS_UNKNOWN_OUTCOME', message);
    }
    const { outcome, version, key } = decision;
    if (outcome === 'done') return attempt.end('committed', version, '');
    if (outcome === 'conflict') {
      attempt.end('conflict', 0, '');
      reportConflict(context, key, this.#tx.state.writes);
      throw new SqlConflict(key);
    }
    const error = errorOf(outcome === 'too old' ? outcome : 'no answer');
    this.abandon(error.code);
    throw error;
  }

  /** Ends the transaction without writing anything. */
  abandon(reason: string): void {
    this.#attempt?.end('failed', 0, reason);
  }

  *#read(request: Read): Steps<readonly unknown[]> {
    const canConflict = isTracked(request.source) && !this.#skipsConflicts(request);
    try {
      if (request.kind === 'get') return yield* this.#tx.getMany(request.keys, canConflict);
      const { start, end, limit, reverse } = request;
      return yield* this.#tx.scan({ start, end }, { limit, reverse, isTracked: canConflict });
    } catch (error) {
      throw error instanceof TransactionFailed ? errorOf(error.failure) : error;
    }
  }

  #skipsConflicts({ source }: Read): boolean {
    if (this.#purpose === 'backfill index')
      return this.#shortcut === 'untracked backfill' && source.kind === 'table';
    const isSchemaRead = this.#purpose === 'sql' && source.kind === 'schema';
    return this.#shortcut === 'untracked schema' && isSchemaRead;
  }
}

/** Returns the keys that a read found, and their size with their values. */
function summarize(request: Read, response: readonly unknown[]) {
  const values = response as readonly (Uint8Array | undefined)[];
  const entries =
    request.kind === 'scan'
      ? (response as readonly Entry[])
      : request.keys.flatMap((key, i): Entry[] => (values[i] ? [[key, values[i]]] : []));
  return {
    found: entries.map(([key]) => key),
    bytes: entries.reduce((sum, [key, value]) => sum + key.length + value.length, 0),
  };
}

function errorOf(failure: Failure): FerrisError {
  if (failure === 'no answer')
    return new FerrisError('FERRIS_NO_QUORUM', 'the cluster did not respond; retry later');
  const message = 'the cluster no longer has the version that the transaction read; retry it';
  return new FerrisError('FERRIS_TOO_OLD', message);
}
