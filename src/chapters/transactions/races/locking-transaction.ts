// A model of a PostgreSQL transaction at READ COMMITTED. FerrisDB's SQL executor runs each statement
// on the latest committed data, and the teaching lock manager adds the waits that FerrisDB lacks.
//
// 1. A statement locks every key that it writes. The entry of a unique index is such a key, so the
//    second insert of a value waits for the first.
// 2. SELECT ... FOR NO KEY UPDATE locks the rows that match, and therefore nothing if none does.
// 3. A statement that must wait has no effect, and runs again when it gets the lock. PostgreSQL
//    rechecks only the locked row, which is equivalent unless the statement also reads other rows.
// 4. After an error, the transaction can only roll back.
//
// The model is exact only for simple statements, such as those of exercises/statement-forms.ts.

import { toResultObject } from '../../../../engine/sql/api/values.ts';
import { createContext } from '../../../../engine/sql/context.ts';
import { appendWrites } from '../../../../engine/sql/drivers/common.ts';
import type { SqlWrite } from '../../../../engine/sql/requests.ts';
import { executeStatement } from '../../../../engine/sql/statement.ts';
import { parse } from '../../../../engine/sql/syntax/parse.ts';
import { Committer, LockManager, type Store, StoreTransaction } from '../../../kit/engine.ts';

export interface QueryResult {
  readonly rows: readonly Readonly<Record<string, unknown>>[];
  /** The number of rows returned, inserted, updated or deleted. */
  readonly rowCount: number;
}

const LOCKING_CLAUSE = /\sFOR\s+(?:(?:NO\s+KEY\s+)?UPDATE|(SHARE))$/i;

export class LockingTransaction {
  readonly #id: number;
  readonly #locks: LockManager;
  readonly #tx: StoreTransaction;
  #hasFailed = false;

  /** @param locks must be shared by the concurrent transactions, each of which has its own `id` */
  constructor(store: Store, locks = new LockManager(), id = 0) {
    this.#id = id;
    this.#locks = locks;
    this.#tx = new StoreTransaction(store, new Committer(store), 'read committed');
  }

  get hasFailed(): boolean {
    return this.#hasFailed;
  }

  get isWaiting(): boolean {
    return this.#locks.waiting.some(({ transaction }) => transaction === this.#id);
  }

  /** Runs a statement, or returns undefined if it waits. Repeat the call once the wait is over. */
  query(sql: string): QueryResult | undefined {
    try {
      const clause = LOCKING_CLAUSE.exec(sql);
      const text = sql.slice(0, clause?.index);
      const { result, writes } = this.#execute(text);
      // The keys of the matching rows are those that a DELETE would write.
      const locked = clause ? this.#execute(asDelete(text)).writes : writes;
      if (!this.#lock(locked, clause?.[1] ? 'shared' : 'exclusive')) return undefined;
      appendWrites(this.#tx.writes, writes);
      return result;
    } catch (error) {
      this.#hasFailed = true;
      throw error;
    }
  }

  /** Ends the transaction and releases its locks. */
  end(command: 'COMMIT' | 'ROLLBACK'): void {
    if (command === 'COMMIT' && !this.#hasFailed) this.#tx.commit();
    this.#locks.release(this.#id);
  }

  /** Returns false at the first lock that the transaction must wait for. */
  #lock(writes: readonly SqlWrite[], mode: 'shared' | 'exclusive'): boolean {
    return writes.every((write) => {
      const row = ('key' in write ? write.key : write.start).toHex();
      return this.#locks.acquire({ transaction: this.#id, row, mode }) === 'granted';
    });
  }

  /** Runs the executor, and returns its writes instead of applying them. */
  #execute(text: string): { result: QueryResult; writes: SqlWrite[] } {
    const steps = executeStatement(parse(text), [], createContext());
    const rows: Record<string, unknown>[] = [];
    const writes: SqlWrite[] = [];
    let step = steps.next();
    while (!step.done) {
      const request = step.value;
      let response: unknown;
      if (request.kind === 'get') response = this.#tx.getMany(request.keys);
      else if (request.kind === 'scan') {
        const { start, end, reverse, limit } = request;
        response = [...this.#tx.scan({ gte: start, lt: end, reverse, limit })];
      } else if (request.kind === 'write') writes.push(...request.writes);
      else if (request.kind === 'rows')
        rows.push(...request.rows.map((row) => toResultObject(row, request.columns)));
      step = steps.next(response);
    }
    return { result: { rows, rowCount: step.value.changes || rows.length }, writes };
  }
}

/** Without RETURNING, a DELETE of every row would clear a range instead of writing each key. */
function asDelete(select: string): string {
  return select.replace(
    /^.*? FROM (.*?)(?: (?:ORDER BY|LIMIT) .*)?$/is,
    'DELETE FROM $1 RETURNING 1',
  );
}
