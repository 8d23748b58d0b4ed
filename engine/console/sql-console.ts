// The implementation of `ferrisdb.sql`. The console imports this module on first use, so that the
// SQL layer is downloaded only by readers who use it.

import type { Database } from '../api/database.ts';
import { FerrisError } from '../base/errors.ts';
import type { ResultRow, SqlDatabase, SqlParameter, SqlParameters } from '../sql/api/types.ts';
import { sqlDatabase } from '../sql/database.ts';
import { parseScript } from '../sql/syntax/parse.ts';

const interfaces = new WeakMap<Database<'utf8'>, SqlDatabase>();

export async function runSql(
  database: Database<'utf8'>,
  text: string | TemplateStringsArray,
  values: readonly unknown[],
): Promise<ResultRow[]> {
  const sql = interfaces.get(database) ?? sqlDatabase(database);
  interfaces.set(database, sql);
  if (Array.isArray(text) && 'raw' in text)
    return print(await sql(text as TemplateStringsArray, ...(values as SqlParameter[])));
  if (typeof text !== 'string' || values.length > 1) {
    const message = "sql takes a string and an array of values: sql('SELECT ? + ?', [1, 2])";
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }

  const statements = values.length > 0 ? [] : parseScript(text);
  const last = statements.length > 1 ? statements.at(-1) : undefined;
  if (last?.kind === 'commit') {
    await sql.exec(text);
    console.info('Committed.');
    return [];
  }
  if (last) await sql.exec(text.slice(0, last.span.offset));
  // Blanking the earlier statements keeps the position of an error.
  const start = last?.span.offset ?? 0;
  const lastText = text.slice(0, start).replace(/[^\n]/g, ' ') + text.slice(start);
  const { columns, rows, changes } = await sql.query(lastText, values[0] as SqlParameters);
  if (columns.length > 0)
    return print(rows.map((row) => Object.fromEntries(columns.map((name, i) => [name, row[i]!]))));
  console.info(changes === 0 ? 'No rows changed.' : `Rows changed: ${changes}.`);
  return [];
}

function print(rows: ResultRow[]): ResultRow[] {
  if (rows.length > 0) console.table(rows);
  else console.info('No rows.');
  return rows;
}
