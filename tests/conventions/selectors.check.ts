// A rule such as `main:has(.a) .b` makes Chromium style all of `main` again whenever any element is
// added to it. With the CPU of a phone, that delays each step of a figure by about 100 ms.

import { readFileSync } from 'node:fs';
import { test } from 'vitest';
import { expectNone } from './expect-none.ts';
import { paths } from './sources.ts';

const CONTAINER = /(?<![\w-])(?:html|body|main|\.figure(?:-view|-stage)?)/;
const SEARCH_THEN_COMBINATOR = /:has\((?!>)(?:[^()]|\([^()]*\))*\)\)* +[^{ ]/;
const SLOW = new RegExp(CONTAINER.source + SEARCH_THEN_COMBINATOR.source, 'g');

test('no rule styles the descendants of a page or a figure by what it contains', () => {
  const problems = paths('src/**/*.{css,svelte,astro}').flatMap((path) =>
    (readFileSync(path, 'utf8').match(SLOW) ?? []).map((selector) => `${path}: ${selector}`),
  );
  expectNone(problems, 'Set an attribute on the container, and select that instead.');
});
