// Runs `npm start` as a new reader does: in a fresh clone, with the system's Node.

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { chromium } from 'playwright';
import { expect, onTestFinished, test } from 'vitest';
import { testLaunchOptions } from '../../scripts/chromium.mjs';
import { freePorts } from '../engine/conformance/drivers/free-ports.ts';
import { freshClone, withNpm } from '../package/clone.ts';
import { run } from '../package/project.ts';

const TIMEOUT_MS = 900_000;
const IS_WINDOWS = process.platform === 'win32';

/** Starts the server and returns its address. The server is killed when the test finishes. */
async function npmStart(cwd: string, env: NodeJS.ProcessEnv): Promise<string> {
  const [port] = await freePorts(1);
  // Without --ignore-lock, Astro may move itself to the background.
  const child = spawn(`npm start -- --ignore-lock --port ${port}`, {
    cwd,
    env,
    shell: true,
    detached: !IS_WINDOWS, // creates a process group
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (output += text));
  const closed = once(child, 'close');
  onTestFinished(async ({ task }) => {
    if (task.result?.state === 'fail') console.error(output);
    if (child.exitCode !== null) return;
    if (IS_WINDOWS) execFileSync('taskkill', ['/T', '/F', '/PID', `${child.pid}`]);
    else process.kill(-child.pid!, 'SIGKILL');
    await closed;
  });
  const hasSettled = () => output.includes('localhost:') || child.exitCode !== null;
  await expect.poll(hasSettled, { timeout: TIMEOUT_MS, interval: 500 }).toBe(true);
  expect(child.exitCode).toBe(null);
  return `http://localhost:${port}/ferrisdb/`;
}

async function expectPage(url: string, content: string): Promise<void> {
  const response = await fetch(url);
  expect(response.status, url).toBe(200);
  expect(await response.text(), url).toContain(content);
}

/** Checks the generated reference, a worker, and that an engine edit reaches server and browser. */
async function expectToWorkInBrowser(clone: string, home: string): Promise<void> {
  const browser = await chromium.launch(await testLaunchOptions());
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  page.setDefaultTimeout(TIMEOUT_MS / 5);
  // Vite saves a reload message from its startup for the first client, which could lose a click.
  const firstClient = await browser.newPage();
  const opened = firstClient.waitForEvent('websocket', { timeout: 0 });
  await Promise.all([
    opened.then((socket) => socket.waitForEvent('framereceived', { timeout: 0 })),
    firstClient.goto(`${home}reference/errors/`, { waitUntil: 'commit', timeout: 0 }),
  ]);
  await firstClient.close();
  await page.goto(`${home}contribute/exercises/`);
  const exercise = page.locator('[data-exercise="exercises/encode-varint"]');
  await exercise.hover(); // starts the island, which enables its button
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

  // With a cached reference, the new pages appear while the navigation could still be pending. They
  // also reload the first page, which then reads the content while Astro replaces it.
  const fillCache =
    "import('./src/build/prebuild.mjs').then(({ prebuilt }) => prebuilt('reference'))";
  execFileSync(process.execPath, ['-e', fillCache], { cwd: clone });
  await second.getByRole('link', { name: 'API reference', exact: true }).first().click();
  await second.locator('#nodefiles').waitFor();
}

test.skipIf(!existsSync('.git')).each([10, 11, 12] as const)(
  'npm %i serves the site from a fresh clone, and leaves the lock file unchanged',
  { timeout: TIMEOUT_MS },
  async (major) => {
    const clone = freshClone();
    const home = await npmStart(clone, withNpm(major));
    expect(existsSync(join(clone, 'node_modules/.bin/node'))).toBe(true);
    await expectPage(home, 'data-figure=');
    // Astro records its check for updates here. The advice that it prints would unpin the packages.
    expect(existsSync(join(clone, '.astro/settings.json'))).toBe(false);
    // The remaining pages do not depend on the version of npm.
    if (major === 10) {
      await expectPage(`${home}distribution/messages/`, 'data-sweep=');
      await expectPage(`${home}ferrisdb.js`, 'FERRIS_LOCKED');
      await expectToWorkInBrowser(clone, home);
    }
    const lockIn = (directory: string) =>
      readFileSync(join(directory, 'package-lock.json'), 'utf8');
    expect(lockIn(clone)).toBe(lockIn('.'));
  },
);

test.skipIf(!existsSync('.git'))('npx vitest works after npm ci', { timeout: TIMEOUT_MS }, () => {
  const [clone, env] = [freshClone(), withNpm(11)];
  run('npm', ['ci', '--no-audit'], clone, env);
  const args = ['--no-install', 'vitest', 'run', 'tests/bench/options.test.ts'];
  expect(run('npx', args, clone, env)).toContain('1 passed');
});
