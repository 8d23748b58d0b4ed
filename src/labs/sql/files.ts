// Turns a file that the reader has chosen into an action. A file that is too large is rejected
// after reading only its first bytes.

import { crc32, utf8 } from '../../kit/engine.ts';
import {
  CSV_BYTES_MAX,
  DATABASE_BYTES_MAX,
  FILE_NAME_LENGTH_MAX,
  type ImportAction,
  type OpenAction,
  tableNameOf,
} from './actions.ts';

/**
 * The text of a CSV file, or a database with its write-ahead log. These are copies, because a browser
 * cannot read a file again once an application has changed it.
 */
export type FileContents = string | { readonly database: Blob; readonly wal: Blob | undefined };

export interface ChosenFile {
  readonly action: ImportAction | OpenAction;
  readonly contents: FileContents;
}

const HEAD_BYTES = 256;
const CSV_NAME = /\.[ct]sv$/i;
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
  const head = await file
    .slice(0, HEAD_BYTES)
    .text()
    .catch(() => '');
  if (head === '') throw new Error('The file was not opened: it is empty or cannot be read.');
  const isDatabase = DATABASE_NAME.test(file.name) || DATABASE_HEAD.test(head);
  if (CSV_NAME.test(file.name) || !isDatabase) {
    checkSize(file, CSV_BYTES_MAX, 'CSV file');
    const text = await file.text();
    const table = tableNameOf(file.name, taken);
    return { action: { do: 'import', table, checksum: crc32(utf8(text)) }, contents: text };
  }
  return readDatabase(
    file,
    files.find(({ name }) => name === `${file.name}-wal`),
  );
}

async function readDatabase(file: File, walFile: File | undefined): Promise<ChosenFile> {
  checkSize(file, DATABASE_BYTES_MAX, 'database');
  if (walFile) checkSize(walFile, DATABASE_BYTES_MAX, '-wal file');
  const database = new Blob([await file.arrayBuffer()]);
  const wal = walFile && new Blob([await walFile.arrayBuffer()]);
  const checksum = crc32(new Uint8Array(await new Blob([database, wal ?? '']).arrayBuffer()));
  const name = file.name.slice(0, FILE_NAME_LENGTH_MAX);
  return {
    action: { do: 'open', name, checksum, timeMs: Date.now() },
    contents: { database, wal },
  };
}

function checkSize({ size }: File, bytesMax: number, kind: string): void {
  if (size <= bytesMax) return;
  throw new Error(
    `The file was not opened: it is larger than ${bytesMax / 1e6} MB, the lab’s limit for a ${kind}. Open a smaller copy, or use the command line.`,
  );
}
