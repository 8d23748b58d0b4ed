// Reads CSV and TSV for the command line and the SQL lab. It performs no I/O.
//
//     bytes ──► text.ts ──► dialect.ts, parser.ts ──► CsvReader ──► rows
//
// Every cell is text: 007 stays 007, and dates are not interpreted.

import { counted, quoted } from '../printable.ts';
import { detectDialect, SAMPLE_CHARACTERS } from './dialect.ts';
import {
  type CsvOptions,
  type CsvReport,
  InputError,
  NO_DELIMITER,
  type Remedy,
} from './options.ts';
import { CsvParser, type CsvRecord } from './parser.ts';
import { cleanCell, isBlank } from './rules.ts';

/** Checks records against the header. A subclass converts them to the rows that it needs. */
export abstract class CsvReader<Row, Options extends CsvOptions = CsvOptions> {
  readonly report: CsvReport;
  protected readonly options: Options;
  protected readonly remedy: Remedy;
  /** Text accumulates in the sample until there is enough to choose a parser. */
  #sample = '';
  #parser: CsvParser | undefined;
  /** The number of columns, or 0 if the table has no header. */
  #width: number | undefined;
  /** The cells that the header lacks at its start. */
  #omittedNames: readonly string[] = [];
  #shortRows = 0;
  #firstShortLine = 0;
  #lastLabel = '';
  #hasSpacedQuote = false;

  constructor(options: Options, report: CsvReport, remedy: Remedy) {
    this.options = options;
    this.report = report;
    this.remedy = remedy;
    if (options.header === 0) this.#width = 0;
  }

  /** Returns the number of columns. */
  protected abstract readHeader(record: CsvRecord): number;
  protected abstract readRow(record: CsvRecord): Row;
  /** Receives each record below the header whose cells are all blank, and may keep it as a row. */
  protected abstract keepsBlank(record: CsvRecord): boolean;

  /** Adds text and returns the next complete rows. @throws InputError */
  push(text: string): Row[] {
    if (this.#parser) return this.#rowsOf(this.#parser.push(text));
    this.#sample += text;
    return this.#sample.length < SAMPLE_CHARACTERS ? [] : this.#readSample();
  }

  /** Returns the remaining rows, and adds the warnings about the entire table. @throws InputError */
  finish(): Row[] {
    const sampled = this.#parser ? [] : this.#readSample();
    const rows = sampled.concat(this.#rowsOf(this.#parser!.finish()));
    if (/^(grand )?totals?\b/i.test(this.#lastLabel)) {
      this.report.warnings.push(
        `the last row, ${quoted(this.#lastLabel)}, is treated as data; delete it if it is a sum`,
      );
    }
    if (this.#shortRows > 0) {
      this.report.warnings.push(
        `${counted(this.#shortRows, 'row')} had fewer cells than the header, first on line ${this.#firstShortLine}; check that the input is complete`,
      );
    }
    return rows;
  }

  protected clean(cells: readonly string[]): readonly string[] {
    return this.options.verbatim ? cells : cells.map(cleanCell);
  }

  /** Tests the source text, in which optional quotes are still visible. */
  protected startsWith(text: string): boolean {
    return this.#sample.startsWith(text);
  }

  #readSample(): Row[] {
    const dialect = detectDialect(this.#sample, this.options, this.report, this.remedy);
    this.report.delimiter = dialect.delimiter;
    this.report.header = dialect.header;
    if (dialect.hasRowNames) this.#omittedNames = [''];
    this.#parser = new CsvParser(dialect.delimiter, this.options.quotes);
    return this.push(this.#sample);
  }

  #rowsOf(records: readonly CsvRecord[]): Row[] {
    const rows: Row[] = [];
    for (const record of records) {
      const { line, problem, blankSource } = record;
      if (problem !== undefined) {
        const message = `${problem}; fix the quoting, or ${this.remedy('quotes', false)} if quotes are ordinary characters`;
        throw new InputError(line, message);
      }
      if (line < this.report.header!) continue;
      this.#checkQuotes(record);
      if (this.#width === undefined) {
        const cells = [...this.#omittedNames, ...record.cells];
        if (blankSource === undefined) this.#width = this.readHeader({ ...record, cells });
      } else if (blankSource === undefined || this.keepsBlank(record)) {
        this.#checkWidth(record, this.#width);
        rows.push(this.readRow(record));
      }
    }
    return rows;
  }

  #checkQuotes({ cells, line }: CsvRecord): void {
    if (this.#hasSpacedQuote || this.options.quotes === false) return;
    this.#hasSpacedQuote = cells.some((cell) => /^ +"/.test(cell));
    if (!this.#hasSpacedQuote) return;
    this.report.warnings.push(
      `line ${line} has a space before a quote, so the quote is read as text; delete such spaces if the quotes enclose cells`,
    );
  }

  #checkWidth({ cells, line }: CsvRecord, width: number): void {
    if (width > 0 && cells.length > width && !cells.slice(width).every(isBlank)) {
      const remedies =
        width === 1
          ? `or ${this.remedy('delimiter', NO_DELIMITER)}`
          : `${this.remedy('delimiter')}, or ${this.remedy('header')}`;
      const message = `the row has ${cells.length} cells but the header has ${width}; quote cells that contain ${quoted(this.report.delimiter!)}, ${remedies}`;
      throw new InputError(line, message);
    }
    if (cells.length < width) {
      this.#shortRows++;
      this.#firstShortLine ||= line;
    }
    this.#lastLabel = cells[0]!;
  }
}
