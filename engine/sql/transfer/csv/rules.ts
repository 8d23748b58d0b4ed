// The rules that the reader and the writer must agree on: delimiters, names and formula escaping.

/** The delimiters that import detects, in order of preference. */
export const DELIMITERS: readonly string[] = [',', ';', '\t', '|'];

/** Reports whether a row with these columns is a literal key and value. */
export function areEntryColumns(columns: readonly string[]): boolean {
  return columns.length === 2 && columns.includes('key') && columns.includes('value');
}

/** Names that often head the first column, and are unlikely to be values in it. */
export const COMMON_NAME = /^(id|key|name|code|date|year|country|region|state|city|category)$/i;
/** The label of a row of sums. An export quotes such a cell to show that it is data. */
export const TOTAL =
  /^((\p{L}+ |sub)?totals?( .*)?|average|totaal|totale|sum|summe|gesamt|итого|合计|合計):?$/iu;

/** Matches a formula, including full-width signs. Leading apostrophes make escaping reversible. */
const FORMULA = /^'*[=+\-@\t\r\uff1d\uff0b\uff0d\uff20]/;
const NEGATIVE_NUMBER = /^-\d+(\.\d+)?$/;

/**
 * Puts an apostrophe before text that a spreadsheet would evaluate. Some programs trim a cell first,
 * as `cleanCell` does, so the apostrophe of an indented formula follows the whitespace.
 */
export function escapeFormula(cell: string): string {
  if (isIndentedFormula(cell)) return cell.replace(/^\s+/, "$&'");
  return isFormula(cell) ? `'${cell}` : cell;
}

function isFormula(cell: string): boolean {
  return FORMULA.test(cell) && !NEGATIVE_NUMBER.test(cell);
}

export function isIndentedFormula(cell: string): boolean {
  return /^[^\S\t\r]/.test(cell) && isFormula(cell.trim());
}

/**
 * Returns the header of entries among which an indented formula is escaped. Entries are not trimmed,
 * and under any other header, an apostrophe after whitespace is data (docs/decisions/0027).
 */
export function escapedEntriesHeader(delimiter: string): string {
  return `key${delimiter}"value"`;
}

/** Reverses `escapeFormula` in a cell that has not been trimmed. */
export function unescapeIndented(cell: string): string {
  return isIndentedFormula(cell) ? cell.replace(/^(\s+)'/, '$1') : unescapeFormula(cell);
}

export function unescapeFormula(cell: string): string {
  return cell[0] === "'" && FORMULA.test(cell) ? cell.slice(1) : cell;
}

/** Returns the text that import stores for a column name or an unquoted cell. */
export function cleanCell(cell: string): string {
  return toNfc(unescapeFormula(cell.trim()));
}

/** Composes accents the way keyboards do, so that a key can be found by typing it. */
export function toNfc(text: string): string {
  // Text below U+0300 is always normalized, and this test is much faster than `normalize`.
  return /[\u0300-\uffff]/.test(text) ? text.normalize('NFC') : text;
}

export function isBlank(cell: string): boolean {
  return cell.trim() === '';
}
