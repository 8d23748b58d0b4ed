// The index of the decision records.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

test('docs/decisions/README.md links to every decision record once', () => {
  const records = readdirSync('docs/decisions').filter((name) => /^\d.*\.md$/.test(name));
  const index = readFileSync('docs/decisions/README.md', 'utf8');
  const linked = [...index.matchAll(/\]\((\d[^)]*)\)/g)].map(([, name]) => name);
  expect(linked.sort()).toEqual(records.sort());
});
