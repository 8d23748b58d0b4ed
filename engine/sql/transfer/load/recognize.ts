// Recognizes database files and dumps by their first bytes.

import { FerrisError } from '../../../base/errors.ts';

/** The number of bytes or characters that these functions examine. */
export const HEAD_LENGTH = 1024;

const FROM_POSTGRESQL = `export each table in psql with \\copy "NAME" TO 'NAME.csv' CSV HEADER, and import the CSV files as tables`;

const FOREIGN_DUMPS: readonly (readonly [signature: RegExp, problem: string])[] = [
  [
    /^PGDMP\p{Cc}|^toc\.dat\0/u,
    `a pg_dump archive, which only PostgreSQL can load; restore it with pg_restore, ${FROM_POSTGRESQL}`,
  ],
  [
    /^--\s+-- PostgreSQL database (cluster )?dump\s/,
    `a pg_dump script, which only PostgreSQL can load; restore it with psql, ${FROM_POSTGRESQL}`,
  ],
  [
    /^(\/\*M?!.*\s+)?-- (MySQL dump|MariaDB dump|phpMyAdmin SQL Dump)\s/,
    'a MySQL dump, which only MySQL or MariaDB can load; restore it with mysql, export each table with mysql DATABASE --batch -e "SELECT * FROM NAME" > NAME.tsv, and import the files with --table NAME --no-quotes --missing NULL (tabs, newlines and backslashes in text stay escaped)',
  ],
];

export function isSqliteFile(head: Uint8Array): boolean {
  return String.fromCharCode(...head.subarray(0, 16)) === 'SQLite format 3\0';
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

/** Returns the error for input that is neither a database file nor SQLite's SQL, if it is not. */
export function notScriptError(head: string): FerrisError | undefined {
  const controls = head.slice(0, 128).match(/[^\P{Cc}\s]/gu) ?? [];
  const foreign = foreignDumpError(head);
  if (foreign !== undefined || controls.length < 3) return foreign;
  const message =
    'the input is neither a SQLite database nor SQL text; if it is encrypted or compressed, decrypt or extract it first';
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
