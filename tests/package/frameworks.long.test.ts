// Builds the applications of apps.ts from the packed tarball, and runs them in Chromium.

import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, extname, join } from 'node:path';
import { type BrowserContext, chromium, type Page } from 'playwright';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { Database } from '../../engine/api/database.ts';
import { testLaunchOptions } from '../../scripts/chromium.mjs';
import { type App, NEXT, NO_BUNDLER, SVELTEKIT, WEBPACK } from './apps.ts';
import { pack, run } from './project.ts';

declare global {
  /** Defined in the applications' pages. */
  var app: Database<'utf8'>;
}

/** A message that only the worker's code contains, whatever a bundler calls its file. */
const WORKER_TEXT = 'no restore is in progress';
const TYPES: Record<string, string> = { '.html': 'text/html', '.js': 'text/javascript' };

let scratch: string;
let tarball: string;
let browser: BrowserContext;

beforeAll(async () => {
  scratch = realpathSync(mkdtempSync(join(tmpdir(), 'ferrisdb-')));
  tarball = pack();
  browser = await chromium.launchPersistentContext('', await testLaunchOptions());
});

afterAll(async () => {
  await browser?.close();
  rmSync(scratch, { recursive: true, force: true, maxRetries: 5 });
});

/** Writes an application into a new directory and installs its packages. */
function install({ packages, files }: App): string {
  const project = mkdtempSync(join(scratch, 'app-'));
  writeFileSync(join(project, 'package.json'), '{"private":true,"type":"module"}');
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(project, path)), { recursive: true });
    writeFileSync(join(project, path), text);
  }
  const options = ['--no-audit', '--no-fund', '--prefer-offline'];
  run('npm', ['install', ...options, tarball, ...packages], project);
  return project;
}

/** Runs a build command, and returns a copy of its output that later builds do not change. */
function build(project: string, command: string, output: string): string {
  run('npx', ['--no-install', ...command.split(' ')], project);
  const copy = mkdtempSync(join(scratch, 'built-'));
  cpSync(join(project, output), copy, { recursive: true });
  return copy;
}

/** A new origin that serves a directory until the test ends. The browser may cache nothing. */
class Site {
  directory: string;
  outage: 'none' | 'worker' | 'network' = 'none';
  /** The paths at which the worker's code was requested. */
  readonly workerRequests: string[] = [];
  readonly #tabs: Page[] = [];
  readonly #server = createServer((request, response) => {
    if (this.outage === 'network') return void request.destroy();
    const { pathname } = new URL(request.url!, 'http://localhost');
    const path = join(this.directory, pathname === '/' ? 'index.html' : decodeURI(pathname));
    if (!existsSync(path)) return void response.writeHead(404).end();
    const content = readFileSync(path);
    if (content.includes(WORKER_TEXT)) {
      this.workerRequests.push(pathname);
      if (this.outage === 'worker') return void response.writeHead(503).end();
    }
    const type = TYPES[extname(path)] ?? 'application/octet-stream';
    response.writeHead(200, { 'content-type': type, 'cache-control': 'no-store' }).end(content);
  });
  readonly #listening = new Promise<void>((done) => this.#server.listen(0, '127.0.0.1', done));

  constructor(directory: string) {
    this.directory = directory;
    onTestFinished(async () => {
      for (const tab of this.#tabs) await tab.close();
      this.#server.close();
    });
  }

  async newTab(): Promise<Page> {
    await this.#listening;
    const tab = await browser.newPage();
    this.#tabs.push(tab);
    await tab.goto(`http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`);
    return tab;
  }
}

function textOf(tab: Page): Promise<string | null> {
  return tab.locator('output:not(:empty)').textContent();
}

async function afterReload(tab: Page): Promise<string | null> {
  await tab.reload();
  return textOf(tab);
}

async function expectToKeepData(directory: string): Promise<void> {
  const tab = await new Site(directory).newTab();
  expect(await textOf(tab)).toBe('opfs in a worker, visit 1');
  expect(await afterReload(tab)).toBe('opfs in a worker, visit 2');
}

