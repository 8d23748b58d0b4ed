// `export --format sql`: writes tables as a SQL script.

import { type DumpSqlOptions, dumpSql, sqlDatabase } from '../../engine/sql/index.ts';
import { FerrisError } from '../../package/node.ts';
import { formatOfName } from '../formats.ts';
import { isStandardOutput, writeOutput } from '../output.ts';
import type { Session } from '../session.ts';
import { counted, report } from '../terminal.ts';

interface ExportOptions {
  readonly format?: string;
  readonly dialect?: DumpSqlOptions['dialect'];
  readonly table?: readonly string[];
  readonly force?: boolean;
  readonly json?: boolean;
}

/** The flags that select or format keys and values. */
const ENTRY_FLAGS = ['prefix', 'from', 'to', 'layout', 'delimiter'];

export async function exportTables(
  session: Session,
  file = '-',
  options: ExportOptions,
): Promise<void> {
  const { dialect = 'sqlite', table: tables, force } = options;
  if ((options.format ?? formatOfName(file) ?? 'sql') !== 'sql')
    throw invalid('--table and --dialect write SQL; end the name with .sql, or pass --format sql');
  const flag = ENTRY_FLAGS.find((name) => name in options);
  if (flag) throw invalid(`--${flag} does not apply to SQL; select tables with --table`);
  const sql = sqlDatabase(await session.reading());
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
