// The load command: copies a SQLite database file or dump. SQLite's copy of the input is kept in
// temporary files, so the size of the input is not limited by memory.

import { createReadStream, existsSync, realpathSync, statSync } from 'node:fs';
import { dirname, join, win32 } from 'node:path';
import { FerrisError } from '../../engine/base/errors.ts';
import { previewText } from '../../engine/base/file-text.ts';
import { sqlDatabase } from '../../engine/sql/index.ts';
import {
  type DatabaseFiles,
  openDatabase,
  openScript,
} from '../../engine/sql/transfer/load/open.ts';
import { isSqliteFile, notScriptError } from '../../engine/sql/transfer/load/recognize.ts';
import { runLoad } from '../../engine/sql/transfer/load/run.ts';
import type { SqliteSource } from '../../engine/sql/transfer/load/source.ts';
import type { LoadPolicy } from '../../engine/sql/transfer/load/types.ts';
import { SpillFile } from '../import/spill-file.ts';
import { decodeText } from '../import/text.ts';
import { gunzip, type Input, withInput } from '../input.ts';
import { checkInterrupt, interruptible } from '../interrupt.ts';
import type { Session } from '../session.ts';
import { counted, Progress, report, warn } from '../terminal.ts';
import { type LimitFlags, sqlOptionsOf, withFlagNames } from './flags.ts';

export interface LoadOptions extends LimitFlags, LoadPolicy {
  readonly encoding?: string;
  readonly json?: boolean;
}

const GZIPPED = /\.gz$/i;

export async function loadFile(
  session: Session,
  path: string,
  options: LoadOptions,
): Promise<void> {
  const before = versionOf(path);
  await withInput(path, session.isPrompt, (input) =>
    loadInput(session, input, options, () => {
      if (!input.isRegularFile || versionOf(path) === before) return;
      const message = `${path} changed while it was being read; stop the program that writes it, or load a copy made with: sqlite3 FILE ".backup copy.db"`;
      throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
    }),
  );
}

/** @param checkUnchanged is called after the input has been read */
export function loadInput(
  session: Session,
  input: Input,
  options: LoadOptions,
  checkUnchanged?: () => void,
): Promise<void> {
  return interruptible(async () => {
    let source: SqliteSource | undefined;
    const warnings: string[] = [];
    try {
      try {
        source = await openInput(session, input, options, (message) => warnings.push(message));
      } finally {
        // A file that changed may also look damaged, and this is the better explanation.
        checkUnchanged?.();
      }
      await loadSource(session, source, input.name, options, warnings);
    } finally {
      source?.close();
    }
  });
}

function openInput(
  session: Session,
  input: Input,
  { encoding }: LoadOptions,
  addWarning: (message: string) => void,
): Promise<SqliteSource> {
  const createFile = (): SpillFile => new SpillFile(session.temporaryDirectories);
  const chunks = readWithProgress(input);
  if (isSqliteFile(input.head)) {
    // The name of a pipe does not lead to the database's logs.
    const logs = input.isRegularFile ? logsOf(realpathSync(input.name)) : {};
    return openDatabase({ database: chunks, ...logs }, createFile);
  }
  const error = notScriptError(previewText(input.head, encoding), input.head);
  if (error !== undefined) throw error;
  return openScript(decodeText({ ...input, chunks }, encoding, addWarning), createFile);
}

async function loadSource(
  session: Session,
  source: SqliteSource,
  name: string,
  options: LoadOptions,
  inputWarnings: readonly string[],
): Promise<void> {
  const sql = sqlDatabase(await session.writing(), sqlOptionsOf(session, options));
  const progress = new Progress('writing', 'row');
  const result = await runLoad(sql, source, {
    flexibleTypes: options.flexibleTypes,
    skipUnsupported: options.skipUnsupported,
    async onProgress({ rows, totalRows }) {
      if (rows > 0) progress.show(rows, rows / totalRows);
      await checkInterrupt();
    },
  }).finally(() => progress.end());
  const warnings = [...inputWarnings, ...result.warnings.map(withFlagNames)];
  warnings.forEach(warn);
  const { tables, views, rows } = result;
  const summary = `loaded ${counted(tables.length, 'table')}, ${counted(views.length, 'view')} and ${counted(rows, 'row')} from ${name}`;
  await report(options, { ...result, warnings }, summary);
}

async function* readWithProgress(input: Input): AsyncGenerator<Uint8Array> {
  const progress = new Progress('reading', 'byte');
  let bytes = 0;
  try {
    for await (const chunk of input.chunks) {
      yield chunk;
      bytes += chunk.length;
      progress.show(bytes, input.fractionRead());
      await checkInterrupt();
    }
  } finally {
    progress.end();
  }
}

/** SQLite treats an empty file as absent. */
function exists(path: string): boolean {
  return existsSync(path) && statSync(path).size > 0;
}

function logsOf(path: string): Omit<DatabaseFiles, 'database'> {
  const [wal, journal] = [findLog(path, '-wal'), findLog(path, '-journal')];
  return {
    // A compressed copy is often made without its log.
    wal: wal === undefined && GZIPPED.test(path) ? undefined : readLog(wal),
    journal: readLog(journal),
    findSuperJournal(recorded) {
      if (exists(recorded)) return 'present';
      // The path may be from another system, and `win32` accepts both separators.
      const moved = join(dirname(path), win32.basename(recorded));
      return exists(moved) || exists(`${moved}.gz`) ? 'moved' : 'absent';
    },
  };
}

/** Finds a log, gzipped or not. Applying the log of another copy would corrupt the data. */
function findLog(path: string, suffix: string): string | undefined {
  const plain = path.replace(GZIPPED, '');
  const [own, other] = path === plain ? ['', '.gz'] : ['.gz', ''];
  const log = [plain + suffix + own, plain + suffix + other].find(exists);
  if (log !== plain + suffix + other || !existsSync(plain + other)) return log;
  const message = `${log} may belong to ${plain + other} or to ${path}; load the former, or move one of the databases, with its log, to another directory`;
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

async function* readLog(path: string | undefined): AsyncGenerator<Uint8Array> {
  if (path === undefined) return;
  yield* GZIPPED.test(path) ? gunzip(createReadStream(path), path) : createReadStream(path);
}

/** Identifies the state of a database and its logs, which are read without SQLite's locks. */
function versionOf(path: string): string {
  if (!statSync(path, { throwIfNoEntry: false })?.isFile()) return '';
  const real = realpathSync(path);
  return ['', '-wal', '-journal']
    .map((suffix) => statSync(real + suffix, { bigint: true, throwIfNoEntry: false }))
    .map((stats) => `${stats?.size} ${stats?.mtimeNs}`)
    .join();
}
