// Compares the load command with SQLite's own recovery, for a writer that is killed at every point.

import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { describe, expect, test } from 'vitest';
import { scratch } from './ferrisdb.ts';
import { cli } from './in-process.ts';
import { crashStates, restore } from './load-crashes.ts';
import { fingerprintOf } from './servers.ts';

const CHANGE = 'UPDATE numbers SET n = -n; INSERT INTO numbers SELECT * FROM numbers LIMIT 12';
const QUERY = "SELECT group_concat(rowid || ':' || n || ':' || padding, ' ') AS state FROM numbers";

describe.each(['DELETE', 'TRUNCATE', 'PERSIST', 'WAL'])('journal mode %s', (mode) => {
  test.each([
    ['a commit to two databases', `BEGIN; ${CHANGE}; INSERT INTO log VALUES (1); COMMIT`],
    ['a shrinking file', 'DELETE FROM numbers WHERE n > 12; VACUUM'],
  ])('%s', async (_name, script) => {
    const directory = scratch();
    const outcomes = new Set<unknown>();
    for (const [point, files] of (await crashStates(directory, mode, script)).entries()) {
      const path = restore(directory, files);
      const before = fingerprintOf(directory);
      const target = join(scratch(), 'data');
      const { status, stderr } = await cli([target, 'load', path]);
      expect(status, `point ${point}: ${stderr}`).toBe(0);
      expect(fingerprintOf(directory)).toEqual(before);
      using sqlite = new DatabaseSync(path);
      const { state } = sqlite.prepare(QUERY).get()!;
      const { stdout } = await cli([target, 'export', '--query', QUERY]);
      expect(stdout, `point ${point}`).toBe(`state\r\n${state}\r\n`);
      outcomes.add(state);
    }
    expect(outcomes.size).toBe(2);
  });
});
