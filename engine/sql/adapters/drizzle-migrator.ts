// Applies the migrations that drizzle-kit generates, and records them as Drizzle's migrators do.
//
// 1. Each migration commits together with its record. Concurrent migrators both read the records,
//    so one of them conflicts, retries, and finds that the migration has been applied.
// 2. drizzle-kit rebuilds a table by copying and dropping it, after `PRAGMA foreign_keys=OFF`. That
//    PRAGMA has no effect in a transaction, so the DROP would cascade to other tables. The migrator
//    therefore runs it before BEGIN, and checks the foreign keys before COMMIT.
// 3. A migration is pending if it has no record. After a merge, it can be older than an applied one.
//    It then runs only if the journal lists it after that one, and is otherwise an error,
//    because rebuilding a table out of order would drop the columns that were added since. For the
//    same reason, an older migration is rolled back if a table that it rebuilds loses a column.

import { warnOnce } from '../../api/arguments.ts';
import { FerrisError } from '../../base/errors.ts';
import { retryConflicts } from '../api/retry.ts';
import type { SqlConnection, SqlConnectOptions, SqlDatabase, SqlStatements } from '../api/types.ts';
import { driverOf } from '../database.ts';
import { isControl } from '../drivers/common.ts';
import { invalid, SqlError } from '../errors.ts';
import type { Statement } from '../syntax/ast.ts';
import { parseScript } from '../syntax/parse.ts';
import { quoteName } from '../transfer/quote.ts';
import {
  invalidMigration,
  type Migration,
  type MigrationBundle,
  type MigrationFolder,
  readMigrations,
  usageError,
} from './drizzle-journal.ts';

/** A row of the migrations table. */
interface MigrationRecord {
  readonly when: number;
  readonly hash: string;
  /** The entry of the journal that the row belongs to, if there is one. */
  migration?: Migration;
}

/** Rebuilding a table writes all of its rows in one statement. */
const EMBEDDED_BYTES_MAX = 256 << 20;
const EMBEDDED_OPTIONS: SqlConnectOptions = {
  limits: { writeBytesMax: EMBEDDED_BYTES_MAX },
  transaction: { ageMsMax: Number.POSITIVE_INFINITY, bytesMax: 2 * EMBEDDED_BYTES_MAX },
};

/**
 * Applies the pending migrations in the journal's order, each in its own transaction. Several tabs
 * or processes can call it at the same time.
 * @throws the error of the migration that failed, which is rolled back; FERRIS_NOT_FOUND for a
 *   missing file; FERRIS_INVALID_ARGUMENT for a migration that cannot run, such as one out of order
 */
export async function migrate(
  orm: { readonly $client: SqlDatabase },
  source: MigrationFolder | MigrationBundle,
): Promise<void> {
  const sql = orm?.$client;
  if (sql === undefined) throw usageError();
  const table = quoteName(source?.migrationsTable ?? '__drizzle_migrations');
  const migrations = await readMigrations(source);
  const columns = 'id INTEGER PRIMARY KEY, hash text NOT NULL, created_at numeric';
  await sql.query(`CREATE TABLE IF NOT EXISTS ${table} (${columns})`);
  const records = await readRecords(sql, table, migrations);
  for (const migration of choosePending(migrations, records, table)) {
    // One attempt can take longer than the default time limit for retries.
    const limits = { triesMax: 20, retryMsMax: Number.POSITIVE_INFINITY };
    await retryConflicts(() => apply(sql, table, migration, migrations), limits);
  }
}

/** The ways in which a record can belong to a migration, from the most certain to the least. */
const MATCHES: readonly ((record: MigrationRecord, migration: Migration) => boolean)[] = [
  (record, { when, hashes }) => record.when === when && hashes.includes(record.hash),
  // The file was edited.
  (record, { when }) => record.when === when,
  // A time in the future was corrected. A newer migration can repeat the text of a deleted one.
  (record, { when, hashes }) =>
    record.when > when && record.hash !== '' && hashes.includes(record.hash),
];

/** Reads the records, and assigns at most one to each migration. */
async function readRecords(
  sql: SqlStatements,
  table: string,
  migrations: readonly Migration[],
): Promise<MigrationRecord[]> {
  const { rows } = await sql.query<[unknown, string]>(`SELECT created_at, hash FROM ${table}`);
  const records = rows.map(([when, hash]): MigrationRecord => ({ when: Number(when), hash }));
  const unmatched = new Set(migrations);
  for (const matches of MATCHES)
    for (const migration of unmatched) {
      const record = records.find((row) => !row.migration && matches(row, migration));
      if (record === undefined) continue;
      record.migration = migration;
      unmatched.delete(migration);
    }
  return records;
}

