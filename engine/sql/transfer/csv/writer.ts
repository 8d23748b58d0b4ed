// Writes CSV and TSV for every export, and escapes text that a spreadsheet would evaluate.

import Papa from 'papaparse';
import { formatHex } from '../../values/format.ts';
import type { SqlValue } from '../../values/value.ts';
import { AMBIGUOUS } from '../cells.ts';
import { COMMON_NAME, DELIMITERS, escapeFormula, TOTAL, unescapeFormula } from './rules.ts';

const ANY_DELIMITER = new RegExp(`[${DELIMITERS.join('')}]`);

/** Returns the header. Its names are quoted if import could mistake them for a row or a title. */
export function csvHeader(names: readonly string[], delimiter: string): string {
  const doubtful = COMMON_NAME.test(names[0] ?? '')
    ? /^[^\p{L}_=]|^$|[,;|\t]/u
    : /^[^\p{L}_=]|^$|[,;|\t\d@:/]/u;
  const quotes = names.some((name) => doubtful.test(name));
  return `${Papa.unparse([names.map(escapeFormula)], { delimiter, quotes })}\r\n`;
}

/**
 * Returns one line for each row. NULL is an empty cell.
 * @param quoting `'generous'` also quotes empty text, and text that contains any common delimiter
 */
export function csvLines(
  rows: readonly (readonly SqlValue[])[],
  delimiter: string,
  quoting: 'minimal' | 'generous' = 'generous',
): string {
  // Without quotes, a reader would split one column, trim a cell, and doubt a blank row or a total.
  const isGenerous = quoting === 'generous' || rows[0]?.length === 1;
  // Quotes keep 1.500 as text. A number that `cellOf` wrote is not quoted, and needs no help.
  const isAmbiguous = (cell: string): boolean =>
    AMBIGUOUS.test(unescapeFormula(cell)) && (delimiter === ';' || cell.endsWith('0'));
  const quotes = (cell: string, index: number): boolean =>
    (index === 0 && cell === '') ||
    cell !== cell.trim() ||
    TOTAL.test(cell) ||
    (isGenerous
      ? cell === '' || ANY_DELIMITER.test(cell) || isAmbiguous(cell)
      : hidesFormula(cell));
  // Most programs skip a blank line, so a lone NULL is written like empty text.
  const cellsOf = (row: readonly SqlValue[]) =>
    row.map((value) => cellOf(value, delimiter) ?? (row.length === 1 ? '' : null));
  const cells = rows.map(cellsOf);
  return rows.length === 0 ? '' : `${Papa.unparse(cells, { delimiter, quotes })}\r\n`;
}

/** Reports whether a spreadsheet that splits at another delimiter would find a formula, as in `a;=1`. */
function hidesFormula(cell: string): boolean {
  return cell.split(ANY_DELIMITER).some((part, index) => index > 0 && escapeFormula(part) !== part);
}

function cellOf(value: SqlValue, delimiter: string): string | null {
  if (value === null) return null;
  if (typeof value === 'string') return escapeFormula(value);
  if (typeof value === 'bigint') return String(value);
  if (typeof value !== 'number') return `X'${formatHex(value)}'`;
  if (!Number.isFinite(value)) return value > 0 ? '9e999' : '-9e999';
  const digits = String(value);
  // Between semicolons, 1.125 could be read as 1125.
  if (delimiter === ';' && AMBIGUOUS.test(digits)) return `${digits}0`;
  return /[.e]/.test(digits) ? digits : `${digits}.0`;
}
