// Formats query results as CSV that is safe to open in a spreadsheet.

import Papa from 'papaparse';
import { formatHex } from '../../engine/sql/values/format.ts';
import type { Row, SqlValue } from '../../engine/sql/values/value.ts';
import { DELIMITERS, escapeFormula } from '../formats.ts';

/** Returns one line for each row. NULL is an empty cell, and empty text is `""`. */
export function csvLines(rows: readonly Row[], delimiter: string): string {
  // A spreadsheet may split at another delimiter, which could expose a formula inside a cell.
  const quotes = (cell: string): boolean =>
    cell === '' || DELIMITERS.some((other) => cell.includes(other));
  // Most programs skip a blank line, so a lone NULL is written like empty text.
  const cells = rows.map((row) => (row.length === 1 ? [cellOf(row[0]!) ?? ''] : row.map(cellOf)));
  return rows.length === 0 ? '' : `${Papa.unparse(cells, { delimiter, quotes })}\r\n`;
}

function cellOf(value: SqlValue): string | null {
  if (value === null) return null;
  if (typeof value === 'string') return escapeFormula(value);
  if (typeof value === 'bigint') return String(value);
  if (typeof value !== 'number') return `X'${formatHex(value)}'`;
  if (!Number.isFinite(value)) return value > 0 ? '9e999' : '-9e999';
  const digits = String(value);
  return /[.e]/.test(digits) ? digits : `${digits}.0`;
}
