// Prints query results as an aligned table or as JSON Lines, and shows where a statement failed.

import type { ResultValue } from '../../engine/sql/index.ts';
import { formatHex, formatReal } from '../../engine/sql/values/format.ts';
import { printable, write } from '../terminal.ts';

type Cells = readonly ResultValue[];

export interface RowPrinter {
  add(columns: readonly string[], rows: readonly Cells[]): Promise<void>;
  finish(columns: readonly string[]): Promise<void>;
}

/** The widths of a table's columns are chosen from this many rows, so that the rest can stream. */
const SAMPLE_ROWS = 1000;
/** A longer value is printed in full, but does not widen the other rows. */
const COLUMN_WIDTH_MAX = 60;
/** The number of characters shown on each side of an error. */
const CONTEXT_CHARACTERS = 60;

const WIDE =
  /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{Emoji_Presentation}\uff01-\uff60]/gu;
const ZERO_WIDTH = /[\p{Mn}\p{Cf}]/gu;

export class TablePrinter implements RowPrinter {
  #sample: string[][] = [];
  #widths: number[] | undefined;

  async add(columns: readonly string[], rows: readonly Cells[]): Promise<void> {
    const texts = rows.map((row) => row.map(cellText));
    if (this.#widths !== undefined) return this.#write(texts);
    this.#sample = this.#sample.concat(texts);
    if (this.#sample.length >= SAMPLE_ROWS) await this.finish(columns);
  }

  async finish(columns: readonly string[]): Promise<void> {
    if (this.#widths !== undefined || columns.length === 0) return;
    const header = columns.map((name) => printable(name));
    const measured = [header, ...this.#sample.slice(0, SAMPLE_ROWS)];
    this.#widths = header.map((_, column) =>
      Math.min(COLUMN_WIDTH_MAX, Math.max(...measured.map((row) => widthOf(row[column]!)))),
    );
    const rule = this.#widths.map((width) => '-'.repeat(width));
    await this.#write([header, rule, ...this.#sample.splice(0)]);
  }

  #write(rows: readonly (readonly string[])[]): Promise<void> {
    const widths = this.#widths!;
    const pad = (text: string, column: number): string =>
      column === widths.length - 1
        ? text
        : text + ' '.repeat(Math.max(0, widths[column]! - widthOf(text)));
    return write(rows.map((row) => `${row.map(pad).join('  ')}\n`).join(''));
  }
}

/** Builds the text directly, because `JSON.stringify` rejects bigints and reorders numeric names. */
export class JsonPrinter implements RowPrinter {
  add(columns: readonly string[], rows: readonly Cells[]): Promise<void> {
    const names = distinct(columns).map((name) => JSON.stringify(name));
    const fields = (row: Cells) => row.map((value, i) => `${names[i]}:${jsonText(value)}`);
    return write(rows.map((row) => `{${fields(row).join(',')}}\n`).join(''));
  }

  async finish(): Promise<void> {}
}

/** Returns the line of `text` that contains `offset`, and a line with a caret below that offset. */
export function caretLines(text: string, offset: number): string {
  const shown = (part: string): string => printable(part.replaceAll('\t', ' ').toWellFormed());
  const before = text.slice(0, offset).split('\n').at(-1)!;
  const after = text.slice(offset).split(/\r?\n/, 1)[0]!;
  const left =
    (before.length > CONTEXT_CHARACTERS ? '...' : '') + shown(before.slice(-CONTEXT_CHARACTERS));
  const right =
    shown(after.slice(0, CONTEXT_CHARACTERS)) + (after.length > CONTEXT_CHARACTERS ? '...' : '');
  return `  ${left}${right}\n  ${' '.repeat(widthOf(left))}^`;
}

function cellText(value: ResultValue): string {
  if (value === null) return 'NULL';
  if (typeof value === 'string') return printable(value);
  if (typeof value === 'bigint') return String(value);
  return typeof value === 'number' ? formatReal(value) : `X'${formatHex(value)}'`;
}

function jsonText(value: ResultValue): string {
  if (typeof value === 'bigint') return String(value);
  if (value instanceof Uint8Array) return `{"hex":"${formatHex(value).toLowerCase()}"}`;
  // JSON has no infinity, but parsers read this number as one. SQLite prints the same.
  if (value === Infinity || value === -Infinity) return value > 0 ? '9e999' : '-9e999';
  return JSON.stringify(value);
}

/** Renames a second `id` to `id_2`, so that a JSON parser keeps both values. */
function distinct(columns: readonly string[]): string[] {
  const names = new Set<string>();
  for (const column of columns) {
    let name = column;
    for (let suffix = 2; names.has(name) || (name !== column && columns.includes(name)); suffix++)
      name = `${column}_${suffix}`;
    names.add(name);
  }
  return [...names];
}

/** Estimates the number of terminal cells that the text occupies. */
function widthOf(text: string): number {
  if (/^[ -~]*$/.test(text)) return text.length;
  return [...text.replace(ZERO_WIDTH, '').replace(WIDE, '  ')].length;
}
