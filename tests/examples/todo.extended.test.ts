// Runs the to-do example on the built package in Chromium, from Vite's development server and from
// the production build.

import { mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { AxeBuilder } from '@axe-core/playwright';
import { type Browser, type BrowserContext, chromium, type Page } from 'playwright';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { testLaunchOptions } from '../../scripts/chromium.mjs';
import { build, createProject, serve } from './todo-project.ts';

/** All the gzipped JavaScript that the app fetches, including Svelte and the worker. A second store adds over 50 kB. */
const SCRIPT_BYTES_MAX = 175_000;

let scratch: string;
let project: string;
let browser: Browser;

beforeAll(async () => {
  scratch = realpathSync(mkdtempSync(join(tmpdir(), 'ferrisdb-')));
  project = createProject(scratch);
  await build(project);
  browser = await chromium.launch(await testLaunchOptions());
});

afterAll(async () => {
  await browser?.close();
  rmSync(scratch, { recursive: true, force: true });
});

/** Returns a browser profile with empty storage. Any other error or warning fails the test. */
async function newProfile(baseURL: string, expected?: RegExp): Promise<BrowserContext> {
  const profile = await browser.newContext({ baseURL });
  const problems: string[] = [];
  profile.on('weberror', (error) => problems.push(String(error.error())));
  profile.on('console', (message) => {
    if (['error', 'warning'].includes(message.type())) problems.push(message.text());
  });
  onTestFinished(async () => {
    await profile.close();
    expect(problems.filter((problem) => !expected?.test(problem))).toEqual([]);
  });
  return profile;
}

async function openTab(profile: BrowserContext): Promise<Page> {
  const tab = await profile.newPage();
  await tab.goto('/');
  await tab.getByText(/\d+ to do/).waitFor();
  return tab;
}

const press = (tab: Page, name: string) => tab.getByRole('button', { name, exact: true }).click();

async function add(tab: Page, text: string): Promise<void> {
  await tab.getByLabel('New item').fill(text);
  await press(tab, 'Add');
}

async function expectTitles(tabs: Page[], ...titles: string[]): Promise<void> {
  for (const tab of tabs) {
    await expect.poll(() => tab.locator('li span').allTextContents()).toEqual(titles);
    expect(await tab.getByRole('alert').textContent()).toBe('');
  }
}

test('the development server renders the app and hot reloads the database module', async () => {
  const url = await serve(project, 'dev');
  const profile = await newProfile(url);
  const tabs = [await openTab(profile), await openTab(profile)];
  await add(tabs[0]!, 'Item 0');
  const titles = ['Item 0'];
  await expectTitles(tabs, ...titles);

  const path = join(project, 'src/database.ts');
  const source = readFileSync(path, 'utf8');
  for (const tab of tabs) await tab.evaluate('globalThis.isSamePage = true');
  for (const [index, tab] of tabs.entries()) {
    // The marker is set when the new version of the module has opened the database.
    const marked = `.finally(() => { globalThis.version = ${index}; });`;
    writeFileSync(path, source.replace(/(return openLazy\(.*\));/, `$1${marked}`));
    for (const each of tabs)
      await expect.poll(() => each.evaluate('globalThis.version')).toBe(index);
    titles.unshift(`Item ${index + 1}`);
    await add(tab, titles[0]!);
    await expectTitles(tabs, ...titles);
    expect(await (await fetch(url)).text()).toContain('<h1>To-do</h1>');
  }
  for (const tab of tabs) expect(await tab.evaluate('globalThis.isSamePage')).toBe(true);
});

test('three tabs stay in sync while they are closed and reloaded', async () => {
  const url = await serve(project, 'preview');
  expect(await (await fetch(url)).text()).toContain('<h1>To-do</h1>');
  const profile = await newProfile(url);
  const tabs = [await openTab(profile), await openTab(profile), await openTab(profile)];
  const titles: string[] = [];
  const addEverywhere = async () => {
    for (const tab of tabs) {
      titles.unshift(`Item ${titles.length}`);
      await add(tab, titles[0]!);
      await expectTitles(tabs, ...titles);
    }
  };
  await addEverywhere();
  // The tab that has been open the longest runs the store.
  for (let round = 0; round < 2; round++) {
    await tabs.shift()!.close();
    await addEverywhere();
    tabs.push(await openTab(profile));
    await tabs[0]!.reload();
    tabs.push(tabs.shift()!);
    await addEverywhere();
  }
  for (const tab of tabs) await tab.close();
  await expectTitles([await openTab(profile)], ...titles);
});

test('a list filtered by tag follows changes in another tab, and is accessible', async () => {
  const profile = await newProfile(await serve(project, 'preview'));
  const [editor, viewer] = [await openTab(profile), await openTab(profile)];
  await add(editor, 'Buy milk #home');
  await press(viewer, '#home');
  await add(editor, 'Call Ada #work');
  await press(editor, 'Edit Call Ada');
  await editor.getByLabel('Title and tags').fill('Call Grace #home');
  await editor.keyboard.press('Enter');
  await expectTitles([viewer], 'Call Grace', 'Buy milk');
  await editor.getByRole('checkbox', { name: 'Buy milk' }).check();
  await viewer.getByRole('checkbox', { name: 'Buy milk', checked: true }).waitFor();
  for (const colorScheme of ['light', 'dark'] as const) {
    await viewer.emulateMedia({ colorScheme });
    expect((await new AxeBuilder({ page: viewer }).analyze()).violations).toEqual([]);
  }
  await press(editor, 'Delete Call Grace');
  await expectTitles([viewer], 'Buy milk');
});

test('the app downloads the store only once', async () => {
  const profile = await newProfile(await serve(project, 'preview'));
  const paths = new Set<string>();
  profile.on('request', (request) => paths.add(new URL(request.url()).pathname));
  const tab = await openTab(profile);
  await add(tab, 'Buy milk');
  await expectTitles([tab], 'Buy milk');
  const scripts = [...paths].filter((path) => path.endsWith('.js'));
  expect(scripts.join()).toContain('/worker-');
  const sizes = scripts.map((path) => gzipSync(readFileSync(join(project, 'dist', path))).length);
  const totalBytes = sizes.reduce((sum, bytes) => sum + bytes);
  expect(totalBytes, scripts.join()).toBeLessThan(SCRIPT_BYTES_MAX);
});

test('without OPFS, the app loads the store into the page and uses IndexedDB', async () => {
  const profile = await newProfile(await serve(project, 'preview'), /stored in IndexedDB/);
  await profile.addInitScript('delete globalThis.StorageManager?.prototype.getDirectory');
  const tabs = [await openTab(profile), await openTab(profile)];
  await add(tabs[1]!, 'Buy milk');
  await tabs[0]!.getByText('Buy milk').waitFor();
  expect(await tabs[0]!.getByRole('alert').textContent()).toContain('stored in IndexedDB');
});
