// Checks for CSS declarations that older browsers silently drop, or that misuse a color.

import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

/** `path: declaration` of each declaration of this property in the styles of the site. */
function declarations(property: string): [place: string, value: string][] {
  const pattern = new RegExp(`(?<![\\w-])${property}:\\s*([^;}]+)`, 'g');
  return globSync('src/**/*.{css,svelte,astro}').flatMap((path) =>
    [...readFileSync(path, 'utf8').matchAll(pattern)].map(
      ([text, value = '']): [string, string] => [`${path}: ${text}`, value.trim()],
    ),
  );
}

test('text-decoration has one value: Safari before 26.2 drops a declaration with more', () => {
  const all = declarations('text-decoration');
  expect(all.length).toBeGreaterThan(10);
  expect(all.filter(([, value]) => /\s/.test(value)).map(([place]) => place)).toEqual([]);
});

test('a selection never has the accent color, which marks the suggested press', () => {
  const pattern = /(aria-pressed|selected|:checked)[^{};\n]*\{[^{}]*var\(--accent/;
  const paths = globSync('src/{kit,systems,tools,chapters,labs,workshop}/**/*.{css,svelte}');
  expect(paths.filter((path) => pattern.test(readFileSync(path, 'utf8')))).toEqual([]);
});
