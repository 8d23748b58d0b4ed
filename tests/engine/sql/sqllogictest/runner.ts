// Runs a script in the format of sqllogictest, SQLite's suite for comparing SQL engines:
// https://sqlite.org/sqllogictest. A script is a list of records that are separated by blank lines.
//
//   statement ok                  query IT rowsort       (column types, and how to sort the result)
//   INSERT INTO t VALUES (1)      SELECT a, 'x' FROM t
//                                 ----
//                                 1                      (one value per line, or an MD5 hash)
//                                 x

import { createHash } from 'node:crypto';
import { isFerrisError } from '../../../../engine/base/errors.ts';
import { toInteger, toReal, toText } from '../../../../engine/sql/values/convert.ts';
import type { Row, SqlValue } from '../../../../engine/sql/values/value.ts';

export interface Failure {
  /** `unsupported` is a rejection that names a missing feature. Every other failure is `wrong`. */
  readonly kind: 'wrong' | 'unsupported';
  readonly line: number;
  readonly sql: string;
  readonly message: string;
}

export interface Report {
  queries: number;
  /** The number of queries that returned the expected result. */
  passed: number;
  /** The queries and statements that failed. */
  readonly failures: Failure[];
}

interface TestRecord {
  readonly line: number;
  /** The words of the record's first line, such as `query`, `IT` and `rowsort`. */
  readonly header: string[];
  readonly sql: string;
  readonly expected: string[];
}

type Execute = (sql: string) => Row[];

/**
 * Runs the records of `script` that apply to the engine `sqlite`.
 * @param analyzes whether to run ANALYZE between a statement and the next query
 */
export function runScript(script: string, execute: Execute, analyzes = false): Report {
  const report: Report = { queries: 0, passed: 0, failures: [] };
  let previousType: string | undefined;
  for (const record of readRecords(script)) {
    const [type] = record.header;
    if (type === 'halt') break;
    if (type === 'hash-threshold') continue;
    if (analyzes && type === 'query' && previousType === 'statement') execute('ANALYZE');
    previousType = type;
    const failure = runRecord(record, execute);
    if (failure) report.failures.push(failure);
    if (type === 'query') report.queries++;
    if (type === 'query' && !failure) report.passed++;
  }
  return report;
}

function* readRecords(script: string): Generator<TestRecord> {
  const lines = script.split(/\r?\n/);
  let applies = true;
  for (let index = 0; index < lines.length; index++) {
    const header = lines[index]!.trim().split(/\s+/);
    const [type = '', engine] = header;
    if (type === '' || type.startsWith('#')) continue;
    if (type === 'skipif' || type === 'onlyif') {
      applies &&= (engine === 'sqlite') === (type === 'onlyif');
      continue;
    }
    const line = index + 1;
    const body: string[] = [];
    while (lines[index + 1]) body.push(lines[++index]!);
    const divider = body.includes('----') ? body.indexOf('----') : body.length;
    const sql = body.slice(0, divider).join('\n');
    if (applies) yield { line, header, sql, expected: body.slice(divider + 1) };
    applies = true;
  }
}

function runRecord(record: TestRecord, execute: Execute): Failure | undefined {
  const { line, header, sql } = record;
  const expectsError = header[0] === 'statement' && header[1] === 'error';
  let message: string | undefined;
  try {
    const rows = execute(sql);
    if (expectsError) message = 'expected an error';
    else if (header[0] === 'query') message = compare(record, rows);
    else if (header[0] !== 'statement') message = `unknown record type ${header[0]}`;
  } catch (error) {
    if (expectsError && isFerrisError(error)) return undefined;
    const kind = isFerrisError(error, 'FERRIS_UNSUPPORTED') ? 'unsupported' : 'wrong';
    return { kind, line, sql, message: String(error) };
  }
  return message === undefined ? undefined : { kind: 'wrong', line, sql, message };
}

/** Describes the difference between `rows` and the expected result, if there is one. */
function compare({ header, expected }: TestRecord, rows: Row[]): string | undefined {
  const [, types = '', sortMode] = header;
  const other = rows.find((row) => row.length !== types.length);
  if (other) return `expected ${types.length} columns, got ${other.length}`;
  // A newline sorts before every character of a value, so joined rows sort column by column.
  const lines = rows.map((row) => row.map((value, i) => format(value, types[i]!)).join('\n'));
  if (sortMode === 'rowsort') lines.sort();
  let actual = lines.flatMap((line) => line.split('\n'));
  if (sortMode === 'valuesort') actual.sort();
  if (/^\d+ values hashing to /.test(expected[0] ?? '')) {
    const hash = createHash('md5').update(actual.map((value) => `${value}\n`).join(''));
    actual = [`${actual.length} values hashing to ${hash.digest('hex')}`];
  }
  if (actual.join('\n') === expected.join('\n')) return undefined;
  return `expected [${expected.join(', ')}], got [${actual.slice(0, 20).join(', ')}]`;
}

/** Formats a value as the suite's own driver does, which reads integers as 32 bits. */
function format(value: SqlValue, type: string): string {
  if (value === null) return 'NULL';
  if (type === 'I') return `${BigInt.asIntN(32, toInteger(value))}`;
  if (type === 'R') return toReal(value).toFixed(3);
  return toText(value).replace(/[^ -~]/g, '@') || '(empty)';
}
