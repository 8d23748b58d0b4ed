// An Astro integration that lists the modules of each page's first island in the page's head: its
// component, its renderer and their static imports. The browser can then fetch them in parallel,
// instead of import by import.
//
//     <script type="application/json" id="opening-modules">["/ferrisdb/_astro/Figure.abc.js"]</script>
//
// client-use.ts preloads the list after the first paint, unless the reader saves data. An island
// with another directive gets `<link rel="modulepreload">` elements instead.
//
// The largest module is first, so that it keeps the connection busy during the round trips of the
// small ones.

import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { fileURLToPath } from 'node:url';

const ISLAND = /<astro-island\b[^>]*>/g;
const IMPORT = /(?:\bfrom|\bimport)\s*["'`](\.{1,2}\/[^"'`]+\.js)["'`]/g;

/** @returns {import('astro').AstroIntegration} */
export function preloadIslands() {
  let base = '/';
  return {
    name: 'preload-islands',
    hooks: {
      'astro:config:done': ({ config }) => {
        base = config.base.endsWith('/') ? config.base : `${config.base}/`;
      },
      'astro:build:done': ({ dir, pages }) => {
        const root = fileURLToPath(dir);
        const known = new Map();
        for (const { pathname } of pages) {
          const page = join(root, pathname, 'index.html');
          if (existsSync(page)) addPreloads(page, root, base, known);
        }
      },
    },
  };
}

function addPreloads(page, root, base, known) {
  const html = readFileSync(page, 'utf8');
  const [first = ''] = html.match(ISLAND) ?? [];
  const files = modulesOf(first, root, base, known);
  if (files.length === 0) return;
  const named = !first.includes(' client="use"')
    ? files.map((file) => `<link rel="modulepreload" href="${file}">`).join('')
    : `<script type="application/json" id="opening-modules">${JSON.stringify(files)}</script>`;
  writeFileSync(page, html.replace('</head>', `${named}</head>`));
}

/** Returns the URLs of all modules that an island needs. @param {string} tag @returns {string[]} */
function modulesOf(tag, root, base, known) {
  const entries = [...tag.matchAll(/ (?:component|renderer)-url="([^"]+)"/g)];
  const files = entries.flatMap(([, address]) => [
    ...closure(root, address.slice(base.length), known),
  ]);
  const sizeOf = (file) => statSync(join(root, file)).size;
  return [...new Set(files)].sort((a, b) => sizeOf(b) - sizeOf(a)).map((file) => base + file);
}

/** Returns a built script and its transitive static imports. @returns {Set<string>} */
function closure(root, entry, known) {
  const found = new Set();
  const visit = (file) => {
    if (found.has(file)) return;
    found.add(file);
    for (const next of importsOf(root, file, known)) visit(next);
  };
  visit(entry);
  return found;
}

function importsOf(root, file, known) {
  return known.getOrInsertComputed(file, () => {
    const code = readFileSync(join(root, file), 'utf8');
    const next = [...code.matchAll(IMPORT)].map(([, path]) => posix.join(dirname(file), path));
    return next.filter((path) => existsSync(join(root, path)));
  });
}
