// Checks the fonts and styles that pages load, by reading the built files.

import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
// @ts-expect-error The package has no type declarations.
import subsetFont from 'subset-font';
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

test('every font has the URL of its license, and none has a reserved name', async () => {
  expect(assetsOf('.woff2')).toHaveLength(4);
  for (const name of assetsOf('.woff2')) {
    const font = readFileSync(join(assets, name));
    const tables = await subsetFont(font, 'a', { targetFormat: 'sfnt', preserveNameIds: [14] });
    const text = tables.toString('latin1').replaceAll('\0', '');
    expect(text, name).toContain('scripts.sil.org/OFL');
    expect(text, name).not.toMatch(/Source ?Sans/);
  }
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
