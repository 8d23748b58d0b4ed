// Searches for every word of the built index. The search runs in Node, which is faster than typing.

import { globSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { expect, test } from '@playwright/test';
import { outDir } from '../../../scripts/build/address.mjs';
import { PageFinder } from '../../../src/site/search/find.ts';

interface IndexedPage {
  /** Pagefind's ID of a result is the name of its fragment file. */
  readonly id: string;
  readonly url: string;
}

/** Maps each word, with its case and the punctuation around it, to the pages that contain it. */
function pagesByWord(): Map<string, Set<IndexedPage>> {
  const pages = new Map<string, Set<IndexedPage>>();
  for (const file of globSync(join(outDir, 'pagefind/fragment/*.pf_fragment'))) {
    const text = gunzipSync(readFileSync(file)).toString();
    const { url, content }: { url: string; content: string } = JSON.parse(
      text.slice(text.indexOf('{')),
    );
    const page = { id: basename(file, '.pf_fragment'), url };
    for (const word of content.split(/[\s\u200b]+/))
      if (/[\p{L}\p{N}]/u.test(word)) pages.set(word, (pages.get(word) ?? new Set()).add(page));
  }
  return pages;
}

test('every word finds all pages that contain it', { tag: '@long' }, async ({ baseURL }) => {
  const pagefind = await import(pathToFileURL(join(outDir, 'pagefind/pagefind.js')).href);
  const finder = await PageFinder.open(pagefind, baseURL as string);
  const words = pagesByWord();
  expect(words.size).toBeGreaterThan(10_000);
  const misses: string[] = [];
  for (const [word, pages] of words) {
    const { results, correction } = await finder.find(word);
    const found = new Set(correction === undefined ? results.map(({ id }) => id) : []);
    const missed = [...pages].find(({ id }) => !found.has(id));
    if (missed) misses.push(`${word} in ${missed.url}`);
  }
  expect(misses).toEqual([]);
});
