// Every entry point of the package exports the names that the manual uses.

import { expect, test } from 'vitest';
import * as browser from '../../../package/browser.ts';
import * as node from '../../../package/node.ts';

const names = Object.keys(node).sort();

test('the names in Getting started are exported', () => {
  for (const name of ['joinCluster', 'SimulatedCluster', 'Subspace', 'tuple', 'withVersionstamp'])
    expect(names).toContain(name);
});

test('the entry points for browsers and Node export the same names', () => {
  expect(Object.keys(browser).sort()).toEqual(names);
});
