// Turns rows of text into a CREATE TABLE statement and batches of INSERT statements, without I/O.
//
//     header, rows ──► TableSurvey ──► columns ──► createStatement
//             rows ──────────────────► InsertBatcher ──► { text, parameters }
//
// Names are always quoted and cells are always parameters, so no input is ever read as SQL.

import { FerrisError } from '../../base/errors.ts';
import type { SqlValue } from '../values/value.ts';
import { type CellType, cellValue, TypeSurvey } from './cells.ts';
import { quoteName, quoteNames } from './quote.ts';

/** A batch is one transaction, so it stays far below the limits on a statement and a commit. */
const BATCH_ROWS = 500;
const BATCH_PARAMETERS = 5000;
const BATCH_CHARACTERS = 1 << 17;

export type TextRow = readonly string[];

export interface ImportColumn {
  readonly name: string;
  readonly type: CellType;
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
}

/**
 * Plans the import of rows that are in memory. The first row is the header.
 * @throws FERRIS_INVALID_ARGUMENT if there is no header, or a row is wider than the header
 */
export function planImport(table: string, [header = [], ...rows]: readonly TextRow[]): ImportPlan {
  const survey = new TableSurvey(header);
  for (const row of rows) survey.add(row);
  const { columns } = survey;
  const batcher = new InsertBatcher(table, columns);
  const inserts = rows.flatMap((row) => batcher.add(row) ?? []).concat(batcher.flush() ?? []);
  return { columns, create: createStatement(table, columns), inserts };
}

/** Validates rows and infers their columns. It keeps no rows, so the input can be of any size. */
export class TableSurvey {
  readonly #names: readonly string[];
  readonly #types: readonly TypeSurvey[];
  #rows = 0;

  /** @throws FERRIS_INVALID_ARGUMENT */
  constructor(header: TextRow) {
    checkCells(header, 'the header');
    if (header.length === 0) throw invalid('there is no header; the first row names the columns');
    this.#names = columnNames(header);
    this.#types = header.map(() => new TypeSurvey());
  }

  /** @throws FERRIS_INVALID_ARGUMENT */
  add(row: TextRow): void {
    const name = `row ${++this.#rows}`;
    checkCells(row, name);
    const width = this.#names.length;
    if (row.findLastIndex((cell) => cell !== '') >= width)
      throw invalid(`${name} has ${row.length} cells, but the header has ${width}`);
    for (const [index, type] of this.#types.entries()) type.add(row[index] ?? '');
  }

  get rows(): number {
    return this.#rows;
  }

  get columns(): ImportColumn[] {
    return this.#names.map((name, index) => ({ name, type: this.#types[index]!.type }));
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

export function createStatement(
  table: string,
  columns: readonly ImportColumn[],
  primaryKey: readonly string[] = [],
): string {
  const parts = columns.map(({ name, type }) => `${quoteName(name)} ${type}`);
  if (primaryKey.length > 0) parts.push(`PRIMARY KEY (${quoteNames(primaryKey)})`);
  return `CREATE TABLE ${quoteName(table)} (${parts.join(', ')})`;
}

/** Groups rows into INSERT statements. The cells that a short row lacks count as empty. */
export class InsertBatcher {
  readonly #columns: readonly ImportColumn[];
  readonly #head: string;
  readonly #placeholders: string;
  readonly #rowsMax: number;
  #parameters: SqlValue[] = [];
  #characters = 0;

  constructor(table: string, columns: readonly ImportColumn[]) {
    const names = quoteNames(columns.map(({ name }) => name));
    this.#columns = columns;
    this.#head = `INSERT INTO ${quoteName(table)} (${names}) VALUES `;
    this.#placeholders = `(${columns.map(() => '?').join(', ')})`;
    this.#rowsMax = Math.min(BATCH_ROWS, Math.ceil(BATCH_PARAMETERS / columns.length));
  }

  /** Adds a row, and returns the batch if it is now full. */
  add(row: TextRow): InsertBatch | undefined {
    for (const [index, { type }] of this.#columns.entries()) {
      const cell = row[index] ?? '';
      this.#parameters.push(cellValue(cell, type));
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
    return this.#parameters.length / this.#columns.length;
  }
}

function checkCells(row: TextRow, name: string): void {
  if (Array.isArray(row) && row.every((cell) => typeof cell === 'string')) return;
  throw invalid(`${name} must be an array of strings, as a CSV parser returns it`);
}

function invalid(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
