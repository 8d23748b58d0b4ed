// An import into a cluster is not atomic, so a failure must report exactly what was written.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { interrupt } from '../../cli/interrupt.ts';
import { Database } from '../../engine/api/database.ts';
import { serve } from '../../engine/drivers/tcp/serve.ts';
import { FerrisError } from '../../package/node.ts';
import { freePorts } from '../engine/conformance/drivers/free-ports.ts';
import { scratch } from './ferrisdb.ts';
import { cli, contentsOf, fileWith, numberedRows } from './in-process.ts';

const input = numberedRows(2500);

/** Starts a single server and returns the argument that selects it. */
async function startCluster(): Promise<string> {
  const [port] = await freePorts(1);
  const server = await serve({ directory: scratch(), listen: `${port}`, electionTimeoutMs: 200 });
  onTestFinished(() => server.stop());
  return `--cluster=${port}`;
}

function beforeSecondCommit(action: () => void): void {
  const original = Database.prototype.import;
  const spy = vi.spyOn(Database.prototype, 'import');
  spy.mockImplementation(function (this: Database, stream) {
    if (spy.mock.calls.length === 2) action();
    return original.call(this, stream);
  });
  onTestFinished(() => spy.mockRestore());
}

test('an interrupt waits for the commit in flight and reports the last key', async () => {
  const cluster = await startCluster();
  beforeSecondCommit(interrupt);
  const { stderr } = await cli([cluster, 'import', '-', '--json'], { input });
  const keys = (await cli([cluster, 'scan', '--keys'])).stdout.trimEnd().split('\n');
  expect(keys).toHaveLength(2000);
  expect(JSON.parse(stderr).error).toMatchObject({
    code: 'INTERRUPTED',
    written: 2000,
    lastKey: keys.at(-1),
    uncertain: 0,
  });
});

test.each([
  ['FERRIS_UNKNOWN_OUTCOME', 1000],
  ['FERRIS_NO_QUORUM', 0],
] as const)('%s leaves %i entries uncertain', async (code, uncertain) => {
  const cluster = await startCluster();
  beforeSecondCommit(() => {
    throw new FerrisError(code, 'injected');
  });
  const { stderr } = await cli([cluster, 'import', '-', '--json'], { input });
  expect(JSON.parse(stderr).error).toMatchObject({ code, written: 1000, uncertain });
  expect((await cli([cluster, 'count'])).stdout).toBe('1000\n');
});

test.each([
  ['a directory', 'jsonl'],
  ['a directory', 'ferrisdb'],
  ['a cluster', 'jsonl'],
  ['a cluster', 'ferrisdb'],
])('the SQL tables of %s are replaced from %s only with --replace', async (kind, format) => {
  const [source, file] = [scratch(), join(scratch(), `all.${format}`)];
  await cli([source, 'import', '-', '--table', 'notes'], { input });
  await cli([source, 'put', '01', '00', '--hex']); // sorts before the tables
  await cli([source, 'export', file]);
  const target = kind === 'a cluster' ? await startCluster() : scratch();
  await cli([target, 'sql', "CREATE TABLE users (name TEXT); INSERT INTO users VALUES ('Ada')"]);
  const before = await contentsOf(target);
  expect((await cli([target, 'import', file])).stderr).toMatch(
    /pass --replace.*nothing was written/,
  );
  expect(await contentsOf(target)).toBe(before);

  expect((await cli([target, 'import', file, '--replace'])).status).toBe(0);
  expect(await contentsOf(target)).toBe(await contentsOf(source));
  expect((await cli([target, 'import', file])).status, 'a repeated import').toBe(0);
});

test('a truncated binary export writes nothing', async () => {
  const data = scratch();
  const file = join(scratch(), 'whole.ferrisdb');
  await cli([data, 'import', '-'], { input });
  await cli([data, 'export', file]);
  const truncated = fileWith('truncated.ferrisdb', readFileSync(file).subarray(0, -1));
  const cluster = await startCluster();
  expect((await cli([cluster, 'import', truncated])).status).toBe(2);
  expect((await cli([cluster, 'count'])).stdout).toBe('0\n');
  await cli([cluster, 'import', file]);
  expect((await cli([cluster, 'count'])).stdout).toBe('2500\n');
});
