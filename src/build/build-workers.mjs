// Bundles all of the site's workers into dist/, for prebuild.mjs. Every file named `worker.ts` or
// `NAME-worker.ts` is an entry point. In one build, the engine is compiled once, and the workers
// share its chunks.

import { basename } from 'node:path';
import { build } from 'vite';
import { checks, target, treeshake } from '../../scripts/build/target.mjs';
import { engineWithout } from './engine-without.mjs';
import { findFiles } from './find-files.mjs';
import { listPackages } from './notices.mjs';

/**
 * Makes each worker import all of its chunks directly. The browser would otherwise discover them
 * import by import, in up to six round trips.
 * @type {import('vite').Plugin}
 */
const hoistImports = {
  name: 'hoist-imports',
  renderChunk(code, { isEntry, imports }, _options, { chunks }) {
    if (!isEntry) return undefined;
    const paths = new Set(imports);
    for (const path of paths) for (const next of chunks[path].imports) paths.add(next);
    return [code, ...[...paths].map((path) => `import './${basename(path)}';`)].join('\n');
  },
};

await build({
  configFile: false,
  publicDir: false,
  logLevel: 'warn',
  base: './',
  plugins: [engineWithout(), hoistImports, listPackages('workers')],
  worker: { format: 'es', rolldownOptions: { checks } },
  build: {
    target,
    assetsDir: '_astro',
    manifest: 'manifest.json',
    modulePreload: false, // it needs a document
    reportCompressedSize: false,
    rolldownOptions: {
      input: findFiles([
        'src/{chapters,labs,workshop,site/search}/**/{,*-}worker.ts',
        'engine/api/worker.ts',
      ]),
      checks,
      treeshake,
    },
  },
});
