// Turns rows of text into a CREATE TABLE statement and batches of INSERT statements, without I/O.
//
//     header, rows ──► TableSurvey ──► columns ──► createStatement
//             rows ──────────────────► InsertBatcher ──► { text, parameters }
//
// Names are always quoted and cells are always parameters, so no input is ever read as SQL.

import { FerrisError } from '../../base/errors.ts';
import { COLUMNS_MAX } from '../limits.ts';
import type { SqlValue } from '../values/value.ts';
import { type CellFormat, type CellType, cellValue } from './cells.ts';
import {
  type ColumnRule,
  ColumnSurvey,
  type CsvFormatOptions,
  type Remedies,
} from './column-survey.ts';
import { quoteName, quoteNames } from './quote.ts';

/** A batch is one transaction, so it stays far below the limits on a statement and a commit. */
const BATCH_ROWS = 500;
const BATCH_PARAMETERS = 5000;
const BATCH_CHARACTERS = 1 << 17;

export const LIBRARY_REMEDIES: Remedies = {
  decimal: (mark) => `set decimal: "${mark}"`,
  missing: (cell) => `set missing: [${JSON.stringify(cell)}]`,
  text: (column) => `set types: { ${JSON.stringify(column)}: "TEXT" }`,
};

export type TextRow = readonly string[];

export interface ImportColumn {
  readonly name: string;
  readonly type: CellType;
}

/** The conclusions of a survey. */
interface TableLayout {
  readonly columns: readonly ImportColumn[];
  readonly formats: readonly CellFormat[];
  readonly warnings: readonly string[];
}

export interface InsertBatch {
  readonly text: string;
  readonly parameters: SqlValue[];
  readonly rows: number;
}

export interface ImportPlan {
  readonly columns: readonly ImportColumn[];
  /** The CREATE TABLE statement. */
  readonly create: string;
  readonly inserts: readonly InsertBatch[];
  readonly warnings: readonly string[];
}

/**
 * Plans the import of rows that are in memory. The first row is the header.
 * @throws FERRIS_INVALID_ARGUMENT for a missing header, a row wider than it, or an ambiguous number
 */
export function planImport(
  table: string,
  [header = [], ...rows]: readonly TextRow[],
  options: CsvFormatOptions = {},
  remedies: Remedies = LIBRARY_REMEDIES,
  quotedColumns?: ReadonlySet<number>,
): ImportPlan {
  const survey = new TableSurvey(header, options);
  for (const row of rows) survey.add(row);
  const layout = survey.conclude([], remedies, quotedColumns);
  const { columns, warnings } = layout;
  const batcher = new InsertBatcher(table, layout);
  const inserts = rows.flatMap((row) => batcher.add(row) ?? []).concat(batcher.flush() ?? []);
  return { columns, create: createStatement(table, columns), inserts, warnings };
}

/** Validates rows and infers their columns. It keeps no rows, so the input can be of any size. */
export class TableSurvey {
  readonly names: readonly string[];
  readonly #columns: readonly ColumnSurvey[];
  #rows = 0;

  /** @throws FERRIS_INVALID_ARGUMENT */
  constructor(header: TextRow, options: CsvFormatOptions) {
    checkCells(header, 'the header');
    if (header.length === 0) throw invalid('there is no header; the first row names the columns');
    this.names = columnNames(header);
    // A single column has no delimiter that could suggest its decimal mark.
    const format = header.length > 1 ? options : { ...options, delimiter: undefined };
    this.#columns = this.names.map((name) => new ColumnSurvey(name, format));
  }

  /** @throws FERRIS_INVALID_ARGUMENT */
  add(row: TextRow): void {
    const name = `row ${++this.#rows}`;
    checkCells(row, name);
    const width = this.names.length;
    if (row.findLastIndex((cell) => cell !== '') >= width)
      throw invalid(`${name} has ${row.length} cells, but the header has ${width}`);
    for (const [index, column] of this.#columns.entries()) column.add(row[index] ?? '', this.#rows);
  }

  get rows(): number {
    return this.#rows;
  }

  /** Decides how to read each column. `rules` is in the order of the header. */
  conclude(
    rules: readonly ColumnRule[],
    remedies: Remedies,
    quotedColumns?: ReadonlySet<number>,
  ): TableLayout {
    const mayBeNumeric = (index: number): boolean => rules[index]?.type !== 'TEXT';
    const candidates = this.#columns.filter((_, index) => mayBeNumeric(index));
    const formats = this.#columns.map((column, index) =>
      column.format(candidates, { ...rules[index], isQuoted: quotedColumns?.has(index) }, remedies),
    );
    return {
      columns: this.names.map((name, index) => ({
        name: rules[index]?.name ?? name,
        type: formats[index]!.type,
      })),
      formats,
      warnings: this.#columns.flatMap((column, index) =>
        mayBeNumeric(index) ? [...column.warnings(formats[index]!, remedies)] : [],
      ),
    };
  }
}

