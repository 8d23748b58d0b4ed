// Reads CSV and TSV as rows with named columns, from which keys and values are built.

import { type CsvRecord, cellText } from '../../engine/sql/transfer/csv/parser.ts';
import { CsvReader } from '../../engine/sql/transfer/csv/reader.ts';
import {
  areEntryColumns,
  escapedEntriesHeader,
  unescapeFormula,
  unescapeIndented,
} from '../../engine/sql/transfer/csv/rules.ts';
import { quoted } from '../terminal.ts';
import { type ImportOptions, InputError, type Row } from './row.ts';

export class RowReader extends CsvReader<Row, ImportOptions> {
  #header = new Header([], 0);

  protected readHeader({ cells, line }: CsvRecord): number {
    this.#header = new Header(this.cleanNames(cells), line);
    if (this.startsWith(escapedEntriesHeader(this.report.delimiter!)))
      this.#header.unescape = unescapeIndented;
    return this.#header.names.length;
  }

  protected readRow(record: CsvRecord): Row {
    return new TableRow(record, this.#header, this.options.verbatim === true);
  }

  /** A blank record is padding, unless it is an exported entry, whose blank key is quoted. */
  protected keepsBlank({ source, cells }: CsvRecord): boolean {
    const { key, value } = this.options;
    if (key !== undefined || value !== undefined) return false;
    if (!areEntryColumns(this.#header.names) || cells.length !== 2) return false;
    return source.startsWith('"') && source !== `""${this.report.delimiter}""`;
  }
}

class Header {
  /** The column names. An unnamed column has an empty string. */
  readonly names: readonly string[];
  /** The same names as JSON strings. */
  readonly jsonNames: readonly string[];
  /** Restores the exact text of a key or a value. */
  unescape: (cell: string) => string = unescapeFormula;
  readonly #taken = new Set<string>();

  /** @throws InputError if a name occurs twice */
  constructor(cells: readonly string[], line: number) {
    this.names = cells.slice(0, cells.findLastIndex((name) => name !== '') + 1);
    this.jsonNames = this.names.map((name) => JSON.stringify(name));
    for (const name of this.names) {
      if (name !== '' && this.#taken.has(name))
        throw new InputError(line, `two columns are named ${quoted(name)}; rename one of them`);
      this.#taken.add(name);
    }
  }

  /** Returns the columns of one row, where an unnamed column is called by its position. */
  columnsOf(cells: readonly string[]): readonly string[] {
    if (this.names.length > 0 && !this.#taken.has('')) return this.names;
    return cells.map((_, index) => this.names[index] || this.#positionalName(index));
  }

  #positionalName(index: number): string {
    let name = String(index + 1);
    while (this.#taken.has(name)) name = `_${name}`;
    return name;
  }
}

class TableRow implements Row {
  readonly line: number;
  readonly columns: readonly string[];
  readonly #record: CsvRecord;
  readonly #header: Header;
  readonly #isVerbatim: boolean;

  constructor(record: CsvRecord, header: Header, isVerbatim: boolean) {
    this.line = record.line;
    this.columns = header.columnsOf(record.cells);
    this.#record = record;
    this.#header = header;
    this.#isVerbatim = isVerbatim;
  }

  text(column: string): string | undefined {
    const index = this.columns.indexOf(column);
    return index === -1 ? undefined : this.#textAt(index);
  }

  keyText(column: string): string | undefined {
    return this.text(column);
  }

  exact(column: string): string {
    const cell = this.#record.cells[this.columns.indexOf(column)] ?? '';
    return this.#isVerbatim ? cell : this.#header.unescape(cell);
  }

  /** Builds the text directly, because an object would move a column named 2023 to the front. */
  json(): string {
    const { names, jsonNames } = this.#header;
    const fields: string[] = [];
    for (let index = 0; index < this.columns.length; index++) {
      const text = this.#textAt(index);
      if (names[index]) fields.push(`${jsonNames[index]}:${JSON.stringify(text)}`);
      else if (text !== '') fields.push(`"${this.columns[index]}":${JSON.stringify(text)}`);
    }
    return `{${fields.join(',')}}`;
  }

  #textAt(index: number): string {
    const cell = this.#record.cells[index] ?? '';
    return this.#isVerbatim ? cell : cellText(this.#record, cell);
  }
}
