// Finds the header among the first records of a file.
//
//     Orders 2024;;         a title or a comment above the table is skipped
//     id;customer;total     the table starts at the first line that is as wide as most others
//     1;Ada;9,50
//
// That line is a row if its cells resemble their columns, and otherwise the header. If it could be
// either, or if a skipped line could belong to the table, the import fails instead of guessing.

import { isCommonMarker, plainNumber } from '../cells.ts';
import { InputError, type Remedy } from './options.ts';
import { type CsvRecord, filledWidth, hasOptionalQuotes, isQuoted } from './parser.ts';
import { areEntryColumns, COMMON_NAME, isBlank } from './rules.ts';

/** A line is compared with this many of the rows below it. */
const COMPARED_ROWS = 50;
const YEAR = /^(19|20)\d\d$/;
export const COMMENT = /^"?#(?![\p{L}\p{N}])/u;

type Records = readonly CsvRecord[];

export interface TableStart {
  /** The number of the table's first line. */
  readonly line: number;
  readonly hasHeader: boolean;
}

/** @throws InputError if the records have two plausible readings */
export function findStart(records: Records, mayBeScan: boolean, remedy: Remedy): TableStart {
  const first = records[0]!;
  if (areEntryColumns(first.cells) || hasQuotedNames(records))
    return { line: first.line, hasHeader: true };
  const either = (upper: CsvRecord, lower: CsvRecord): InputError =>
    new InputError(
      upper.line,
      `the table could start here or on line ${lower.line}; ${remedy('header', upper.line)} or ${remedy('header', lower.line)} to choose the header, or ${remedy('header', 0)} if there is none`,
    );

  let at = records.indexOf(firstFullRecord(records));
  const rival = findRival(records.slice(at, at + COMPARED_ROWS));
  if (rival && !isTitleOf(records.slice(at), rival)) throw either(records[at]!, rival);
  if (rival) at++;

  const start = records[at]!;
  const below = records.slice(at + 1);
  const kind = classify(start, below);
  const skipped = records.slice(0, at).filter(hasFields);
  // Without evident names, the line may be a row that is wider than the header above it.
  const isAttached = kind !== 'names' && skipped.at(-1)?.line === start.line - 1;
  if (isAttached || isTable(skipped)) throw either(skipped[0]!, start);
  // The output of `ferrisdb scan` can be all text, but its keys are in order.
  if (kind === 'either' || (kind === 'text' && mayBeScan && isSorted(records))) {
    const message = `this line could be the header or a row; ${remedy('header', start.line)} if it is the header, or ${remedy('header', 0)} if there is none`;
    throw new InputError(start.line, message);
  }
  return { line: start.line, hasHeader: kind !== 'values' };
}

/** Returns the first record that is mostly filled and as wide as most others. */
export function firstFullRecord(records: Records): CsvRecord {
  const { width } = commonWidth(records.map(filledWidth));
  const full = records.find((record, at) => {
    let names = record.cells.filter((cell) => !isBlank(cell)).length;
    // pandas and R leave the name of the index column empty.
    if (width === 2 && isBlank(record.cells[0]!) && hasNumber(records[at + 1])) names++;
    return filledWidth(record) >= width && names > width / 2;
  });
  return full ?? records[0]!;
}

/** R quotes every name, and so does an export whose names could be mistaken for values. */
export function hasQuotedNames(records: Records): boolean {
  const [first, ...rows] = records;
  const isFullyQuoted = (record: CsvRecord): boolean =>
    record.cells.every((cell) => isQuoted(record, cell)) && hasOptionalQuotes(record);
  if (!isFullyQuoted(first!) || rows.some(isFullyQuoted)) return false;
  // A lone line is the header of an empty table, unless it has a date or an amount.
  if (rows.length === 0) return !first!.cells.some((cell) => /\d[-/.,]\d/.test(cell));
  if (lacksFirstName(records)) return hasNumber(rows[0]);
  return rows.every(({ cells }) => cells.length === first!.cells.length);
}

/** Finds a second header below a line that is as wide as the table, such as "Account:,12345". */
function findRival([first, ...below]: Records): CsvRecord | undefined {
  const isOdd = hasNumber(first) || first!.cells.slice(1, filledWidth(first!)).some(isBlank);
  return below.find((record, at) => {
    if (hasNumber(record) || filledWidth(record) < filledWidth(first!)) return false;
    const isNames = classify(record, below.slice(at + 1)) === 'names';
    const isCaptioned = isCaption(first!, record);
    if (at === 0 && record.line > first!.line + 1) return isNames || isCaptioned;
    return isNames && (isOdd || isCaptioned) && hasNumber(below[at + 1]);
  });
}

/** A title is evident if it is a comment, or if an empty line separates it from evident names. */
function isTitleOf([first, second, ...rows]: Records, rival: CsvRecord): boolean {
  if (second !== rival || classify(rival, rows) !== 'names') return false;
  if (COMMENT.test(first!.source)) return true;
  return rival.line > first!.line + 1 && (hasNumber(first) || isCaption(first!, rival));
}

/** Recognizes a comment, a label such as "Account:", and prose that was split at its commas. */
function isCaption(record: CsvRecord, next: CsvRecord): boolean {
  const isProse = ({ cells }: CsvRecord): boolean => cells[1]?.[0] === ' ';
  const isLabel = record.cells[0]!.trim().endsWith(':');
  return isLabel || COMMENT.test(record.source) || (isProse(record) && !isProse(next));
}

