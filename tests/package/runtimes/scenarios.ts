// Tests of the installed package and its CLI that depend on the operating system.
// runtimes.long.test.ts copies this file into an application's directory and runs it there, so it
// uses Node's own test runner and imports nothing from the project.

import assert from 'node:assert/strict';
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { type AddressInfo, createServer } from 'node:net';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { type TestContext, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';

const require = createRequire(import.meta.url);
const { connect, nodeFiles, open }: typeof import('../../../package/node.ts') = require('ferrisdb');
const { sqlDatabase }: typeof import('../../../engine/sql/index.ts') = require('ferrisdb/sql');

const MAIN = resolve('node_modules/ferrisdb/lib/cli/main.js');

/** Returns a new directory whose name has a space and a letter outside ASCII. */
const scratch = (): string => mkdtempSync(resolve('my café '));

/** The small memtable makes a few hundred writes cause flushes and compactions. */
const openText = (directory: string) =>
  open({ files: nodeFiles(directory), encoding: 'utf8', memtableBytes: 16_384 });

const keyOf = (index: number): string => `key ${String(index).padStart(6, '0')}`;

function run(args: readonly string[], input?: string) {
  return spawnSync(process.execPath, [MAIN, ...args], { input, encoding: 'utf8' });
}

/** Runs a command that must succeed, and returns its output. */
function ferrisdb(...args: string[]): string {
  const { status, stdout, stderr } = run(args);
  assert.equal(status, 0, `ferrisdb ${args.join(' ')}: ${stderr}`);
  return stdout;
}

/** Starts Node, and kills it when the test ends. */
function start(context: TestContext, ...args: string[]) {
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'pipe'] });
  context.after(() => kill(child));
  return child;
}

async function kill(child: ChildProcess): Promise<void> {
  if (child.kill('SIGKILL')) await once(child, 'exit');
}

async function waitUntil(condition: () => boolean | Promise<boolean>): Promise<void> {
  while (!(await condition())) await sleep(50);
}

/** Binds a port and releases it. Returns undefined if it is in use; 0 selects any free port. */
function tryPort(port: number): Promise<number | undefined> {
  return new Promise((done) => {
    const server = createServer().once('error', () => done(undefined));
    server.listen(port, '127.0.0.1', () => {
      const bound = (server.address() as AddressInfo).port;
      server.close(() => done(bound));
    });
  });
}

async function threeFreePorts(): Promise<number[]> {
  for (;;) {
    const first = Math.min((await tryPort(0))!, 65_533);
    const ports = [first, first + 1, first + 2];
    if ((await Promise.all(ports.map(tryPort))).every(Boolean)) return ports;
  }
}

test('data survives compaction and reopening, and closing releases every file', async () => {
  const directory = join(scratch(), 'new', 'data');
  const tables = () => readdirSync(directory).filter((name) => name.endsWith('.sst'));
  const db = await openText(directory);
  for (let index = 0; index < 2000; index++)
    await db.put(keyOf(index % 500), `${index}`.repeat(20), { sync: 'none' });
  await db.flush();
  const inputs = tables();
  const snapshot = await db.snapshot();
  await db.deleteRange({ gte: keyOf(100) });
  await db.compact();
  assert.equal(await snapshot.get(keyOf(499)), '1999'.repeat(20));
  await snapshot.release();
  await db.close();
  assert.ok(inputs.length > 0 && !inputs.some((name) => tables().includes(name)));

  const reopened = await openText(directory);
  assert.equal((await reopened.scan().all()).length, 100);
  assert.equal(await reopened.get(keyOf(99)), '1599'.repeat(20));
  await reopened.close();
  await nodeFiles(directory).destroy?.();
  assert.deepEqual(readdirSync(join(directory, '..')), []);
});

test('a second open in the same process is rejected until the first is closed', async () => {
  const directory = scratch();
  const db = await openText(directory);
  await assert.rejects(openText(directory), { code: 'FERRIS_LOCKED' });
  await db.close();
  await (await openText(directory)).close();
});

test('a terminated thread releases its lock', async () => {
  const directory = scratch();
  const holder = `
    const { parentPort, workerData } = require('node:worker_threads');
    const { nodeFiles, open } = require('ferrisdb');
    open({ files: nodeFiles(workerData) }).then(() => parentPort.postMessage('open'));
    setInterval(() => {}, 1000);`;
  const worker = new Worker(holder, { eval: true, workerData: directory });
  await once(worker, 'message');
  await assert
    .rejects(openText(directory), { code: 'FERRIS_LOCKED' })
    .finally(() => worker.terminate());
  await (await openText(directory)).close();
});

test('the name of a file can be reused while a sync of the deleted file is pending', async () => {
  const directory = scratch();
  const volume = await nodeFiles(directory, { syncs: 'later' }).mount();
  for (const byte of [1, 2]) {
    if (volume.files.exists('log')) volume.files.delete('log');
    const file = volume.files.create('log');
    file.append(Uint8Array.of(byte));
    file.sync();
  }
  await volume.close();
  assert.deepEqual(readdirSync(directory), ['log']);
  assert.deepEqual([...readFileSync(join(directory, 'log'))], [2]);
});

