// The SQL engines that the comparison runs, each with an empty database in memory.

import { createRequire } from 'node:module';
import { PGlite } from '@electric-sql/pglite';
import { sqlDatabase } from '../../engine/sql/index.ts';
import { memoryFiles, open } from '../../package/node.ts';

export type Value = number | string;
type Rows = readonly (readonly unknown[])[];

/** Runs a prepared statement in its own transaction. */
export type Prepared = (parameters: Value[]) => Rows | Promise<Rows>;

export interface Engine {
  exec(script: string): unknown;
  prepare(text: string): Prepared | Promise<Prepared>;
  close(): unknown;
}

/** The part of the sql.js API that is used here. The package has no type declarations. */
interface SqlJs {
  Database: new () => {
    exec(script: string): void;
    prepare(text: string): { bind(values: Value[]): void; step(): boolean; get(): unknown[] };
    close(): void;
  };
}

/** Without these, SQLite locks its in-memory file and creates a journal file for each statement. */
const SQLITE_TUNING =
  'PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = MEMORY; PRAGMA synchronous = OFF; PRAGMA cache_size = -32768';

export const ENGINES = {
  ferrisdb,
  'sql.js': () => sqlJs(SQLITE_TUNING),
  'sql.js (defaults)': () => sqlJs(''),
  PGlite: pglite,
} satisfies Record<string, () => Promise<Engine>>;

export type EngineName = keyof typeof ENGINES;

async function ferrisdb(): Promise<Engine> {
  const db = await open({ files: memoryFiles(), sync: 'none' });
  const sql = sqlDatabase(db);
  return {
    exec: sql.exec,
    prepare: (text) => async (parameters) => (await sql.query(text, parameters)).rows,
    close: () => db.close(),
  };
}

async function sqlJs(pragmas: string): Promise<Engine> {
  const { Database } = (await createRequire(import.meta.url)('sql.js')()) as SqlJs;
  const db = new Database();
  db.exec(pragmas);
  return {
    exec: (script) => db.exec(script),
    prepare(text) {
      const statement = db.prepare(text);
      return (parameters) => {
        const rows: unknown[][] = [];
        statement.bind(parameters);
        while (statement.step()) rows.push(statement.get());
        return rows;
      };
    },
    close: () => db.close(),
  };
}

/** EXECUTE with literals is faster than `query` with parameters, which prepares on every call. */
async function pglite(): Promise<Engine> {
  const db = await PGlite.create({ relaxedDurability: true });
  await db.exec('SET synchronous_commit = off');
  let statements = 0;
  return {
    exec: (script) => db.exec(`${script}; ANALYZE`),
    async prepare(text) {
      const name = `statement${++statements}`;
      let parameter = 0;
      await db.exec(`PREPARE ${name} AS ${text.replaceAll('?', () => `$${++parameter}`)}`);
      return async (parameters) => {
        const literals = parameters.map((value) => `'${value}'`).join(', ');
        const [result] = await db.exec(`EXECUTE ${name}(${literals})`, { rowMode: 'array' });
        return result?.rows as unknown as Rows;
      };
    },
    close: () => db.close(),
  };
}
