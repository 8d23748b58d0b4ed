// FerrisDB and SQLite side by side, for the differential tests of changes.

import { expect } from 'vitest';
import { isFerrisError } from '../../../../engine/base/errors.ts';
import { formatLiteral } from '../../../../engine/sql/values/format.ts';
import type { SqlValue } from '../../../../engine/sql/values/value.ts';
import { Sqlite } from '../../../support/sqlite.ts';
import { TestDatabase } from './harness.ts';

const CHANGE = /^(INSERT|REPLACE|UPDATE|DELETE|WITH)/;
const MARKED_TABLE = /(?<=FROM )@(\w+)/g;

export class Pair {
  readonly ours = new TestDatabase();
  readonly #sqlite = new Sqlite();
  readonly #history: string[] = [];

  /**
   * Checks that both reject the statement, or that both return the same rows in some order.
   * `@name` marks a table that a subquery reads. SQLite reads a copy from before the statement.
   */
  run(text: string): boolean {
    const actual = this.#onOurs(text.replace(MARKED_TABLE, '$1'));
    for (const [, name] of text.matchAll(MARKED_TABLE))
      this.#sqlite.exec(
        `DROP TABLE IF EXISTS old_${name}; CREATE TEMP TABLE old_${name} AS SELECT * FROM ${name}`,
      );
    const expected = this.#onSqlite(text.replace(MARKED_TABLE, 'old_$1'));
    if (actual !== expected) expect(actual, `${this.#history.join(';\n')}\n${text}`).toBe(expected);
    if (expected !== 'error' && !text.startsWith('SELECT')) this.#history.push(text);
    return expected !== 'error';
  }

  #onSqlite(text: string): string {
    // Without a savepoint, SQLite can count a deferred violation of a statement that has failed.
    const needsSavepoint = this.#sqlite.isTransaction && CHANGE.test(text);
    if (needsSavepoint) this.#sqlite.exec('SAVEPOINT statement');
    try {
      if (/^(CREATE|DROP|ALTER|PRAGMA.*=)/.test(text)) {
        this.#sqlite.exec(text);
        return outcome([], [], 0);
      }
      const { columns, rows } = this.#sqlite.query(text);
      const changes = this.#sqlite.rows('SELECT changes()')[0]![0];
      return outcome(columns, rows, CHANGE.test(text) ? Number(changes) : 0);
    } catch {
      if (needsSavepoint) this.#sqlite.exec('ROLLBACK TO statement');
      return 'error';
    }
  }

  #onOurs(text: string): string {
    try {
      const { columns, rows, changes } = this.ours.sql.run(text);
      return outcome(columns, rows, changes);
    } catch (error) {
      const codes = ['FERRIS_SQL_CONSTRAINT', 'FERRIS_SQL_INVALID'];
      return isFerrisError(error) && codes.includes(error.code) ? 'error' : String(error);
    }
  }
}

function outcome(columns: string[], rows: SqlValue[][], changes: number): string {
  const lines = rows.map((row) => row.map(formatLiteral).join(', ')).sort();
  return [`${changes} changes`, columns.join(', '), ...lines].join('\n');
}
