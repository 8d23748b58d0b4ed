// Applies the migrations that drizzle-kit generates, and records them as Drizzle's migrators do.
//
// 1. Each migration commits together with its record. Concurrent migrators both read the records,
//    so one of them conflicts, retries, and finds that the migration has been applied.
// 2. drizzle-kit rebuilds a table by copying and dropping it, after `PRAGMA foreign_keys=OFF`. That
//    PRAGMA has no effect in a transaction, so the DROP would cascade to other tables. The migrator
//    therefore runs it before BEGIN, and checks the foreign keys before COMMIT.

import { hex } from '../../base/bytes.ts';
import { FerrisError } from '../../base/errors.ts';
import { retryConflicts } from '../api/retry.ts';
import type { SqlConnection, SqlConnectOptions, SqlDatabase } from '../api/types.ts';
import { driverOf } from '../database.ts';
import { SqlError } from '../errors.ts';
import { parseScript } from '../syntax/parse.ts';
import { quoteName } from '../transfer/quote.ts';

/** Migrations in a directory, for Node. */
export interface MigrationFolder {
  /** The output directory of drizzle-kit. */
  readonly migrationsFolder: string;
  /** The table that records applied migrations. Default: `__drizzle_migrations`. */
  readonly migrationsTable?: string | undefined;
}

/** Migrations that are bundled with the application, for browsers. */
export interface MigrationBundle {
  /** The contents of `meta/_journal.json`. */
  readonly journal: { readonly entries: readonly { idx: number; when: number; tag: string }[] };
  /** The text of each file, by its path, or by a name such as `m0000` in `migrations.js`. */
  readonly migrations: Readonly<Record<string, unknown>>;
  /** The table that records applied migrations. Default: `__drizzle_migrations`. */
  readonly migrationsTable?: string | undefined;
}

interface Migration {
  readonly tag: string;
  readonly when: number;
  readonly script: string;
}

/** Rebuilding a table writes all of its rows in one statement. */
const EMBEDDED_BYTES_MAX = 256 << 20;
const EMBEDDED_OPTIONS: SqlConnectOptions = {
  limits: { writeBytesMax: EMBEDDED_BYTES_MAX },
  transaction: { ageMsMax: Number.POSITIVE_INFINITY, bytesMax: 2 * EMBEDDED_BYTES_MAX },
};

/**
 * Applies each migration that is newer than the last applied one, in its own transaction. Several
 * tabs or processes can call it at the same time.
 * @throws the error of the migration that failed, which is rolled back; FERRIS_NOT_FOUND for a
 *   missing file; FERRIS_INVALID_ARGUMENT
 */
export async function migrate(
  orm: { readonly $client: SqlDatabase },
  source: MigrationFolder | MigrationBundle,
): Promise<void> {
  const sql = orm?.$client;
  if (sql === undefined || typeof source !== 'object' || source === null) throw usageError();
  const migrations = listMigrations('migrationsFolder' in source ? readFolder(source) : source);
  const table = quoteName(source.migrationsTable ?? '__drizzle_migrations');
  const columns = 'id INTEGER PRIMARY KEY, hash text NOT NULL, created_at numeric';
  await sql.query(`CREATE TABLE IF NOT EXISTS ${table} (${columns})`);
  for (const migration of migrations) {
    // One attempt can take longer than the default time limit for retries.
    const limits = { triesMax: 20, retryMsMax: Number.POSITIVE_INFINITY };
    await retryConflicts(() => apply(sql, table, migration), limits);
  }
}

async function apply(
  sql: SqlDatabase,
  table: string,
  { tag, when, script }: Migration,
): Promise<void> {
  const connection = sql.connect(driverOf(sql).hasFixedLimits ? {} : EMBEDDED_OPTIONS);
  const isApplied = async (): Promise<boolean> =>
    (await connection.query(`SELECT 1 FROM ${table} WHERE created_at >= ?`, [when])).rows.length >
    0;
  try {
    if (await isApplied()) return;
    const isUnchecked = await applyForeignKeysPragma(connection, script);
    await connection`BEGIN`;
    if (await isApplied()) return;
    await connection.exec(script);
    if (isUnchecked) await checkForeignKeys(connection);
    await connection.query(
      `INSERT INTO ${table} (id, hash, created_at) SELECT coalesce(max(id), 0) + 1, ?, ? FROM ${table}`,
      [await hashOf(script), when],
    );
    await connection`COMMIT`;
  } catch (error) {
    if (error instanceof FerrisError) error.message += ` (in migration ${tag})`;
    throw error;
  } finally {
    await connection.close();
  }
}

/** Turns foreign keys off if any statement of the script does, and reports whether it did. */
async function applyForeignKeysPragma(connection: SqlConnection, script: string): Promise<boolean> {
  const { session, limits } = driverOf(connection).context;
  for (const statement of parseScript(script, limits.memoryBytesMax)) {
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

/** The hash is only informative, so it is empty on a page without HTTPS, which cannot compute it. */
async function hashOf(script: string): Promise<string> {
  if (crypto.subtle === undefined) return '';
  return hex(
    new Uint8Array(await crypto.subtle.digest('SHA-256', new TextEncoder().encode(script))),
  );
}

function listMigrations({ journal, migrations }: MigrationBundle): Migration[] {
  if (!Array.isArray(journal?.entries) || !migrations) throw usageError();
  const paths = Object.keys(migrations);
  return journal.entries.map(({ idx, when, tag }) => {
    const path = paths.find((name) => `/${name}`.endsWith(`/${tag}.sql`));
    const script = migrations[path ?? `m${String(idx).padStart(4, '0')}`];
    if (typeof script === 'string') return { tag, when, script };
    const message = `the journal lists ${tag}.sql, but its text is missing; include the file as a string`;
    throw new FerrisError('FERRIS_NOT_FOUND', message);
  });
}

function readFolder({ migrationsFolder: folder }: MigrationFolder): MigrationBundle {
  // Importing node:fs, as Drizzle's own reader does, would break browser bundles.
  const fs = globalThis.process?.getBuiltinModule?.('node:fs');
  if (fs === undefined) throw usageError();
  const read = (name: string): string => fs.readFileSync(`${folder}/${name}`, 'utf8');
  try {
    const names = fs.readdirSync(folder).filter((name) => name.endsWith('.sql'));
    const migrations = Object.fromEntries(names.map((name) => [name, read(name)]));
    return { journal: JSON.parse(read('meta/_journal.json')), migrations };
  } catch (error) {
    const message = `cannot read the migrations in ${folder} (${(error as Error).message}); pass the output directory of drizzle-kit generate`;
    throw new FerrisError('FERRIS_NOT_FOUND', message, {}, error);
  }
}

function usageError(): FerrisError {
  const message =
    'call migrate(drizzle(sql), { journal, migrations }), or pass { migrationsFolder } in Node';
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
