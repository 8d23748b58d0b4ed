// Checks that the migrations that Kysely reports as successful have committed.
//
//     BEGIN; CREATE TABLE a ...    INSERT INTO kysely_migration ...    ROLLBACK
//     the migration                its record                          the connection is released
//
// Kysely reports success once it has written the record. That write cannot be rejected, because a
// later migration may still commit the transaction. Kysely also does not tell a dialect how a run
// ended, but a run that succeeds ends with a record, and any other run must keep its own error.

import type { CompiledQuery, OperationNode, RootOperationNode } from 'kysely';
import { warnOnce } from '../../api/arguments.ts';
import type { SqlConnection } from '../api/types.ts';
import { invalid } from '../errors.ts';
import { parse } from '../syntax/parse.ts';

export class MigrationRecords {
  readonly #sql: SqlConnection;
  /** The table of records, as JSON. It is the first table that a migrator reads under its lock. */
  #table: string | undefined;
  /** The first migration whose record has not committed. */
  #uncommitted: string | undefined;
  #isRolledBack = false;
  #endsWithRecord = false;

  constructor(sql: SqlConnection) {
    this.#sql = sql;
  }

  /** Runs a statement of the migrator. @throws FERRIS_SQL_INVALID for a record after a lost one */
  async observe<T>({ sql, query, parameters }: CompiledQuery, run: () => Promise<T>): Promise<T> {
    if (query.kind === 'SelectQueryNode') this.#table ??= JSON.stringify(query.from?.froms[0]);
    const isRecord = JSON.stringify(changedTable(query)) === this.#table;
    this.#endsWithRecord = false;
    this.#isRolledBack ||= this.#uncommitted !== undefined && !this.#sql.inTransaction;
    if (isRecord && this.#isRolledBack) throw invalid(this.#message());
    const result = await run();
    this.#endsWithRecord = isRecord;
    if (this.#sql.inTransaction) {
      if (isRecord) this.#uncommitted ??= String(parameters[0]);
    } else if (this.#uncommitted && !this.#isRolledBack && parse(sql).kind === 'commit') {
      this.#uncommitted = undefined;
    }
    return result;
  }

  /** @throws FERRIS_SQL_INVALID if the run would otherwise succeed with an uncommitted record */
  async finish(): Promise<void> {
    if (this.#uncommitted === undefined) return;
    if (this.#sql.inTransaction) await this.#sql`ROLLBACK`;
    if (this.#endsWithRecord) throw invalid(this.#message());
    warnOnce(this.#message());
  }

  #message(): string {
    return `migration "${this.#uncommitted}" left a transaction open, which was rolled back, so neither it nor a later migration was recorded; add COMMIT, and migrate again`;
  }
}

function changedTable(query: RootOperationNode): OperationNode | null {
  if (query.kind === 'InsertQueryNode') return query.into ?? null;
  return query.kind === 'DeleteQueryNode' ? (query.from.froms[0] ?? null) : null;
}
