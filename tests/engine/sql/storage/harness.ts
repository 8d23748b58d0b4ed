// A store with SQL connections, for the tests of changes and storage.

import { isFerrisError } from '../../../../engine/base/errors.ts';
import { MemoryFiles } from '../../../../engine/env/files-memory.ts';
import { Store } from '../../../../engine/lsm/store.ts';
import { createContext } from '../../../../engine/sql/context.ts';
import { appendWrites } from '../../../../engine/sql/drivers/common.ts';
import { type ConnectionOptions, SqlConnection } from '../../../../engine/sql/drivers/store.ts';
import type { SeparateRequest, SqlRequest, Steps } from '../../../../engine/sql/requests.ts';
import { checkIndexes } from '../../../../engine/sql/storage/check-indexes.ts';
import { Committer } from '../../../../engine/txn/committer.ts';
import { StoreTransaction } from '../../../../engine/txn/store-transaction.ts';

export class TestDatabase {
  readonly store = Store.open({ files: new MemoryFiles() });
  readonly committer = new Committer(this.store);
  readonly sql = this.connect();

  constructor(script = '') {
    this.sql.exec(script);
  }

  connect(options: ConnectionOptions = {}): SqlConnection {
    return new SqlConnection(this.store, this.committer, options);
  }

  /** Returns the first column of a query's result. */
  column(query: string): unknown[] {
    return this.sql.run(query).rows.map(([value]) => value);
  }

  /** Runs `steps` in one transaction. `separately` answers their requests for other ones. */
  transact<T>(steps: Steps<T>, separately?: (request: SeparateRequest) => unknown): T {
    const tx = new StoreTransaction(this.store, this.committer);
    try {
      let step = steps.next();
      while (!step.done) {
        const request = step.value;
        let response: unknown;
        if (request.kind === 'get') response = tx.getMany(request.keys);
        else if (request.kind === 'write') appendWrites(tx.writes, request.writes);
        else if (request.kind === 'separately') response = separately?.(request);
        else if (request.kind === 'scan') {
          const { start, end, reverse, limit } = request;
          response = [...tx.scan({ gte: start, lt: end, reverse, limit })];
        }
        step = steps.next(response);
      }
      if (tx.commit() !== undefined) throw new Error('unexpected conflict');
      return step.value;
    } finally {
      tx.abandon();
    }
  }

  indexProblems(): string[] {
    return this.transact(checkIndexes(createContext())).map(({ message }) => message);
  }

  entries(): [Uint8Array, Uint8Array][] {
    const tx = new StoreTransaction(this.store, this.committer);
    const entries = [...tx.scan()];
    tx.abandon();
    return entries.map(([key, value]) => [key, value]);
  }

  put(key: Uint8Array, value: Uint8Array): void {
    const tx = new StoreTransaction(this.store, this.committer);
    appendWrites(tx.writes, [{ kind: 'put', source: { kind: 'schema', table: '' }, key, value }]);
    tx.commit();
  }
}

/** Returns the code of the error that `action` throws, or undefined if it succeeds. */
export function errorCode(action: () => unknown): string | undefined {
  try {
    action();
    return undefined;
  } catch (error) {
    if (isFerrisError(error)) return error.code;
    throw error;
  }
}

/** Returns the text of `count` rows for VALUES. */
export function values(count: number, row: (i: number) => string): string {
  return Array.from({ length: count }, (_, i) => `(${row(i)})`).join(', ');
}

/** Runs `text`, and returns the requests that it made. */
export function requestsOf(db: TestDatabase, text: string): SqlRequest[] {
  const requests: SqlRequest[] = [];
  db.connect({ onRequest: (request) => requests.push(request) }).run(text);
  return requests;
}
