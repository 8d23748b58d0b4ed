// Detects the delimiter and the first line of a table from a sample of the file.
//
// If the sample has two plausible readings, the error names the option that selects one of them.

import { counted, quoted } from '../printable.ts';
import {
  COMMENT,
  commonWidth,
  findStart,
  firstFullRecord,
  hasQuotedNames,
  lacksFirstName,
  type TableStart,
} from './header.ts';
import {
  type CsvOptions,
  type CsvReport,
  InputError,
  NO_DELIMITER,
  type Remedy,
} from './options.ts';
import { CsvParser, type CsvRecord, filledWidth } from './parser.ts';
import { areEntryColumns, DELIMITERS } from './rules.ts';

export const SAMPLE_CHARACTERS = 1 << 16;
const SAMPLE_RECORDS = 500;

export interface Dialect extends TableStart {
  readonly delimiter: string;
  /** True if the header has no cell for the first column. */
  readonly hasRowNames?: boolean;
}

/** The nonblank records of the sample, parsed with one delimiter. */
interface Candidate {
  readonly delimiter: string;
  readonly records: readonly CsvRecord[];
  /** The most common number of cells, and the number of records that have it. */
  readonly width: number;
  readonly score: number;
}

/** @throws InputError if the delimiter or the header is ambiguous */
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
      ? chooseDelimiter(candidates, format === 'tsv', remedy)
      : parseSample(sample, declared, options);
  const { delimiter, records, score } = chosen;
  const [first] = records;
  const given = { line: options.header ?? 1, hasHeader: options.header !== 0 };
  if (first === undefined) return { delimiter, ...given };

  if (score === 0 && options.delimiter === undefined) {
    const other = candidates.find(splitsEveryRecord);
    if (other)
      warnings.push(`read as one column; to split it, ${remedy('delimiter', other.delimiter)}`);
  }
  const header = options.header === undefined ? firstFullRecord(records) : first;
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
    return detectDialect(sample, { ...options, delimiter: NO_DELIMITER }, { warnings }, remedy);
  }
  if (options.header !== undefined)
    return { delimiter, ...given, hasRowNames: given.hasHeader && lacksFirstName(records) };

  // Unlike `ferrisdb scan`, an export ends its lines with CRLF.
  const mayBeScan = format !== 'tsv' && /^[^\t\r\n]*\t[^\t\r\n]*\n/.test(sample);
  const start = findStart(records, mayBeScan, remedy);
  if (start.line > (COMMENT.test(sample) ? 1 : first.line))
    warnings.push(`skipped ${counted(start.line - 1, 'line')} above the table`);
  if (!start.hasHeader)
    warnings.push(
      `line ${start.line} is a row, so the columns are numbered; ${remedy('header', start.line)} to use it as the header`,
    );
  return {
    delimiter,
    ...start,
    hasRowNames: start.line === first.line && start.hasHeader && lacksFirstName(records),
  };
}

function parseSample(sample: string, delimiter: string, options: CsvOptions): Candidate {
  const parser = new CsvParser(delimiter, options.quotes);
  const parsed = parser.push(sample.slice(0, SAMPLE_CHARACTERS));
  // The last record of a longer input is incomplete, so it is used only as a last resort.
  if (sample.length < SAMPLE_CHARACTERS || parsed.length === 0) parsed.push(...parser.finish());
  if (/^"?sep=.?"?[,;\t|]*[\r\n]/.test(sample)) parsed.shift();
  const filled = parsed.filter(({ line, isEmpty }) => line >= (options.header ?? 0) && !isEmpty);
  // The last of the leading comments is kept, because some programs write the header as a comment.
  const isHeaderKnown = options.header !== undefined || (filled[0] && hasQuotedNames(filled));
  const comments = isHeaderKnown ? 0 : filled.findIndex(({ source }) => !COMMENT.test(source));
  const records = filled.slice(Math.max(comments - 1, 0)).slice(0, SAMPLE_RECORDS);
  const { width, count } = commonWidth(records.map(({ cells }) => cells.length));
  return { delimiter, records, width, score: count };
}

function chooseDelimiter(all: readonly Candidate[], isTsv: boolean, remedy: Remedy): Candidate {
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

  const wellQuoted = tied.filter(({ records }) => records.every(({ problem }) => !problem));
  const [best = tied[0]!, other] = wellQuoted;
  if (other === undefined) return best;
  // A decimal comma or a comma in prose is the usual reason to choose another delimiter.
  if (best.delimiter === ',' && isPunctuation(best)) return other;
  if (best.width !== other.width) return best.width > other.width ? best : other;
  const message = `the delimiter is ambiguous; ${remedy('delimiter', best.delimiter)} or ${remedy('delimiter', other.delimiter)}`;
  throw new InputError(best.records[0]!.line, message);
}

/** Reports whether commas occur only in text like "Austin, TX" or numbers like "1,50". */
function isPunctuation({ records }: Candidate): boolean {
  const continues = (before: string, after: string): boolean =>
    after.startsWith(' ') || (/\d$/.test(before) && /^\d/.test(after));
  return records.every(({ cells }) =>
    cells.slice(1).every((cell, index) => continues(cells[index]!, cell)),
  );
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

function isSplit(record: CsvRecord | undefined): boolean {
  return record !== undefined && record.cells.length > 1;
}

function splitsEveryRecord({ records }: Candidate): boolean {
  const width = records[0]?.cells.length ?? 0;
  const fits = (record: CsvRecord): boolean =>
    isSplit(record) && record.cells.length <= width && record.problem === undefined;
  return records.length > 1 && records.every(fits);
}
