// Reads CSV and TSV for the command line and the SQL lab. It performs no I/O.
//
//     bytes ──► base/file-text.ts ──► dialect.ts, parser.ts ──► CsvReader ──► rows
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
import { CsvParser, type CsvRecord, filledWidth, isQuoted, quotesPlainCell } from './parser.ts';
import { areEntryColumns, cleanCell, isBlank, TOTAL } from './rules.ts';

/** A longer run of lines is part of the table. */
const FOOTER_LINES_MAX = 100;

/** Checks records against the header. A subclass converts them to the rows that it needs. */
export abstract class CsvReader<Row, Options extends CsvOptions = CsvOptions> {
  readonly report: CsvReport;
  protected readonly options: Options;
  protected readonly remedy: Remedy;
  /** Text accumulates in the sample until there is enough to choose a parser. */
  #sample = '';
  #parser: CsvParser | undefined;
  #firstLine = 0;
  /** The number of columns, or 0 if the table has no header. */
  #width: number | undefined;
  /** The cells that the header lacks at its start. */
  #omittedNames: readonly string[] = [];
  #shortRows = 0;
  #firstShortLine = 0;
  /** The latest records, while they may turn out to be totals or notes below the table. */
  #footer: CsvRecord[] = [];
  #hasEntries = false;
  #lastRow: CsvRecord | undefined;
  #followsGap = false;

  constructor(options: Options, report: CsvReport, remedy: Remedy) {
    this.options = options;
    this.report = report;
    this.remedy = remedy;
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
    if (this.#footer[0]) this.#settleFooter(this.#footer[0]);
    if (this.#shortRows > 0) {
      this.report.warnings.push(
        `${counted(this.#shortRows, 'row')} had fewer cells than the header, first on line ${this.#firstShortLine}; check that the input is complete`,
      );
    }
    return rows;
  }

  /** An export quotes a doubtful cell, but quotes mean nothing in a file that has them everywhere. */
  protected isMarkedAsData(record: CsvRecord, cell: string): boolean {
    return isQuoted(record, cell) && !(this.#lastRow && quotesPlainCell(this.#lastRow));
  }

  protected cleanNames(cells: readonly string[]): readonly string[] {
    return this.options.verbatim ? cells : cells.map(cleanCell);
  }

  /** Tests the source text, in which optional quotes are still visible. */
  protected startsWith(text: string): boolean {
    return this.#sample.startsWith(text);
  }

  #readSample(): Row[] {
    const dialect = detectDialect(this.#sample, this.options, this.report, this.remedy);
    this.report.delimiter = dialect.delimiter;
    this.report.header = dialect.hasHeader ? dialect.line : 0;
    this.#firstLine = dialect.line;
    if (!dialect.hasHeader) this.#width = 0;
    if (dialect.hasRowNames) this.#omittedNames = [''];
    this.#parser = new CsvParser(dialect.delimiter, this.options.quotes);
    return this.push(this.#sample);
  }

  #rowsOf(records: readonly CsvRecord[]): Row[] {
    const rows: Row[] = [];
    for (const record of records) {
      const { line, problem, isEmpty } = record;
      if (problem !== undefined) {
        const message = `${problem}; fix the quoting, or ${this.remedy('quotes', false)} if quotes are ordinary characters`;
        throw new InputError(line, message);
      }
      if (line < this.#firstLine) continue;
      if (isEmpty && (this.#width === undefined || !this.keepsBlank(record))) {
        this.#followsGap = true;
      } else if (this.#width === undefined) {
        this.#hasEntries = areEntryColumns(record.cells);
        const cells = [...this.#omittedNames, ...record.cells];
        this.#width = this.readHeader({ ...record, cells });
      } else if (this.#mayBeFooter(record)) {
        this.#footer.push(record);
      } else {
        for (const held of this.#footer.splice(0)) rows.push(this.#checkedRow(held));
        rows.push(this.#checkedRow(record));
      }
    }
    return rows;
  }

  /** Recognizes a total by its label, and a note by differing from the rows in two ways. */
  #mayBeFooter(record: CsvRecord): boolean {
    const last = this.#lastRow?.cells;
    if (last === undefined || last.length === 1 || this.options.footer === 'keep') return false;
    if (this.#hasEntries || this.#footer.length >= FOOTER_LINES_MAX) return false;
    const label = record.cells.find((cell) => !isBlank(cell)) ?? '';
    if (TOTAL.test(label.trim())) return !this.isMarkedAsData(record, label);
    const isApart = this.#followsGap || this.#footer.length > 0;
    const isUneven = record.cells.length !== last.length && this.#shortRows === 0;
    const isLone = filledWidth(record) === 1;
    if (!(isApart || isUneven || isLone) || /^\P{L}*\d\P{L}*$/u.test(label)) return false;
    const isAmongNumbers = /\p{L}[ :]/u.test(label) && /^\P{L}+$/u.test(last[0]!);
    return [isApart, isUneven, isLone, isAmongNumbers].filter(Boolean).length > 1;
  }

  #settleFooter({ line, source }: CsvRecord): void {
    const lines = `the last ${this.#footer.length > 1 ? `${this.#footer.length} lines` : 'line'}`;
    if (this.options.footer !== 'skip') {
      const message = `${lines}, starting with ${quoted(source.slice(0, 30))}, may be a total or a note; ${this.remedy('footer', 'skip')} or ${this.remedy('footer', 'keep')}`;
      throw new InputError(line, message);
    }
    this.report.warnings.push(`skipped ${lines}, from line ${line}`);
  }

  #checkedRow(record: CsvRecord): Row {
    const { cells, line } = record;
    const width = this.#width!;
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
    this.#lastRow = record;
    this.#followsGap = false;
    return this.readRow(record);
  }
}
