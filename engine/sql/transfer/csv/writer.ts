// Writes CSV and TSV for every export, and escapes text that a spreadsheet would evaluate.

import Papa from 'papaparse';
import { formatHex } from '../../values/format.ts';
import type { SqlValue } from '../../values/value.ts';
import { DELIMITERS, escapeFormula, isBlank } from './rules.ts';

const ANY_DELIMITER = new RegExp(`[${DELIMITERS.join('')}]`);

/**
 * Returns one line for each row. NULL is an empty cell.
 * @param quoting `'generous'` also quotes empty text, and text that contains any common delimiter
 */
export function csvLines(
  rows: readonly (readonly SqlValue[])[],
  delimiter: string,
  quoting: 'minimal' | 'generous' = 'generous',
): string {
  // Without quotes, a reader would split a single column, and skip a row that looks blank.
  const isGenerous = quoting === 'generous' || rows[0]?.length === 1;
  const quotes = (cell: string, index: number): boolean =>
    (index === 0 && isBlank(cell)) ||
    (isGenerous ? cell === '' || ANY_DELIMITER.test(cell) : hidesFormula(cell));
  // Most programs skip a blank line, so a lone NULL is written like empty text.
  const cells = rows.map((row) => (row.length === 1 ? [cellOf(row[0]!) ?? ''] : row.map(cellOf)));
  return rows.length === 0 ? '' : `${Papa.unparse(cells, { delimiter, quotes })}\r\n`;
}

/** Reports whether a spreadsheet that splits at another delimiter would find a formula, as in `a;=1`. */
function hidesFormula(cell: string): boolean {
  return cell.split(ANY_DELIMITER).some((part, index) => index > 0 && escapeFormula(part) !== part);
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
