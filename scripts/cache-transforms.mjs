// A Vite plugin that keeps compiled components and pages from one build to the next.
//
// Each result is stored with a hash of the file and of everything else that its compiler reads.
// A file has one entry for each environment, so the cache does not grow with edits.

import { hash } from 'node:crypto';
import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { digestOf, ROOT, readInputs } from '../src/build/cached-build.ts';

const CACHE = join(ROOT, 'node_modules/.cache/transforms');
const CONFIGURATION = ['astro.config.mjs', 'svelte.config.js'];

/** The other inputs of each plugin's compiler. */
const INPUTS = {
  'vite-plugin-svelte:compile': () => readInputs(ROOT, CONFIGURATION),
  '@mdx-js/rolldown': () => [
    ...readInputs(ROOT, [...CONFIGURATION, 'scripts', ...globSync('src/**/*.{ts,mjs,json}')]),
    // A glossary term links to a page by its title.
    ...readInputs(ROOT, ['content/docs']).map(([path, text]) => [
      path,
      /^title:.*/m.exec(text)?.[0] ?? '',
    ]),
  ],
};

/** @returns {import('vite').Plugin} */
export function cacheTransforms() {
  const wrapped = new WeakSet();
  return {
    name: 'cache-transforms',
    apply: 'build',
    configResolved({ base, mode, plugins }) {
      mkdirSync(CACHE, { recursive: true });
      for (const [name, inputs] of Object.entries(INPUTS)) {
        const { transform } = plugins.find((plugin) => plugin.name === name);
        if (wrapped.has(transform)) continue; // this hook runs for each environment
        wrapped.add(transform);
        transform.handler = cached(transform.handler, `${base} ${mode} ${digestOf(inputs())}`);
      }
    },
  };
}

/** @param {Function} transform @param {string} settings */
function cached(transform, settings) {
  return async function (code, id, options) {
    const path = join(CACHE, hash('sha256', `${this.environment.name} ${id}`));
    const key = hash('sha256', settings + code);
    const entry = readEntry(path);
    if (entry?.key === key) return entry.result;
    const compiled = await transform.call(this, code, id, options);
    const result = compiled && { ...compiled, map: null }; // the built site has no source maps
    writeFileSync(path, JSON.stringify({ key, result }));
    return result;
  };
}

/** Returns undefined if the entry is missing, or a build was interrupted while writing it. */
function readEntry(path) {
  try {
    return JSON.parse(readFileSync(path, 'utf8'));
  } catch {
    return undefined;
  }
}
