// `import --table`: imports a CSV or TSV file as a SQL table. The parsed rows go to a temporary
// file, because `importCsv` reads them twice and a pipe can be read only once.

import { type ImportCsvOptions, sqlDatabase, type TextRow } from '../../engine/sql/index.ts';
import type { DecimalMark } from '../../engine/sql/transfer/cells.ts';
import type { Remedies } from '../../engine/sql/transfer/column-survey.ts';
import { importRows } from '../../engine/sql/transfer/import-csv.ts';
import { columnNames } from '../../engine/sql/transfer/import-plan.ts';
import { FerrisError } from '../../package/node.ts';
import { detectFormat } from '../import/format.ts';
import { type ImportOptions, InputError, type Interpretation } from '../import/row.ts';
import { SpillFile } from '../import/spill-file.ts';
import { tableRows } from '../import/table.ts';
import { decodeText } from '../import/text.ts';
import { type Input, withInput } from '../input.ts';
import { checkInterrupt, interruptible } from '../interrupt.ts';
import type { Session } from '../session.ts';
import { counted, Progress, quoted, report, shellQuoted, warn } from '../terminal.ts';
import { type LimitFlags, sqlOptionsOf } from './flags.ts';

interface TableOptions extends ImportOptions, LimitFlags {
  readonly table: string;
  readonly primaryKey?: readonly string[];
  readonly text?: readonly string[];
  readonly append?: boolean;
  readonly decimal?: DecimalMark;
  readonly missing?: readonly string[];
}

const REMEDIES: Remedies = {
  decimal: (mark) => `pass --decimal "${mark}"`,
  missing: (cell) => `pass --missing ${shellQuoted(cell)}`,
  text: (column) => `pass --text ${shellQuoted(column)}`,
};

interface Spooled {
  readonly header: TextRow;
  readonly count: number;
  /** Yields the header and then the rows. */
  rows(): Generator<TextRow>;
}

export async function importTable(
  session: Session,
  path: string,
  options: TableOptions,
): Promise<void> {
  const interpretation: Interpretation = { warnings: [] };
  const { warnings } = interpretation;
  const spill = new SpillFile(session.temporaryDirectories);
  const progress = new Progress('writing', 'row');

  async function importInput(input: Input): Promise<void> {
    const { table, primaryKey, text, append, decimal, missing } = options;
    const { header, count, rows } = await spool(input, spill, options, interpretation);
    for (const [index, name] of columnNames(header).entries()) {
      if (name !== header[index] && interpretation.header !== 0)
        warnings.push(`column ${index + 1}, ${quoted(header[index]!)}, is named ${quoted(name)}`);
    }
    if (count === 0) warnings.push('the table has no rows; pass --header 0 if it has no header');
    const settings: ImportCsvOptions = {
      primaryKey,
      append,
      decimal,
      missing,
      delimiter: interpretation.delimiter,
      types: text && Object.fromEntries(text.map((name) => [name, 'TEXT'] as const)),
      async onProgress(written) {
        progress.show(written, written / count);
        await checkInterrupt();
      },
    };
    const sql = sqlDatabase(await session.writing(), sqlOptionsOf(session, options));
    const result = await importRows(sql, table, rows, settings, REMEDIES).finally(() =>
      progress.end(),
    );
    const { columns } = result;
    warnings.push(...(result.warnings ?? []));
    warnings.forEach(warn);
    const types = columns.map(({ name, type }) => `${name} ${type}`).join(', ');
    const summary = `imported ${counted(count, 'row')} from ${input.name} into ${table} (${types})`;
    await report(options, { table, rows: count, columns, ...interpretation }, summary);
  }

  try {
    await interruptible(() => withInput(path, session.isPrompt, importInput));
  } catch (error) {
    // A wrong guess often explains the error, but with --json the error must be the only output.
    if (!options.json) warnings.forEach(warn);
    throw error;
  } finally {
    spill.close();
  }
}

async function spool(
  input: Input,
  spill: SpillFile,
  options: TableOptions,
  interpretation: Interpretation,
): Promise<Spooled> {
  const format = detectFormat(input, options);
  if (format !== 'csv' && format !== 'tsv') {
    const message = `--table needs CSV or TSV, but ${input.name} is ${format}; convert it, or pass --format csv`;
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }
  interpretation.format = format;
  let given: TextRow = [];
  const text = decodeText(input, options.encoding);
  const groups = tableRows(text, !input.isRegularFile, options, interpretation, (cells) => {
    given = cells;
    return columnNames(cells);
  });
  const extents: [offset: number, length: number][] = [];
  const progress = new Progress('reading', 'row');
  let count = 0;
  let width = 0;
  try {
    for await (const group of groups) {
      const rows = group.map((row) => withoutPadding(row.texts()));
      for (const row of rows) width = Math.max(width, row.length);
      const bytes = Buffer.from(JSON.stringify(rows));
      extents.push([spill.sizeBytes, bytes.length]);
      spill.append(bytes);
      count += rows.length;
      progress.show(count, input.fractionRead());
    }
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    throw new FerrisError(error.code, `${input.name}, line ${error.line}: ${error.message}`);
  } finally {
    progress.end();
  }
  const length = Math.max(width, withoutPadding(given).length);
  const header = Array.from({ length }, (_, index) => given[index] ?? '');
  function* rows(): Generator<TextRow> {
    yield header;
    for (const extent of extents) yield* JSON.parse(spill.read(...extent).toString());
  }
  return { header, count, rows };
}

/** Removes the empty cells with which a spreadsheet pads a row. */
function withoutPadding(cells: TextRow): TextRow {
  return cells.slice(0, cells.findLastIndex((cell) => cell !== '') + 1);
}
