// Compares expressions and aggregates with SQLite. Random expressions are written with few
// parentheses, so the comparison also covers operator precedence.

import { expect, test } from 'vitest';
import { isFerrisError } from '../../../../engine/base/errors.ts';
import { Random } from '../../../../engine/base/random.ts';
import { formatLiteral, formatReal, roundReal } from '../../../../engine/sql/values/format.ts';
import type { Row } from '../../../../engine/sql/values/value.ts';
import { Sqlite } from '../../../support/sqlite.ts';
import { sampleSize } from '../../../support/tiers.ts';
import { connect } from '../query/connect.ts';

const SCHEMA = `
  CREATE TABLE t (id INTEGER PRIMARY KEY, i INTEGER, r REAL, s TEXT, b BLOB) STRICT;
  INSERT INTO t VALUES (1, 1, 1.0, '1', X'31'), (2, -7, 2.5, 'abc', X'6162'),
    (3, NULL, NULL, NULL, NULL), (4, 9223372036854775807, -1e18, ' 2.50 ', X'33')`;

const ATOMS = `i r s b i r s NULL 0 1 2 -1 3 64 -7 0.0 1.0 2.5 -0.5 0.1 1e18 1e308 0x10
  9223372036854775807 -9223372036854775808 9223372036854775808 9007199254740993
  '' '1' '1.0' '2.5' '1e2' '12x' '-' '.5' 'abc' 'ABC' 'a%' '_b_' '%' 'é' '\u{10000}' '\ufffd'
  X'31' X'6162'`.split(/\s+/);

const OPERATORS = '+ - * / % & | << >> || = <> < <= > >= IS AND OR LIKE'.split(' ');

/** Each `#` is replaced with an expression. `substr` avoids the cases in known-differences.ts. */
const FORMS =
  `(#); - (#); + (#); ~ #; NOT #; (# IS NOT #); (# NOT NULL); (# IS TRUE); (# IS NOT FALSE)
  (#) BETWEEN (#) AND #; (#) NOT BETWEEN (#) AND #; # IN (#, #); # NOT IN (#, #, #); # IN (#)
  (#) NOT LIKE (#) ESCAPE ('a'); CASE # WHEN # THEN # ELSE # END; CASE WHEN # THEN # END
  CAST(# AS INTEGER); CAST(# AS REAL); CAST(# AS TEXT); CAST(# AS BLOB); CAST(# AS NUMERIC)
  abs(#); coalesce(#, #, #); concat(#, #); hex(#); ifnull(#, #); iif(#, #, #); instr(#, #)
  length(#); lower(#); upper(#); ltrim(#, #); rtrim(#, #); trim(#); max(#, #); min(#, #, #)
  nullif(#, #); replace(#, #, #); round(#); round(#, #); typeof(#)
  substr(nullif(#, X''), # /* count */); substr(nullif(#, X''), #, #)
  (SELECT #); # IN (SELECT s FROM t); EXISTS (SELECT 1 WHERE #)`.split(/[;\n]\s*/);

const AGGREGATES = 'sum total avg count min max group_concat'.split(' ');

function randomExpression(random: Random, depth: number): string {
  if (depth === 0 || random.chance(1, 5)) return random.pick(ATOMS);
  const form = random.chance(1, 3) ? `# ${random.pick(OPERATORS)} #` : random.pick(FORMS);
  return form.replaceAll('#', () => randomExpression(random, depth - 1));
}

/** Returns the rows as literals, which distinguish 1 from 1.0 and '1'. */
function outcome(run: () => Row[]): string {
  try {
    return run()
      .map((row) => row.map(formatLiteral).join())
      .join('; ');
  } catch (error) {
    if (String(error).includes('integer overflow')) return 'overflow';
    if (String(error).includes('ESCAPE expression must be')) return 'bad escape';
    if (isFerrisError(error, 'FERRIS_UNSUPPORTED') && error.message.includes('UTF-8'))
      return 'skip';
    return String(error);
  }
}

function differences(queries: string[]): string[] {
  const connection = connect(SCHEMA);
  using sqlite = new Sqlite(SCHEMA);
  return queries.flatMap((sql) => {
    const actual = outcome(() => connection.run(sql).rows);
    const expected = outcome(() => sqlite.rows(sql.replaceAll('/* count */', ', 1000000000')));
    if (actual === expected || actual === 'skip') return [];
    // The engines may differ in whether they evaluate an operand that cannot affect the result.
    if (sql.includes('abs(') && [actual, expected].includes('overflow')) return [];
    return [`${sql} returned ${actual} instead of ${expected}`];
  });
}

test('random expressions have the same values and types as in SQLite', () => {
  const random = new Random(1);
  const queries = Array.from(
    { length: sampleSize(3000, 15_000, 'SQL_EXPRESSIONS') },
    (_, index) => `SELECT ${randomExpression(random, 1 + (index % 3))} FROM t ORDER BY id`,
  );
  expect(differences(queries).slice(0, 20)).toEqual([]);
});

test('random aggregates have the same values and types as in SQLite', { tags: 'extended' }, () => {
  const random = new Random(2);
  const queries = Array.from({ length: 1500 }, () => {
    const argument = `${random.pick(['', 'DISTINCT'])} ${randomExpression(random, 1)}`;
    return `SELECT ${random.pick(AGGREGATES)}(${argument}) FROM t WHERE id > ${random.below(5)}`;
  });
  expect(differences(queries).slice(0, 20)).toEqual([]);
});

test('a REAL is formatted and rounded as in SQLite', { tags: 'extended' }, () => {
  const random = new Random(3);
  using sqlite = new Sqlite();
  const samples = 5000;
  for (let count = 0; count < samples; count++) {
    const exact = (random.u32() / (random.u32() + 1)) * 10 ** random.between(-8, 22);
    const real = Number(exact.toPrecision(random.between(1, 17)));
    const [text, rounded] = sqlite.rows('SELECT CAST(?1 AS TEXT), round(?1, 2)', [real])[0]!;
    expect(Number(formatReal(real))).toBe(real);
    expect(roundReal(real, 2)).toBe(rounded);
    expect(formatReal(real)).toBe(text);
  }
});

test('a subquery in a branch that is not taken reads no rows', () => {
  const kinds: string[] = [];
  const connection = connect(SCHEMA, { onRequest: (request) => kinds.push(request.kind) });
  kinds.length = 0;
  connection.run('SELECT CASE WHEN 0 THEN (SELECT sum(r) FROM t) END');
  expect(kinds).not.toContain('scan');
  connection.run('SELECT CASE WHEN 1 THEN (SELECT sum(r) FROM t) END');
  expect(kinds).toContain('scan');
});

test('LIKE does not backtrack exponentially', () => {
  const { rows } = connect('').run('SELECT ? LIKE ?', ['a'.repeat(2000), `${'%a'.repeat(100)}b`]);
  expect(rows).toEqual([[0n]]);
});

test('text that grows exponentially is rejected', () => {
  const sql = `SELECT ${'replace('.repeat(9)}'a'${", 'a', ?1)".repeat(9)}`;
  expect(() => connect('').run(sql, ['a'.repeat(300)])).toThrow('FERRIS_TOO_LARGE');
});
