// The console's use of the SQL layer. The console imports this module on first use, so that the
// layer is downloaded only by readers who need it.

import type { Database } from '../api/database.ts';
import { FerrisError, isFerrisError } from '../base/errors.ts';
import type { ResultRow, SqlConnection, SqlParameter, SqlParameters } from '../sql/api/types.ts';
import { DEFAULT_PREFIX } from '../sql/context.ts';
import { sqlDatabase } from '../sql/database.ts';
import { isReadOnly } from '../sql/drivers/transact.ts';
import { isTable } from '../sql/storage/catalog.ts';
import { decodeValues } from '../sql/storage/codec.ts';
import { describeKey } from '../sql/storage/describe.ts';
import { decodeDescriptor } from '../sql/storage/descriptor.ts';
import { schemaKey } from '../sql/storage/keys.ts';
import { rowDecoder } from '../sql/storage/rows.ts';
import type { Table } from '../sql/storage/schema.ts';
import type { Statement } from '../sql/syntax/ast.ts';
import { parseScript } from '../sql/syntax/parse.ts';
import { formatLiteral } from '../sql/values/format.ts';
import { invalid, printTable, reasonOf } from './messages.ts';

/** A person types slowly, so a transaction has no time limit. */
const CONNECTION = { transaction: { ageMsMax: Number.POSITIVE_INFINITY } };

const OUTCOMES: Partial<Record<Statement['kind'], string>> = {
  begin: "A transaction is open. End it with sql('COMMIT') or sql('ROLLBACK').",
  commit: 'Committed.',
  rollback: 'Rolled back.',
};
const CHANGES: readonly string[] = ['insert', 'update', 'delete'];

/** One connection to a database, on which a transaction can span several calls. */
export class SqlConsole {
  readonly #connection: SqlConnection;
  readonly #readOnlyReason: string | undefined;

  /** @param readOnlyReason if given, a statement that writes fails with this message */
  constructor(database: Database<'utf8'>, readOnlyReason?: string) {
    this.#connection = sqlDatabase(database).connect(CONNECTION);
    this.#readOnlyReason = readOnlyReason;
  }

  get inTransaction(): boolean {
    return this.#connection.inTransaction;
  }

  /** Runs the statements, and prints and returns the rows of the last one. */
  async run(text: string | TemplateStringsArray, values: readonly unknown[]): Promise<ResultRow[]> {
    const isTemplate = Array.isArray(text) && 'raw' in text;
    if (!isTemplate && (typeof text !== 'string' || values.length > 1))
      throw invalid("sql takes a string and an array of values: sql('SELECT ? + ?', [1, 2])");
    const wasInTransaction = this.inTransaction;
    let isWholeTransaction = false;
    try {
      const statements = parseScript(typeof text === 'string' ? text : text.join('?'));
      if (this.#readOnlyReason !== undefined && !statements.every(isReadOnly))
        throw new FerrisError('FERRIS_UNSUPPORTED', this.#readOnlyReason);
      const last = statements.at(-1);
      isWholeTransaction = !wasInTransaction && last?.kind === 'commit';
      if (typeof text !== 'string') return await this.#runTemplate(text, values, last);
      const start = values.length === 0 && statements.length > 1 ? (last?.span.offset ?? 0) : 0;
      return await this.#runScript(text, start, values[0] as SqlParameters, last);
    } catch (error) {
      if (isWholeTransaction && this.inTransaction) await this.#connection.exec('ROLLBACK');
      if (this.inTransaction)
        console.info("The transaction is still open. Continue it, or type sql('ROLLBACK').");
      if (!isFerrisError(error, 'FERRIS_CONFLICT')) throw error;
      // The console has no `retryConflicts`.
      throw new FerrisError(error.code, reasonOf(error).replace(/, for example with \w+$/, ''));
    }
  }

  /** Rolls back an open transaction, and says so. */
  async close(): Promise<void> {
    if (this.inTransaction) console.info('The open SQL transaction was rolled back.');
    await this.#connection.close();
  }

  async #runTemplate(
    strings: TemplateStringsArray,
    values: readonly unknown[],
    statement: Statement | undefined,
  ): Promise<ResultRow[]> {
    const rows = await this.#connection(strings, ...(values as SqlParameter[]));
    printTable(rows, statement?.kind === 'select' ? 'No rows.' : this.#outcome(statement));
    return rows;
  }

  /** @param start the offset of the last statement */
  async #runScript(
    text: string,
    start: number,
    parameters: SqlParameters,
    last: Statement | undefined,
  ): Promise<ResultRow[]> {
    if (start > 0) await this.#connection.exec(text.slice(0, start));
    // Blanking the earlier statements keeps the position of an error.
    const lastText = text.slice(0, start).replace(/[^\n]/g, ' ') + text.slice(start);
    const { columns, rows, changes } = await this.#connection.query(lastText, parameters);
    const objects = rows.map((row) =>
      Object.fromEntries(columns.map((name, i) => [name, row[i]!])),
    );
    printTable(objects, columns.length > 0 ? 'No rows.' : this.#outcome(last, changes));
    return objects;
  }

  /** Describes the effect of a statement that returns no rows. */
  #outcome(statement: Statement | undefined, changes?: number): string {
    const control = statement && OUTCOMES[statement.kind];
    if (control !== undefined) return control;
    const isCounted = changes !== undefined && CHANGES.includes(statement?.kind ?? '');
    const changed = changes === 0 ? 'No rows changed.' : `Rows changed: ${changes}.`;
    return `${isCounted ? changed : 'Done.'}${this.inTransaction ? ' Not committed yet.' : ''}`;
  }
}

/** Decodes an entry. Returns undefined for one that the SQL layer did not write. */
type Describer = (key: Uint8Array, value: Uint8Array) => { key: string; value: string } | undefined;

/** Returns a function that decodes the entries of the database's tables, indexes and catalog. */
export async function sqlDescriber(database: Database<'utf8'>): Promise<Describer> {
  const prefix = schemaKey(DEFAULT_PREFIX, 'table');
  const catalog = await database.scan({ prefix, encoding: 'bytes' }).all();
  const tables = catalog
    .map(([, value]) => unlessMalformed(() => decodeDescriptor(DEFAULT_PREFIX, value)))
    .filter(isTable);
  return (key, value) => {
    const { kind, table: name, text } = describeKey(key, tables);
    if (kind === 'unknown') return undefined;
    const table = tables.find((one) => one.name.toLowerCase() === name.toLowerCase());
    return unlessMalformed(() => {
      if (kind === 'index') return { key: text, value: `(index entry of ${name})` };
      if (kind === 'statistics') return { key: text, value: `(statistics of ${name})` };
      if (kind === 'table' && table) return { key: text, value: rowText(table, key, value) };
      if (text.startsWith('schema/table/')) return { key: text, value: `(definition of ${name})` };
      return { key: text, value: decodeValues(value).map(formatLiteral).join(', ') };
    });
  };
}

function rowText(table: Table, key: Uint8Array, value: Uint8Array): string {
  const row = rowDecoder(table)(key, value);
  return table.columns.map(({ name }, i) => `${name}: ${formatLiteral(row[i] ?? null)}`).join(', ');
}

function unlessMalformed<T>(decode: () => T): T | undefined {
  try {
    return decode();
  } catch (error) {
    if (isFerrisError(error)) return undefined;
    throw error;
  }
}
