// Copies the rows of a table in batches, each of which is one INSERT and one transaction.
//
// A statement that fails writes nothing, so a failed batch is halved and retried. That either gets
// below a limit on size or time, or isolates the row that cannot be stored.

import { FerrisError, isFerrisError } from '../../../base/errors.ts';
import type { Table } from '../../storage/schema.ts';
import { formatLiteral } from '../../values/format.ts';
import type { Row, SqlValue } from '../../values/value.ts';
import { UNKNOWN_OUTCOMES_MAX } from '../load-session.ts';
import { quoteName, quoteNames } from '../quote.ts';
import { cannotLoad, type LoadSteps, reasonOf, rejectionOf, run } from './calls.ts';
import type { Comparison } from './differences.ts';
import { rowidName } from './rowids.ts';
import type { SourceTable } from './source.ts';
import type { Staging } from './staging.ts';
import type { LoadPolicy } from './types.ts';

/** A batch ends when it reaches any of these sizes. */
const BATCH_ROWS = 1000;
const BATCH_VALUES = 16_000;
const BATCH_BYTES = 1 << 19;
/** Further problems in a table are only counted. */
const WARNINGS_MAX = 10;
const KEY_CHARACTERS_MAX = 60;

interface CopiedColumn {
  readonly name: string;
  readonly isInKey: boolean;
}

/** Returns the columns that are not generated, and the rowid if FerrisDB stores it separately. */
export function columnsToCopy(source: SourceTable, table: Table): CopiedColumn[] {
  const columns = source.columns.filter(({ isGenerated }) => !isGenerated);
  const name = rowidName(source);
  if (name === undefined || !table.columns.some(({ hidden }) => hidden)) return columns;
  return [...columns, { name, isInKey: !columns.some(({ isInKey }) => isInKey) }];
}

export class RowCopier {
  /** The number of rows that were stored. */
  stored = 0;
  readonly #table: SourceTable;
  readonly #policy: LoadPolicy;
  readonly #columns: readonly CopiedColumn[];
  readonly #columnList: string;
  readonly #warnings: string[] = [];
  #problems = 0;

  constructor(table: SourceTable, columns: readonly CopiedColumn[], policy: LoadPolicy) {
    this.#table = table;
    this.#policy = policy;
    this.#columns = columns;
    this.#columnList = quoteNames(columns.map(({ name }) => name));
  }

