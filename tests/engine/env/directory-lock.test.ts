// The directory lock, tested with real processes, threads and containers.

import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Worker } from 'node:worker_threads';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { nodeFiles } from '../../../engine/env/node/files-node.ts';

const MODULE = pathToFileURL(
  join(import.meta.dirname, '../../../engine/env/node/files-node.ts'),
).href;

/**
 * Opens the directory, or says why not, and goes on until it is ended. Nothing refers to what it has
 * opened, and the garbage collector must not unlock it for that.
 */
const HOLD = (directory: string) => `
  import { writeSync } from 'node:fs';
  import { setFlagsFromString } from 'node:v8';
  import { runInNewContext } from 'node:vm';
  import { nodeFiles } from ${JSON.stringify(MODULE)};
  const opened = () => nodeFiles(${JSON.stringify(directory)}).mount();
  const said = await opened().then(() => 'opened', (error) => error.message);
  await new Promise((resolve) => setTimeout(resolve));
  setFlagsFromString('--expose-gc');
  runInNewContext('gc')();
  writeSync(1, said + '\\n');
  setInterval(() => {}, 1000);
`;

let directory = '';
const children: ChildProcess[] = [];

beforeEach(() => {
  directory = join(mkdtempSync(join(tmpdir(), 'ferrisdb-')), 'db');
});

afterEach(() => {
  for (const child of children.splice(0)) child.kill('SIGKILL');
  rmSync(join(directory, '..'), { recursive: true, force: true });
});

const locks = () => readdirSync(directory).filter((name) => name.startsWith('=lock'));

/** A process that tries to open the directory; `said` is 'opened' or the error's message. */
async function opener(...wrapper: string[]): Promise<{ child: ChildProcess; said: string }> {
  const node = [process.execPath, '--input-type=module', '-e', HOLD(directory)];
  const [command = '', ...rest] = [...wrapper, ...node];
  const child = spawn(command, rest, { stdio: ['ignore', 'pipe', 'inherit'] });
  children.push(child);
  const [data] = await once(child.stdout!, 'data');
  return { child, said: String(data).trim() };
}

async function end(child: ChildProcess): Promise<void> {
  child.kill('SIGKILL');
  await once(child, 'close'); // of its output too: in a container that is the program's own end
}

async function expectFree(): Promise<void> {
  const volume = await nodeFiles(directory).mount();
  expect(locks()).toHaveLength(1);
  await volume.close();
  expect(locks()).toEqual([]);
}

test('a second process is told which process holds the lock, and killing the owner releases it', {
  tags: 'extended',
}, async () => {
  const { child, said } = await opener();
  expect(said).toBe('opened');
  await expect(nodeFiles(directory).mount()).rejects.toThrow(
    `FERRIS_LOCKED: the database in ${directory} is open in process ${child.pid}`,
  );
  expect(locks()).toHaveLength(1);
  expect((await opener()).said).toMatch('FERRIS_LOCKED');
  await end(child);
  await expectFree();
});

test('a zombie process does not hold the lock', { tags: 'extended' }, async ({ skip }) => {
  skip(!existsSync('/proc/self/stat'));
  // A shell that becomes another program never asks how its children have ended.
  const script = '"$@" & exec sleep 1000';
  const { said } = await opener('sh', '-c', script, 'sh');
  expect(said).toBe('opened');
  const pid = Number(/^=lock\.(\d+)/.exec(locks()[0]!)![1]);
  process.kill(pid, 'SIGKILL');
  const state = () => readFileSync(`/proc/${pid}/stat`, 'latin1').split(') ')[1]![0];
  while (state() !== 'Z') await new Promise((resolve) => setTimeout(resolve, 10));
  await expectFree();
});

