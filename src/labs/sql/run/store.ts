// One store in the worker's memory, which holds the reader's own database.
//
// 1. Nothing is written to the browser's storage, so tabs share nothing and leave nothing behind.
// 2. A statement is stopped by abandoning its transaction. It is never stopped between its writes
//    and their commit, so it takes effect completely or not at all.
// 3. Only the first rows of a result are kept.

import { SqlConflict } from '../../../../engine/sql/drivers/common.ts';
import { SqlConnection } from '../../../../engine/sql/drivers/store.ts';
import { SqlError } from '../../../../engine/sql/errors.ts';
import type { Entry, SqlRequest, StoredValues } from '../../../../engine/sql/requests.ts';
import type { Statement } from '../../../../engine/sql/syntax/ast.ts';
import { parse } from '../../../../engine/sql/syntax/parse.ts';
import { quoteName } from '../../../../engine/sql/transfer/quote.ts';
import type { Row } from '../../../../engine/sql/values/value.ts';
import { Committer, FerrisError, Random, Store } from '../../../kit/engine.ts';
import type { Connection } from '../actions.ts';
import { STOPPED } from '../events.ts';
import { SEED } from '../sample.ts';
import {
  type Backend,
  type Call,
  finish,
  type Watched,
  type WatchOptions,
  type Work,
} from './backend.ts';
import { EventLog } from './event-log.ts';
import { type Result, ROWS_LISTED } from './outcome.ts';
import { PagedFiles, PagePool } from './paged-files.ts';
import { type ReadRequest, ReadTally } from './read-tally.ts';
import { SampledKeys } from './sampled-keys.ts';

/** The files are in memory already, so the cache saves only the decoding of a block. */
const BLOCK_CACHE_BYTES = 4 << 20;
/** Half of the default, because the data is in the tab's memory too. */
const LIMITS = { memoryBytesMax: 128 << 20 };

/** The progress of the statement that is running. */
interface Running {
  readonly tally: ReadTally | undefined;
  readonly rows: Row[];
  rowCount: number;
  isStoppable: boolean;
  hasAddedIndex: boolean;
}

export class LabStore implements Backend {
  timeMs = 0;
  readonly log: EventLog;
  readonly #store: Store;
  readonly #committer: Committer;
  readonly #keys: SampledKeys;
  readonly #random = new Random(SEED);
  readonly #connections = new Map<string, SqlConnection>();
  #running = newRunning();
  /** Consecutive batches of a load usually have the same text. */
  #parsed: Statement | undefined;

  constructor(pool = new PagePool()) {
    const files = new PagedFiles(pool);
    this.#store = Store.open({ files, sync: 'none', blockCacheBytes: BLOCK_CACHE_BYTES });
    this.#committer = new Committer(this.#store);
    this.#keys = new SampledKeys(this.#store);
    this.log = new EventLog(this.#keys);
  }

  start(): void {
    this.log.emit({ type: 'lab.ready', isOnStore: true });
  }

  call(connection: string, call: Call): Result {
    return finish(this.#run(connection, call));
  }

  *watch(connection: Connection, text: string, { onRead }: WatchOptions): Work<Watched> {
    const tally = new ReadTally(this.#keys);
    const result = yield* this.#run(connection, { text }, tally, onRead);
    for (const read of tally.take()) this.log.emit({ type: 'lab.read', read });
    const { keysRead, indexesRead, keysByTable } = tally;
    return { result, keysRead, indexesRead, keysByTable };
  }

  *#run(
    name: string,
    call: Call,
    tally?: ReadTally,
    onRead?: WatchOptions['onRead'],
  ): Work<Result> {
    const connection = this.#connect(name);
    const running = newRunning(tally);
    this.#running = running;
    const failed = (error: Result['error']): Result => {
      const { inTransaction } = connection;
      return { columns: [], rows: [], changes: 0, plan: undefined, inTransaction, error };
    };
    try {
      if (this.#parsed?.text !== call.text) this.#parsed = parse(call.text);
      const statement = this.#parsed;
      const steps = connection.start(statement, call.parameters);
      for (;;) {
        const step = steps.next();
        if (step.done) {
          const { columns, changes, plan } = step.value;
          const { rows, rowCount } = running;
          const { inTransaction } = connection;
          return { columns, rows, rowCount, changes, plan, inTransaction, error: undefined };
        }
        onRead?.(tally?.keysRead ?? 0);
        if (running.isStoppable && (yield)) break;
      }
      steps.return(undefined as never);
      // An index build commits in batches, which have to be undone.
      if (running.hasAddedIndex && statement.kind === 'create-index')
        connection.run(`DROP INDEX IF EXISTS ${quoteName(statement.name.text)}`);
      const message = 'the statement had no effect';
      return failed({ code: STOPPED, message, position: undefined, key: undefined });
    } catch (error) {
      if (!(error instanceof FerrisError)) throw error;
      const position = error instanceof SqlError ? error.position : undefined;
      const key = error instanceof SqlConflict ? error.key : undefined;
      return failed({ code: error.code, message: error.message, position, key });
    } finally {
      this.#keys.refresh([...this.#connections.values()].some((each) => each.inTransaction));
    }
  }

  #connect(name: string): SqlConnection {
    let connection = this.#connections.get(name);
    if (connection === undefined) {
      connection = new SqlConnection(this.#store, this.#committer, {
        limits: LIMITS,
        env: { now: () => this.timeMs, random: () => this.#random.below(2 ** 32) },
        isInterruptible: true,
        measuresQueries: true,
        onRequest: (request, response) => this.#onRequest(request, response),
        onRows: (rows) => this.#onRows(rows),
      });
      this.#connections.set(name, connection);
    }
    return connection;
  }

  #onRequest(request: SqlRequest, response: unknown): void {
    const running = this.#running;
    if (request.kind === 'write') {
      this.#keys.noteWrites(request.writes);
      running.isStoppable = false;
    } else if (request.kind === 'separately') {
      running.hasAddedIndex ||= request.purpose === 'add index' && !running.isStoppable;
      running.isStoppable = request.purpose !== 'publish index';
    } else if (request.kind !== 'rows') running.tally?.add(request, foundKeys(request, response));
  }

  #onRows(rows: readonly Row[]): void {
    const running = this.#running;
    running.rowCount += rows.length;
    const room = running.tally ? ROWS_LISTED - running.rows.length : rows.length;
    running.rows.push(...rows.slice(0, room));
  }
}

function newRunning(tally?: ReadTally): Running {
  return { tally, rows: [], rowCount: 0, isStoppable: true, hasAddedIndex: false };
}

function foundKeys(request: ReadRequest, response: unknown): Uint8Array[] {
  return request.kind === 'get'
    ? request.keys.filter((_, place) => (response as StoredValues)[place] !== undefined)
    : (response as Entry[]).map(([key]) => key);
}
