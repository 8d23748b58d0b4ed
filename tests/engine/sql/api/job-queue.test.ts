// The guide's job queue does not step over the index entries of finished jobs.

import { expect, test, vi } from 'vitest';
import { RangeDeletes } from '../../../../engine/lsm/range-deletes.ts';
import { type SqlDatabase, sqlDatabase } from '../../../../engine/sql/index.ts';
import { countMemtableSteps } from '../../../support/memtable-steps.ts';
import { openEmpty } from '../../api/backends.ts';
import { fill } from '../query/connect.ts';

const FINISHED = 1000;
const TAKEN = 40;

async function claim(sql: SqlDatabase): Promise<unknown> {
  const [job] = await sql`UPDATE jobs SET state = 'done'
    WHERE id = (SELECT id FROM jobs WHERE state = 'new' ORDER BY created LIMIT 1) RETURNING id`;
  return job?.['id'];
}

test.each(['local', 'cluster'] as const)('on %s', { tags: 'extended' }, async (backend) => {
  const sql = sqlDatabase(await openEmpty(backend));
  await sql.exec(`CREATE TABLE jobs (id INTEGER PRIMARY KEY, state TEXT, created INTEGER);
    CREATE INDEX next_job ON jobs (state, created);
    ${fill('jobs', FINISHED + 200, "i, 'new', i")}
    UPDATE jobs SET state = 'done' WHERE id <= ${FINISHED}`);
  // Each replica finds the span for itself.
  let last = FINISHED;
  while (last < FINISHED + 30) expect(await claim(sql)).toBe(++last);

  const taken: unknown[] = [];
  // A scan asks this about every key that it reads, in a memtable or in a table.
  using examined = vi.spyOn(RangeDeletes.prototype, 'covering');
  const steps = await countMemtableSteps(async () => {
    for (let n = 0; n < TAKEN; n += 2) taken.push(...(await Promise.all([claim(sql), claim(sql)])));
  });
  expect(new Set(taken)).toEqual(new Set(Array.from({ length: TAKEN }, (_, i) => last + 1 + i)));
  expect(steps / TAKEN).toBeLessThan(FINISHED / 4);
  expect(examined.mock.calls.length / TAKEN).toBeLessThan(FINISHED / 4);
});