test('a killed process loses no acknowledged write, and its lock is released', async (context) => {
  const directory = scratch();
  const writer = `
    import { nodeFiles, open } from 'ferrisdb';
    const db = await open({ files: nodeFiles(process.argv[1]), memtableBytes: 16_384 });
    for (let index = 0; ; index++) {
      await db.put('key ' + String(index).padStart(6, '0'), 'x'.repeat(500));
      await new Promise((done) => process.stdout.write(index + '\\n', done));
    }`;
  const child = start(context, '--input-type=module', '-e', writer, directory);
  let acknowledged = 0;
  createInterface(child.stdout).on('line', () => acknowledged++);
  await waitUntil(() => acknowledged > 200 || child.exitCode !== null);
  await assert.rejects(openText(directory), { code: 'FERRIS_LOCKED' });
  assert.match(run([directory, 'count']).stderr, new RegExp(`open in process ${child.pid}`));
  await kill(child);

  const keys = Array.from({ length: acknowledged }, (_, index) => keyOf(index));
  const db = await openText(directory);
  assert.deepEqual(await db.getMany(keys), Array(keys.length).fill('x'.repeat(500)));
  await db.close();
  ferrisdb(directory, 'verify');
});

test('SQL tables are shared by a program and the CLI', async () => {
  const directory = scratch();
  const script = `CREATE TABLE orders (id INTEGER PRIMARY KEY, item TEXT);\r
    CREATE INDEX by_item ON orders (item);\r
    INSERT INTO orders VALUES (1, 'café'), (2, 'tea');\r\n`;
  assert.equal(run([directory, 'sql'], script).status, 0);
  const db = await open({ files: nodeFiles(directory) });
  const { rows } = await sqlDatabase(db).query('SELECT id FROM orders WHERE item = ?', ['café']);
  await db.close();
  assert.deepEqual(rows, [[1]]);
  assert.match(ferrisdb(directory, 'sql', 'SELECT item FROM orders WHERE id = 2'), /tea/);
  assert.match(run([join(scratch(), 'copy'), 'load', '-', '--json'], script).stdout, /"rows":2/);
});

test('the CLI imports, exports, backs up and restores', () => {
  const folder = scratch();
  const path = (name: string) => join(folder, name);
  const contents = (name: string) => ferrisdb(path(name), 'scan', '--json');
  // A spreadsheet on Windows writes a byte order mark and CRLF.
  writeFileSync(path('in.csv'), '\uFEFFid,item\r\n1,café\r\n2,"two\r\nlines"\r\n');
  ferrisdb(path('data'), 'import', path('in.csv'));
  ferrisdb(path('data'), 'put', 'Größe', '蟹');
  assert.equal(ferrisdb(path('data'), 'get', 'Größe'), '蟹\n');
  assert.equal(JSON.parse(ferrisdb(path('data'), 'get', '2')).item, 'two\r\nlines');
  assert.equal(run([path('data'), 'get', 'größe']).status, 1);
  const expected = contents('data');

  writeFileSync(path('out.jsonl'), 'old');
  ferrisdb(path('data'), 'export', path('out.jsonl'), '--force');
  const exported = readFileSync(path('out.jsonl'), 'utf8');
  assert.equal(run([path('imported'), 'import', '-'], exported).status, 0);
  assert.equal(contents('imported'), expected);

  ferrisdb(path('data'), 'backup', path('data.bak'));
  ferrisdb(path('restored'), 'restore', path('data.bak'));
  ferrisdb(path('restored'), 'compact');
  ferrisdb(path('restored'), 'verify');
  assert.equal(contents('restored'), expected);
  rmSync(folder, { recursive: true });
});

test('a cluster survives a killed server, and keeps its data when all are killed', async (context) => {
  const directory = scratch();
  const ports = await threeFreePorts();
  const launch = async () => {
    const child = start(context, MAIN, 'cluster', directory, '--port', `${ports[0]}`);
    let output = '';
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (text) => (output += text));
    const isReady = () => output.includes('server is ready') && output.includes('Ctrl+C');
    await waitUntil(() => isReady() || child.exitCode !== null);
    const pids = [...output.matchAll(/^[abc] +(\d+) /gm)].map(([, pid]) => Number(pid));
    assert.equal(pids.length, 3, output);
    const db = await connect(ports.join(), { encoding: 'utf8', timeoutMs: 60_000 });
    context.after(() => db.close());
    return { child, pids, db, output: () => output };
  };

  const first = await launch();
  await first.db.put('before', '1');
  process.kill(first.pids[0]!, 'SIGKILL');
  await waitUntil(() => first.output().includes('Server a '));
  assert.match(first.output(), /Server a .* ferrisdb serve /);
  await first.db.transact(async (tx) => tx.put('after', `${await tx.get('before')}2`));
  await first.db.close();
  await kill(first.child);
  for (const pid of first.pids) await waitUntil(() => !isRunning(pid));

  await launch();
  await waitUntil(() => run(['--cluster', ports.join(), 'get', 'before']).status === 0);
  assert.equal(ferrisdb('--cluster', ports.join(), 'get', 'after'), '12\n');
});

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}
