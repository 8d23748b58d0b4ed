// A Vite plugin that replaces the engine's modules with a bundle, in the development server and
// while a build renders the pages. Otherwise Vite would transform over 600 modules one by one, and
// the browser would request all of them for every page. The built site's scripts do not use it.
//
//     src/kit/engine.ts   ─load─>   export * from 'node_modules/.cache/engine/…/engine-HASH.mjs'
//
// 1. src/kit/engine.ts, and every engine module that the site imports directly, is an entry point of
//    one bundle, so that each class exists once.
// 2. The bundle is built again when an engine file changes, or a file that imports one directly.
// 3. On the server, Node loads the bundle itself. Vite's module runner would turn each use of an
//    import into a getter call, which slows the engine's inner loops.

import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { build } from 'rolldown';
import { normalizePath } from 'vite';
import { findFiles } from './find-files.mjs';

const root = normalizePath(fileURLToPath(new URL('../..', import.meta.url)));
const ENGINE = `${root}engine/`;
const OUTPUT = `${root}node_modules/.cache/engine/`;
const KIT = `${root}src/kit/engine.ts`;
const WORKER = `${ENGINE}api/worker.ts`;
/** The engine's modules, and the virtual modules that other plugins derive from them. */
const FROM_ENGINE = /\/(engine\/.+|kit\/engine)\.ts|virtual:(engine-|database-|.*workshop-judge)/;
/** The site also imports the benchmarks' workloads. */
const IMPORTERS = ['src/**/*.{ts,svelte,astro}', 'bench/*.ts'];

/** @typedef {Map<string, import('rolldown').OutputChunk>} Bundle the chunk of each entry point */

/** @returns {import('vite').Plugin} */
export function bundledEngine() {
  /** @type {Promise<Bundle> | undefined} */
  let bundle;
  /** The server has its own directory, so that a build never rewrites a file that it is reading. */
  let directory = `${OUTPUT}build/`;
  return {
    name: 'bundled-engine',
    enforce: 'pre',
    applyToEnvironment: ({ name, config }) => name !== 'client' || config.command === 'serve',
    configureServer({ config }) {
      // A build also starts a server, in middleware mode, to load the content.
      if (!config.server.middlewareMode) directory = `${OUTPUT}server/`;
      bundle ??= buildBundle(directory);
      bundle.catch(() => {}); // `load` reports the error
    },
    load: {
      filter: { id: /\/(engine\/[^?]+|kit\/engine)\.(ts|mjs)(\?(v=|worker_file).*)?$/ },
      async handler(id) {
        const [path] = id.split('?');
        // The empty map keeps Vite from inlining the chunk's own, which is large.
        if (path.startsWith(OUTPUT))
          return { code: readFileSync(path, 'utf8'), map: { mappings: '' } };
        if (!path.startsWith(ENGINE) && path !== KIT) return undefined;
        const chunk = (await (bundle ??= buildBundle(directory))).get(path);
        if (!chunk) this.error(`Import ${path} through src/kit/engine.ts.`);
        return facadeOf(directory, chunk, this.environment.name === 'client');
      },
    },
    hotUpdate({ file, modules }) {
      // An editor's temporary file may be gone by the time that its creation is reported.
      const isImporter =
        file.startsWith(`${root}src/`) && existsSync(file) && engineImportsOf(file).length > 0;
      if (!isImporter && !file.startsWith(ENGINE)) return undefined;
      bundle = undefined;
      const { moduleGraph } = this.environment;
      const stale = [...moduleGraph.idToModuleMap.values()].filter(({ id }) =>
        FROM_ENGINE.test(id),
      );
      for (const module of stale) moduleGraph.invalidateModule(module);
      return [...modules, ...stale];
    },
  };
}

/** Returns the paths of the engine modules that a file imports. @param {string} file */
function engineImportsOf(file) {
  const matches = readFileSync(file, 'utf8').matchAll(
    /(?:from |import\()'[./]+engine\/(.+?\.ts)'/g,
  );
  return [...matches].map(([, path]) => ENGINE + path);
}

/** @param {string} directory @returns {Promise<Bundle>} */
async function buildBundle(directory) {
  const imports = findFiles(IMPORTERS, root)
    .map((file) => normalizePath(root + file))
    .flatMap((path) => (path === KIT ? [KIT] : engineImportsOf(path)));
  const { output } = await build({
    input: [...new Set([WORKER, ...imports])],
    tsconfig: false,
    external: /^(node:|[\w@][\w.-]*(\/|$))/, // packages
    checks: { ineffectiveDynamicImport: false },
    plugins: [
      {
        name: 'worker-url',
        transform: {
          filter: { id: /worker-client\.ts$/ },
          handler: (code) => ({
            code: code.replaceAll("'../worker.ts'", "'/engine/api/worker.ts'"),
            map: null,
          }),
        },
      },
    ],
    output: {
      dir: directory,
      entryFileNames: '[name]-[hash].mjs',
      chunkFileNames: '[name]-[hash].mjs',
      comments: false,
      sourcemap: true,
    },
  });
  const entries = output.filter(({ isEntry }) => isEntry);
  return new Map(entries.map((chunk) => [normalizePath(chunk.facadeModuleId), chunk]));
}

/**
 * @param {string} directory
 * @param {import('rolldown').OutputChunk} chunk
 * @param {boolean} isForBrowser
 */
function facadeOf(directory, { fileName, exports }, isForBrowser) {
  const path = JSON.stringify(directory + fileName);
  if (isForBrowser) return `export * from ${path};`;
  return `import { createRequire } from 'node:module';
    export const { ${exports} } = createRequire(${path})(${path});`;
}
