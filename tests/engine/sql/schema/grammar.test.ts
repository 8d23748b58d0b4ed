// Fuzzes the grammar of definitions against SQLite. A statement that SQLite accepts must run, or be
// rejected with the name and position of a missing feature. It is never the user's mistake.

import { expect, test } from 'vitest';
import { isFerrisError } from '../../../../engine/base/errors.ts';
import { Random } from '../../../../engine/base/random.ts';
import { SqlError } from '../../../../engine/sql/errors.ts';
import { Sqlite } from '../../../support/sqlite.ts';
import { sampleSize } from '../../../support/tiers.ts';
import { TestDatabase } from '../storage/harness.ts';

const SCHEMA =
  'CREATE TABLE t (a, b, c); CREATE INDEX j ON t (c); CREATE VIEW w AS SELECT a FROM t';

const SAMPLES = [
  'CREATE TABLE IF NOT EXISTS main . u ( a INTEGER CONSTRAINT k PRIMARY KEY ASC ON CONFLICT IGNORE AUTOINCREMENT )',
  "CREATE TABLE 'u' ( a unsigned big int ( + 9 , - 2.5 ) NULL DEFAULT - 1 COLLATE nocase , 'b' [x y] UNIQUE )",
  'CREATE TABLE u ( a DEFAULT CURRENT_TIME , b DEFAULT "x" NOT NULL , c DEFAULT ( 1 + 2 ) , d DEFAULT TRUE )',
  'CREATE TABLE u ( a REFERENCES t ( a ) MATCH FULL ON DELETE SET NULL ON UPDATE NO ACTION NOT DEFERRABLE )',
  'CREATE TABLE u ( a , CONSTRAINT k UNIQUE ( a ) CHECK ( a > 0 ) FOREIGN KEY ( a ) REFERENCES x DEFERRABLE INITIALLY DEFERRED )',
  "CREATE TABLE u ( a ANY , b INT , PRIMARY KEY ( 'a' COLLATE rtrim DESC , b ) ) STRICT , WITHOUT ROWID",
  'CREATE TABLE u ( a , b TEXT GENERATED ALWAYS AS (a) STORED , c AS (+b) VIRTUAL )',
  'CREATE TEMP TABLE u AS SELECT a , b FROM t',
  'CREATE UNIQUE INDEX IF NOT EXISTS i ON t ( lower ( a ) COLLATE nocase DESC , b ) WHERE t . a IS NOT NULL',
  'CREATE VIEW v ( a ) AS SELECT 1',
  'ALTER TABLE t ADD COLUMN d DATE DEFAULT 1',
  'ALTER TABLE t RENAME COLUMN a TO d',
  'ALTER TABLE t RENAME TO u',
  'ALTER TABLE t DROP COLUMN b',
  'DROP VIEW IF EXISTS w',
  'PRAGMA main . user_version = - 1',
  'PRAGMA table_info ( t )',
  'ANALYZE t',
].map((sample) => sample.split(' '));

const EXTRA_WORDS = "EXPLAIN REINDEX TRIGGER FAIL INSERT rowid false left x'00' constructor".split(
  ' ',
);

function errorOf(database: { exec(text: string): unknown }, text: string): unknown {
  database.exec('BEGIN');
  try {
    database.exec(text);
    return undefined;
  } catch (error) {
    return error;
  } finally {
    database.exec('ROLLBACK');
  }
}

test('a definition that SQLite accepts runs or names a missing feature', () => {
  const random = new Random(1);
  const words = [...SAMPLES.flat(), ...EXTRA_WORDS];
  const { sql } = new TestDatabase(SCHEMA);
  const sqlite = new Sqlite(SCHEMA);
  for (const text of SAMPLES.map((sample) => sample.join(' ')))
    expect(errorOf(sqlite, text) ?? errorOf(sql, text), text).toBeUndefined();

  const problems: string[] = [];
  for (let count = sampleSize(2000, 20_000, 'STATEMENTS'); count > 0; count--) {
    const tokens = [...random.pick(SAMPLES)];
    for (let edits = random.between(1, 2); edits > 0; edits--) {
      const inserted = random.chance(2, 3) ? [random.pick(words)] : [];
      tokens.splice(random.below(tokens.length + 1), random.below(3), ...inserted);
    }
    const text = tokens.join(' ');
    const error = errorOf(sql, text);
    // SQLite reports a loop of STORED columns only when a row is written.
    if (error === undefined || `${error}`.includes('generated column loop')) continue;
    const isNamed =
      error instanceof SqlError && error.code === 'FERRIS_UNSUPPORTED' && error.position;
    if (!isNamed && !(isFerrisError(error) && errorOf(sqlite, text)))
      problems.push(`${text}: ${error}`);
  }
  expect(problems).toEqual([]);
});
