// Serves a production bundle of page.ts to real browsers with profiles on disk.

import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { type Browser, launch, type Page } from 'puppeteer-core';
import { build, type Rolldown } from 'vite';
import { afterAll, beforeAll, describe, type TestContext } from 'vitest';
import { testLaunchOptions } from '../../../../scripts/chromium.mjs';
import { firefoxPath, launchFirefox } from '../../../support/browser/firefox.ts';
import type {} from './page.ts';

export const MANUAL = readFileSync(
  join(import.meta.dirname, '../../../../content/docs/start/browser-storage.mdx'),
  'utf8',
);

/** Returns the code of one of the manual's samples, without its imports and exports. */
export const sample = (title: string): string =>
  MANUAL.split(`title="${title}"`)[1]!
    .split('```')[0]!
    .replace(/^import .*|^export /gm, '');

/** A separate origin, whose responses a test can change. */
export interface Site {
  readonly origin: string;
  html: string;
  readonly headers: Record<string, string>;
  readonly scripts: Record<string, string>;
  /** Code that runs first in the page's script and in the worker's. */
  prelude: string;
  newTab(): Promise<Page>;
}

const TYPES: Record<string, string> = { '.js': 'text/javascript', '.wasm': 'application/wasm' };

let bundle: Rolldown.RolldownOutput | undefined;
let browser: Browser;

/** Defines the same tests for each of the browsers. */
export function inBrowsers(names: ('Chromium' | 'Firefox')[], define: () => void): void {
  for (const name of names)
    describe.skipIf(name === 'Firefox' && firefoxPath === undefined)(name, () => {
      beforeAll(async () => {
        const input = join(import.meta.dirname, 'page.ts');
        bundle ??= (await build({
          configFile: false,
          publicDir: false,
          base: './',
          logLevel: 'error',
          build: {
            write: false,
            rolldownOptions: { input, output: { entryFileNames: 'page.js' } },
          },
        })) as Rolldown.RolldownOutput;
        browser = await (name === 'Firefox' ? launchFirefox() : launch(await testLaunchOptions()));
      });
      afterAll(() => browser.close());
      define();
    });
}

/** Serves a new origin until the test ends. */
export async function newSite({ onTestFinished }: TestContext): Promise<Site> {
  const server = createServer(({ url = '' }, response) => {
    const file = bundle!.output.find(({ fileName }) => `/${fileName}` === url);
    response.writeHead(200, {
      'content-type': TYPES[extname(url)] ?? 'text/html',
      ...site.headers,
    });
    if (/^\/(page|assets\/worker-)/.test(url)) response.write(`${site.prelude};`);
    if (file === undefined) response.end(site.scripts[url] ?? site.html);
    else response.end(file.type === 'chunk' ? file.code : file.source);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const tabs: Page[] = [];
  const site: Site = {
    origin: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    html: '<!doctype html><script type="module" src="/page.js"></script>',
    headers: { 'cache-control': 'no-cache' },
    scripts: {},
    prelude: '',
    async newTab() {
      const tab = await browser.newPage();
      tabs.push(tab);
      await tab.goto(site.origin);
      return tab;
    },
  };
  onTestFinished(async () => {
    for (const tab of tabs) if (!tab.isClosed()) await tab.close();
    server.closeAllConnections();
    server.close();
  });
  return site;
}
