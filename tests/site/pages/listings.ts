// Finds the listings in the chapters' pages.

import { readFileSync } from 'node:fs';
import type { SymbolName } from '../../../src/kit/code/symbols.ts';
import { allChapters, conclusion } from '../../../src/site/contents.ts';

/** The conclusion compares the designs of databases, and explains no code. */
export const QUOTING_CHAPTERS = allChapters
  .filter((one) => one !== conclusion)
  .map(({ slug }) => slug);

export const pageOf = (slug: string): string => readFileSync(`content/docs/${slug}.mdx`, 'utf8');

export function listingsIn(slug: string): SymbolName[] {
  const matches = pageOf(slug).matchAll(/<Listing path="(.+?)" symbol="(.+?)"/g);
  return [...matches].map(([, path = '', symbol = '']) => ({ path, symbol }));
}