/**
 * Returns a distinct name for each cell of a header. An unnamed third column becomes `column3`, and
 * a second `total` becomes `total_2`. Like SQL, the comparison ignores case.
 */
export function columnNames(header: TextRow): string[] {
  const given = header.map((cell) => cell.replace(/[\p{Cc}\ufeff]+/gu, ' ').trim());
  const reserved = new Set(given.map((name) => name.toLowerCase()));
  const taken = new Set<string>();
  const nextSuffix = new Map<string, number>();
  return given.map((cell, index) => {
    const base = cell || `column${index + 1}`;
    const isFree = (name: string): boolean =>
      !taken.has(name.toLowerCase()) && (name === cell || !reserved.has(name.toLowerCase()));
    let name = base;
    let suffix = nextSuffix.get(base) ?? 2;
    while (!isFree(name)) name = `${base}_${suffix++}`;
    nextSuffix.set(base, suffix);
    taken.add(name.toLowerCase());
    return name;
  });
}

/** @throws FERRIS_TOO_LARGE for too many columns */
export function createStatement(
  table: string,
  columns: readonly ImportColumn[],
  primaryKey: readonly string[] = [],
): string {
  if (columns.length > COLUMNS_MAX) {
    const message = `the input has ${columns.length} columns, but a table can have at most ${COLUMNS_MAX}; divide the columns among several tables`;
    throw new FerrisError('FERRIS_TOO_LARGE', message);
  }
  const parts = columns.map(({ name, type }) => `${quoteName(name)} ${type}`);
  if (primaryKey.length > 0) parts.push(`PRIMARY KEY (${quoteNames(primaryKey)})`);
  return `CREATE TABLE ${quoteName(table)} (${parts.join(', ')})`;
}

/** Groups rows into INSERT statements. The cells that a short row lacks count as empty. */
export class InsertBatcher {
  readonly #formats: readonly CellFormat[];
  readonly #head: string;
  readonly #placeholders: string;
  readonly #rowsMax: number;
  #parameters: SqlValue[] = [];
  #characters = 0;

  constructor(table: string, { columns, formats }: TableLayout) {
    const names = quoteNames(columns.map(({ name }) => name));
    this.#formats = formats;
    this.#head = `INSERT INTO ${quoteName(table)} (${names}) VALUES `;
    this.#placeholders = `(${columns.map(() => '?').join(', ')})`;
    this.#rowsMax = Math.min(BATCH_ROWS, Math.ceil(BATCH_PARAMETERS / columns.length));
  }

  /** Adds a row, and returns the batch if it is now full. */
  add(row: TextRow): InsertBatch | undefined {
    for (const [index, format] of this.#formats.entries()) {
      const cell = row[index] ?? '';
      this.#parameters.push(cellValue(cell, format));
      this.#characters += cell.length;
    }
    const isFull = this.#rows >= this.#rowsMax || this.#characters >= BATCH_CHARACTERS;
    return isFull ? this.flush() : undefined;
  }

  /** Returns the rows that are not in a batch yet, if there are any. */
  flush(): InsertBatch | undefined {
    const rows = this.#rows;
    if (rows === 0) return undefined;
    const text = this.#head + new Array(rows).fill(this.#placeholders).join(', ');
    const parameters = this.#parameters;
    this.#parameters = [];
    this.#characters = 0;
    return { text, parameters, rows };
  }

  get #rows(): number {
    return this.#parameters.length / this.#formats.length;
  }
}

function checkCells(row: TextRow, name: string): void {
  if (Array.isArray(row) && row.every((cell) => typeof cell === 'string')) return;
  throw invalid(`${name} must be an array of strings, as a CSV parser returns it`);
}

function invalid(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
