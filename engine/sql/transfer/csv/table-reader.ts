// Reads a CSV file as the header and the rows of a SQL table.

import { AMBIGUOUS } from '../cells.ts';
import { columnNames, type TextRow } from '../import-plan.ts';
import { counted, quoted } from '../printable.ts';
import { type CsvRecord, cellText, isQuoted, quotesPlainCell } from './parser.ts';
import { CsvReader } from './reader.ts';

export class TableReader extends CsvReader<TextRow> {
  /** Complete after `finish`, because a row can add an unnamed column. */
  header: string[] = [];
  rowCount = 0;
  /** The positions of the columns that quote a cell such as 1.500, as an export does for text. */
  readonly quotedColumns = new Set<number>();
  #emptyRows = 0;
  #firstEmptyLine = 0;

  override finish(): TextRow[] {
    const rows = super.finish();
    const { warnings } = this.report;
    for (const [index, name] of columnNames(this.header).entries()) {
      const given = this.header[index]!;
      if (name !== given && this.report.header !== 0)
        warnings.push(`column ${index + 1}, ${quoted(given)}, is named ${quoted(name)}`);
    }
    if (this.#emptyRows > 0)
      warnings.push(
        `skipped ${counted(this.#emptyRows, 'empty row')}, first on line ${this.#firstEmptyLine}`,
      );
    if (this.rowCount === 0)
      warnings.push(`the table has no rows; ${this.remedy('header', 0)} if it has no header`);
    return rows;
  }

  protected readHeader({ cells }: CsvRecord): number {
    this.header = withoutPadding(this.cleanNames(cells));
    return cells.length;
  }

  protected readRow(record: CsvRecord): TextRow {
    const { cells } = record;
    const row = withoutPadding(
      this.options.verbatim ? cells : cells.map((cell) => cellText(record, cell)),
    );
    for (const [index, cell] of row.entries())
      if (AMBIGUOUS.test(cell) && isQuoted(record, cells[index]!) && !quotesPlainCell(record))
        this.quotedColumns.add(index);
    while (this.header.length < row.length) this.header.push('');
    this.rowCount++;
    return row;
  }

  /** A line such as `,,` is padding, but an export quotes the blank text in a row. */
  protected keepsBlank(record: CsvRecord): boolean {
    if (record.cells.some((cell) => this.isMarkedAsData(record, cell))) return true;
    if (record.source !== '') {
      this.#emptyRows++;
      this.#firstEmptyLine ||= record.line;
    }
    return false;
  }
}

/** Removes the empty cells with which a spreadsheet pads a row. */
function withoutPadding(cells: TextRow): string[] {
  return cells.slice(0, cells.findLastIndex((cell) => cell !== '') + 1);
}