/** Returns the migrations to apply. @throws FERRIS_INVALID_ARGUMENT if one of them cannot run */
function choosePending(
  migrations: readonly Migration[],
  records: readonly MigrationRecord[],
  table: string,
): Migration[] {
  return migrations.filter((migration, index) => {
    const { tag, when, hashes, problem } = migration;
    const own = records.find((record) => record.migration === migration);
    if (own !== undefined) {
      if (own.hash && hashes[0] && !hashes.includes(own.hash))
        warnOnce(
          `migration ${tag} has changed since it was applied, and will not run again; restore the file, and put the change in a new migration`,
        );
      return false;
    }
    const isOvertaken = records.some(
      (record) =>
        record.when >= when && (!record.migration || migrations.indexOf(record.migration) > index),
    );
    if (isOvertaken)
      throw invalidMigration(
        `migration ${tag} cannot be applied, because this database already has a later one; remove it and generate it again as the last migration, or if the database has its changes, run INSERT INTO ${table} (hash, created_at) VALUES ('', ${when})`,
      );
    if (problem !== undefined) throw invalidMigration(`migration ${tag} ${problem}`);
    return true;
  });
}

async function apply(
  sql: SqlDatabase,
  table: string,
  migration: Migration,
  migrations: readonly Migration[],
): Promise<void> {
  const { tag, when, script, hashes } = migration;
  const connection = sql.connect(driverOf(sql).hasFixedLimits ? {} : EMBEDDED_OPTIONS);
  try {
    const statements = parseScript(script, driverOf(connection).context.limits.memoryBytesMax);
    checkStaysInTransaction(statements);
    const isUnchecked = await applyForeignKeysPragma(connection, statements);
    await connection`BEGIN`;
    const records = await readRecords(connection, table, migrations);
    if (records.some((record) => record.migration === migration)) return;
    const isLate = records.some((record) => record.when > when);
    const columns = await columnsOfDroppedTables(connection, isLate ? statements : []);
    await connection.exec(script);
    const lost = await findLostColumn(connection, columns);
    if (lost !== undefined)
      throw invalidMigration(
        `an older migration would drop the column ${lost}, which a newer one may have added; remove it and generate it again as the last migration`,
      );
    if (isUnchecked) await checkForeignKeys(connection);
    await connection.query(
      `INSERT INTO ${table} (id, hash, created_at) SELECT coalesce(max(id), 0) + 1, ?, ? FROM ${table}`,
      [hashes[0] as string, when],
    );
    await connection`COMMIT`;
  } catch (error) {
    if (error instanceof FerrisError) error.message += ` (in migration ${tag})`;
    throw error;
  } finally {
    await connection.close();
  }
}

async function columnsOfDroppedTables(
  sql: SqlStatements,
  statements: readonly Statement[],
): Promise<Map<string, string[]>> {
  const columns = new Map<string, string[]>();
  for (const statement of statements)
    if (statement.kind === 'drop-table')
      columns.set(statement.name.key, await columnsOf(sql, statement.name.key));
  return columns;
}

/** Returns a column of `before` that is missing from a table that still exists. */
async function findLostColumn(
  sql: SqlStatements,
  before: ReadonlyMap<string, readonly string[]>,
): Promise<string | undefined> {
  for (const [table, columns] of before) {
    const kept = await columnsOf(sql, table);
    const lost = columns.find((column) => !kept.includes(column));
    if (kept.length > 0 && lost !== undefined) return `${table}.${lost}`;
  }
  return undefined;
}

async function columnsOf(sql: SqlStatements, table: string): Promise<string[]> {
  const rows = await sql`SELECT lower(name) AS name FROM pragma_table_xinfo(${table})`;
  return rows.map(({ name }) => name as string);
}

/** Outside the transaction, the record could commit without the migration's changes. */
function checkStaysInTransaction(statements: readonly Statement[]): void {
  const first = statements.find(isControl);
  const discardsWork = first?.kind === 'rollback' && first !== statements[0];
  const end = discardsWork ? first : statements.findLast(isControl);
  if (end === undefined || end.kind === 'begin') return;
  throw invalid(
    `a migration already runs in a transaction; remove ${end.kind.toUpperCase()} and any BEGIN`,
    end.span,
  );
}

/** Turns foreign keys off if any statement of the script does, and reports whether it did. */
async function applyForeignKeysPragma(
  connection: SqlConnection,
  statements: readonly Statement[],
): Promise<boolean> {
  const { session } = driverOf(connection).context;
  for (const statement of statements) {
    const isSetting = statement.kind === 'pragma' && statement.name.key === 'foreign_keys';
    if (isSetting && session.foreignKeys) await connection.query(statement.text);
  }
  return !session.foreignKeys;
}

async function checkForeignKeys(connection: SqlConnection): Promise<void> {
  const [violation] = await connection`PRAGMA foreign_key_check`;
  if (violation === undefined) return;
  const message = `a row of ${violation.table} would refer to a missing row of ${violation.parent}; update or delete it first`;
  throw new SqlError('FERRIS_SQL_CONSTRAINT', message);
}
