// Tracks the tables whose statistics are current, so that the lab offers ANALYZE only for others.

import { foldName } from '../../../../engine/sql/storage/schema.ts';
import { parse } from '../../../../engine/sql/syntax/parse.ts';
import { quoteIfNeeded } from '../../../../engine/sql/syntax/parser.ts';
import type { KeySpace } from './key-space.ts';

export class AnalyzedTables {
  readonly #keys: KeySpace;
  readonly #names = new Set<string>();

  constructor(keys: KeySpace) {
    this.#keys = keys;
  }

  /** Notes that a table has been analyzed or, without a name, that all have. */
  add(table?: string): void {
    const names = table === undefined ? this.#keys.schema.map(({ name }) => name) : [table];
    for (const name of names) this.#names.add(foldName(name));
  }

  /**
   * Records a statement that has succeeded. If it is a query, returns the statements that
   * analyze those of its tables that have changed. Otherwise, returns an empty string.
   */
  recordStatement(text: string, tablesRead: Iterable<string>): string {
    const statement = parse(text);
    const run = statement.kind === 'explain' && statement.analyze ? statement.statement : statement;
    if (run.kind === 'analyze') this.add(run.name?.text);
    else if ('table' in run) this.#names.delete(foldName(run.table.text));
    else if (run.kind === 'create-table' || run.kind === 'create-table-as')
      this.#names.delete(foldName(run.name.text));
    if (run.kind !== 'select') return '';
    const changed = [...tablesRead].filter((table) => !this.#names.has(foldName(table)));
    return changed.map((table) => `ANALYZE ${quoteIfNeeded(table)};`).join(' ');
  }
}
