// `import --table`: imports a CSV or TSV file as a SQL table. The parsed rows go to a temporary
// file, because `importCsv` reads them twice and a pipe can be read only once.

import { FerrisError } from '../../engine/base/errors.ts';
import { type ImportCsvOptions, sqlDatabase, type TextRow } from '../../engine/sql/index.ts';
import type { DecimalMark } from '../../engine/sql/transfer/cells.ts';
import type { Remedies } from '../../engine/sql/transfer/column-survey.ts';
import { TableReader } from '../../engine/sql/transfer/csv/table-reader.ts';
import { importRows } from '../../engine/sql/transfer/import-csv.ts';
import { detectFormat } from '../import/format.ts';
import { type ImportOptions, InputError, type Interpretation } from '../import/row.ts';
import { SpillFile } from '../import/spill-file.ts';
import { passFlag, tableRows } from '../import/text.ts';
import { type Input, withInput } from '../input.ts';
import { checkInterrupt, interruptible } from '../interrupt.ts';
import type { Session } from '../session.ts';
import { counted, Progress, report, shellQuoted, warn } from '../terminal.ts';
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
  readonly count: number;
  readonly quotedColumns: ReadonlySet<number>;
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
    const { count, quotedColumns, rows } = await spool(input, spill, options, interpretation);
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
    const result = await importRows(sql, table, rows, settings, REMEDIES, quotedColumns).finally(
      () => progress.end(),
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
  const reader = new TableReader(options, interpretation, passFlag);
  const extents: [offset: number, length: number][] = [];
  const progress = new Progress('reading', 'row');
  try {
    for await (const rows of tableRows(input, options.encoding, reader)) {
      const bytes = Buffer.from(JSON.stringify(rows));
      extents.push([spill.sizeBytes, bytes.length]);
      spill.append(bytes);
      progress.show(reader.rowCount, input.fractionRead());
    }
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    throw new FerrisError(error.code, `${input.name}, line ${error.line}: ${error.message}`);
  } finally {
    progress.end();
  }
  function* rows(): Generator<TextRow> {
    yield reader.header;
    for (const extent of extents) yield* JSON.parse(spill.read(...extent).toString());
  }
  return { count: reader.rowCount, quotedColumns: reader.quotedColumns, rows };
}
