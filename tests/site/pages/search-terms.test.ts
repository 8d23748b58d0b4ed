// Tests how a search query is reduced to the words that the index can match.

import { expect, test } from 'vitest';
import { searchTerms } from '../../../src/site/search-terms.ts';

test.each([
  ['N+1', 'N1'],
  ['Why is my query slow?', 'query slow?'],
  ['LSM tree vs B-tree', 'LSM tree B-tree'],
  ['ON CONFLICT', 'ON CONFLICT'],
  ['"read your own writes in a transaction"', '"read your own writes in a transaction"'],
  ['what is', 'what is'],
])('%s is searched as %s', (query, terms) => {
  expect(searchTerms(query)).toBe(terms);
});
