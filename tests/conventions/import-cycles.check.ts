// The project's modules form an acyclic graph, so they can be read from the bottom up.

import { expect, test } from 'vitest';
import { expectNone } from './expect-none.ts';
import { findCycles, importGraph } from './import-cycles.ts';
import { sources } from './sources.ts';

test('the source has no import cycles, even through type-only imports', () => {
  const files = sources(
    '{engine,cli,package,src,bench,mutants,scripts}/**/*.{ts,mjs,svelte,astro}',
  );
  // A file that imports its own text to show it is not a cycle.
  const cycles = findCycles(importGraph(files)).filter((cycle) => cycle.length > 2);
  expectNone(
    cycles.map((cycle) => cycle.join(' -> ')),
    'Move the shared declaration into a module that both files can import.',
  );
});

test('the search reports a cycle but not a shared dependency', () => {
  const diamond = { a: ['b', 'c'], b: ['d'], c: ['d'], d: [] };
  expect(findCycles(new Map(Object.entries(diamond)))).toEqual([]);
  expect(findCycles(new Map(Object.entries({ ...diamond, d: ['b'] })))).toEqual([['b', 'd', 'b']]);
});
