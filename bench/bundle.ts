// Measures the JavaScript that a page loads from the package, minified and gzipped.
//
// The example app is built with Vite and opened in Chromium. Only the scripts that the page and its
// worker request are counted, so a chunk that is never imported costs nothing. The app's own code
// and Svelte are measured in a second build, in which the package is external, and are subtracted.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { build, type InlineConfig } from 'vite';
import type { BundleResult } from '../src/labs/benchmarks/results.ts';
import { openPage } from './browser/host.ts';

type Size = Omit<BundleResult, 'name'>;

const ROOT = fileURLToPath(new URL('../', import.meta.url));
/** The published package declares the same: bundlers may drop its unused modules. */
const treeshake = { moduleSideEffects: [{ test: /[\\/]engine[\\/]/, sideEffects: false }] };
/** The time without a request after which the app counts as loaded. */
const IDLE_MS = 1500;

/** Returns the example app's size first. @param folder a scratch directory */
export async function measureBundles(folder: string): Promise<BundleResult[]> {
  const site = join(folder, 'site');
  const appOnly = join(folder, 'app');
  await buildApp(site, []);
  await buildApp(appOnly, ['ferrisdb']);
  const app = sizeOf(appOnly, filesIn(appOnly));
  const withoutApp = ({ bytes, gzippedBytes }: Size): Size => ({
    bytes: bytes - app.bytes,
    gzippedBytes: gzippedBytes - app.gzippedBytes,
  });
  const loaded = sizeOf(site, await requestedPaths(folder));
  return [
    { name: 'FerrisDB, as the to-do app loads it', ...withoutApp(loaded) },
    {
      name: 'FerrisDB, with the chunks that the app does not load',
      ...withoutApp(sizeOf(site, filesIn(site))),
    },
    { name: 'the app itself, with Svelte', ...app },
  ];
}

async function buildApp(outDir: string, external: string[]): Promise<void> {
  const alias: Record<string, string> =
    external.length > 0 ? {} : { ferrisdb: join(ROOT, 'package/browser.ts') };
  const config: InlineConfig = {
    configFile: false,
    root: join(ROOT, 'examples/todo'),
    logLevel: 'error',
    plugins: [svelte()],
    resolve: { alias },
    worker: { rolldownOptions: { treeshake } },
    build: { outDir, emptyOutDir: true, rolldownOptions: { external, treeshake } },
  };
  await build(config);
}

/** Opens the app, waits until its database worker is running, and returns what it requested. */
async function requestedPaths(folder: string): Promise<string[]> {
  const { page, requested, close } = await openPage(folder);
  try {
    if (page.workers().length === 0) await page.waitForEvent('worker');
    for (let count = -1; count !== requested.size; await page.waitForTimeout(IDLE_MS))
      count = requested.size;
    return [...requested];
  } finally {
    await close();
  }
}

const filesIn = (directory: string): string[] =>
  readdirSync(directory, { recursive: true, encoding: 'utf8' });

/** Totals the scripts among `paths`. Each is compressed separately, as a server would send it. */
function sizeOf(directory: string, paths: string[]): Size {
  const scripts = paths
    .filter((path) => path.endsWith('.js'))
    .map((path) => readFileSync(join(directory, path)));
  return {
    bytes: scripts.reduce((sum, script) => sum + script.length, 0),
    gzippedBytes: scripts.reduce((sum, script) => sum + gzipSync(script, { level: 9 }).length, 0),
  };
}
