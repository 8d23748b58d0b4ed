// Behavior that requires a real process: pipes, signals and resource limits.

import { type SpawnSyncReturns, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { compiled } from '../support/compiled.ts';
import { scratch } from './ferrisdb.ts';
import { cli, contentsOf, databaseWith, fileWith, numberedRows } from './in-process.ts';

const TABLE = numberedRows(10_000, 'x'.repeat(200));

/** Runs a command and signals it, twice as npx does, once `directory` holds 500 kB of new files. */
function signalWhileWriting(
  signal: string,
  directory: string,
  words: readonly string[],
): SpawnSyncReturns<string> {
  // The child polls on every event-loop tick, so the result does not depend on the machine's speed.
  const poller = fileWith(
    'poller.cjs',
    `const fs = require('node:fs');
    process.chdir(${JSON.stringify(directory)});
    const size = () => fs.readdirSync('.').reduce((sum, name) => sum + fs.statSync(name).size, 0);
    const limit = size() + 500_000;
    let signals = 0;
    (function poll() {
      if (signals > 0 || size() > limit) signals += process.kill(process.pid, '${signal}');
      if (signals < 2) setImmediate(poll).unref();
    })();`,
  );
  return spawnSync(process.execPath, ['-r', poller, compiled('cli/main.ts'), ...words], {
    encoding: 'utf8',
  });
}

async function expectUnchanged(data: string): Promise<void> {
  expect((await cli([data, 'count'])).stdout).toBe('1\n');
  expect(await contentsOf(data)).toBe('{"key":"0","value":"old"}\n');
  expect((await cli([data, 'verify'])).status).toBe(0);
}

test('the command runs from its TypeScript source, as it does in a clone', {
  tags: 'extended',
}, async () => {
  const data = await databaseWith([['crab', 'orange']]);
  const args = [join(import.meta.dirname, '../../cli/main.ts'), data, 'get', 'crab'];
  const child = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect(child).toMatchObject({ status: 0, stdout: 'orange\n', stderr: '' });
});

describe.skipIf(process.platform === 'win32')('POSIX', () => {
  test.each(['SIGINT', 'SIGKILL'])(
    '%s during an import writes nothing',
    { tags: 'extended' },
    async (signal) => {
      const data = await databaseWith([['0', 'old']]);
      const words = [data, 'import', fileWith('rows.csv', TABLE)];
      const child = signalWhileWriting(signal, data, words);
      expect(child.signal).toBe(signal);
      await expectUnchanged(data);
      if (signal === 'SIGINT') expect(child.stderr).toContain('interrupted (nothing was written)');
      expect((await cli(words)).stderr).toContain('imported 10,000 rows');
    },
  );

  test('an import that runs out of space writes nothing', { tags: 'extended' }, async () => {
    const data = await databaseWith([['0', 'old']]);
    const command = [
      process.execPath,
      compiled('cli/main.ts'),
      data,
      'import',
      fileWith('rows.csv', TABLE),
    ];
    const child = spawnSync('sh', ['-c', 'ulimit -f 1000; exec "$@"', 'sh', ...command]);
    expect(child.status).toBe(2);
    await expectUnchanged(data);
    expect(String(child.stderr)).toContain('nothing was written');
  });

  test('an import that is waiting for input can be interrupted and leaves no files', {
    tags: 'extended',
  }, async () => {
    const directory = scratch();
    const child = spawn(
      process.execPath,
      [compiled('cli/main.ts'), join(directory, 'data'), 'import', '-'],
      {
        env: { ...process.env, TMPDIR: directory },
      },
    );
    // This is more than the sort buffer holds, so the child has created its temporary file.
    child.stdin.write(numberedRows(200, 'x'.repeat(100_000)), () => child.kill('SIGINT'));
    expect(await once(child, 'close')).toEqual([null, 'SIGINT']);
    expect(readdirSync(directory)).toEqual([]);
  });

  test('an interrupted export keeps the previous file and leaves no other', {
    tags: 'extended',
  }, async () => {
    const data = scratch();
    await cli([data, 'import', '-'], { input: TABLE });
    const file = fileWith('out.csv', 'previous');
    const child = signalWhileWriting('SIGTERM', dirname(file), [data, 'export', file, '--force']);
    expect(child.signal).toBe('SIGTERM');
    expect(readdirSync(dirname(file))).toEqual(['out.csv']);
    expect(readFileSync(file, 'utf8')).toBe('previous');
  });

  test('imports a pipe that is given by name', { tags: 'extended' }, async () => {
    const data = scratch();
    const command = [process.execPath, compiled('cli/main.ts'), data, 'import', '/dev/fd/3'];
    spawnSync('sh', ['-c', 'cat | "$@" 3<&0', 'sh', ...command], { input: numberedRows(2) });
    expect((await cli([data, 'count'])).stdout).toBe('2\n');
  });

  test('export writes to a named pipe instead of replacing it', async ({ onTestFinished }) => {
    const fifo = join(scratch(), 'out.jsonl');
    spawnSync('mkfifo', [fifo]);
    const reader = spawn('cat', [fifo]);
    onTestFinished(() => void reader.kill());
    const received = once(reader.stdout, 'data');
    await cli([await databaseWith([['a', 'b']]), 'export', fifo, '--force']);
    expect(statSync(fifo).isFIFO()).toBe(true);
    expect(String(await received)).toBe('{"key":"a","value":"b"}\n');
  });
});

describe('if the reader closes the pipe', { tags: 'extended' }, () => {
  /** Returns the exit code and the messages. */
  async function unread(words: string[], input = '', closesErrors = false) {
    const child = spawn(process.execPath, [compiled('cli/main.ts'), ...words]);
    let stderr = '';
    child.stderr.on('data', (text) => (stderr += text));
    child.stdout.destroy();
    if (closesErrors) child.stderr.destroy();
    child.stdin.end(input);
    return [(await once(child, 'close'))[0], stderr];
  }

  test('a script still runs to its end', async () => {
    const data = scratch();
    const inserts = 'INSERT INTO t VALUES (1) RETURNING a;'.repeat(20);
    expect(await unread([data, 'sql'], `CREATE TABLE t (a); ${inserts}`)).toEqual([0, '']);
    // A long SELECT stops early, unless its error has to keep a later statement from running.
    const numbers = 'WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n)';
    const select = `${numbers} SELECT json(iif(i < 20000, '1', '{')) FROM n`;
    expect(await unread([data, 'sql', select])).toEqual([0, '']);
    const [code, message] = await unread([data, 'sql', `${select}; DELETE FROM t`]);
    expect([code, message]).toEqual([2, expect.stringContaining('JSON')]);
    expect((await cli([data, 'sql', '--json', 'SELECT count(*) n FROM t'])).stdout).toBe(
      '{"n":20}\n',
    );
    const lines = 'transact\nput a 1\nget a\ncommit\n'.repeat(5);
    expect(await unread([data], `${lines}put last 1\n`, true)).toEqual([0, '']);
    expect((await cli([data, 'get', 'last'])).stdout).toBe('1\n');
  });

  test('a listing ends quietly, and a check keeps its exit code', async () => {
    const data = scratch();
    await cli([data, 'import', '-'], { input: TABLE });
    for (const words of [['scan'], ['export'], ['backup', '-']])
      expect(await unread([data, ...words])).toEqual([0, '']);
    const table = readdirSync(data).find((name) => name.endsWith('.sst'))!;
    writeFileSync(join(data, table), 'damaged');
    expect(await unread([data, 'verify', '--json'])).toEqual([1, '']);
  });
});
