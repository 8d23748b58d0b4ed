// Reads rows from CSV and TSV. Every cell is text: 007 stays 007, and dates are not interpreted.

import { areEntryColumns, cleanCell, unescapeFormula } from '../formats.ts';
import { counted, quoted } from '../terminal.ts';
import { CsvParser, type CsvRecord, isBlank } from './csv-parser.ts';
import { type Dialect, detectDialect, SAMPLE_CHARACTERS } from './dialect.ts';
import { type ImportOptions, InputError, type Interpretation, type Row } from './row.ts';

/** Receives the cells of the header, and returns the names of the columns. */
type NameColumns = (header: readonly string[]) => readonly string[];

/** Yields the rows of a table, in groups. @throws InputError */
export async function* tableRows(
  text: AsyncGenerator<string>,
  isPipe: boolean,
  options: ImportOptions,
  interpretation: Interpretation,
  nameColumns: NameColumns = (header) => header,
): AsyncGenerator<TableRow[]> {
  let sample = '';
  while (sample.length < SAMPLE_CHARACTERS) {
    const { done, value } = await text.next();
    if (done) break;
    sample += value;
  }
  const dialect = detectDialect(sample, options, interpretation);
  interpretation.delimiter = dialect.delimiter;
  interpretation.header = dialect.header;

  const { warnings } = interpretation;
  const parser = new CsvParser(dialect.delimiter, options.quotes);
  const table = new Table(dialect, options, warnings, nameColumns);
  let lastCharacter = sample.at(-1);
  yield table.rowsOf(parser.push(sample));
  for await (const chunk of text) {
    lastCharacter = chunk.at(-1) ?? lastCharacter;
    yield table.rowsOf(parser.push(chunk));
  }
  yield table.rowsOf(parser.finish());
  table.finish();
  if (isPipe && lastCharacter !== '\n' && lastCharacter !== '\r')
    warnings.push('the last line has no line ending; check that the input was not truncated');
}

/** Checks records against the header and converts them to rows. */
class Table {
  readonly #dialect: Dialect;
  readonly #options: ImportOptions;
  readonly #warnings: string[];
  readonly #nameColumns: NameColumns;
  #header: Header | undefined;
  #shortRows = 0;
  #firstShortLine = 0;
  #lastLabel = '';

  constructor(
    dialect: Dialect,
    options: ImportOptions,
    warnings: string[],
    nameColumns: NameColumns,
  ) {
    this.#dialect = dialect;
    this.#options = options;
    this.#warnings = warnings;
    this.#nameColumns = nameColumns;
    if (dialect.header === 0) this.#header = new Header([], 0);
  }

  rowsOf(records: readonly CsvRecord[]): TableRow[] {
    const rows: TableRow[] = [];
    for (const record of records) {
      if (record.problem !== undefined) throw new InputError(record.line, record.problem);
      if (record.line < this.#dialect.header || this.#isPadding(record)) continue;
      if (this.#header === undefined) this.#header = this.#readHeader(record);
      else rows.push(this.#readRow(record, this.#header));
    }
    return rows;
  }

  /** Adds the warnings that depend on the entire table. */
  finish(): void {
    if (/^(grand )?totals?\b/i.test(this.#lastLabel)) {
      this.#warnings.push(
        `the last row, ${quoted(this.#lastLabel)}, is treated as data; delete it if it is a sum`,
      );
    }
    if (this.#shortRows > 0) {
      this.#warnings.push(
        `${counted(this.#shortRows, 'row')} had fewer cells than the header, first on line ${this.#firstShortLine}; check that the input is complete`,
      );
    }
  }

  /** A blank record is padding, unless it is an exported entry, whose blank key is quoted. */
  #isPadding({ blankSource, cells }: CsvRecord): boolean {
    if (blankSource === undefined) return false;
    const hasEntries =
      areEntryColumns(this.#header?.names ?? []) &&
      this.#options.key === undefined &&
      this.#options.value === undefined;
    if (!hasEntries || cells.length !== 2) return true;
    return !blankSource.startsWith('"') || blankSource === `""${this.#dialect.delimiter}""`;
  }

  #readHeader({ cells, line }: CsvRecord): Header {
    const names = this.#nameColumns(this.#options.verbatim ? cells : cells.map(cleanCell));
    const header = new Header(names, line);
    const unnamed = header.names.indexOf('');
    if (unnamed !== -1 && this.#options.header === undefined) {
      this.#warnings.push(
        `line ${line} has no name for column ${unnamed + 1}; pass --header if another line is the header`,
      );
    }
    return header;
  }

  #readRow(record: CsvRecord, header: Header): TableRow {
    const { cells, line } = record;
    const width = header.names.length;
    if (width > 0 && cells.length > width && !cells.slice(width).every(isBlank)) {
      const flag = width === 1 ? '--delimiter none' : '--delimiter or --header';
      const message = `the row has ${cells.length} cells but the header has ${width}; quote cells that contain ${quoted(this.#dialect.delimiter)}, or pass ${flag}`;
      throw new InputError(line, message);
    }
    if (cells.length < width) {
      this.#shortRows++;
      this.#firstShortLine ||= line;
    }
    this.#lastLabel = cells[0]!;
    return new TableRow(record, header, this.#options.verbatim === true);
  }
}

class Header {
  /** The column names. An unnamed column has an empty string. */
  readonly names: readonly string[];
  /** The same names as JSON strings. */
  readonly jsonNames: readonly string[];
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
  readonly #cells: readonly string[];
  readonly #header: Header;
  readonly #isVerbatim: boolean;

  constructor({ line, cells }: CsvRecord, header: Header, isVerbatim: boolean) {
    this.line = line;
    this.columns = header.columnsOf(cells);
    this.#cells = cells;
    this.#header = header;
    this.#isVerbatim = isVerbatim;
  }

  text(column: string): string | undefined {
    const index = this.columns.indexOf(column);
    return index === -1 ? undefined : this.#textAt(index);
  }

  /** Returns the text of every cell, in file order. */
  texts(): string[] {
    return this.#cells.map((_, index) => this.#textAt(index));
  }

  keyText(column: string): string | undefined {
    return this.text(column);
  }

  exact(column: string): string {
    const cell = this.#cells[this.columns.indexOf(column)] ?? '';
    return this.#isVerbatim ? cell : unescapeFormula(cell);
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
    const cell = this.#cells[index] ?? '';
    return this.#isVerbatim ? cell : cleanCell(cell);
  }
}
