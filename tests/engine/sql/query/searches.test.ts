// Compares the statements of generate-searches.ts with SQLite, which runs them without indexes.

import { expect, test } from 'vitest';
import { Random } from '../../../../engine/base/random.ts';
import type { SqlConnection } from '../../../../engine/sql/drivers/store.ts';
import { parse } from '../../../../engine/sql/syntax/parse.ts';
import { formatLiteral } from '../../../../engine/sql/values/format.ts';
import type { Row } from '../../../../engine/sql/values/value.ts';
import { Sqlite } from '../../../support/sqlite.ts';
import { sampleSize } from '../../../support/tiers.ts';
import { connect } from './connect.ts';
import { FEATURES, type Feature, type Search, SearchGenerator } from './generate-searches.ts';
import { statisticsMode } from './statistics-modes.ts';

const SEEDS = sampleSize(3, 30, 'SQL_SEARCH_SEEDS');
const STATEMENTS_PER_FEATURE = 40;
/** A statement with parameters runs several times, so that later runs find a cached plan. */
const RUNS = 3;

function formatRows(rows: unknown[], text: string): string[] {
  const lines = (rows as Row[]).map((row) => row.map(formatLiteral).join(', '));
  return /LIMIT \d+$/.test(text) ? lines : lines.sort();
}

/** What the plan of a statement shows if it uses the feature. The joins have an outer table `r`. */
const SIGNS: Record<Feature, RegExp> = {
  or: /Index Union/,
  'or in a join': /Index Union.*\br\./,
  pattern: /Scan using .*(LIKE|GLOB)/,
  view: /Lookup (Left )?Join[^$]*Subquery Scan on x[^$]*(Scan|Lookup) .*\br\./,
  change: /Index Union|Scan using .*(LIKE|GLOB)/,
};

function compare(
  ours: SqlConnection,
  sqlite: Sqlite,
  { text, parameters }: Search,
  seed: number,
): void {
  const statement = parse(text);
  const isChange = statement.kind !== 'select';
  for (let run = 0; run < (statement.parameters.length > 0 ? RUNS : 1); run++) {
    const values = parameters();
    if (isChange) for (const database of [ours, sqlite]) database.exec('BEGIN');
    const expected = formatRows(sqlite.rows(text, values), text);
    const actual = formatRows(ours.run(statement, values).rows, text);
    expect.soft(actual, `seed ${seed}: ${text} [${values.map(formatLiteral)}]`).toEqual(expected);
    if (isChange) for (const database of [ours, sqlite]) database.exec('ROLLBACK');
  }
}

/** Runs the statements of one seed, and returns the feature of each plan that has used it. */
function runSeed(seed: number): Feature[] {
  const generator = new SearchGenerator(new Random(seed));
  const [schema, rows] = [generator.schema(), generator.rows()];
  using sqlite = new Sqlite(`PRAGMA automatic_index = OFF; ${schema}; ${rows}`);
  const ours = connect(`${schema}; ${generator.indexes()}`);
  const mode = statisticsMode(seed);
  if (mode === 'stale')
    ours.exec(`${generator.rows()}; ANALYZE; DELETE FROM p; DELETE FROM q; DELETE FROM r`);
  ours.exec(mode === 'fresh' ? `${rows}; ANALYZE` : rows);

  const used: Feature[] = [];
  for (const feature of FEATURES) {
    for (let count = 0; count < STATEMENTS_PER_FEATURE; count++) {
      const search = generator.search(feature);
      compare(ours, sqlite, search, seed);
      const plan = ours.run(`EXPLAIN ${search.text}`, search.parameters());
      if (SIGNS[feature].test(plan.rows.join('\n'))) used.push(feature);
    }
  }
  return used;
}

test('OR, patterns and joins with views use indexes and match SQLite', { tags: 'extended' }, () => {
  const used = Array.from({ length: SEEDS }, (_, index) => runSeed(index + 1)).flat();
  for (const feature of FEATURES) {
    const share = used.filter((each) => each === feature).length / (SEEDS * STATEMENTS_PER_FEATURE);
    expect.soft(share, `the share of plans that use ${feature}`).toBeGreaterThan(0.05);
  }
});
