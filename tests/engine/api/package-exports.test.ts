// Every entry point of the package exports the names that the manual uses.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import * as browser from '../../../package/browser.ts';
import * as node from '../../../package/node.ts';

const names = Object.keys(node).sort();

test('the names in Getting started are exported', () => {
  for (const name of ['joinCluster', 'SimulatedCluster', 'Subspace', 'tuple', 'withVersionstamp'])
    expect(names).toContain(name);
});

test('the browser and CommonJS entry points export the same names as Node', () => {
  expect(Object.keys(browser).sort()).toEqual(names);
  const [, list = ''] =
    /export const \{([^}]*)\}/.exec(readFileSync('package/node.cts', 'utf8')) ?? [];
  expect(list.match(/\w+/g)?.sort()).toEqual(names);
});
