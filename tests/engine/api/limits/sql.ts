// Probes for the limits of SQL statements, in a program and on the command line.

import { sqlOptionsOf, throwWithFlagNames } from '../../../../cli/sql/flags.ts';
import { memoryFiles, open } from '../../../../engine/index.ts';
import { sqlDatabase } from '../../../../engine/sql/index.ts';
import { cli, databaseWith } from '../../../cli/in-process.ts';
import { duration } from './key-value.ts';
import { type Probe, type Probes, times } from './probe.ts';

type Text = (size: number) => string;

const SCHEMA = `CREATE TABLE t (a); CREATE TABLE keyed (a TEXT PRIMARY KEY, b TEXT UNIQUE);
  INSERT INTO t VALUES (1);`;

function statement(
  message: string,
  textOf: Text,
  rest: Partial<Probe> = {},
  valueBytesMax?: number,
): Probe {
  const attempt = async (size: number) => {
    await using db = await open({ files: memoryFiles() });
    const sql = sqlDatabase(db, {
      transaction: { ageMsMax: Infinity, ...(valueBytesMax && { valueBytesMax }) },
    });
    await sql.exec(SCHEMA);
    const text = textOf(size);
    await sql.query(text, text.includes('?') ? times(size, () => 1) : []);
  };
  return { attempt, message, ...rest };
}

const list = (count: number, item: Text, separator = ',') => times(count, item).join(separator);
const nest = (depth: number, before: string, inner: string, after: string) =>
  before.repeat(depth) + inner + after.repeat(depth);
const literal: Text = (length) => `'${'x'.repeat(length)}'`;
const tables: Text = (count) => list(count, (i) => `t t${i}`);
const nestedJoins: Text = (count) =>
  count <= 0 ? '1' : `(SELECT ${nestedJoins(count - 30)} FROM ${tables(Math.min(count, 30))})`;

const ROW_BYTES = 50_000;
const rows: Text = (totalBytes) => `WITH RECURSIVE s (n, a) AS (
  SELECT 1, ${literal(ROW_BYTES)} UNION ALL SELECT n + 1, a FROM s WHERE n * ${ROW_BYTES} < ${totalBytes})`;
const holdRows: Text = (size) =>
  `${rows(size).replace(/'x+'/, `zeroblob(${ROW_BYTES})`)} SELECT count(*) FROM s`;
const insertRows: Text = (size) => `${rows(size)} INSERT INTO t SELECT a FROM s`;
const insertRow: Text = (size) => `INSERT INTO t VALUES (${literal(size)})`;

const MEMORY = { slack: 4 << 20 };
const WRITES = { slack: 2 * ROW_BYTES };
const ENCODING = { slack: 20 };

export const STATEMENTS: Probes = {
  memory: [statement('memory limit of # bytes.*raise limits.memoryBytesMax', holdRows, MEMORY)],
  'keys and values': [
    statement('more than # bytes.*raise limits.writeBytesMax', insertRows, WRITES),
  ],
  'a stored row': [
    statement('a row of t .* limit is #.*raise transaction.valueBytesMax', insertRow, ENCODING),
    statement(
      'the definition of u .* limit is #',
      (n) => `CREATE TABLE u (a DEFAULT ${literal(n)})`,
      { slack: 1000 },
    ),
  ],
  'a primary key': [
    statement(
      'keyed .a.* limit is #',
      (n) => `INSERT INTO keyed VALUES (${literal(n)}, '')`,
      ENCODING,
    ),
    statement(
      'keyed .b.* limit is #',
      (n) => `INSERT INTO keyed VALUES ('', ${literal(n)})`,
      ENCODING,
    ),
  ],
  'the text': [statement('# characters', (n) => `SELECT ${literal(n - 9)}`)],
  'nested expressions': [
    statement('# levels of nesting', (n) => `SELECT ${nest(n - 1, '(', '1', ')')}`),
    statement('# levels of nesting', (n) => nest(n - 1, 'SELECT * FROM (', 'SELECT 1', ')')),
    statement('# levels of nesting', (n) => `SELECT ${nest((n - 1) >> 1, '(SELECT ', '1', ')')}`),
  ],
  operands: [
    statement('# levels in an expression', (n) => `SELECT ${list(n, () => 'a', ' OR ')} FROM t`),
  ],
  subqueries: [statement('# subqueries', (n) => `SELECT ${list(n, () => '(SELECT 1)')}`)],
  columns: [
    statement('# items in a list', (n) => `SELECT ${list(n, String)}`),
    statement('# items in a list', (n) => `CREATE TABLE u (${list(n, (i) => `c${i}`)})`, {}, 1e6),
  ],
  parameters: [statement('# parameters', (n) => `SELECT ?${n}`)],
  'tables in a join': [
    statement('# tables', (n) => `SELECT 1 FROM ${tables(n)}`),
    statement('# tables in nested queries', (n) => `SELECT ${nestedJoins(n)}`, { position: 1 }),
  ],
  'queries in a': [statement('# combined queries', (n) => list(n, () => 'SELECT 1', ' UNION '))],
  'different windows': [
    statement(
      '# windows',
      (n) => `SELECT ${list(n, (i) => `rank() OVER (ORDER BY a + ${i})`)} FROM t`,
    ),
  ],
  'values in a comparison': [
    statement(
      '# values in a comparison',
      (n) => `SELECT (${list(n, String)}) < (${list(n, String)})`,
    ),
  ],
  'computed text': [
    statement('text longer than #', (n) => `SELECT typeof(printf('%${n - 1}d', 1) || 'x')`),
    statement('BLOB longer than #', (n) => `SELECT length(zeroblob(${n}))`),
  ],
  'a pattern': [
    statement('LIKE pattern is limited to #', (n) => `SELECT 'a' LIKE ${literal(n)}`),
    statement('printf.* limited to #', (n) => `SELECT printf(${literal(n)})`),
  ],
  'a JSON document': [
    statement('limited to # levels', (n) => `SELECT json('${nest(n, '[', '', ']')}')`, {
      code: 'FERRIS_SQL_INVALID',
    }),
    statement('about # values', (n) => `SELECT json_type('[${'1,'.repeat(n - 1)}1]')`, {
      position: 1,
    }),
  ],
};

function command(flag: string, textOf: Text, rest: Partial<Probe>, ...flags: string[]): Probes {
  const attempt = async (size: number) => {
    const words = [await databaseWith([]), 'sql', SCHEMA + textOf(size), '--json', ...flags];
    const { status, stderr } = await cli(words);
    if (status !== 0) throw JSON.parse(stderr).error;
  };
  return { [flag]: [{ attempt, message: `#.*raise ${flag}`, ...rest }] };
}

const ON_CLUSTER = sqlOptionsOf({ isLocal: false } as never, {}).transaction!;

export const FLAGS: Probes = {
  ...command('--memory-bytes-max', holdRows, MEMORY),
  ...command('--write-bytes-max', insertRows, WRITES),
  ...command('--transaction-bytes-max', insertRows, WRITES, '--write-bytes-max', '1G'),
  ...command('--value-bytes-max', insertRow, ENCODING),
  '--age-ms-max': [
    {
      attempt: (ms) => duration(ON_CLUSTER).attempt(ms).catch(throwWithFlagNames),
      message: '# ms.*--age-ms-max',
      code: 'FERRIS_TOO_OLD',
      slack: 1,
    },
  ],
};
