// An Astro integration that keeps a build, a check or a test from disturbing a running development
// server. on-demand.mjs does the same for the API reference, and bundled-engine.mjs for the engine.

// @ts-check

import { resolve } from 'node:path';

/** The tests, and the paths that other commands write. */
const UNWATCHED = [
  ...['.reports', '.svelte-check', 'coverage', 'dist', 'dist-root', 'lib'],
  ...['playwright-report', 'screenshots', 'test-results', 'tests'],
  '.astro/content-assets.mjs', // every sync rewrites it; the server needs no watcher for its own
];

/** @returns {import('astro').AstroIntegration} */
export function serverIsolation() {
  return {
    name: 'server-isolation',
    hooks: {
      'astro:config:setup': ({ command, updateConfig }) => {
        if (command !== 'dev') return;
        updateConfig({
          vite: {
            // Vite replaces a cache that has another configuration. With a shared one, the server's
            // pages would load parts of two bundles, and thus two copies of Svelte's runtime.
            cacheDir: resolve('node_modules/.vite/server'),
            server: { watch: { ignored: UNWATCHED.map((path) => resolve(path)) } },
          },
        });
      },
    },
  };
}
