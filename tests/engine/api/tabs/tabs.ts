// Serves a bundle of bank.ts, and opens real Chromium tabs that run it.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { type BrowserContext, type ConnectOverCDPTransport, chromium, type Page } from 'playwright';
import { build, type Rolldown } from 'vite';
import { testLaunchOptions } from '../../../../scripts/chromium.mjs';
import type { Bank, BankOptions, Storage } from './bank.ts';

declare global {
  /** Defined in the tabs. */
  var bank: Bank;
}

/** A separate origin, with empty storage. */
export interface Site {
  /** Controls the responses to requests for the worker's script. */
  readonly worker: { status: number; gate: Promise<unknown> | undefined };
  newTab(): Promise<Page>;
  /** Closes the site's tabs. */
  close(): Promise<void>;
}

export interface TestBrowser {
  newSite(): Promise<Site>;
  close(): Promise<void>;
}

const pageFor = (script: string) =>
  `<!doctype html><script type="module" src="${script}"></script>`;

/** Connects without Playwright's emulation of focus, under which Chromium never freezes a page. */
async function withoutFocus(endpoint: string): Promise<ConnectOverCDPTransport> {
  const socket = new WebSocket(endpoint);
  await once(socket, 'open');
  const transport: ConnectOverCDPTransport = {
    send(message) {
      const isFocus =
        'method' in message && message.method === 'Emulation.setFocusEmulationEnabled';
      socket.send(JSON.stringify(isFocus ? { ...message, params: { enabled: false } } : message));
    },
    close: () => socket.close(),
  };
  socket.onmessage = ({ data }) => transport.onmessage?.(JSON.parse(data));
  socket.onclose = () => transport.onclose?.();
  return transport;
}

/** Starts Chromium and attaches to it. */
export async function startBrowser(): Promise<TestBrowser> {
  const bundle = await buildBundle(join(import.meta.dirname, 'bank.ts'), 'bank.js');
  const { executablePath = chromium.executablePath() } = await testLaunchOptions();
  const profile = mkdtempSync(join(tmpdir(), 'ferrisdb-tabs-'));
  const flags = ['--headless', '--no-sandbox', '--disable-gpu', '--disable-dev-shm-usage'];
  flags.push('--disable-background-networking', '--remote-debugging-port=0');
  flags.push('--enable-features=SharedArrayBuffer'); // for leaving.ts
  const child = spawn(executablePath, [...flags, `--user-data-dir=${profile}`, 'about:blank']);
  process.once('exit', () => child.kill());
  const exited = once(child, 'exit');
  const endpoint = await new Promise<string>((resolve, reject) => {
    createInterface(child.stderr).on('line', (line) => {
      if (line.startsWith('DevTools listening')) resolve(line.slice(line.indexOf('ws:')));
    });
    exited.then(() => reject(new Error('Chromium exited')), reject);
  });
  const browser = await chromium.connectOverCDP(await withoutFocus(endpoint), { noDefaults: true });
  return {
    newSite: () => serve(bundle, browser.contexts()[0]!),
    async close() {
      const session = await browser.newBrowserCDPSession();
      session.send('Browser.close').catch(() => {}); // the browser may exit before it responds
      await exited;
      rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}

type Bundle = Rolldown.RolldownOutput['output'][number][];

async function buildBundle(input: string, entryFileNames: string): Promise<Bundle> {
  const { output } = (await build({
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    worker: { format: 'es' },
    build: {
      write: false,
      minify: false,
      modulePreload: false,
      rolldownOptions: { input, output: { entryFileNames } },
    },
  })) as Rolldown.RolldownOutput;
  return [...output];
}

async function serve(output: Bundle, context: BrowserContext): Promise<Site> {
  const worker: Site['worker'] = { status: 200, gate: undefined };
  const server = createServer(async (request, response) => {
    if (request.url?.includes('/worker-')) {
      await worker.gate;
      if (worker.status !== 200) return void response.writeHead(worker.status).end();
    }
    const file = output.find(({ fileName }) => `/${fileName}` === request.url);
    response.setHeader('content-type', file === undefined ? 'text/html' : 'text/javascript');
    if (file === undefined) response.end(pageFor('/bank.js'));
    else response.end(file.type === 'chunk' ? file.code : file.source);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const tabs: Page[] = [];
  return {
    worker,
    async newTab() {
      const tab = await context.newPage();
      tabs.push(tab);
      await tab.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
      return tab;
    },
    async close() {
      await Promise.all(tabs.map((tab) => tab.close()));
      server.closeAllConnections();
      server.close();
    },
  };
}

/** Opens the database in a tab. Resolves with `runsIn`, or with the error's message. */
export function openBank(tab: Page, storage: Storage, options: BankOptions = {}): Promise<string> {
  return tab.evaluate(
    ([storage, options]) => bank.open(storage, options).catch((error: Error) => error.message),
    [storage, options] as const,
  );
}

/** A tuple of `N` tabs. */
type Tabs<N, T extends Page[] = []> = T['length'] extends N ? T : Tabs<N, [...T, Page]>;

/** Opens tabs with the database open. The first one is the owner, and the others follow in order. */
export async function openTabs<N extends number>(
  site: Site,
  count: N,
  storage: Storage,
  options: BankOptions = {},
): Promise<Tabs<N>> {
  const tabs = await Promise.all(Array.from({ length: count }, () => site.newTab()));
  for (const tab of tabs) await openBank(tab, storage, options);
  return tabs as Tabs<N>;
}

/** The ways in which a tab can stop. Each resolves with a function that undoes it, if one can. */
export const FAULTS = {
  close: (tab: Page) => tab.close(),
  reload: async (tab: Page) => void (await tab.reload()),
  async crash(tab: Page) {
    const session = await tab.context().newCDPSession(tab);
    session.send('Page.crash').catch(() => {}); // a crashed page does not respond
    await tab.waitForEvent('crash');
  },
  async freeze(tab: Page) {
    const session = await tab.context().newCDPSession(tab);
    await session.send('Page.setWebLifecycleState', { state: 'frozen' });
    return async () => void (await session.send('Page.setWebLifecycleState', { state: 'active' }));
  },
};

/** Stops a tab at a breakpoint, of which it gets no notice. Resolves with a function to resume. */
export async function pause(tab: Page): Promise<() => Promise<unknown>> {
  const session = await tab.context().newCDPSession(tab);
  await session.send('Debugger.enable');
  const paused = new Promise((resolve) => session.once('Debugger.paused', resolve));
  session.send('Runtime.evaluate', { expression: 'debugger' }).catch(() => {});
  await paused;
  return () => session.send('Debugger.disable');
}
