// Runs generated queries on the planners of earlier releases. A query that worked in one must not
// fail now, or read many times more keys. The exception is a rare join in which the fixed order of
// 752fe175 happened to be better, usually because an early step found no rows.

import { expect, test } from 'vitest';
import { Random } from '../../../../engine/base/random.ts';
import { checkOut, importFrom } from '../../../compatibility/checkout.ts';
import { CountingDatabase, RATIO_MAX } from './best-plan.ts';
import { naturalText } from './forced-plans.ts';
import { generateQuery } from './skewed-queries.ts';
import { generateSchema } from './skewed-schema.ts';

const SEEDS = Number(process.env['SQL_RELEASED_SEEDS'] ?? 8);
const QUERIES_PER_SEED = 60;
/** Small tables are scanned, and the favorite of a race has a head start. */
const SLACK_KEYS = 256;

function attempt(db: CountingDatabase, text: string, keysMax?: number) {
  try {
    const { rows, keys } = db.run(text, [], keysMax);
    return { rows: rows?.map(String).sort(), keys };
  } catch (error) {
    return { error: String(error), keys: Infinity };
  }
}

/** Each release, and the directory of its query tests. */
const RELEASES = [
  ['752fe175', 'tests/sql/query'],
  ['53801935', 'tests/sql/query'],
  ['e2ddbb87', 'tests/engine/sql/query'],
  ['917b23dc', 'tests/engine/sql/query'],
  ['f130a809', 'tests/engine/sql/query'],
  ['076d6d44', 'tests/engine/sql/query'],
] as const;

test.for(RELEASES)('no query is much worse than in %s', async ([commit, tests], context) => {
  const checkout = checkOut(commit, context, ['package.json', 'engine', tests]);
  const { connect } = await importFrom(checkout, tests, 'connect.ts');
  const worse: string[] = [];
  for (let seed = 1; seed <= SEEDS; seed++) {
    const random = new Random(seed);
    const schema = generateSchema(random, seed % 4 !== 0);
    const script = seed % 2 === 0 ? `${schema.script}; ANALYZE` : schema.script;
    const [ours, theirs] = [new CountingDatabase(script), new CountingDatabase(script, connect)];
    for (let count = 0; count < QUERIES_PER_SEED; count++) {
      const text = naturalText({ ...generateQuery(random, schema), usesParameters: false });
      const now = attempt(ours, text);
      expect(now.error, `seed ${seed}: ${text}`).toBeUndefined();
      const before = attempt(theirs, text, now.keys + 1);
      if (before.rows) expect(now.rows, `seed ${seed}: ${text}`).toEqual(before.rows);
      if (now.keys > RATIO_MAX * before.keys + SLACK_KEYS)
        worse.push(`seed ${seed}, ${before.keys} keys, now ${now.keys}: ${text}`);
    }
  }
  expect(worse.filter((line) => commit !== '752fe175' || !line.includes('JOIN'))).toEqual([]);
  expect(worse.length, worse.join('\n')).toBeLessThanOrEqual((SEEDS * QUERIES_PER_SEED) / 200);
});
