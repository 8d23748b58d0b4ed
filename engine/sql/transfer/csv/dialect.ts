// Detects the delimiter and the header line of a table from its first records.
//
//     Orders 2024;;         a title above the table is skipped
//     id;customer;note      the header is the first line that is as wide as most others
//     1;Ada;two coffees
//
// If the sample has a second plausible reading, a warning names the option that selects it.

import { counted, quoted } from '../printable.ts';
import { type CsvOptions, type CsvReport, NO_DELIMITER, type Remedy } from './options.ts';
import { CsvParser, type CsvRecord } from './parser.ts';
import { areEntryColumns, DELIMITERS, isBlank } from './rules.ts';

export const SAMPLE_CHARACTERS = 1 << 16;
const SAMPLE_RECORDS = 50;
const YEAR = /^(19|20)\d\d$/;
/** Placeholders, which do not indicate the type of their column. */
const MISSING = /^(|NA|N\/A|NaN|-?Inf(inity)?|NULL|\\N|\?)$/i;

export interface Dialect {
  readonly delimiter: string;
  /** The line number of the header, or 0 if the table has none. */
  readonly header: number;
  /** True if the header has no cell for the first column, as R writes a table with row names. */
  readonly hasRowNames?: boolean;
}

/** The nonblank records of the sample, parsed with one delimiter. */
interface Candidate {
  readonly delimiter: string;
  readonly records: readonly CsvRecord[];
  /** The number of records that have the most common width. */
  readonly score: number;
}

export function detectDialect(
  sample: string,
  options: CsvOptions,
  { format, warnings }: CsvReport,
  remedy: Remedy,
): Dialect {
  const candidates = DELIMITERS.map((delimiter) => parseSample(sample, delimiter, options));
  // Excel reads a first line such as "sep=;" as a declaration of the delimiter.
  const declared =
    options.delimiter ?? (options.format === 'tsv' ? '\t' : /^sep=(.)[\r\n]/.exec(sample)?.[1]);
  const chosen =
    declared === undefined
      ? chooseDelimiter(candidates, format === 'tsv', warnings, remedy)
      : parseSample(sample, declared, options);
  const { delimiter, records, score } = chosen;
  const [first] = records;
  if (first === undefined) return { delimiter, header: options.header ?? 1 };

  if (score === 0 && options.delimiter === undefined) {
    const other = candidates.find(splitsEveryRecord);
    if (other)
      warnings.push(`read as one column; to split it, ${remedy('delimiter', other.delimiter)}`);
  }
  const header = options.header === undefined ? findHeader(records) : first;
  const isOneColumn =
    declared === undefined &&
    options.header !== 0 &&
    hasOnlyStrayDelimiters(chosen, header) &&
    parseSample(sample, NO_DELIMITER, options).records.every(
      ({ problem }) => problem === undefined,
    );
  if (isOneColumn) {
    const split = records.find(isSplit)!;
    warnings.push(
      `read as one column, although line ${split.line} contains ${quoted(delimiter)}; to split it, ${remedy('delimiter', delimiter)} and ${remedy('header')}`,
    );
    return { delimiter: NO_DELIMITER, header: first.line };
  }
  if (header !== first) {
    warnings.push(
      `using line ${header.line} as the header and skipping ${counted(header.line - 1, 'line')} above it; ${remedy('header')} to choose another line`,
    );
  }
  const rival = options.header === undefined && findRivalHeader(records, header);
  if (rival) {
    warnings.push(
      `using line ${header.line} as the header, but line ${rival.line} also looks like a header; ${remedy('header', rival.line)} to use it`,
    );
  } else if (options.header === undefined && header === first && lacksHeader(chosen, format)) {
    warnings.push(
      `using line ${header.line} as the header, but it looks like data; ${remedy('header', 0)} if the table has no header, or ${remedy('header', header.line)} if it has one`,
    );
  }
  const hasRowNames = Boolean(options.header) && lacksFirstName(records);
  if (hasRowNames)
    warnings.push('the rows have one more cell than the header, so the first column has no name');
  return { delimiter, header: options.header ?? header.line, hasRowNames };
}

