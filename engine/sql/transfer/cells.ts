// Infers column types from cells of text, and converts the cells to values.
//
// A column is numeric only if every nonempty cell in it converts without losing a digit:
//
//     42   -7   9007199254740993       INTEGER
//     1.50   -.25   6.02e+23           REAL
//     007   2E10                       TEXT: probably a code
//     99999999999999999999             TEXT: does not fit in 64 bits
//
// A number with a plus sign, a decimal comma or thousands separators is first rewritten without them.

import type { SqlValue } from '../values/value.ts';

export type CellType = 'INTEGER' | 'REAL' | 'TEXT';

export type DecimalMark = '.' | ',';

/** The rules for converting the cells of one column. */
export interface CellFormat {
  readonly type: CellType;
  /** Without a decimal mark, only plain numbers are converted. */
  readonly mark: DecimalMark | undefined;
  readonly isMissing: ((cell: string) => boolean) | undefined;
  /** If true, an empty cell is NULL even if the other cells are text. */
  readonly isEmptyNull?: boolean | undefined;
}

/** Digits are grouped by three with one separator, or as in India: 12,34,567. U+2212 is a minus sign. */
const FORMATTED: Record<DecimalMark, RegExp> = {
  '.': /^[-+\u2212]?((?=\.\d)|\d+|[1-9]\d{0,2}([,'’\p{Zs}])\d{3}(\2\d{3}){0,5}|[1-9]\d?(,\d\d){1,7},\d{3})(\.\d+)?(e[+-]\d+)?$/iu,
  ',': /^[-+\u2212]?(\d+|[1-9]\d{0,2}([.'’\p{Zs}])\d{3}(\2\d{3}){0,5})(,\d+)?(e[+-]\d+)?$/iu,
};
/** A number whose separator can be a decimal mark or a thousands separator. */
export const AMBIGUOUS = /^[-+\u2212]?[1-9]\d{0,2}[.,]\d{3}$/;
/** The text that spreadsheets, statistics packages and databases write for a missing value. */
const COMMON_MARKER = /^(#?n\/a|na|n\.a\.|<na>|nan|null|none|\\n|--?|[–—?]|\.{1,3}|\*{3,})$/i;
const INTEGER = /^(0|-?[1-9]\d{0,18})$/;
/** An exponent needs a sign, because identifiers such as 2E10 are common. */
const DECIMAL = /^-?(0|[1-9]\d*|(?=\.\d))(\.\d+)?(e[+-]\d+)?$/i;
/** A double preserves any decimal number with this many significant digits. */
const EXACT_DIGITS = 15;
/** The smallest double with full precision. */
const NORMAL_MIN = 2.2250738585072014e-308;

/** Narrows down the type of one column as its cells arrive. */
export class TypeSurvey {
  #isEmpty = true;
  #fitsInteger = true;
  #fitsReal = true;

  add(cell: string): void {
    if (cell === '') return;
    this.#isEmpty = false;
    this.#fitsInteger &&= isInteger(cell);
    this.#fitsReal &&= isReal(cell);
  }

  get type(): CellType {
    if (this.#isEmpty) return 'TEXT';
    if (this.#fitsInteger) return 'INTEGER';
    return this.#fitsReal ? 'REAL' : 'TEXT';
  }
}

/**
 * Converts a cell for a column of this type. An empty cell is NULL in a numeric column. A cell that
 * does not fit is returned as text, which the column then converts or rejects.
 */
export function cellValue(
  cell: string,
  { type, mark, isMissing, isEmptyNull }: CellFormat,
): SqlValue {
  const bare = cell.trim();
  if (isMissing?.(bare)) return null;
  if (bare === '' && (type !== 'TEXT' || isEmptyNull)) return null;
  if (type === 'TEXT') return cell;
  const plain = plainNumber(bare, mark) ?? cell;
  if (type === 'INTEGER') return isInteger(plain) ? BigInt(plain) : plain;
  return isReal(plain) ? Number(plain) : plain;
}

/** Rewrites 1.234,5 or 1,234.5 as 1234.5. Returns `undefined` if the cell does not fit the mark. */
export function plainNumber(cell: string, mark: DecimalMark | undefined): string | undefined {
  if (INTEGER.test(cell)) return cell;
  if (mark === undefined) return cell.replace(/^\+(?=[.\d])/, '');
  if (!FORMATTED[mark].test(cell)) return undefined;
  return cell
    .replace(/^\+/, '')
    .replace('\u2212', '-')
    .replace(/[^-+\de]/gi, (separator) => (separator === mark ? '.' : ''));
}

export function isCommonMarker(cell: string): boolean {
  return COMMON_MARKER.test(cell);
}

/** Whether the cell is written as a number, even one that no type holds exactly. */
export function isNumeral(cell: string, mark: DecimalMark): boolean {
  return DECIMAL.test(plainNumber(cell, mark) ?? '');
}

function isInteger(cell: string): boolean {
  if (!INTEGER.test(cell)) return false;
  return cell.length < 19 || BigInt.asIntN(64, BigInt(cell)) === BigInt(cell);
}

function isReal(cell: string): boolean {
  if (!DECIMAL.test(cell)) return false;
  const value = Number(cell);
  if (!/[.e]/i.test(cell)) return Number.isSafeInteger(value);
  const digits = significantDigits(cell);
  if (digits === '') return true;
  if (!Number.isFinite(value) || Math.abs(value) < NORMAL_MIN) return false;
  if (digits.length <= EXACT_DIGITS) return true;
  // Programs print a double either in its shortest form or with a fixed number of digits.
  if (digits === significantDigits(String(value))) return true;
  return digits.length <= 17 && digits === significantDigits(value.toPrecision(digits.length));
}

function significantDigits(decimal: string): string {
  const digits = decimal.replace(/e.*/i, '').replace(/\D/g, '');
  let end = digits.length;
  while (digits[end - 1] === '0') end--;
  return digits.slice(0, end).replace(/^0+/, '');
}
