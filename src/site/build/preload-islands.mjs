// An Astro integration that preloads the modules of each page's first figure, which is usually
// visible on load. Listing them in the head fetches them in parallel instead of import by import.
//
//     <link rel="modulepreload" href="/ferrisdb/_astro/Figure.abc.js">
//
// If all figures on a page use `client:use`, preloading would waste 100 kB on readers who never
// interact. The modules are then only listed, and client-use.ts preloads them on first interaction:
//
//     <script type="application/json" id="modules-on-use">["/ferrisdb/_astro/Figure.abc.js"]</script>
//
// The integration rewrites the built HTML. It picks the first island that hydrates when visible, or
// else the first island, and lists its component, its renderer and their static imports.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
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
  const islands = html.match(ISLAND) ?? [];
  const first = islands.find((tag) => / client="(visible|load)"/.test(tag));
  const files = modulesOf(first ?? islands[0] ?? '', root, base, known);
  if (files.length === 0) return;
  const named = first
    ? files.map((file) => `<link rel="modulepreload" href="${file}">`).join('')
    : `<script type="application/json" id="modules-on-use">${JSON.stringify(files)}</script>`;
  writeFileSync(page, html.replace('</head>', `${named}</head>`));
}

/** Returns the URLs of all modules that an island needs. @param {string} tag @returns {string[]} */
function modulesOf(tag, root, base, known) {
  const entries = [...tag.matchAll(/ (?:component|renderer)-url="([^"]+)"/g)];
  const files = entries.flatMap(([, address]) => [
    ...closure(root, address.slice(base.length), known),
  ]);
  return [...new Set(files)].map((file) => base + file);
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
  if (!known.has(file)) {
    const code = readFileSync(join(root, file), 'utf8');
    const next = [...code.matchAll(IMPORT)].map(([, path]) => posix.join(dirname(file), path));
    known.set(
      file,
      next.filter((path) => existsSync(join(root, path))),
    );
  }
  return known.get(file);
}
