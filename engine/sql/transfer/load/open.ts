// Reads the input into the staging database. A database file is copied, and a script is run, so the
// rest of a load is the same for both. Truncated or damaged input fails here, before any write.

import { copyOf } from '../../../base/bytes.ts';
import { FerrisError } from '../../../base/errors.ts';
import { fileDecoder, previewText } from '../../../base/file-text.ts';
import { type Piece, piecesOf, type TextChunks } from '../splitter.ts';
import { checkHeader, explainRejection } from './header.ts';
import { HEAD_LENGTH, isSqliteFile, notScriptError } from './recognize.ts';
import { MemoryFile, type ScratchFile } from './scratch.ts';
import { type SqliteSource, surveySource } from './source.ts';
import { Staging, StagingError } from './staging.ts';
import { type FindSuperJournal, resolveSuperJournal } from './super-journal.ts';

type ByteChunks = Iterable<Uint8Array> | AsyncIterable<Uint8Array>;
type CreateFile = () => ScratchFile;

/** A database file and the logs beside it. */
export interface DatabaseFiles {
  readonly database: ByteChunks;
  /** Empty if there is no `-wal` file, and undefined if that is not known. */
  readonly wal?: ByteChunks | undefined;
  readonly journal?: ByteChunks | undefined;
  readonly findSuperJournal?: FindSuperJournal | undefined;
}

const DECODED_CHUNK_BYTES = 1 << 20;

/** Shell commands and statements that cannot affect the tables that a script creates. */
const IGNORED = /^(\.(bail|dbconfig|echo|headers?|mode|nullvalue|print|timer|width)|VACUUM)\b/i;
/** SQLite's own tables cannot be created, and not every build has all of those for statistics. */
const INTERNAL = /^(CREATE TABLE (IF NOT EXISTS )?"?sqlite_|INSERT INTO "?sqlite_stat\d)/;
/** A dump can write to sqlite_sequence although its last AUTOINCREMENT table has been dropped. */
const CREATE_SEQUENCES = 'CREATE TABLE t (id INTEGER PRIMARY KEY AUTOINCREMENT); DROP TABLE t';

/**
 * Opens a database file, a dump or another SQLite script, in memory. Close the result.
 * @param wal the contents of the `-wal` file beside a database file
 * @param journal the contents of its `-journal` file
 * @throws FERRIS_INVALID_ARGUMENT, FERRIS_UNSUPPORTED, FERRIS_TOO_LARGE
 */
export async function openSqlite(
  input: Uint8Array | string,
  wal?: Uint8Array,
  journal?: Uint8Array,
): Promise<SqliteSource> {
  const createFile = (): ScratchFile => new MemoryFile();
  const isText = typeof input === 'string';
  // The bytes are read after SQLite has started, when the caller may have reused them.
  if (!isText && isSqliteFile(input))
    return openDatabase(
      {
        database: [copyOf(input)],
        wal: wal && [copyOf(wal)],
        journal: journal && [copyOf(journal)],
      },
      createFile,
    );
  if (!isText) return openScriptBytes(input.subarray(0, HEAD_LENGTH), [copyOf(input)], createFile);
  const error = notScriptError(input.substring(0, HEAD_LENGTH));
  if (error !== undefined) throw error;
  return openScript([input], createFile);
}

/** @param head the script's first `HEAD_LENGTH` bytes */
export async function openScriptBytes(
  head: Uint8Array,
  chunks: ByteChunks,
  createFile: CreateFile,
): Promise<SqliteSource> {
  const error = notScriptError(previewText(head), head);
  if (error !== undefined) throw error;
  return openScript(decode(head, chunks), createFile);
}

