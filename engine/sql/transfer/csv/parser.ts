// Splits CSV or TSV text into records.
//
// Papa Parse supports one line ending per file, but real files mix them. The text is therefore
// parsed with LF endings, and the original endings are restored inside quoted cells.

import Papa from 'papaparse';
import { LINE_ENDING } from '../../../base/file-text.ts';
import { AMBIGUOUS } from '../cells.ts';
import { InputError, NO_DELIMITER } from './options.ts';
import { cleanCell, isBlank, TOTAL, toNfc, unescapeIndented } from './rules.ts';

/** Unpaired surrogates cannot occur in decoded text. */
const NEVER_MATCHES = '\udc00\udc00';
/** Fits the largest key and value even if every character is an escaped quote. */
const RECORD_CHARACTERS_MAX = 24_000_000;

export interface CsvRecord {
  readonly line: number;
  readonly cells: readonly string[];
  /** Describes a quoting error in this record. */
  readonly problem: string | undefined;
  /** The text of the record, with its quotes and with LF line endings. */
  readonly source: string;
  /** True if every cell is blank. */
  readonly isEmpty: boolean;
}

export class CsvParser {
  readonly #parser: Papa.Parser;
  /** Matches a quoted cell and the spaces before it, which Papa Parse would read as text. */
  readonly #quotedCell: RegExp | undefined;
  /** Unparsed text with LF endings, its original endings, and the number of its first line. */
  #text = '';
  #endings: string[] = [];
  #line = 1;
  /** An incomplete record is parsed again only after it has doubled, to keep parsing linear. */
  #retryLength = 0;

  constructor(delimiter: string, quotes = true) {
    this.#parser = new Papa.Parser({
      delimiter: delimiter === NO_DELIMITER ? NEVER_MATCHES : delimiter,
      newline: '\n',
      fastMode: quotes ? undefined : true, // fast mode treats quotes as ordinary characters
    });
    const edge = RegExp.escape(delimiter);
    if (quotes && delimiter !== ' ' && delimiter !== NO_DELIMITER)
      this.#quotedCell = new RegExp(
        `(?<=^|${edge}) *("[^"]*(?:""[^"]*)*")(?= *(?:${edge}|$))`,
        'g',
      );
  }

  /** Adds text and returns the next complete records. @throws InputError if a record is too long */
  push(chunk: string): CsvRecord[] {
    for (const ending of chunk.match(LINE_ENDING) ?? []) this.#endings.push(ending);
    this.#text += chunk.replace(/\r\n?/g, '\n');
    if (this.#text.length < this.#retryLength) return [];
    const records = this.#parse(false);
    if (this.#text.length > RECORD_CHARACTERS_MAX) {
      const remedy = this.#endings.length > 0 ? 'split it, or close its last quote' : 'split it';
      const limit = RECORD_CHARACTERS_MAX.toLocaleString('en');
      throw new InputError(
        this.#line,
        `the row exceeds the limit of ${limit} characters; ${remedy}`,
      );
    }
    this.#retryLength = Math.min(2 * this.#text.length, RECORD_CHARACTERS_MAX);
    return records;
  }

  /** Returns the remaining records at the end of the input. */
  finish(): CsvRecord[] {
    return this.#parse(true);
  }

  #parse(isLast: boolean): CsvRecord[] {
    const result = this.#parser.parse(this.#text, 0, !isLast) as Papa.ParseResult<string[]>;
    // Reversed so that the first error of each record wins.
    const errors = new Map(result.errors.reverse().map(({ row, code }) => [row, code]));
    const sourceLines = this.#text.split('\n');
    let lineIndex = 0;
    const restoreEndings = (cell: string): string =>
      cell.includes('\n') ? cell.replace(/\n/g, () => this.#endings[lineIndex++]!) : cell;

    const records = result.data.map((parsed, index): CsvRecord => {
      const firstIndex = lineIndex;
      let cells = parsed.map(restoreEndings);
      let source = sourceLines[firstIndex]!;
      if (lineIndex > firstIndex) source = sourceLines.slice(firstIndex, lineIndex + 1).join('\n');
      else if (this.#quotedCell && source.includes(' "') && !errors.has(index)) {
        source = source.replace(this.#quotedCell, '$1');
        cells =
          (this.#parser.parse(`${source}\n`, 0, true) as Papa.ParseResult<string[]>).data[0] ??
          cells;
      }
      lineIndex++;
      const problem = describe(errors.get(index));
      return {
        line: this.#line + firstIndex,
        cells,
        problem,
        source,
        isEmpty: cells.every(isBlank),
      };
    });
    this.#text = this.#text.slice(result.meta.cursor);
    this.#endings = this.#endings.slice(lineIndex);
    this.#line += lineIndex;
    return records;
  }
}

/** Returns the text that import stores for a cell of a row. Whitespace inside quotes is kept. */
export function cellText(record: CsvRecord, cell: string): string {
  const keepsSpace = cell !== cell.trim() && isQuoted(record, cell);
  return keepsSpace ? toNfc(unescapeIndented(cell)) : cleanCell(cell);
}

export function isQuoted({ source }: CsvRecord, cell: string): boolean {
  return (
    source.includes('"') &&
    source.includes(`"${cell.replaceAll('"', '""').replace(LINE_ENDING, '\n')}"`)
  );
}

/** Reports whether the record quotes a cell that an export would leave unquoted. */
export function hasOptionalQuotes(record: CsvRecord): boolean {
  const isPlain = (cell: string): boolean =>
    !/^$|^\s|\s$|[,;|\t\r\n"]/.test(cell) && !TOTAL.test(cell);
  return record.cells.some((cell) => isPlain(cell) && isQuoted(record, cell));
}

/** Like `hasOptionalQuotes` for a row, in which an export also quotes text such as 1.500. */
export function quotesPlainCell(record: CsvRecord): boolean {
  const cells = record.cells.filter((cell) => !AMBIGUOUS.test(cleanCell(cell)));
  return hasOptionalQuotes({ ...record, cells });
}

export function filledWidth({ cells }: CsvRecord): number {
  return cells.findLastIndex((cell) => !isBlank(cell)) + 1;
}

function describe(code: string | undefined): string | undefined {
  if (code === undefined) return undefined;
  return code === 'MissingQuotes'
    ? 'a quoted cell is never closed'
    : 'text follows a closing quote';
}
