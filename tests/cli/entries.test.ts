import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, closeSync, existsSync, openSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { compiledUrl } from '../support/compiled.ts';
import { ferrisdb, scratch } from './ferrisdb.ts';
import { cli, databaseWith } from './in-process.ts';

test('put, get, scan and delete work, and a missing key exits with 1', async () => {
  const data = join(scratch(), 'data');
  expect(await cli([data, 'put', 'order/1', 'two coffees'])).toMatchObject({
    status: 0,
    stdout: '',
  });
  await cli([data, 'put', 'order/2'], { input: 'cake\n\u001b[31m' });
  expect((await cli([data, 'get', 'order/1'])).stdout).toBe('two coffees\n');
  expect((await cli([data, 'get', 'order/2', '--raw'])).stdout).toBe('cake\n\u001b[31m');
  expect((await cli([data, 'scan', '--prefix', 'order/'])).stdout).toBe(
    'order/1\ttwo coffees\norder/2\tcake\\n\\x1b[31m\n',
  );
  expect((await cli([data, 'scan', '--json', '--reverse', '--limit', '1'])).stdout).toBe(
    '{"key":"order/2","value":"cake\\n\\u001b[31m"}\n',
  );
  await cli([data, 'delete', 'order/1']);
  const absent = await cli([data, 'get', 'order/1']);
  expect(absent).toEqual({ status: 1, stdout: '', stderr: 'ferrisdb: there is no key order/1\n' });
  expect((await cli([data, 'count', '--json'])).stdout).toBe('{"entries":1}\n');
});

test('binary data is read and printed as hexadecimal', async () => {
  const data = join(scratch(), 'data');
  await cli([data, 'put', '--hex', '00ff', 'fe']);
  expect((await cli([data, 'scan'])).stdout).toBe('\\x00\\xff\t\\xfe\n');
  expect((await cli([data, 'scan', '--json'])).stdout).toBe(
    '{"key":{"hex":"00ff"},"value":{"hex":"fe"}}\n',
  );
  expect((await cli([data, 'get', '--hex', '00FF'])).stdout).toBe('fe\n');
  expect((await cli([data, 'get', '--hex', 'f'])).stderr).toContain('two digits for each byte');
});

test('a mistyped command gives a remedy and creates nothing', async () => {
  const folder = scratch();
  const typo = join(folder, 'typo');
  const refusal = await cli([typo, 'scan', '--json']);
  expect(refusal.status).toBe(2);
  expect(JSON.parse(refusal.stderr).error.code).toBe('FERRIS_NOT_FOUND');
  expect((await cli([typo, 'delete', 'a'])).stderr).toContain('there is no database in');
  expect(existsSync(typo)).toBe(false);
  expect((await cli(['get', 'a'], { cwd: folder })).stderr).toContain(
    'comes first: ferrisdb DIR get',
  );
  const file = join(folder, 'people.csv');
  writeFileSync(file, 'id\n1\n');
  for (const words of [[file], [file, 'import']])
    expect(await cli(words)).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('comes first'),
    });
  const unknown = await cli([typo, 'gte', 'a', '--json']);
  expect(unknown.status).toBe(2);
  expect(JSON.parse(unknown.stderr).error).toMatchObject({
    code: 'FERRIS_INVALID_ARGUMENT',
    message: expect.stringContaining("unknown command 'gte' (Did you mean get?)"),
  });
  expect(existsSync(typo)).toBe(false);
});

test('every form of help shows where the directory goes', async () => {
  const cwd = scratch();
  for (const words of [[], ['help']])
    expect(await cli(words, { cwd })).toMatchObject({
      status: 0,
      stdout: expect.stringContaining('Usage: ferrisdb DIR [COMMAND]'),
    });
  for (const words of [
    ['help', 'get'],
    ['data', 'get', '--help'],
    ['data', 'help', 'get'],
  ])
    expect((await cli(words, { cwd })).stdout).toContain('Usage: ferrisdb DIR get [options] <key>');
});

