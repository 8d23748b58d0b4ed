// Hosts the browser suites in Chromium. Page peers run on the page's main thread, and each worker
// peer has a dedicated worker.
//
// The profile is a new on-disk directory, opened as a persistent context. Playwright's ordinary
// contexts use different storage, whose files are about 20 times slower.

import { createReadStream } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join, normalize } from 'node:path';
import { fileURLToPath } from 'node:url';
import { chromium, type Page } from 'playwright';
import { build } from 'vite';
import { launchOptions } from '../../scripts/chromium.mjs';
import { FLOOR } from '../../src/labs/benchmarks/compare.ts';
import type { Suite } from '../../src/labs/benchmarks/results.ts';
import type { PeerRequest, PeerResponse } from '../handler.ts';
import type { Host } from '../measure.ts';
import { PAGE_PEERS, WORKER_PEERS } from '../peers/browser.ts';

const TYPES: Record<string, string> = {
  '.html': 'text/html',
  '.css': 'text/css',
  '.js': 'text/javascript',
  '.mjs': 'text/javascript',
  '.wasm': 'application/wasm',
  '.data': 'application/octet-stream',
};

/** Cross-origin isolation improves the clock's resolution from 100 us to 5 us. */
const ISOLATED = [
  ['cross-origin-opener-policy', 'same-origin'],
  ['cross-origin-embedder-policy', 'require-corp'],
] as const;

/** @param debugPort an optional port for attaching a profiler */
export async function openHost(
  suite: Suite,
  folder: string,
  wanted?: string[],
  debugPort?: number,
): Promise<Host> {
  await buildSite(join(folder, 'site'));
  const { page, version, close } = await openPage(folder, debugPort);
  await page.waitForFunction(() => 'call' in globalThis);
  return {
    peers: [...Object.keys(suite === 'page' ? PAGE_PEERS : WORKER_PEERS), FLOOR].filter(
      (peer) => wanted?.includes(peer) ?? true,
    ),
    versions: { chromium: version },
    call: (peer, request) => page.evaluate(callInPage, { suite, peer, request }),
    close,
  };
}

export interface OpenPage {
  readonly page: Page;
  /** The Chromium version. */
  readonly version: string;
  /** The paths that the page and its workers have requested. */
  readonly requested: ReadonlySet<string>;
  close(): Promise<void>;
}

/** Serves the built site in `folder`/site and opens its index.html. */
export async function openPage(folder: string, debugPort?: number): Promise<OpenPage> {
  const requested = new Set<string>();
  const server = await serve(join(folder, 'site'), requested);
  const { args, ...launch } = await launchOptions();
  if (debugPort !== undefined) args.push(`--remote-debugging-port=${debugPort}`);
  const profile = join(folder, 'profile');
  const context = await chromium.launchPersistentContext(profile, { ...launch, args });
  const page = await context.newPage();
  page.on('pageerror', (error) => console.error(error));
  await page.goto(`http://localhost:${(server.address() as AddressInfo).port}/index.html`);
  return {
    page,
    version: context.browser()?.version() ?? '',
    requested,
    async close() {
      await context.close();
      server.close();
    },
  };
}

type Call = (suite: Suite, peer: string, request: PeerRequest) => Promise<PeerResponse>;

function callInPage(args: {
  suite: Suite;
  peer: string;
  request: PeerRequest;
}): Promise<PeerResponse> {
  return (globalThis as unknown as { call: Call }).call(args.suite, args.peer, args.request);
}

async function buildSite(outDir: string): Promise<void> {
  const root = fileURLToPath(new URL('.', import.meta.url));
  await build({
    configFile: false,
    root,
    base: './',
    logLevel: 'error',
    worker: { format: 'es' },
    optimizeDeps: { exclude: ['@electric-sql/pglite'] },
    build: {
      outDir,
      emptyOutDir: true,
      minify: false,
      target: 'esnext',
      chunkSizeWarningLimit: 4096,
    },
  });
}

function serve(site: string, requested: Set<string>): Promise<Server> {
  const server = createServer((request, response) => {
    const path = normalize(new URL(request.url ?? '/', 'http://localhost').pathname);
    requested.add(path);
    const file = createReadStream(join(site, path));
    file.on('error', () => response.writeHead(404).end());
    response.setHeader('content-type', TYPES[extname(path)] ?? 'application/octet-stream');
    for (const [name, value] of ISOLATED) response.setHeader(name, value);
    file.pipe(response);
  });
  return new Promise((resolve) => server.listen(0, 'localhost', () => resolve(server)));
}
