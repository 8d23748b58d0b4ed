// Turns a file that the reader has chosen into an action. A file that is too large is rejected
// after reading only its first bytes.

import { binaryProblem } from '../../../engine/sql/transfer/csv/binary.ts';
import { crc32, FerrisError, fileText, previewText, utf8 } from '../../kit/engine.ts';
import { FILE_NAME_LENGTH_MAX, type FileAction, tableNameOf } from './actions.ts';
import { CLUSTER_BYTES_MAX, CSV_BYTES_MAX, STORE_BYTES_MAX } from './limits.ts';

/** A database file or dump, and its write-ahead log. */
export interface DatabaseBlobs {
  readonly database: Blob;
  readonly wal?: Blob | undefined;
}

/** The bytes of a CSV file, or a database. */
export type FileContents = Uint8Array | DatabaseBlobs;

export interface ChosenFile {
  readonly action: FileAction;
  readonly contents: FileContents;
}

const HEAD_BYTES = 256;
const CHUNK_BYTES = 1 << 20;
const CSV_NAME = /\.(csv|tsv|tab)$/i;
const DATABASE_NAME = /\.(sql|sqlite3?|db3?|dump)$/i;
/** The start of a SQL script, or binary data. */
const DATABASE_HEAD = /^\s*(PRAGMA |BEGIN[ ;]|CREATE |DROP |--|\/\*)|\0/;

/** @param taken the names that a CSV file's table must not have */
export async function readFiles(
  files: readonly File[],
  taken: readonly string[],
): Promise<ChosenFile> {
  const [file, ...others] = files.filter(({ name }) => !/-(wal|shm)$/.test(name));
  if (file === undefined || others.length > 0)
    throw new Error('Open one file at a time, or a database together with its -wal file.');
  const head = await bytesOf(file.slice(0, HEAD_BYTES)).catch(() => new Uint8Array());
  if (head.length === 0) throw notOpened('is empty or cannot be read');
  const wal = files.find(({ name }) => name === `${file.name}-wal`);
  const text = previewText(head);
  if (text.startsWith('SQLite format 3\0')) return readDatabase(file, wal);
  const problem = binaryProblem(head);
  if (problem) throw notOpened(problem);
  if (CSV_NAME.test(file.name)) return readCsv(file, taken);
  if (DATABASE_NAME.test(file.name) || DATABASE_HEAD.test(text)) return readDatabase(file, wal);
  if (/^[\s[]*\{\s*"/.test(text)) throw notOpened('is JSON; convert it to CSV');
  return readCsv(file, taken);
}

export async function bytesOf(blob: Blob): Promise<Uint8Array> {
  return new Uint8Array(await blob.arrayBuffer());
}

/**
 * Each chunk is valid until the next one is requested.
 * @param onChunk is called before each chunk is read
 * @throws FERRIS_IO
 */
export async function* chunksOf(blob: Blob, onChunk?: () => void): AsyncGenerator<Uint8Array> {
  for (let offset = 0; offset < blob.size; offset += CHUNK_BYTES) {
    onChunk?.();
    const chunk = await bytesOf(blob.slice(offset, offset + CHUNK_BYTES)).catch(
      (error: unknown) => {
        throw changedError(error);
      },
    );
    yield chunk;
    // An idle thread would keep the memory for long, so it is freed now.
    (chunk.buffer as ArrayBuffer).transfer(0);
  }
}

export function changedError(cause: unknown): FerrisError {
  const message = 'it was changed or removed after you chose it; open a copy that is not in use';
  return new FerrisError('FERRIS_IO', message, {}, cause);
}

async function readCsv(file: File, taken: readonly string[]): Promise<ChosenFile> {
  checkSize(file, CSV_BYTES_MAX, 'CSV file');
  const contents = await bytesOf(file);
  const checksum = checksumOf(contents);
  const table = tableNameOf(file.name, taken);
  const isTsv = /\.(tsv|tab)$/i.test(file.name);
  return { action: { do: 'import', table, checksum, ...(isTsv && { isTsv }) }, contents };
}

/** Saved runs name a file by the checksum of its text, or of its bytes if it needs an encoding. */
function checksumOf(bytes: Uint8Array): number {
  try {
    return crc32(utf8(fileText(bytes)));
  } catch {
    return crc32(bytes);
  }
}

/** Returns the checksums by which a link can name a file. Released links read all text as UTF-8. */
export function checksumsOf({ action, contents }: ChosenFile): number[] {
  if (!(contents instanceof Uint8Array)) return [action.checksum];
  return [action.checksum, crc32(utf8(new TextDecoder().decode(contents)))];
}

async function readDatabase(file: File, walFile: File | undefined): Promise<ChosenFile> {
  checkSize(file, STORE_BYTES_MAX, 'database');
  if (walFile) checkSize(walFile, STORE_BYTES_MAX, '-wal file');
  const database = await copyIfSmall(file);
  const wal = walFile && (await copyIfSmall(walFile));
  let checksum = 0;
  for (const blob of wal ? [database, wal] : [database])
    for await (const chunk of chunksOf(blob)) checksum = crc32(chunk, 0, chunk.length, checksum);
  const name = file.name.slice(0, FILE_NAME_LENGTH_MAX);
  return {
    action: { do: 'open', name, checksum, timeMs: Date.now(), isOnStore: true },
    contents: { database, wal },
  };
}

/**
 * A browser cannot read a file again once an application has changed it. A cluster loads its file
 * again for every branch, so a file that the cluster accepts is copied.
 */
async function copyIfSmall(file: File): Promise<Blob> {
  return file.size > CLUSTER_BYTES_MAX ? file : new Blob([await file.arrayBuffer()]);
}

function checkSize({ size }: File, bytesMax: number, kind: string): void {
  if (size <= bytesMax) return;
  throw notOpened(
    `is larger than ${bytesMax / 1e6} MB, the lab’s limit for a ${kind}. Open a smaller copy, or use the command line`,
  );
}

function notOpened(problem: string): Error {
  return new Error(`The file was not opened: it ${problem}.`);
}
