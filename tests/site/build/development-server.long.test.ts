// Search, listings and the Code panel follow edits in the development server, and a build does not
// disturb it. The server runs in a copy of the working tree.

import { execFile, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { promisify } from 'node:util';
import { type BrowserContext, chromium, type Page } from 'playwright';
import { expect, onTestFinished, test } from 'vitest';
import { testLaunchOptions } from '../../../scripts/chromium.mjs';
import { freePorts } from '../../engine/conformance/drivers/free-ports.ts';

const TIMEOUT_MS = 900_000;
const STEP_TIMEOUT_MS = TIMEOUT_MS / 5;
const BASE = '/some/book/';

function copyProject(): string {
  const copy = fs.realpathSync.native(fs.mkdtempSync(join(tmpdir(), 'ferrisdb copy ')));
  onTestFinished(() => fs.rmSync(copy, { recursive: true, maxRetries: 10 }), TIMEOUT_MS);
  const list = ['ls-files', '-z', '--cached', '--others', '--exclude-standard'];
  for (const path of execFileSync('git', list, { encoding: 'utf8' }).split('\0'))
    if (fs.existsSync(path)) fs.cpSync(path, join(copy, path));
  // A link to node_modules would share the caches, and Vite would refuse to serve its files.
  for (const path of fs.globSync('node_modules/*'))
    if (basename(path) !== 'ferrisdb-site') fs.cpSync(path, join(copy, path), { recursive: true });
  return copy;
}

const inherited = Object.entries(process.env).filter(
  ([name]) => !/^(VITEST.*|NODE_ENV|BASE_URL)$/.test(name),
);
const env = { ...Object.fromEntries(inherited), BASE_PATH: BASE, ASTRO_TELEMETRY_DISABLED: '1' };

/** Starts the server, and returns the address of its home page. */
async function startServer(cwd: string): Promise<string> {
  const [port] = await freePorts(1);
  // Without --ignore-lock, Astro may move itself to the background.
  const args = ['node_modules/astro/bin/astro.mjs', 'dev', '--ignore-lock', '--port', `${port}`];
  const server = spawn(process.execPath, args, { cwd, env });
  let output = '';
  for (const stream of [server.stdout, server.stderr])
    stream.on('data', (text) => (output += text));
  const exited = once(server, 'exit');
  onTestFinished(async ({ task }) => {
    if (task.result?.state === 'fail') console.error(output);
    server.kill('SIGKILL');
    await exited;
  });
  await expect.poll(() => output, { timeout: STEP_TIMEOUT_MS }).toContain('localhost:');
  return `http://localhost:${port}${BASE}`;
}

function edit(path: string, before: string, after: string): void {
  const text = fs.readFileSync(path, 'utf8');
  expect(text).toContain(before);
  fs.writeFileSync(path, text.replace(before, after));
}

async function followResult(page: Page, query: string, target: string): Promise<void> {
  await page.getByRole('button', { name: 'Search' }).click();
  await page.getByPlaceholder('Search').fill(query);
  await page.locator(`dialog a[href="${BASE}${target}"]`).click();
  await page.waitForURL(target);
  await page.locator('h2:target').waitFor();
}

async function expectSearchToFollowEdit(page: Page, copy: string): Promise<void> {
  // Discard the server's requests to reload, which could close the dialog at any time.
  await page.routeWebSocket(/./, (socket) => socket.connectToServer().onMessage(() => {}));
  await page.goto('preface/');
  await followResult(page, 'deadlock', 'sql/locks/#the-wait-for-graph');
  fs.appendFileSync(join(copy, 'content/docs/preface.mdx'), "\n## A quokka's `log`\n\nText.\n");
  const preface = async () => (await page.request.get('preface/')).text();
  await expect.poll(preface, { timeout: STEP_TIMEOUT_MS }).toContain('quokka');
  await page.reload();
  await followResult(page, 'quokka', 'preface/#a-quokkas-log');
}

async function expectCodeToFollowEdit(page: Page, copy: string): Promise<void> {
  const sourcePage = await page.context().newPage();
  await sourcePage.goto('source/engine/raft/candidate/');
  await page.goto('distribution/election/');
  const figure = page.locator('.opening-figure');
  const panel = figure.getByRole('region', { name: 'Code' });
  await figure.getByRole('button', { name: 'Edit code', exact: true }).click();
  await panel.getByText('One vote per term').waitFor();

  // The edit changes the run's events, so a replay on the previous engine would differ.
  const edited = "return core.id === 1 ? 'old term' : 'granted';";
  edit(join(copy, 'engine/raft/candidate.ts'), "return 'granted';", edited);
  for (const view of [page.locator('.listing'), sourcePage, panel])
    await view.getByText(edited).first().waitFor();
  await page.locator('s[title*="is wrong: it promises"]').first().waitFor();
  await figure.locator('.action[data-primary]').click();
  const problem = panel.getByText('replay of this run differs');
  await panel.locator('[data-ran]').or(problem).first().waitFor();
  expect(await problem.count()).toBe(0);
}

async function serve(copy: string): Promise<BrowserContext> {
  const baseURL = await startServer(copy);
  const browser = await chromium.launch(await testLaunchOptions());
  onTestFinished(() => browser.close());
  const context = await browser.newContext({ baseURL });
  context.setDefaultTimeout(STEP_TIMEOUT_MS);
  return context;
}

test.skipIf(!fs.existsSync('.git'))(
  'search, listings, source pages and an open Code panel follow edits',
  { timeout: TIMEOUT_MS },
  async () => {
    const copy = copyProject();
    const context = await serve(copy);
    await expectSearchToFollowEdit(await context.newPage(), copy);
    await expectCodeToFollowEdit(await context.newPage(), copy);
  },
);

test.skipIf(!fs.existsSync('.git'))(
  'a build neither reloads an open page nor replaces the server’s packages',
  { timeout: TIMEOUT_MS },
  async () => {
    const cwd = copyProject();
    const page = await (await serve(cwd)).newPage();
    let messages: string[] = [];
    await page.routeWebSocket(/./, (socket) =>
      socket.connectToServer().onMessage((message) => messages.push(`${message}`)),
    );
    await page.goto('', { waitUntil: 'networkidle' });
    expect(messages.join()).toContain('connected');
    messages = []; // Vite saves a reload from its startup for the first client
    await promisify(execFile)(process.execPath, ['scripts/site.mjs', 'build'], { cwd, env });
    expect.soft(messages.filter((message) => message.includes('reload'))).toEqual([]);

    // With two copies of Svelte's runtime, a component silently misses changes of state.
    const runtimes = new Set<string>();
    page.on('request', (request) => {
      if (request.url().includes('/deps/runtime-')) runtimes.add(request.url());
    });
    await page.goto('lab/sql/', { waitUntil: 'networkidle' });
    await page.locator('[data-figure="sql-lab"]').hover();
    const lab = page.locator('[data-figure="sql-lab"][data-state="ready"]');
    await lab.getByRole('textbox', { name: 'SQL statement' }).fill('SELECT ? + 7');
    expect([...runtimes]).toHaveLength(1);
    await lab.getByPlaceholder('missing').fill('41000');
    await lab.getByRole('button', { name: 'Run', exact: true }).click();
    await lab.getByText('41007').first().waitFor();

    // The reference still follows edits, even if another command has generated it first.
    const reference = async () => (await page.request.get('reference/level/')).text();
    expect(await reference()).toContain('FerrisLevel');
    edit(join(cwd, 'engine/level.ts'), '@example', 'A quokka.\n * @example');
    execFileSync(process.execPath, ['src/build/prebuild.mjs', 'reference'], { cwd });
    await expect.poll(reference, { timeout: STEP_TIMEOUT_MS }).toContain('quokka');
  },
);