function hasFields({ cells, source }: CsvRecord): boolean {
  const filled = cells.filter((cell) => !isBlank(cell));
  const isField = filled.length > 1 ? !cells[0]!.endsWith(':') : shapeOf(filled[0]!) === '0';
  return isField && !COMMENT.test(source);
}

function isTable([first, ...rows]: Records): boolean {
  return rows.length > 2 && rows.every(hasNumber) && classify(first!, rows) !== 'text';
}

/** Compares a line with the rows below it. A line of `text` gives no evidence either way. */
function classify(record: CsvRecord, below: Records): 'names' | 'text' | 'values' | 'either' {
  const [cells = [], ...rows] = [record, ...below.slice(0, COMPARED_ROWS)].map(({ cells }) =>
    cells.map((cell) => cell.trim()),
  );
  const columns = cells.map((_, index) => rows.flatMap((row) => shapeOf(row[index] ?? '') ?? []));
  const values = cells.filter((cell, index) => {
    const shape = shapeOf(cell);
    if (shape === undefined || shape === 'text') return false;
    if (rows.length === 0) return isNumeric(shape);
    return isMostly(columns[index]!, (other) => other === shape);
  });
  // pandas and R leave the name of the index column empty.
  const hasCorner = COMMON_NAME.test(cells[0]!) || (cells[0] === '' && columns[0]!.length > 0);
  const isAboveNumbers = (cell: string, index: number): boolean =>
    /\p{L}/u.test(shapeOf(cell) ?? '') && isMostly(columns[index]!, isNumeric);
  const hasName = hasCorner || cells.some(isAboveNumbers);
  if (values.length === 0) return hasName ? 'names' : 'text';

  // Numbers can be names too, but then they are in order, and any label precedes them.
  const numbers = values.filter((cell) => !/^\p{L}/u.test(cell));
  if (!numbers.every((cell) => /^\d+(\.\d+)?$/.test(cell))) return hasName ? 'either' : 'values';
  if (isSeries(cells) && !isMostly(rows, isSeries)) return 'names';
  const isAscending = numbers.every((cell, at) => at === 0 || +cell > +numbers[at - 1]!);
  const isOrdered = numbers.every((cell) => YEAR.test(cell)) || (numbers.length > 1 && isAscending);
  if (hasName) return hasCorner || (isOrdered && values[0] !== cells[0]) ? 'names' : 'either';
  return isOrdered && numbers.includes(cells.at(-1)!) ? 'either' : 'values';
}

/** Returns what the values of a column have in common, such as "0", "0/0/0", "user/" or "@". */
function shapeOf(cell: string): string | undefined {
  if (cell === '' || isCommonMarker(cell) || /^-?inf(inity)?$/i.test(cell)) return undefined;
  if (plainNumber(cell, '.') ?? plainNumber(cell, ',')) return '0';
  const marker = /^[a-z]+[/:]|^[[{]|@/i.exec(cell)?.[0];
  if (marker || !/\d/.test(cell)) return marker ?? 'text';
  // The letters of a date such as 27 Feb 2018 vary, but those of a code such as A17 do not.
  return (/^\d/.test(cell) ? cell.replace(/\p{L}+/gu, 'a') : cell).replace(/\d+/g, '0');
}

/** Reports whether a shape is that of a number, an amount or a date. */
function isNumeric(shape: string): boolean {
  return shape.includes('0') && !/\p{L}/u.test(shape);
}

/** Recognizes years such as 2015, 2020, a long count, and the default names of pandas: 0, 1, 2. */
function isSeries(cells: readonly string[]): boolean {
  const numbers = cells.filter((cell) => shapeOf(cell) === '0');
  const steps = numbers.slice(1).map((cell, at) => Math.abs(+cell - +numbers[at]!));
  if (numbers.every((cell) => YEAR.test(cell)))
    return steps.length > 0 && steps.every((step) => step > 0 && step <= 10);
  if (steps.length > 4) return numbers.every((cell, at) => +cell === +numbers[0]! + at);
  return cells.length > 2 && cells.every((cell, index) => cell === String(index));
}

function isSorted(records: Records): boolean {
  const keys = records.map(({ cells }) => cells[0]!);
  return keys.length > 2 && keys.every((key, at) => at === 0 || key > keys[at - 1]!);
}

function isMostly<T>(items: readonly T[], test: (item: T) => boolean): boolean {
  return items.length > 0 && items.filter(test).length >= items.length / 2;
}

/** Reports whether the header has no cell for the first column, as R writes row names. */
export function lacksFirstName([header, ...rows]: Records): boolean {
  const width = header!.cells.length + 1;
  const isFull = (row: CsvRecord): boolean => filledWidth(row) === width;
  return rows.every(({ cells }) => cells.length === width) && rows.some(isFull);
}

/** A year does not count, because it may be a column name. */
function hasNumber(record: CsvRecord | undefined): boolean {
  return record?.cells.some((cell) => /^ *[-+]?\.?\d/.test(cell) && !YEAR.test(cell)) ?? false;
}

/** Returns the most common width above 1, preferring the smaller width in a tie. */
export function commonWidth(widths: readonly number[]): { width: number; count: number } {
  let common = { width: 1, count: 0 };
  for (const width of new Set(widths.toSorted((a, b) => a - b))) {
    const count = widths.filter((other) => other === width).length;
    if (width > 1 && count > common.count) common = { width, count };
  }
  return common;
}