  get warnings(): string[] {
    const unlisted = this.#problems - this.#warnings.length;
    if (unlisted === 0) return this.#warnings;
    const table = quoteName(this.#table.name);
    return [
      ...this.#warnings,
      `table ${table} has more such rows or values (${unlisted} not listed)`,
    ];
  }

  /** @param report reports the number of the table's rows that have been read */
  *copy(
    staging: Staging,
    comparison: Comparison,
    report: (rows: number) => LoadSteps<void>,
  ): LoadSteps<void> {
    const list = [this.#columnList, ...comparison.generated].join();
    const query = `SELECT ${list} FROM main.${quoteName(this.#table.name)} NOT INDEXED`;
    const rowsMax = Math.min(BATCH_ROWS, Math.floor(BATCH_VALUES / this.#columns.length));
    const invalidTexts: number[] = [];
    let batch: Row[] = [];
    let bytes = 0;
    let count = 0;
    for (const row of staging.rows(query, [], (column) => invalidTexts.push(column))) {
      count++;
      comparison.add(row, row.splice(this.#columns.length));
      for (const column of invalidTexts.splice(0))
        if (column < row.length) this.#invalidText(row, count, column);
      batch.push(row);
      for (const value of row) bytes += sizeOf(value);
      if (batch.length < rowsMax && bytes < BATCH_BYTES) continue;
      yield* this.#insert(batch, count - batch.length + 1);
      yield* report(count);
      batch = [];
      bytes = 0;
    }
    if (batch.length > 0) yield* this.#insert(batch, count - batch.length + 1);
    yield* report(count);
  }

  /** @param first the number of the first row, counting from 1 */
  *#insert(rows: readonly Row[], first: number): LoadSteps<void> {
    const error = yield* this.#tryInsert(rows);
    if (error === undefined) this.stored += rows.length;
    else if (rows.length === 1) this.#rejectedRow(rows[0]!, first, error);
    else {
      const half = rows.length >> 1;
      yield* this.#insert(rows.slice(0, half), first);
      yield* this.#insert(rows.slice(half), first + half);
    }
  }

  /** Returns the error if fewer rows might succeed, or if the only row cannot be stored. */
  *#tryInsert(rows: readonly Row[]): LoadSteps<FerrisError | undefined> {
    const tuple = `(${this.#columns.map(() => '?').join(',')})`;
    const tuples = rows.map(() => tuple).join(',');
    // OR ABORT overrides a constraint's own ON CONFLICT clause, which could discard a row.
    const insert = `INSERT OR ABORT INTO ${quoteName(this.#table.name)} (${this.#columnList}) VALUES ${tuples}`;
    const values = rows.flat();
    try {
      return yield* rejectionOf(insert, values);
    } catch (error) {
      if (isFerrisError(error, 'FERRIS_TOO_OLD') && rows.length > 1) return error;
      const hasKey = this.#columns.some(({ isInKey }) => isInKey);
      if (!isFerrisError(error, 'FERRIS_UNKNOWN_OUTCOME') || !hasKey) throw error;
    }
    yield* insertAgain(insert, values);
    return undefined;
  }

  #rejectedRow(row: Row, number: number, error: FerrisError): void {
    // A constraint's message names its column, but the message of a size limit cannot.
    const sizes = row.map(sizeOf);
    const largest = error.code === 'FERRIS_TOO_LARGE' ? sizes.indexOf(Math.max(...sizes)) : -1;
    const place = this.#describe(row, number, largest);
    if (this.#policy.skipUnsupported) {
      this.#warn(`skipped ${place}: ${reasonOf(error)}`);
      return;
    }
    const remedy = reasonOf(error).startsWith('cannot store')
      ? 'set flexibleTypes to let such columns hold any type, as they do in SQLite'
      : 'set skipUnsupported to omit such rows';
    throw cannotLoad(place, error, remedy);
  }

  #invalidText(row: Row, number: number, column: number): void {
    const place = this.#describe(row, number, column);
    if (!this.#policy.skipUnsupported) {
      const error = new FerrisError('FERRIS_UNSUPPORTED', 'the text is not valid UTF-8');
      throw cannotLoad(
        place,
        error,
        'set skipUnsupported to replace the invalid bytes with U+FFFD',
      );
    }
    this.#warn(`replaced invalid UTF-8 with U+FFFD in ${place}`);
  }

  #warn(message: string): void {
    if (++this.#problems <= WARNINGS_MAX) this.#warnings.push(message);
  }

  /** Returns, for example, `table "staff", row 2 (id = 7), column "photo"`. */
  #describe(row: Row, number: number, column: number): string {
    const key = this.#columns.flatMap(({ name, isInKey }, i) =>
      isInKey ? `${name} = ${formatLiteral(row[i]!).slice(0, KEY_CHARACTERS_MAX)}` : [],
    );
    let place = `table ${quoteName(this.#table.name)}, row ${number}`;
    if (key.length > 0) place += ` (${key.join(', ')})`;
    return column < 0 ? place : `${place}, column ${quoteName(this.#columns[column]!.name)}`;
  }
}

/** Repeats an INSERT that passed its checks, but may not have committed, as after a failover. */
function* insertAgain(insert: string, values: readonly SqlValue[]): LoadSteps<void> {
  for (let attempt = 1; ; attempt++) {
    try {
      yield* run(`${insert} ON CONFLICT DO NOTHING`, values);
      return;
    } catch (error) {
      if (!isFerrisError(error, 'FERRIS_UNKNOWN_OUTCOME') || attempt === UNKNOWN_OUTCOMES_MAX)
        throw error;
    }
  }
}

function sizeOf(value: SqlValue): number {
  return typeof value === 'string' || value instanceof Uint8Array ? value.length : 8;
}
