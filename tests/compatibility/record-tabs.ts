// Opens a shared database in two Chromium tabs, each of which runs the engine of a checkout, and
// records the messages between them. The client makes its calls, waits long enough to ping the
// owner, and takes over when the owner closes the database.

import { join } from 'node:path';
import { type Browser, type BrowserContext, chromium, type Page } from 'playwright';
import { build, type Rolldown } from 'vite';
import type { Database } from '../../engine/api/database.ts';
import { testLaunchOptions } from '../../scripts/chromium.mjs';
import { DATABASE_NAME, type Recorded, type Recording, type Storage } from './tab-recording.ts';

declare global {
  /** Defined in the tabs. */
  var recorded: {
    engine: typeof import('../../engine/index.ts');
    makeCalls: typeof import('./tab-calls.ts').makeCalls;
    messages: Recorded[];
    db: Database<'utf8'>;
  };
}

type Role = Recorded['from'];

/** Playwright responds to every request for this origin, so no server listens there. */
const ORIGIN = 'https://tabs.test';

const PAGE = `<!doctype html><script type="module">
  import * as engine from './engine.js';
  import { makeCalls } from './calls.js';
  import { pack } from './recording.js';
  const messages = [];
  globalThis.recorded = { engine, makeCalls, messages };
  globalThis.BroadcastChannel = class extends BroadcastChannel {
    constructor(channel) {
      super(channel);
      this.addEventListener('message', ({ data }) =>
        messages.push({ from: 'owner', channel, data: pack(data) }));
    }
    postMessage(data) {
      messages.push({ from: 'client', channel: this.name, data: pack(data) });
      super.postMessage(data);
    }
  };
</script>`;

export async function recordTabs(
  checkouts: Record<Role, string>,
): Promise<Record<Storage, Recording>> {
  const files = new Map<string, string | Buffer>();
  for (const [role, checkout] of Object.entries(checkouts)) {
    files.set(`/${role}/index.html`, PAGE);
    for (const file of await bundle(checkout))
      files.set(`/${role}/${file.fileName}`, 'code' in file ? file.code : Buffer.from(file.source));
  }
  const browser = await chromium.launch(await testLaunchOptions());
  try {
    return {
      opfs: await record(await newContext(browser, files), 'opfs'),
      idb: await record(await newContext(browser, files), 'idb'),
    };
  } finally {
    await browser.close();
  }
}

async function bundle(checkout: string): Promise<Rolldown.RolldownOutput['output']> {
  const input = {
    engine: join(checkout, 'engine/index.ts'),
    calls: join(import.meta.dirname, 'tab-calls.ts'),
    recording: join(import.meta.dirname, 'tab-recording.ts'),
  };
  const output = { entryFileNames: '[name].js' };
  const built = await build({
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    base: './',
    worker: { format: 'es' },
    build: { write: false, rolldownOptions: { input, output, preserveEntrySignatures: 'strict' } },
  });
  return (built as Rolldown.RolldownOutput).output;
}

async function newContext(
  browser: Browser,
  files: ReadonlyMap<string, string | Buffer>,
): Promise<BrowserContext> {
  const context = await browser.newContext();
  await context.route(`${ORIGIN}/**`, (route) => {
    const { pathname } = new URL(route.request().url());
    const contentType = pathname.endsWith('.html') ? 'text/html' : 'text/javascript';
    return route.fulfill({ body: files.get(pathname) ?? '', contentType });
  });
  return context;
}

async function openTab(context: BrowserContext, role: Role, storage: Storage): Promise<Page> {
  const tab = await context.newPage();
  await tab.goto(`${ORIGIN}/${role}/index.html`);
  await tab.evaluate(
    async ([storage, name]) => {
      const { open, idbFiles, opfsFiles } = recorded.engine;
      const files = storage === 'opfs' ? opfsFiles(name) : idbFiles(name);
      recorded.db = await open({ files, shared: true, fallback: false, encoding: 'utf8' });
    },
    [storage, DATABASE_NAME] as const,
  );
  return tab;
}

async function record(context: BrowserContext, storage: Storage): Promise<Recording> {
  const owner = await openTab(context, 'owner', storage);
  const client = await openTab(context, 'client', storage);
  const results = await client.evaluate(() => recorded.makeCalls(recorded.db));

  const held = await client.evaluate(async () => (await navigator.locks.query()).held ?? []);
  const names = held.map(({ name = '' }) => name).sort();
  const isClients = (name: string) => name.endsWith(':client');
  const locks = { client: names.filter(isClients), owner: names.filter((n) => !isClients(n)) };

  // A client with a pending call pings the owner. The call then survives the takeover.
  const changed = client.evaluate(() => recorded.db.watch('takeover', { seen: undefined }));
  await client.waitForFunction(() => JSON.stringify(recorded.messages.slice(-4)).includes('alive'));
  await owner.evaluate(() => recorded.db.close());
  await client.waitForFunction(() => recorded.db.runsIn !== 'another tab');
  await client.evaluate(async () => recorded.db.put('takeover', (await recorded.db.get('a'))!));
  await changed;
  return { locks, messages: await client.evaluate(() => recorded.messages), results };
}
