// The recordings in content/recorded/vacuum/ are what PGlite produces today. `npm run record`
// rewrites them, and vacuum.test.ts has the checks that need no PostgreSQL.

import { expect, test } from 'vitest';
import { DESIGNS, JOB, LOGIN } from '../../../../../src/chapters/sql/vacuum/designs.ts';
import { heapAfter } from '../../../../../src/chapters/sql/vacuum/replay.ts';
import { DELETES, UPDATES } from '../../../../../src/chapters/sql/vacuum/scripts.ts';
import site from '../../../../../src/package.json' with { type: 'json' };
import { expectRecorded } from '../../../../support/golden.ts';
import { measureDesigns, record, run, setupOf, startPostgres } from './recorder.ts';

/** Writes one line for each member down to `depth`, so that a change to one path is one line. */
function jsonOf(value: unknown, depth: number): string {
  if (depth === 0 || typeof value !== 'object' || Array.isArray(value))
    return JSON.stringify(value);
  const members = Object.entries(value as object).map(
    ([key, member]) => `${JSON.stringify(key)}: ${jsonOf(member, depth - 1)}`,
  );
  return `{\n${members.join(',\n')}\n}`;
}

function expectCurrent(name: string, result: object): void {
  const pglite = site.dependencies['@electric-sql/pglite'];
  expectRecorded(`content/recorded/vacuum/${name}.json`, `${jsonOf({ pglite, ...result }, 2)}\n`);
}

test('the updates are current, and a new instance reaches the same transaction IDs', async () => {
  const recording = await record(UPDATES);
  expectCurrent('updates', recording);

  const path = ['begin', 'update', 'vacuum', 'update-many'] as const;
  const db = await startPostgres();
  const heaps = await run(db, [
    ...UPDATES.setup,
    ...path.flatMap((name) => UPDATES.statements[name]),
  ]);
  await db.close();
  expect(heaps.at(-1)).toEqual(heapAfter(recording, path));
});

test('the deletes are current', async () => {
  expectCurrent('deletes', await record(DELETES));
});

test('the costs of the designs are current', async () => {
  const statements = [setupOf(DESIGNS.at(-1)!), LOGIN, JOB];
  expectCurrent('designs', { statements, costs: await measureDesigns() });
});
