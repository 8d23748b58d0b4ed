// What an exercise's editor derives from the exercise's CREATE TABLE statements.

import { SqlConnection } from '../../../engine/sql/drivers/store.ts';
import { problemOf, SqlError } from '../../../engine/sql/errors.ts';
import { parse, parseScript } from '../../../engine/sql/syntax/parse.ts';
import { Committer, FerrisError } from '../../kit/engine.ts';
import { openDatabase } from './recorded-connection.ts';

/** The column names of each table. */
export type Tables = Readonly<Record<string, readonly string[]>>;

export interface TextError {
  readonly message: string;
  /** The index in the editor's text. An error without one is not marked. */
  readonly offset?: number | undefined;
}

const EXPLAIN = 'EXPLAIN ';
/** The statements that take no time on empty tables. A query could still run forever. */
const HARMLESS_KINDS = ['analyze', 'create-index', 'create-table'];

export function tablesOf(schema: readonly string[]): Tables {
  const tables = schema.map((text) => parse(text)).filter((one) => one.kind === 'create-table');
  return Object.fromEntries(
    tables.map(({ name, columns }) => [name.text, columns.map((column) => column.name.text)]),
  );
}

/** Returns the first error in an answer's syntax or names, by trying it on empty tables. */
export function errorIn(answer: string, schema: readonly string[]): TextError | undefined {
  const store = openDatabase(schema);
  const connection = new SqlConnection(store, new Committer(store));
  let start = 0;
  try {
    for (const { kind, span, text, parameters } of parseScript(answer)) {
      const prefix = kind === 'select' ? EXPLAIN : '';
      const values = parameters.map(() => 0);
      start = span.offset - prefix.length;
      if (prefix || HARMLESS_KINDS.includes(kind)) connection.run(prefix + text, values);
    }
    return undefined;
  } catch (error) {
    if (!(error instanceof FerrisError)) throw error;
    if (!(error instanceof SqlError && error.position)) return undefined;
    return { message: problemOf(error), offset: start + error.position.offset };
  } finally {
    store.close();
  }
}
