// Bundles all of the site's workers into dist/, for prebuild.mjs. Every file named `worker.ts` or
// `NAME-worker.ts` is an entry point. In one build, the engine is compiled once, and the workers
// share its chunks.

import { globSync } from 'node:fs';
import { build } from 'vite';
import { engineWithout } from '../src/chapters/operation/simulation/engine-without.mjs';
import { target, treeshake } from './target.mjs';

await build({
  configFile: false,
  publicDir: false,
  logLevel: 'warn',
  base: './',
  plugins: [engineWithout()],
  worker: { format: 'es' },
  build: {
    target,
    assetsDir: '_astro',
    manifest: 'manifest.json',
    modulePreload: false, // it needs a document
    reportCompressedSize: false,
    rolldownOptions: {
      input: globSync(['src/{chapters,labs,workshop}/**/{,*-}worker.ts', 'engine/api/worker.ts']),
      checks: { pluginTimings: false },
      treeshake,
    },
  },
});