function parseSample(sample: string, delimiter: string, options: CsvOptions): Candidate {
  const parser = new CsvParser(delimiter, options.quotes);
  const parsed = parser.push(sample.slice(0, SAMPLE_CHARACTERS));
  // The last record of a longer input is incomplete, so it is used only as a last resort.
  if (sample.length < SAMPLE_CHARACTERS || parsed.length === 0) parsed.push(...parser.finish());
  if (/^"?sep=.?"?[,;\t|]*[\r\n]/.test(sample)) parsed.shift();
  const start = parsed.findIndex(
    ({ line, blankSource }) => line >= (options.header ?? 0) && blankSource === undefined,
  );
  const window = parsed.slice(Math.max(start, 0)).slice(0, SAMPLE_RECORDS);
  const records = window.filter(({ blankSource }) => blankSource === undefined);
  const { count } = commonWidth(window.map(({ cells }) => cells.length));
  return { delimiter, records, score: count };
}

function chooseDelimiter(
  all: readonly Candidate[],
  isTsv: boolean,
  warnings: string[],
  remedy: Remedy,
): Candidate {
  const entries = all.find(({ records }) => areEntryColumns(records[0]?.cells ?? []));
  if (entries) return entries;

  // A delimiter that fits from the first line on beats one that occurs only in the data.
  const candidates = all.some(splitsEveryRecord)
    ? all.filter(({ records }) => isSplit(records[0]))
    : all;
  const bestScore = Math.max(...candidates.map(({ score }) => score));
  const tied = candidates.filter(({ score }) => score === bestScore);
  const tab = all.find(({ delimiter }) => delimiter === '\t')!;
  const isMostlyTabs = tab.records.filter(isSplit).length > tab.records.length / 2;
  if (isTsv && (tied.includes(tab) || isMostlyTabs)) return tab;
  if (bestScore === 0) return tied[0]!;

  // A decimal comma or a comma in prose is the usual reason to choose a semicolon or a tab.
  const alternative = tied.find(({ delimiter }) => delimiter === ';' || delimiter === '\t');
  const best =
    alternative && tied[0]!.delimiter === ',' && isPunctuation(tied[0]!) ? alternative : tied[0]!;
  const other = isTsv ? tab : tied.find((candidate) => candidate !== best);
  if (other) {
    warnings.push(
      `the delimiter is ambiguous: using ${quoted(best.delimiter)}; ${remedy('delimiter', other.delimiter)} if that is wrong`,
    );
  }
  return best;
}

/** Reports whether commas occur only in text like "Austin, TX" or numbers like "1,50". */
function isPunctuation({ records }: Candidate): boolean {
  const continues = (before: string, after: string): boolean =>
    after.startsWith(' ') || (/\d$/.test(before) && /^\d/.test(after));
  return records.every(({ cells }) =>
    cells.slice(1).every((cell, index) => continues(cells[index]!, cell)),
  );
}

/** Returns the first record that is mostly filled and as wide as most others. */
function findHeader(records: readonly CsvRecord[]): CsvRecord {
  const { width } = commonWidth(records.map(filledWidth));
  const header = records.find((record, at) => {
    let names = record.cells.filter((cell) => !isBlank(cell)).length;
    // pandas and R leave the name of the index column empty.
    if (width === 2 && isBlank(record.cells[0]!) && hasNumber(records[at + 1])) names++;
    return filledWidth(record) >= width && names > width / 2;
  });
  return header ?? records[0]!;
}

/** Finds the real header below a title that is as wide as the table, such as "Account:,12345". */
function findRivalHeader(records: readonly CsvRecord[], header: CsvRecord): CsvRecord | undefined {
  if (!hasNumber(header) && !header.cells[0]!.trim().endsWith(':')) return undefined;
  const below = records.filter(({ line }) => line > header.line);
  // A line of text above rows that all have a number.
  const at = below.findLastIndex((record) => !hasNumber(record));
  const rival = at < below.length - 1 ? below[at] : undefined;
  return rival && filledWidth(rival) >= header.cells.length ? rival : undefined;
}

