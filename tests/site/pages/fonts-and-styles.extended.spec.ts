// Checks the fonts and styles that pages load, by reading the built files.

import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { outDir } from '../../../scripts/build/address.mjs';
import { builtPages } from '../../support/browser/pages.ts';

const LIMIT_FONTS_BYTES = 80_000;
const COMPONENT = /svelte-[\da-z]+/g;
const STYLE = /<style[^>]*>[\s\S]*?<\/style>/g;

const assets = join(outDir, '_astro');
const assetsOf = (ending: string) => readdirSync(assets).filter((name) => name.endsWith(ending));

test(`all fonts together weigh at most ${LIMIT_FONTS_BYTES / 1000} kB`, () => {
  const sizes = assetsOf('.woff2').map((name) => statSync(join(assets, name)).size);
  expect(sizes.reduce((sum, size) => sum + size)).toBeLessThanOrEqual(LIMIT_FONTS_BYTES);
});

/** The components and the files that a text names. */
const namesIn = (text: string) => text.match(/svelte-[\da-z]+|(?<=\/)[\w.-]+\.(js|css)\b/g) ?? [];

const namesByAsset = (ending: string) =>
  new Map(
    assetsOf(ending).map((name) => [name, namesIn(readFileSync(join(assets, name), 'utf8'))]),
  );

test('no page has the styles of a component that it cannot show', () => {
  const [scripts, sheets] = [namesByAsset('.js'), namesByAsset('.css')];
  for (const { path } of builtPages()) {
    const html = readFileSync(join(outDir, path, 'index.html'), 'utf8');
    const reached = new Set(namesIn(html.replace(STYLE, '')));
    const linked = [...reached].flatMap((name) => sheets.get(name) ?? []);
    for (const name of reached) for (const next of scripts.get(name) ?? []) reached.add(next);
    const styled = new Set([...linked, ...(html.match(COMPONENT) ?? [])]);
    expect
      .soft(
        [...styled].filter((name) => !reached.has(name)),
        path,
      )
      .toEqual([]);
  }
});
