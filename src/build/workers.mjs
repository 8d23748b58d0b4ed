// A Vite plugin that points each `new Worker(new URL('./worker.ts', import.meta.url))` of the built
// site at the output of src/build/build-workers.mjs. Vite would start a separate build for each.

import { posix } from 'node:path';

const WORKER_URL = /new URL\((['"])(\.[^'"]*worker\.ts)\1/g;
const MANIFEST = './manifest.json';

/**
 * @param {() => Iterable<readonly [string, Uint8Array]>} build returns the bundled workers, by path
 * @returns {import('vite').Plugin}
 */
export function workers(build) {
  /** @type {Map<string, Uint8Array>} */
  let files;
  return {
    name: 'workers',
    apply: 'build',
    applyToEnvironment: ({ name }) => name === 'client',
    buildStart() {
      files = new Map(build());
      for (const [path, source] of files)
        if (path !== MANIFEST)
          this.emitFile({ type: 'asset', fileName: posix.normalize(path), source });
    },
    transform: {
      filter: { code: 'worker.ts', id: { exclude: /^\0|\?raw/ } },
      handler(code, id) {
        const { base, root } = this.environment.config;
        const manifest = JSON.parse(files.get(MANIFEST));
        return code.replace(WORKER_URL, (original, _quote, path) => {
          const entry = manifest[posix.join(id.slice(root.length + 1), '..', path)];
          return entry ? `new URL(/* @vite-ignore */ '${base}${entry.file}'` : original;
        });
      },
    },
  };
}