test('a full disk behind standard output is an error', { tags: 'extended' }, async ({ skip }) => {
  skip(!existsSync('/dev/full'));
  const data = join(scratch(), 'data');
  await cli([data, 'put', 'a', 'b']);
  const full = openSync('/dev/full', 'w');
  const ended = ferrisdb([data, 'export'], { stdio: ['ignore', full, 'pipe'] });
  closeSync(full);
  expect(ended).toMatchObject({ status: 2 });
  expect(ended.stderr).toContain('ENOSPC');
});

test('a locked database reports the process that holds it', { tags: 'extended' }, async () => {
  const data = scratch();
  const engine = compiledUrl('package/node.ts');
  const code = `
    const { nodeFiles, open } = await import(${JSON.stringify(engine)});
    await open({ files: nodeFiles(${JSON.stringify(data)}) });
    console.log('open');
    setInterval(() => {}, 1000);`;
  const holder = spawn(process.execPath, ['--input-type=module', '-e', code]);
  await once(holder.stdout, 'data');
  const refusal = await cli([data, 'put', 'a', 'b']);
  expect(refusal.stderr).toContain(`is open in process ${holder.pid}; close it there first`);
  holder.kill('SIGKILL');
  await once(holder, 'exit');
});

test('a read-only directory can be read', { tags: 'extended' }, async ({ skip }) => {
  skip(process.platform === 'win32');
  // Root's own temporary directory may be closed to other users.
  const data = process.getuid?.() === 0 ? scratch('/tmp') : scratch();
  await cli([data, 'put', 'crab', 'orange']);
  const files = readdirSync(data);
  for (const file of files) chmodSync(join(data, file), 0o444);
  chmodSync(data, 0o555);
  // Permissions do not apply to root, so the child switches to another user. It loads the command
  // first, because that user may have no access to the checkout or to the node binary.
  const script = `
    const { run } = await import(${JSON.stringify(compiledUrl('cli/run.ts'))});
    if (process.getuid() === 0) process.setuid(65534);
    for (const words of [['get', 'crab'], ['verify'], ['put', 'a', 'b']])
      console.log(words[0], await run(['.', ...words]));`;
  const child = spawnSync(process.execPath, ['--input-type=module', '-e', script], {
    cwd: data,
    encoding: 'utf8',
  });
  chmodSync(data, 0o755);
  expect(child.stdout, child.stderr).toBe('orange\nget 0\nverify 0\nput 2\n');
  expect(readdirSync(data)).toEqual(files);
});

test.each([
  ['y\n', 0, '0\n'],
  ['n\n', 2, '1\n'],
  ['\n', 2, '1\n'],
  ['', 2, '1\n'],
])('delete with an empty prefix asks on a terminal: %j', async (input, status, count) => {
  const data = await databaseWith([['a', '1']]);
  const result = await cli([data, 'delete', '--prefix', ''], { input, isTTY: true });
  expect(result).toMatchObject({ status, stderr: expect.stringContaining('[y/N]') });
  expect((await cli([data, 'count'])).stdout).toBe(count);
});

test('delete --all needs no confirmation and excludes keys and ranges', async () => {
  const data = await databaseWith([['a', '1']]);
  expect((await cli([data, 'delete', '--all', 'b'])).status).toBe(2);
  expect((await cli([data, 'delete', '--all', '--prefix', 'b'])).status).toBe(2);
  expect((await cli([data, 'count'])).stdout).toBe('1\n');
  expect((await cli([data, 'delete', '--all'], { isTTY: true })).stderr).toBe('');
  expect((await cli([data, 'count'])).stdout).toBe('0\n');
});

test('put stops reading standard input at the value limit', async () => {
  let megabytes = 0;
  function* input(): Generator<Uint8Array> {
    while (++megabytes < 100) yield Buffer.alloc(1 << 20);
  }
  const { stderr } = await cli([scratch(), 'put', 'a', '--json'], { input: input() });
  expect(JSON.parse(stderr).error.code).toBe('FERRIS_TOO_LARGE');
  expect(megabytes).toBeLessThan(100);
});