/** Reports whether some cell of the first record resembles its column, and none is clearly a name. */
function lacksHeader({ records, delimiter }: Candidate, format: string | undefined): boolean {
  const [first = [], ...rows] = records.map(({ cells }) => cells.map((cell) => cell.trim()));
  // pandas and R leave the name of the index column empty.
  if (first[0] === '' || areEntryColumns(first)) return false;
  if (isSeries(first) && !isMostly(rows, isSeries)) return false;
  let hasData = false;
  for (const [index, cell] of first.entries()) {
    const shapes = rows.flatMap((row) => shapeOf(row[index] ?? '') ?? []);
    const shape = shapeOf(cell);
    if (shape === 'text' && isMostly(shapes, (other) => /^(0|year)/.test(other))) return false;
    hasData ||= shape !== 'text' && isMostly(shapes, (other) => other === shape);
  }
  // The output of `ferrisdb scan` can be all text, but its keys are in order.
  const mayBeScan = format !== 'tsv' && delimiter === '\t' && first.length === 2;
  const isSorted = rows.every((row, at) => row[0]! > (rows[at - 1] ?? first)[0]!);
  return hasData || (mayBeScan && rows.length > 1 && isSorted);
}

/** Returns what the values of a column have in common, such as "0/0/0", "user/" or "@". */
function shapeOf(cell: string): string | undefined {
  if (MISSING.test(cell)) return undefined;
  if (YEAR.test(cell)) return 'year';
  const marker = /^[a-z]+[/:]|^[[{]|@/i.exec(cell)?.[0];
  return marker ?? (/\d/.test(cell) ? cell.replace(/-?\d+/g, '0') : 'text');
}

/** Recognizes numbers that are likely to be column names, such as 1, 2, 3 or 10, 20, 50, 100. */
function isSeries(cells: readonly string[]): boolean {
  const numbers = cells.filter((cell) => /^[\d.]+$/.test(cell)).map(Number);
  const steps = numbers.slice(1).map((number, at) => number - numbers[at]!);
  const isEven = steps.length === 2 && steps[0] === steps[1];
  return (isEven || steps.length > 2) && steps.every((step) => step > 0);
}

function isMostly<T>(items: readonly T[], test: (item: T) => boolean): boolean {
  return items.length > 0 && items.filter(test).length >= items.length / 2;
}

function lacksFirstName([header, ...rows]: readonly CsvRecord[]): boolean {
  const width = header!.cells.length + 1;
  const isFull = (row: CsvRecord): boolean => filledWidth(row) === width;
  return rows.every(({ cells }) => cells.length === width) && rows.some(isFull);
}

/** A year does not count, because it may be a column name. */
function hasNumber(record: CsvRecord | undefined): boolean {
  return record?.cells.some((cell) => /^-?\d/.test(cell) && !YEAR.test(cell)) ?? false;
}

/** Distinguishes a single column with a few delimiters in its text from a table below a title. */
function hasOnlyStrayDelimiters(candidate: Candidate, header: CsvRecord): boolean {
  const { delimiter, records } = candidate;
  const index = records.indexOf(header);
  const firstSplit = records.findIndex((record) => filledWidth(record) > 1);
  if (firstSplit < index || isSplit(records[0])) return false;
  if (!isSplit(header)) return true;

  const below = records.slice(index + 1);
  const splitBelow = below.filter(isSplit).length;
  if (splitBelow > below.length / 2) return false;
  if (below.length === 0 && header.cells.length > 2) return false;
  if (delimiter === ',' && isPunctuation(candidate)) return true;
  if (below.length > 0) return !isSplit(below[0]) && splitBelow < below.length / 4;
  // The last line is either the header of an empty table or one more value.
  const followsTitle = index === 1 || header.line > records[index - 1]!.line + 1;
  return !followsTitle && delimiter === ',';
}

/** Returns the most common width above 1, preferring the smaller width in a tie. */
function commonWidth(widths: readonly number[]): { width: number; count: number } {
  let common = { width: 1, count: 0 };
  for (const width of new Set(widths.toSorted((a, b) => a - b))) {
    const count = widths.filter((other) => other === width).length;
    if (width > 1 && count > common.count) common = { width, count };
  }
  return common;
}

function filledWidth({ cells }: CsvRecord): number {
  return cells.findLastIndex((cell) => !isBlank(cell)) + 1;
}

function isSplit(record: CsvRecord | undefined): boolean {
  return record !== undefined && record.cells.length > 1;
}

function splitsEveryRecord({ records }: Candidate): boolean {
  const width = records[0]?.cells.length ?? 0;
  const fits = (record: CsvRecord): boolean =>
    isSplit(record) && record.cells.length <= width && record.problem === undefined;
  return records.length > 1 && records.every(fits);
}
