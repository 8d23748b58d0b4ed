// A FerrisDB database and a SQLite database that receive the same statements.

import { expect } from 'vitest';
import { isFerrisError } from '../../../../engine/base/errors.ts';
import { quoteName } from '../../../../engine/sql/transfer/quote.ts';
import { formatLiteral } from '../../../../engine/sql/values/format.ts';
import type { Row } from '../../../../engine/sql/values/value.ts';
import { Sqlite } from '../../../support/sqlite.ts';
import { TestDatabase } from '../storage/harness.ts';

// SQLite still lists sqlite_sequence after the last AUTOINCREMENT table has been dropped.
const OBJECTS = `SELECT type, name, tbl_name FROM sqlite_master
  WHERE name <> 'sqlite_sequence' OR EXISTS (SELECT 1 FROM sqlite_master WHERE sql LIKE '%AUTOINC%')`;

export class Twins {
  readonly ours = new TestDatabase();
  readonly #sqlite = new Sqlite();
  readonly #history: string[] = [];

  /** Checks that both reject the statement, or that both return the same rows in some order. */
  run(text: string): boolean {
    const expected = outcome(() => this.onSqlite(text));
    // SQLite requires every parent of a table for a write, and FerrisDB only those that it reads.
    if (/^(INSERT|UPDATE|DELETE)/.test(text) && /no such table: main/.test(`${expected}`))
      return false;
    const actual = outcome(() => this.ours.sql.run(text).rows);
    const bothFail =
      expected instanceof Error && isFerrisError(actual) && actual.code.startsWith('FERRIS_SQL_');
    if (bothFail) return false;
    if (actual !== expected)
      expect(`${actual}`, [...this.#history, text].join(';\n')).toBe(`${expected}`);
    if (!/^SELECT|^PRAGMA[^=]*$/.test(text)) this.#history.push(text);
    return true;
  }

  onSqlite(text: string): Row[] {
    return this.#sqlite.rows(text);
  }

  /** Compares the rows and the description of every table, view and index. */
  compare(): void {
    this.run(OBJECTS);
    for (const [type, text] of this.onSqlite(OBJECTS)) {
      const name = quoteName(`${text}`);
      if (type === 'index') {
        this.run(`PRAGMA index_xinfo(${name})`);
        continue;
      }
      this.run(`SELECT * FROM ${name}`);
      this.run(`PRAGMA table_xinfo(${name})`);
      const literal = formatLiteral(`${text}`);
      this.run(`SELECT name, "unique", origin, partial FROM pragma_index_list(${literal})`);
      this.run(`PRAGMA foreign_key_list(${name})`);
    }
    this.run('PRAGMA integrity_check');
  }

  /** Checks that the text in sqlite_master recreates the schema in both databases. */
  checkSchemaText(): void {
    const query = "SELECT sql FROM sqlite_master WHERE name NOT LIKE 'sqlite%'";
    const copy = new Twins();
    for (const sql of this.ours.column(query)) expect(copy.run(`${sql}`), `${sql}`).toBe(true);
    expect(copy.ours.column(query)).toEqual(this.ours.column(query));
  }
}

function outcome(run: () => Row[]): string | Error {
  try {
    return run()
      .map((row) => row.map(formatLiteral).join(', '))
      .sort()
      .join('\n');
  } catch (error) {
    return error as Error;
  }
}
