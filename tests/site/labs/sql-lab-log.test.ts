// The SQL lab's reader of ORM logs.

import { expect, test } from 'vitest';
import { Random } from '../../../engine/base/random.ts';
import { Lexer } from '../../../engine/sql/syntax/lexer.ts';
import { fillTemplate, readTemplate } from '../../../src/labs/sql/log/template.ts';
import { typedLiteral } from '../../../src/labs/sql/log/values.ts';

function sqlOf(log: string): string {
  const template = readTemplate(log);
  return fillTemplate(
    template,
    template.parameters.map(({ value }) => value),
  );
}

const query = (name: string, limit: string) =>
  `SELECT * FROM t WHERE name = ${name} LIMIT ${limit}`;
const MARKS = query('?', '?');
const FILLED = query("'O''Neil'", '1');

test.each([
  `  User Load (0.2ms)  ${MARKS}  [["name", "O'Neil"], ["LIMIT", 1]]\n  ↳ app/a.rb:7:in 'show'`,
  `Release Exists? (0.2ms)  ${query('$1', '$2')}  [[nil, "O'Neil"], ["LIMIT", 1]]`,
  `\u001b[1m\u001b[36mUser Load (0.1ms)\u001b[0m  \u001b[34m${FILLED}\u001b[0m\r\nCompleted 200 OK`,
  `${MARKS}  [["name", "O'Neil"], ["LIMIT", 1]]`,
  `DEBUG:django.db.backends:(0.000) ${FILLED}; args=("O'Neil",); alias=default`,
  `(0.001) ${query('%s', '%s')}; args=("O'Neil", True); alias=default`,
  `(0.001) ${query('%(a)s', '%(b)s')}; args={'b': 1, 'a': "O'Neil"}`,
  `Query: ${MARKS} -- params: ["O'Neil", 1]`,
  `Query: ${MARKS}\nParams: ["O'Neil",1]\nDuration: 0ms`,
  `prisma:query ${MARKS}\nQuery: ${MARKS}\nParams: ["O'Neil",1]\nDuration: 0ms`,
  `kysely:query: ${FILLED}\nkysely:query: duration: 0.4ms`,
  `${MARKS} [ "O'Neil", 1n ]`,
  `Executing (default): ${query('$2', '$1')}; {"$1":1,"$2":"O'Neil"}`,
  `Executed (default): ${FILLED} Elapsed time: 2ms`,
])('the statement is extracted from %j', (log) => {
  expect(sqlOf(log)).toBe(FILLED);
});

test.each([
  "SELECT '?', \"a?\", `$1`, [b?], a$1, n %s FROM t WHERE x LIKE '%s%%' -- why?",
  "INSERT INTO logs VALUES ('\nprisma:query SELECT 1; args=(1)')",
  '-- Query: SELECT the totals\nSELECT 1 -- params: []\nFROM t',
  'SELEC 1',
])('ordinary SQL is unchanged: %j', (text) => {
  expect(sqlOf(text)).toBe(text);
});

test('each entry of a log has its own values', () => {
  const log = 'Started GET "/"\n (0.1ms) SELECT ?  [["a", 1]]\n (0.1ms) SELECT 1-?  [["a", -2]]';
  expect(sqlOf(log)).toBe('SELECT 1\n;SELECT 1- -2');
});

test('large integers and times keep their stored form', () => {
  expect(sqlOf('SELECT ?, ?, ?\nParams: [9007199254740993,"1970-01-01 00:00:01.5 UTC",null]')).toBe(
    'SELECT 9007199254740993, 1500, NULL',
  );
});

test('a value that is absent, withheld or cut off is left for the reader', () => {
  const prisma = 'prisma:query SELECT 1 FROM t WHERE `main`.`t`.`id` IN (?,?) LIMIT ? OFFSET ?';
  expect(readTemplate(prisma).parameters).toEqual([
    { label: 'id IN (?', value: '' },
    { label: 'id IN (…, ?', value: '' },
    { label: 'LIMIT ?', value: '-1' },
    { label: 'OFFSET ?', value: '0' },
  ]);
  expect(readTemplate(`${MARKS}  [["name", "[FILTERED]"], ["LIMIT", 1`).parameters).toEqual([
    { label: 'name = ?', value: '' },
    { label: 'LIMIT ?', value: '' },
  ]);
  expect(['7', '007', "'7'", 'null'].map(typedLiteral)).toEqual(['7', "'007'", "'7'", 'null']);
});

test('any logged or typed text becomes exactly one literal', () => {
  const random = new Random(1);
  const pieces = [...'\'"\\,[]{}()?%;\n\té x', '--', '$1', '%s', 'Query: SELECT 1'];
  for (let round = 0; round < 500; round++) {
    const value = Array.from({ length: 6 }, () => pieces[random.below(pieces.length)]).join('');
    const sql = sqlOf(`Query: SELECT ? -- params: [${JSON.stringify(value)}]`);
    expect(new Lexer(sql.slice('SELECT '.length)).next().value).toBe(value);
    expect(new Lexer(typedLiteral(value)).next().text).toBe(typedLiteral(value));
  }
});