describe('worker threads', () => {
  async function workerThatOpens(then = ''): Promise<{ worker: Worker; said: string }> {
    const code = `
      const { parentPort } = await import('node:worker_threads');
      const { nodeFiles } = await import(${JSON.stringify(MODULE)});
      const opened = nodeFiles(${JSON.stringify(directory)}).mount();
      parentPort.postMessage(await opened.then(() => 'opened', (error) => error.message));
      ${then}
      setInterval(() => {}, 1000);
    `;
    const worker = new Worker(new URL(`data:text/javascript,${encodeURIComponent(code)}`));
    worker.on('error', () => {}); // before it can have one
    const [said] = await once(worker, 'message');
    return { worker, said };
  }

  test('only one thread at a time can open the directory', { tags: 'extended' }, async () => {
    const volume = await nodeFiles(directory).mount();
    await expect(nodeFiles(directory).mount()).rejects.toThrow('open in this process');
    const refused = await workerThatOpens();
    expect(refused.said).toMatch(/^FERRIS_LOCKED: .* is open in this process/);
    await volume.close();
    const { worker, said } = await workerThatOpens();
    expect(said).toBe('opened');
    await expect(nodeFiles(directory).mount()).rejects.toThrow('open in this process');
    expect((await opener()).said).toMatch('FERRIS_LOCKED');
    await Promise.all([worker.terminate(), refused.worker.terminate()]);
  });

  test('a terminated thread releases the lock', { tags: 'extended' }, async () => {
    const { worker } = await workerThatOpens();
    await worker.terminate();
    await expectFree();
  });

  test('a thread that died of an error releases the lock, for other processes too', {
    tags: 'extended',
  }, async (context) => {
    context.skip(
      !existsSync('/proc/self/fd'),
      'only /proc shows the descriptors of other processes',
    );
    const { worker } = await workerThatOpens("setTimeout(() => { throw new Error('a bug') });");
    await new Promise((resolve) => worker.on('exit', resolve));
    expect((await opener()).said).toBe('opened');
  });
});

test('a copy of an open directory can be opened', { tags: 'extended' }, async () => {
  const volume = await nodeFiles(directory).mount();
  cpSync(directory, `${directory} copy`, { recursive: true });
  const copy = await nodeFiles(`${directory} copy`).mount();
  await expect(nodeFiles(directory).mount()).rejects.toThrow('open in this process');
  expect((await opener()).said).toMatch('FERRIS_LOCKED');
  await copy.close();
  await volume.close();
});

test('containers that share a directory exclude each other, until one is killed', {
  tags: 'extended',
}, async (context) => {
  const inContainer = ['unshare', '--pid', '--fork', '--kill-child', '--mount-proc'];
  const isPermitted = spawnSync(inContainer[0]!, [...inContainer.slice(1), 'true']).status === 0;
  context.skip(!isPermitted, 'no pid namespaces for this user, or not on this system');
  const first = await opener(...inContainer);
  expect(first.said).toBe('opened');
  const refusal = /^FERRIS_LOCKED: .* is open in another container, by process 1;/;
  expect((await opener(...inContainer)).said).toMatch(refusal);
  await expect(nodeFiles(directory).mount()).rejects.toThrow(refusal);
  await end(first.child);
  await vi.waitFor(expectFree, 10_000);
  const next = await opener(...inContainer);
  expect(next.said).toBe('opened');
  await end(next.child);
  await vi.waitFor(expectFree, 10_000);
  const volume = await nodeFiles(directory).mount();
  expect((await opener(...inContainer)).said).toMatch('is open in another container');
  await volume.close();
});

test('files left by an interrupted open are cleaned up', async () => {
  mkdirSync(directory);
  writeFileSync(join(directory, '=opening.x'), '');
  const volume = await nodeFiles(directory).mount();
  expect(readdirSync(directory)).toEqual(locks());
  await volume.close();
});

describe('lock files of version 0.1.0', () => {
  test.runIf(existsSync('/proc/self/stat'))(
    'a reused process ID does not keep the directory locked',
    async () => {
      mkdirSync(directory);
      writeFileSync(join(directory, `=lock.${process.pid}.1.x`), '');
      writeFileSync(join(directory, `=lock.${process.ppid}.1.x`), '');
      await expectFree();
    },
  );

  test('a live process with an unknown start time keeps its lock', async () => {
    mkdirSync(directory);
    writeFileSync(join(directory, `=lock.${process.ppid}.0.x`), '');
    await expect(nodeFiles(directory).mount()).rejects.toThrow(
      `(the lock is =lock.${process.ppid}.0.x)`,
    );
  });
});
