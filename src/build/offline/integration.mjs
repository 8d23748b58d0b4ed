// An Astro integration that adds offline support to the built site: a service worker with this
// build's manifest, and a content-hashed copy of the engine.

import { fileURLToPath } from 'node:url';
import { build } from 'vite';
import { editionOf } from './edition-of.mjs';
import { copyEngine } from './engine-copy.mjs';

/**
 * Must be the last integration, because a page modified afterward would not match the manifest.
 * @param {string} base
 * @returns {import('astro').AstroIntegration}
 */
export function offline(base) {
  return {
    name: 'offline',
    hooks: {
      'astro:build:done': async ({ dir }) => {
        const root = fileURLToPath(dir);
        copyEngine(root);
        await writeServiceWorker(root, base);
      },
    },
  };
}

/** Writes the service worker for a built site. @param {string} root @param {string} base */
export async function writeServiceWorker(root, base) {
  await build({
    configFile: false,
    publicDir: false,
    logLevel: 'warn',
    define: { EDITION: JSON.stringify(editionOf(root, base)) },
    build: {
      outDir: root,
      emptyOutDir: false,
      modulePreload: false,
      rolldownOptions: {
        input: fileURLToPath(new URL('../../site/offline/service-worker.ts', import.meta.url)),
        // Emit a classic script, because not every browser supports module service workers.
        output: { format: 'iife', entryFileNames: 'service-worker.js' },
      },
    },
  });
}
