import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { findDeclaration } from '../../../src/kit/code/symbols.ts';
import { listingsIn, QUOTING_CHAPTERS } from './listings.ts';

test.each(QUOTING_CHAPTERS)('%s quotes a function of 8 to 40 lines', (slug) => {
  const listings = listingsIn(slug);
  expect(listings).not.toEqual([]);
  for (const name of listings) {
    const { firstLine, lastLine } = findDeclaration(readFileSync(name.path, 'utf8'), name);
    expect(lastLine - firstLine + 1, name.symbol).toBeGreaterThanOrEqual(8);
    expect(lastLine - firstLine + 1, name.symbol).toBeLessThanOrEqual(40);
  }
});
