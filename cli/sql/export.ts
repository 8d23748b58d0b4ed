// The export of SQL data: tables as a SQL script, or one table or query as CSV or TSV.

import { FerrisError } from '../../engine/base/errors.ts';
import { bind } from '../../engine/sql/api/script.ts';
import { isReadOnly } from '../../engine/sql/drivers/transact.ts';
import { type DumpSqlOptions, dumpSql, sqlDatabase } from '../../engine/sql/index.ts';
import { executeStatement } from '../../engine/sql/statement.ts';
import { parseScript } from '../../engine/sql/syntax/parse.ts';
import { csvHeader, csvLines } from '../../engine/sql/transfer/csv/writer.ts';
import { quoteName } from '../../engine/sql/transfer/quote.ts';
import { streamSteps } from '../../engine/sql/transfer/snapshot.ts';
import { BYTE_ORDER_MARK, formatOfName } from '../formats.ts';
import { isStandardOutput, writeOutput } from '../output.ts';
import type { Session } from '../session.ts';
import { counted, report } from '../terminal.ts';
import { type LimitFlags, sqlOptionsOf } from './flags.ts';

interface ExportOptions extends LimitFlags {
  readonly format?: string;
  readonly dialect?: DumpSqlOptions['dialect'];
  readonly table?: readonly string[];
  readonly query?: string;
  readonly delimiter?: string;
  readonly force?: boolean;
  readonly json?: boolean;
}

/** The flags that select or format keys and values. */
const ENTRY_FLAGS = ['prefix', 'from', 'to', 'layout'];

export async function exportTables(
  session: Session,
  file = '-',
  options: ExportOptions,
): Promise<void> {
  const { query, dialect, delimiter } = options;
  const format =
    options.format ??
    formatOfName(file) ??
    (query === undefined || /\.sql$/i.test(file) ? 'sql' : 'csv');
  const flag = ENTRY_FLAGS.find((name) => name in options);
  if (flag) throw invalid(`--${flag} does not apply to SQL; select tables with --table`);
  if (delimiter !== undefined && format !== 'csv') throw invalid('--delimiter applies only to CSV');
  if (format === 'sql' && query === undefined) return exportDump(session, file, options);
  if (dialect !== undefined)
    throw invalid('--dialect applies only to SQL; end the name with .sql, or pass --format sql');
  if (format !== 'csv' && format !== 'tsv')
    throw invalid(
      `rows cannot be exported as ${format}; pass --format csv or --format tsv, or run the query with sql --json`,
    );
  return exportRows(session, file, format === 'tsv' ? '\t' : (delimiter ?? ','), options);
}

async function exportRows(
  session: Session,
  file: string,
  delimiter: string,
  options: ExportOptions,
): Promise<void> {
  const [table = '', otherTable] = options.table ?? [];
  if (otherTable !== undefined)
    throw invalid('a CSV or TSV file holds one table; pass one --table, or --format sql');
  const [first, second] = parseScript(
    options.query ?? `SELECT * FROM ${quoteName(table)}`,
    options.memoryBytesMax,
  );
  if (first === undefined || second !== undefined || !isReadOnly(first))
    throw invalid('--query needs one SELECT; run other statements with the sql command');
  const { statement, parameters } = bind(first);
  const sql = sqlDatabase(await session.reading(), sqlOptionsOf(session, options));
  const isFile = !isStandardOutput(file);
  let rows = 0;

  async function* lines(): AsyncGenerator<string> {
    const pages = streamSteps(sql, function* (context) {
      const { columns } = yield* executeStatement(statement, parameters, context);
      yield { kind: 'rows', columns, rows: [] }; // an empty result also has a header
    });
    if (isFile) yield BYTE_ORDER_MARK;
    let hasHeader = false;
    for await (const page of pages) {
      if (!hasHeader) yield csvHeader(page.columns, delimiter);
      hasHeader = true;
      rows += page.rows.length;
      yield csvLines(page.rows, delimiter);
    }
  }

  await writeOutput(file, lines(), options.force);
  if (isFile) await report(options, { rows }, `wrote ${counted(rows, 'row')} to ${file}`);
}

async function exportDump(session: Session, file: string, options: ExportOptions): Promise<void> {
  const { dialect = 'sqlite', table: tables, force } = options;
  const sql = sqlDatabase(await session.reading(), sqlOptionsOf(session, options));
  const bytes = await writeOutput(file, dumpSql(sql, { dialect, tables }), force);
  if (isStandardOutput(file)) return;
  await report(
    options,
    { bytes, dialect },
    `wrote ${counted(bytes, 'byte')} of SQL for ${dialect} to ${file}`,
  );
}

function invalid(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