export function openDatabase(files: DatabaseFiles, createFile: CreateFile): Promise<SqliteSource> {
  return stage(createFile, async (staging) => {
    async function copy(file: ScratchFile, chunks: ByteChunks = []): Promise<void> {
      for await (const chunk of chunks) file.write(file.sizeBytes, chunk);
      staging.allowFor(file.sizeBytes);
    }
    await copy(staging.file(''), files.database);
    await copy(staging.file('-wal'), files.wal);
    await copy(staging.file('-journal'), files.journal);
    return [
      ...checkHeader(staging, files.wal !== undefined),
      ...resolveSuperJournal(staging.file('-journal'), files.findSuperJournal),
    ];
  });
}

export function openScript(text: TextChunks, createFile: CreateFile): Promise<SqliteSource> {
  return stage(createFile, async (staging) => {
    staging.exec(CREATE_SEQUENCES);
    let last: Piece | undefined;
    for await (const piece of piecesOf(text)) {
      if (!IGNORED.test(piece.text) && !INTERNAL.test(piece.text)) runPiece(staging, piece);
      last = piece;
    }
    if (last === undefined) throw invalid('the input is empty; check the program that produced it');
    if (staging.isInTransaction)
      throw invalid(
        'the input ends before COMMIT, so it is probably truncated; dump the database again',
      );
    if (last.text === 'ROLLBACK')
      throw invalid(
        'the input ends with ROLLBACK, as the dump of a damaged database does; dump another copy',
      );
    const collation = staging.replacedCollation;
    return collation
      ? [`the script ran with BINARY in place of the unknown collation ${collation}`]
      : [];
  });
}

/** @param fill fills the staging database, and returns warnings */
async function stage(
  createFile: CreateFile,
  fill: (staging: Staging) => Promise<string[]>,
): Promise<SqliteSource> {
  const staging = await Staging.create(createFile);
  try {
    return surveySource(staging, await fill(staging));
  } catch (error) {
    const explained =
      error instanceof StagingError ? explainRejection(staging.file(''), error) : error;
    staging.close();
    throw explained;
  }
}

function runPiece(staging: Staging, piece: Piece): void {
  const { kind, text, line } = piece;
  if (kind === 'command')
    throw invalid(
      `line ${line} is a command of the sqlite3 shell; run the script with sqlite3, and load the database file`,
    );
  // SQLite would ignore the rest of the statement.
  if (text.includes('\0'))
    throw invalid(
      `the statement on line ${line} contains a NUL character; dump the database again`,
    );
  staging.allowFor(text.length);
  try {
    staging.exec(text);
  } catch (error) {
    if (!(error instanceof StagingError)) throw error;
    const corrected = error.reason === 'no such column: Inf' ? withInfinities(text) : text;
    if (corrected !== text) {
      runPiece(staging, { ...piece, text: corrected });
      return;
    }
    if (error.reason.startsWith('too many attached databases'))
      throw invalid(
        `the statement on line ${line} uses a second database, but a load reads only one; run the script with sqlite3, and load each database file`,
      );
    const remedy = /^(no such|unknown) (function|module)/.test(error.reason)
      ? 'if the application or an extension defines it, load the database file instead'
      : 'check that the script is complete and written for SQLite, or load the database file';
    throw invalid(
      `SQLite rejects the statement on line ${line}: ${error.reason.slice(0, 200)}; ${remedy}`,
    );
  }
}

/** Some versions of the sqlite3 shell dump infinity as Inf, which SQLite reads as a column name. */
function withInfinities(statement: string): string {
  const quotedOrInfinity = /'[^']*'|"[^"]*"|(?<=[(,-])Inf(?=[,)])/g;
  return statement.replace(quotedOrInfinity, (match) => (match === 'Inf' ? '9e999' : match));
}

async function* decode(head: Uint8Array, chunks: ByteChunks): AsyncGenerator<string> {
  const textOf = fileDecoder(head);
  for await (const bytes of chunks)
    for (let at = 0; at < bytes.length; at += DECODED_CHUNK_BYTES)
      yield textOf(bytes.subarray(at, at + DECODED_CHUNK_BYTES));
  yield textOf();
}

function invalid(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