test('a page without a bundler keeps its data in OPFS', async () => {
  const project = install(NO_BUNDLER);
  const bundle = join(project, 'node_modules/ferrisdb/lib/browser');
  expect(readdirSync(bundle).sort()).toEqual([
    'LICENSES.txt',
    'ferrisdb-sql.js',
    'ferrisdb-worker.js',
    'ferrisdb.js',
  ]);
  cpSync(bundle, join(project, 'public/ferrisdb'), { recursive: true });
  await expectToKeepData(join(project, 'public'));
});

test('a webpack application keeps its data in OPFS', () =>
  expectToKeepData(build(install(WEBPACK), 'webpack --mode production', 'dist')));

test('a SvelteKit application keeps its data in OPFS', () =>
  expectToKeepData(build(install(SVELTEKIT), 'vite build', 'build')));

describe('a Next.js application', () => {
  let project: string;
  let built: string;

  beforeAll(() => {
    project = install(NEXT);
    built = build(project, 'next build', 'out');
  });

  /** Opens an owner and a client, and waits until the client is ready to take over. */
  async function twoTabs(site: Site): Promise<[owner: Page, client: Page]> {
    const owner = await site.newTab();
    expect(await textOf(owner)).toBe('opfs in a worker, visit 1');
    const client = await site.newTab();
    expect(await textOf(client)).toBe('opfs in another tab, visit 2');
    const isListening = () => client.workers()[0]?.evaluate(() => self.onmessage !== null);
    await expect.poll(isListening).toBe(true);
    await client.waitForLoadState('networkidle');
    await owner.evaluate(() => app.put('note', 'from the owner'));
    return [owner, client];
  }

  async function expectTakeover(owner: Page, client: Page): Promise<void> {
    await owner.close();
    expect(await client.evaluate(() => app.get('note'))).toBe('from the owner');
    await client.evaluate(() => app.put('note', 'from the client'));
  }

  test('keeps its data in OPFS', () => expectToKeepData(built));

  test('keeps its data in OPFS when built with webpack', () =>
    expectToKeepData(build(project, 'next build --webpack', 'out')));

  test('keeps the data of a first visit that could not download the worker', async () => {
    const site = new Site(built);
    site.outage = 'worker';
    const tab = await site.newTab();
    expect(await textOf(tab)).toBe('idb in this thread, visit 1');
    site.outage = 'none';
    expect(await afterReload(tab)).toBe('idb in this thread, visit 2');
  });

  test('reports a failed download instead of hiding existing data', async () => {
    const site = new Site(built);
    const tab = await site.newTab();
    expect(await textOf(tab)).toBe('opfs in a worker, visit 1');
    site.outage = 'worker';
    expect(await afterReload(tab)).toMatch(/FERRIS_UNSUPPORTED.*worker/);
    site.outage = 'none';
    expect(await afterReload(tab)).toBe('opfs in a worker, visit 2');
  });

  test('keeps its data through an offline takeover', async () => {
    const site = new Site(built);
    const [owner, client] = await twoTabs(site);
    site.outage = 'network';
    await expectTakeover(owner, client);
    site.outage = 'none';
    expect(await afterReload(client)).toBe('opfs in a worker, visit 3');
    expect(await client.evaluate(() => app.get('note'))).toBe('from the client');
  });

  test('keeps its data through a deployment that removes the old worker', async () => {
    const worker = join(project, 'node_modules/ferrisdb/lib/engine/api/worker.js');
    appendFileSync(worker, 'globalThis.deployment = 2;\n');
    rmSync(join(project, '.next'), { recursive: true });
    const rebuilt = build(project, 'next build', 'out');
    const site = new Site(built);
    const [owner, client] = await twoTabs(site);
    site.directory = rebuilt;
    expect(existsSync(join(rebuilt, site.workerRequests[0]!))).toBe(false);
    await expectTakeover(owner, client);

    const upgraded = await site.newTab();
    expect(await textOf(upgraded)).toBe('opfs in another tab, visit 3');
    await client.close();
    expect(await upgraded.evaluate(() => app.get('note'))).toBe('from the client');
  });
});
