// `copy-rows` on generated schemas. The oracle applies the rule in SQLite, without ordering anything:
// it inserts every absent row that fits, and then takes back rows until none lacks its own parent.

import { cpSync } from 'node:fs';
import { inspect } from 'node:util';
import { expect, test } from 'vitest';
import { Random } from '../../../engine/base/random.ts';
import { sqlDatabase } from '../../../engine/sql/index.ts';
import type { Row } from '../../../engine/sql/values/value.ts';
import { nodeFiles, open } from '../../../package/node.ts';
import type { Sqlite } from '../../support/sqlite.ts';
import { sampleSize } from '../../support/tiers.ts';
import { GeneratedCase, type GeneratedTable } from './generated-schemas.ts';
import { Workspace } from './workspace.ts';

interface Candidate {
  readonly table: GeneratedTable;
  readonly values: Row;
  state: 'copied' | 'present' | 'skipped';
}

const selectAll = ({ columns, quoted }: GeneratedTable): string =>
  `SELECT ${columns} FROM ${quoted}`;

function insert(db: Sqlite, { table, values }: Candidate): boolean {
  const sql = `INSERT OR IGNORE INTO ${table.quoted} (${table.columns}) VALUES (${values.map(() => '?')})`;
  return db.rows(`${sql} RETURNING 1`, values).length === 1;
}

/** Returns the state of each selected row, and leaves the expected rows in `live`. */
function oracle(
  { before, live }: GeneratedCase,
  tables: GeneratedTable[],
  where: string,
): Candidate[] {
  const rows = tables.flatMap((table) => {
    const unpaired = live.rows(selectAll(table)).map((values) => inspect(values));
    return before.rows(`${selectAll(table)} WHERE ${where}`).map((values): Candidate => {
      const at = unpaired.indexOf(inspect(values));
      if (at >= 0) unpaired.splice(at, 1);
      return { table, values, state: at >= 0 ? 'present' : 'copied' };
    });
  });
  const hasParents = ({ table, values }: Candidate): boolean =>
    table.foreignKeys.every(({ columns, parent, to }) => {
      const key = columns.map((name) => values[table.columns.indexOf(name)] ?? null);
      if (key.includes(null)) return true;
      const sql = `${selectAll(parent)} WHERE (${to}) = (${key.map(() => '?')})`;
      const original = inspect(before.rows(sql, key)[0]);
      const row = rows.find((one) => one.table === parent && inspect(one.values) === original);
      return row?.state !== 'skipped' && live.rows(sql, key).length > 0;
    });
  for (; ; live.exec('ROLLBACK')) {
    live.exec('BEGIN');
    for (const row of rows) if (row.state === 'copied' && !insert(live, row)) row.state = 'skipped';
    const orphans = rows.filter((row) => row.state === 'copied' && !hasParents(row));
    if (orphans.length === 0) return rows;
    for (const row of orphans) row.state = 'skipped';
  }
}

const seeds = Array.from({ length: sampleSize(4, 100, 'COPY_ROWS_RUNS') }, (_, i) => i + 1);

test.each(seeds)('seed %i', async (seed) => {
  const random = new Random(seed);
  const generated = new GeneratedCase(random);
  const { setup, later } = generated;
  const space = new Workspace();
  await space.sql('before', `PRAGMA foreign_keys = OFF; ${setup.join(';')}`);
  cpSync(space.path('before'), space.path('data'), { recursive: true });
  await space.sql('data', `PRAGMA foreign_keys = OFF; ${later.join(';')}`);
  const tables = generated.tables.filter(
    ({ quoted }, i) => i === 0 || later.includes(`DROP TABLE ${quoted}`) || random.chance(4, 5),
  );
  const where = random.chance(1, 4) ? 'k % 3 > 0' : '1';
  const rows = oracle(generated, tables, where);

  const script = [...setup, ...later].join(';\n');
  const flags = ['--where', where, ...tables.flatMap(({ name }) => ['--table', name])];
  if (seed % 2 === 0) {
    await space.interrupted(1 + random.below(8), 'data copy-rows before', ...flags);
    await space.run('data copy-rows before', ...flags);
  }
  for (let run = 0; run < 2; run++) {
    if (run > 0 || seed % 2 === 0)
      for (const row of rows) if (row.state === 'copied') row.state = 'present';
    const { status, stdout, stderr } = await space.run('data copy-rows before --json', ...flags);
    const skipped = rows.filter(({ state }) => state === 'skipped').length;
    expect([status, stderr], script).toEqual([Math.sign(skipped), '']);
    const lines = stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
    expect(lines, script).toHaveLength(skipped + tables.length);
    for (const table of tables) {
      const counts = { table: table.name, copied: 0, present: 0, skipped: 0 };
      for (const row of rows) if (row.table === table) counts[row.state]++;
      expect(lines, script).toContainEqual(counts);
    }
  }

  await using db = await open({ files: nodeFiles(space.path('data')) });
  for (const { columns, quoted } of generated.tables) {
    const exact = [...columns, 'g'].map(
      (name) => `typeof(${name}), iif(typeof(${name}) = 'real', ${name}, hex(${name}))`,
    );
    const sql = `SELECT ${exact} FROM ${quoted}`;
    const found = (await sqlDatabase(db).query(sql)).rows.map(String).sort();
    expect(found, script).toEqual(generated.live.rows(sql).map(String).sort());
  }
});
