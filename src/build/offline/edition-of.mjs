// Builds the manifest (edition) of a built site: its pages, their dependencies and the search
// index.
//
// Built assets have unique names, so a page's dependencies are all files that it mentions,
// transitively. This also finds lazily loaded figures and workers.

import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { gzipSync } from 'node:zlib';
import { assetNamesIn } from '../asset-names.mjs';

const ASSETS = '_astro/';
const ENGINE = /^_astro\/engine\.\w+\/ferrisdb\.js$/;
/** SQLite's package emits these workers, which the site never starts. */
const UNUSED = /\/sqlite3-(worker1|opfs-async-proxy)/;
/** The pages of source files would double the number of pages, so they need a connection. */
const SOURCE_FILE = /^source\/.+\//;
/** Files that the browser requests for every page. */
const ALWAYS = ['favicon.svg', 'icon.png', 'manifest.webmanifest'];
/** The files that src/site/search/worker.ts requests. */
const SEARCH = /^pagefind\/(pagefind(-entry)?\.js(on)?$|.*\.(pagefind|pf_\w+)$)/;

/**
 * Builds the manifest and tags every page with `<meta name="edition" content="…">`. The tag
 * identifies the edition of a fetched or open page.
 * @param {string} root the folder of the built site
 * @param {string} base
 * @returns {import('../../site/offline/edition.ts').Edition}
 */
export function editionOf(root, base) {
  const all = readdirSync(root, { recursive: true })
    .map((file) => String(file).split(sep).join('/'))
    .filter((file) => statSync(join(root, file)).isFile())
    .sort();
  const assets = all.filter((file) => file.startsWith(ASSETS) && !UNUSED.test(file));
  const search = all.filter((file) => SEARCH.test(file));
  const pages = all.filter((file) => /(^|\/)index\.html$/.test(file) && !SOURCE_FILE.test(file));

  const engine = assets.find((file) => ENGINE.test(file));

  const namedBy = namesIn(root, assets);
  const marks = new Map(pages.map((file) => [file, markPage(join(root, file))]));
  const kept = [...ALWAYS, ...assets, ...search, ...pages];
  const at = new Map(kept.map((file, place) => [file, place]));
  const files = kept.map((file) => {
    const content = readFileSync(join(root, file));
    const mark = marks.get(file);
    return {
      path: file.replace(/(^|\/)index\.html$/, '$1'),
      bytes: gzipSync(content).length,
      ...(mark ? { mark } : file.startsWith(ASSETS) ? {} : { integrity: integrityOf(content) }),
    };
  });

  const placesOf = (names) => [...names].map((name) => at.get(name)).sort((a, b) => a - b);
  const parts = pages.map((file) => {
    const html = readFileSync(join(root, file), 'utf8');
    const title = /<title>(.*?)(?: \| [^|]*)?<\/title>/.exec(html)?.[1] ?? file;
    const needs = placesOf([...ALWAYS, ...reachable(namedBy(html), namedBy), file]);
    return { name: file.replace(/(^|\/)index\.html$/, '$1'), title: decode(title), needs };
  });
  parts.push({ name: 'search', needs: placesOf(search) });
  return { id: hashOf(JSON.stringify(files)), base, files, parts, engine };
}

const hashOf = (content) => createHash('sha256').update(content).digest('hex').slice(0, 12);
const integrityOf = (content) => `sha256-${createHash('sha256').update(content).digest('base64')}`;
const decode = (text) => text.replaceAll('&#39;', "'").replaceAll('&amp;', '&');

function markPage(page) {
  const html = readFileSync(page, 'utf8');
  const mark = hashOf(html);
  writeFileSync(page, html.replace('</head>', `<meta name="edition" content="${mark}"></head>`));
  return mark;
}

/** Returns a function that finds the assets mentioned in a text. */
function namesIn(root, assets) {
  const byName = Map.groupBy(assets, (file) => file.slice(file.lastIndexOf('/') + 1));
  const found = new Map();
  return (text, file) => {
    if (file && found.has(file)) return found.get(file);
    const names = assetNamesIn(text ?? readFileSync(join(root, file), 'utf8'));
    const files = new Set(names.flatMap((name) => byName.get(name) ?? []));
    if (file) found.set(file, files);
    return files;
  };
}

function reachable(first, namedBy) {
  const found = new Set(first);
  for (const file of found) // iteration includes items added during the loop
    if (!/\.(woff2|wasm|webp)$/.test(file))
      for (const next of namedBy(undefined, file)) found.add(next);
  return found;
}
