// Recognizes database files and dumps by their first bytes.

import { FerrisError } from '../../../base/errors.ts';

/** The number of bytes or characters that these functions examine. */
export const HEAD_LENGTH = 1024;

const MAGIC = 'SQLite format 3\0';
const EXPORT_TABLES =
  'and then export and import each table as described under "Loading and dumping SQL data" in the manual';

const FOREIGN_DUMPS: readonly (readonly [signature: RegExp, problem: string])[] = [
  [
    /^PGDMP\p{Cc}|^toc\.dat\0/u,
    `a pg_dump archive, which only PostgreSQL can load; restore it with pg_restore, ${EXPORT_TABLES}`,
  ],
  [
    /^--\s+-- PostgreSQL database (cluster )?dump\s/,
    `a pg_dump script, which only PostgreSQL can load; restore it with psql, ${EXPORT_TABLES}`,
  ],
  [
    /^(\/\*M?!.*\s+)?-- (MySQL dump|MariaDB dump|phpMyAdmin SQL Dump)\s/,
    `a MySQL dump, which only MySQL or MariaDB can load; restore it with mysql, ${EXPORT_TABLES}`,
  ],
];

const LOAD_DATABASE = 'load the database file beside it, whose name lacks that suffix';

/** Files that are mistaken for a database, each with the bytes at an offset that identify it. */
const OTHER_FILES: readonly (readonly [offset: number, signature: string, problem: string])[] = [
  [0, '\x37\x7f\x06', `the -wal file of a database; ${LOAD_DATABASE}`],
  [0, '\x18\xe2\x2d\0', `the -shm file of a database; ${LOAD_DATABASE}`],
  [0, '\xd9\xd5\x05\xf9', `the -journal file of a database; ${LOAD_DATABASE}`],
  [
    0,
    '\0'.repeat(12),
    'a file that starts with zeros, such as a -journal file, an unfinished download or a database that never committed; use another file',
  ],
  [
    0,
    '** This file contains an SQLite 2',
    'a SQLite 2 database; load the output of "sqlite FILE .dump" from that version',
  ],
  [8, 'DUCK', 'a DuckDB database; export its tables as CSV files, and import those'],
  [0, 'version https://git-lfs', 'a Git LFS pointer; fetch the file with "git lfs pull"'],
  [0, '\x1f\x8b', 'compressed with gzip; extract it first'],
  [0, '\x28\xb5\x2f\xfd', 'compressed with Zstandard; extract it first'],
  [0, 'PK\x03\x04', 'a ZIP archive; extract the database first'],
];

export function isSqliteFile(head: Uint8Array): boolean {
  return String.fromCharCode(...head.subarray(0, MAGIC.length)) === MAGIC;
}

/** Reports whether text starts as the output of `sqlite3 .dump` does. */
export function startsLikeDump(head: string): boolean {
  return /^(\/\* WARNING: .*\s+)?PRAGMA foreign_keys=OFF;\r?\nBEGIN TRANSACTION;\r?\n/.test(head);
}

/** Returns the error for a dump of another database system, or undefined for any other text. */
export function foreignDumpError(head: string): FerrisError | undefined {
  const [, problem] = FOREIGN_DUMPS.find(([signature]) => signature.test(head)) ?? [];
  if (problem === undefined) return undefined;
  return new FerrisError('FERRIS_UNSUPPORTED', `the input is ${problem}`);
}

/**
 * Returns the error for input that is neither a database file nor SQLite's SQL, if it is not.
 * @param bytes the input from which `head` was decoded, unless the input is a string
 */
export function notScriptError(head: string, bytes?: Uint8Array): FerrisError | undefined {
  const start = bytes ? String.fromCharCode(...bytes.subarray(0, HEAD_LENGTH)) : head;
  if (start.startsWith(MAGIC)) return convertedToText();
  if (/^\s*<(!doctype|html)/i.test(head))
    return inputIs('a web page; check the address from which it was downloaded');
  const controls = head.slice(0, 128).match(/[^\P{Cc}\s]/gu) ?? [];
  // No script starts with a signature, but a script can contain one.
  const other = OTHER_FILES.find(
    ([offset, signature]) =>
      start.startsWith(signature, offset) && (offset === 0 || controls.length >= 3),
  );
  if (other !== undefined) return inputIs(other[2]);
  const foreign = foreignDumpError(head);
  // The decoder explains NULs, which may be UTF-16.
  const isBinary = controls.filter((control) => control !== '\0').length >= 3;
  if (foreign !== undefined || !isBinary) return foreign;
  return inputIs(
    'neither a SQLite database nor SQL text; if it is encrypted or compressed, decrypt or extract it first',
  );
}

export function convertedToText(): FerrisError {
  return inputIs('a database file that was converted to text; read and copy the original as bytes');
}

function inputIs(problem: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', `the input is ${problem}`);
}
