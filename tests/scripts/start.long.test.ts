// Reads and edits the site in a fresh clone, with the npm that comes with Node 26.

import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { chromium } from 'playwright';
import { expect, onTestFinished, test } from 'vitest';
import { testLaunchOptions } from '../../scripts/chromium.mjs';
import { expectPage, startFreshClone, TIMEOUT_MS } from './fresh-start.ts';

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
  const edited = readFileSync(path, 'utf8')
    .replace('FERRIS_LOCKED:', "FERRIS_EDITED: '', $&")
    .replace('readonly code:', "readonly edited = 'FERRIS_EDITED';\n  $&"); // for ferrisdb.js
  writeFileSync(path, edited);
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

test.skipIf(!existsSync('.git'))(
  'npm 11 serves the site from a fresh clone',
  { timeout: TIMEOUT_MS },
  async () => {
    const { clone, home } = await startFreshClone(11);
    await expectPage(`${home}distribution/messages/`, 'data-sweep=');
    await expectPage(`${home}ferrisdb.js`, 'FERRIS_LOCKED');
    await expectToWorkInBrowser(clone, home);
  },
);
