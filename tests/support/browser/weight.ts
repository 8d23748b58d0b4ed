// Measures page weight: the gzipped JavaScript that loads when a reader opens a page and scrolls to
// the end without interacting. Workers are included; the search index and the console load on use.
//
// The modules of the opening figure load after the first paint, and have limits of their own.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { base, outDir } from '../../../scripts/build/address.mjs';
import { builtFile } from './pages.ts';

/** A page without figures can have a component, and Svelte's runtime takes 25 kB. */
export const LIMIT_PLAIN_BYTES = 42_000;
/** A whole store takes half of it. */
export const LIMIT_FIGURES_BYTES = 110_000;
/** Beside a margin, scrolling loads each figure that the text has a cue for. */
export const LIMIT_FOLLOWING_BYTES = 260_000;
/** At 1.6 Mbit/s this takes 1.4 s, which leaves a slow phone time to run it within five seconds. */
const LIMIT_OPENING_BYTES = 280_000;
/** The only opening figure that needs both the SQL layer and a cluster. */
const LARGER_OPENINGS: Record<string, number> = { 'operation/backups/': 370_000 };
export const openingLimitBytes = (path: string): number =>
  LARGER_OPENINGS[path] ?? LIMIT_OPENING_BYTES;
/** Over HTTP/1.1, every six modules add a round trip. */
export const LIMIT_OPENING_MODULES = 48;

export interface Weight {
  readonly totalBytes: number;
  /** A line for each script, the heaviest first. */
  readonly list: string;
}

/** Returns the built files that a page lists for its opening figure (preload-islands.mjs). */
export function openingModules(path: string): string[] {
  const html = readFileSync(join(outDir, path, 'index.html'), 'utf8');
  const addresses: string[] = JSON.parse(/id="opening-modules">(.*?)</.exec(html)?.[1] ?? '[]');
  return addresses.map((address) => join(outDir, address.slice(base.length)));
}

export function weightOf(files: Iterable<string>, inline = ''): Weight {
  const sizes = [...files].map((file) => ({ file, bytes: gzippedBytes(readFileSync(file)) }));
  if (inline) sizes.push({ file: 'inline', bytes: gzippedBytes(Buffer.from(inline)) });
  const heaviestFirst = sizes.sort((a, b) => b.bytes - a.bytes);
  return {
    totalBytes: sizes.reduce((sum, { bytes }) => sum + bytes, 0),
    list: heaviestFirst.map(({ file, bytes }) => `${bytes} ${file}`).join('\n'),
  };
}

/** Call before `goto`. The result weighs the scripts so far, except for the opening modules. */
export function watchWeight(page: Page, path: string): () => Promise<Weight> {
  const opening = openingModules(path);
  const files = new Set<string>();
  page.context().on('response', (response) => {
    const file = builtFile(response.url());
    if (file && /\.m?js$/.test(file) && !opening.includes(file)) files.add(file);
  });
  return async () => {
    const inline = page.locator('script:not([src]):not([type="application/json"])');
    return weightOf(files, (await inline.allTextContents()).join('\n'));
  };
}

const gzippedBytes = (content: Buffer) => gzipSync(content).length;
