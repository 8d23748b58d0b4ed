// Runs `npm start` as a new reader does: in a fresh clone, with the system's Node.

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  existsSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { chromium } from 'playwright';
import { expect, onTestFinished, test } from 'vitest';
import { testLaunchOptions } from '../../scripts/browsers.mjs';
import { freePorts } from '../engine/conformance/drivers/free-ports.ts';

const TIMEOUT_MS = 900_000;
/** The npm that comes with Node 20.19. Unlike npm 11, it needs help to link the pinned Node. */
const NPM = 'npx --yes npm@10.8.2';
const IS_WINDOWS = process.platform === 'win32';

/** Copies the working tree, including uncommitted changes, to a path that contains a space. */
function freshClone(): string {
  const clone = realpathSync.native(mkdtempSync(join(tmpdir(), 'ferrisdb clone ')));
  onTestFinished(() => rmSync(clone, { recursive: true, maxRetries: 10 }), TIMEOUT_MS);
  const list = ['ls-files', '-z', '--cached', '--others', '--exclude-standard'];
  for (const path of execFileSync('git', list, { encoding: 'utf8' }).split('\0'))
    if (existsSync(path)) cpSync(path, join(clone, path));
  return clone;
}

/** Returns the environment without what npm and Vitest added to it, such as the pinned Node. */
function readersEnvironment(): NodeJS.ProcessEnv {
  const added = /^(npm_|INIT_CWD$|VITEST|NODE_ENV$|BASE_|PATH$)/i;
  const kept = Object.entries(process.env).filter(([name]) => !added.test(name));
  const path = process.env['PATH']!.split(delimiter).filter((dir) => !dir.includes('node_modules'));
  return { ...Object.fromEntries(kept), PATH: path.join(delimiter) };
}

/** Starts the server and waits until it listens. It is killed when the test finishes. */
async function npmStart(cwd: string, port: number): Promise<void> {
  // Without --ignore-lock, Astro may move itself to the background.
  const child = spawn(`${NPM} start -- -- --ignore-lock --port ${port}`, {
    cwd,
    env: readersEnvironment(),
    shell: true,
    detached: !IS_WINDOWS, // creates a process group
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (output += text));
  const closed = once(child, 'close');
  onTestFinished(async () => {
    if (child.exitCode !== null) return;
    if (IS_WINDOWS) execFileSync('taskkill', ['/T', '/F', '/PID', `${child.pid}`]);
    else process.kill(-child.pid!, 'SIGKILL');
    await closed;
  });
  const hasSettled = () => output.includes('localhost:') || child.exitCode !== null;
  await expect.poll(hasSettled, { timeout: TIMEOUT_MS, interval: 500 }).toBe(true);
  expect(child.exitCode, output).toBe(null);
}

/** Checks the generated reference, a worker, and that an engine edit reaches server and browser. */
async function expectToWorkInBrowser(clone: string, home: string): Promise<void> {
  const browser = await chromium.launch(await testLaunchOptions());
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  page.setDefaultTimeout(TIMEOUT_MS / 5);
  await page.goto(`${home}contribute/exercises/`);
  const exercise = page.locator('[data-exercise="exercises/encode-varint"]');
  await exercise.getByRole('button', { name: 'Run', exact: true }).click();
  await exercise.locator('.cases').waitFor();

  const path = join(clone, 'engine/base/errors.ts');
  writeFileSync(
    path,
    readFileSync(path, 'utf8').replace('FERRIS_LOCKED:', "FERRIS_EDITED: '', $&"),
  );
  const textOf = async (path: string) => (await fetch(home + path)).text();
  await expect.poll(() => textOf('reference/errors/')).toContain('FERRIS_EDITED');
  expect(await textOf('ferrisdb.js')).toContain('FERRIS_EDITED');
  const inBrowser = `import('/src/kit/engine.ts').then(({ ERROR_CODES }) => Object.keys(ERROR_CODES))`;
  const second = await browser.newPage();
  second.setDefaultTimeout(TIMEOUT_MS / 5);
  await second.goto(`${home}reference/errors/`);
  expect(await second.evaluate(inBrowser)).toContain('FERRIS_EDITED');

  // This comes last, because generating the reference reloads every open page.
  await second.getByRole('link', { name: 'API reference', exact: true }).first().click();
  await second.locator('#nodefiles').waitFor();
}

test.skipIf(!existsSync('.git'))(
  'npm start serves the site from a fresh clone, and leaves the lock file unchanged',
  { timeout: TIMEOUT_MS },
  async () => {
    const clone = freshClone();
    const [port] = await freePorts(1);
    await npmStart(clone, port!);
    expect(existsSync(join(clone, 'node_modules/.bin/node'))).toBe(true);
    for (const [path, content] of [
      ['', 'data-figure='],
      ['tree/compaction/', 'data-sweep='],
      ['ferrisdb.js', 'FERRIS_LOCKED'],
    ]) {
      const response = await fetch(`http://localhost:${port}/ferrisdb/${path}`);
      expect(response.status, path).toBe(200);
      expect(await response.text(), path).toContain(content);
    }
    await expectToWorkInBrowser(clone, `http://localhost:${port}/ferrisdb/`);
    const lockIn = (directory: string) =>
      readFileSync(join(directory, 'package-lock.json'), 'utf8');
    expect(lockIn(clone)).toBe(lockIn('.'));
  },
);
