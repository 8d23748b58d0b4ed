// An Astro integration that lets the development server start without the library and the API
// reference. It builds each of them when a browser asks for it (src/build/prebuild.mjs).
//
// A build generates the reference too, which must not reload the server's open pages. The server
// therefore does not watch those files. It also creates a placeholder for each missing one, because
// Astro keeps a single list of pages for the server and the build (.astro/content-modules.mjs).

import { execFile } from 'node:child_process';
import { createReadStream, existsSync, writeFileSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { promisify } from 'node:util';
import { normalizePath } from 'vite';
import { refreshUntilConfirmed } from './refresh-content.ts';

const LIBRARY = /\/(ferrisdb[\w-]*\.js)(\?|$)/;
const TYPES = /\/ferrisdb\.d\.ts$/;
const REFERENCE_PAGES = ['changelog', 'api', 'drizzle', 'kysely', 'level', 'sql-api', 'sql-load'];
const REFERENCE = new RegExp(`/reference/(${REFERENCE_PAGES.join('|')})/`);
const REFERENCE_FILES = REFERENCE_PAGES.map((name) => resolve(`content/docs/reference/${name}.md`));
const PLACEHOLDER = '---\ntitle: API reference\npagefind: false\n---\n';
const REFERENCE_INPUT = /^(cli|engine|package|src[\\/]build)[\\/]/;

/**
 * The response to a navigation while the reference is out of date. The navigation must not start the
 * generation itself, because new content reloads the open page, which would cancel the navigation.
 */
const NOTICE = `<!doctype html><meta name="color-scheme" content="light dark">
<meta name="viewport" content="width=device-width"><title>API reference</title>
<p style="margin: 2rem; font: 1.125rem sans-serif">Generating the API reference. It opens in a few seconds.
<script type="module">
  if ((await fetch(location.href)).status < 500) location.reload();
  else document.querySelector('p').textContent = 'Could not generate the API reference. See the server log.';
</script>`;

/** @param {string} part */
export const prebuild = (part) =>
  promisify(execFile)(process.execPath, ['src/build/prebuild.mjs', part]);

/**
 * Astro's own invalidation is lost if it occurs while a page is loading the content. The server
 * would then keep the previous pages.
 * @param {import('vite').ViteDevServer} server
 */
function invalidateContent(server) {
  for (const { moduleGraph } of Object.values(server.environments)) {
    const content = moduleGraph.getModuleById('\0astro:data-layer-content');
    if (content) moduleGraph.invalidateModule(content);
    for (const path of REFERENCE_FILES) moduleGraph.onFileChange(normalizePath(path));
  }
  for (const path of REFERENCE_FILES) server.watcher.emit('all', 'change', path); // for search
}

/** @returns {import('astro').AstroIntegration} */
export function onDemand() {
  return {
    name: 'on-demand',
    hooks: {
      'astro:config:setup': ({ command, updateConfig }) => {
        if (command !== 'dev' && command !== 'sync') return;
        for (const path of REFERENCE_FILES) if (!existsSync(path)) writeFileSync(path, PLACEHOLDER);
        updateConfig({ vite: { server: { watch: { ignored: REFERENCE_FILES } } } });
      },
      'astro:server:setup': ({ server, refreshContent }) => {
        let inputVersion = 0;
        let generatedVersion;
        let generation;
        server.watcher.on('all', (_event, path) => {
          if (REFERENCE_INPUT.test(relative('.', path))) inputVersion++;
        });
        const generateReference = async () => {
          const version = inputVersion;
          await prebuild('reference');
          await refreshUntilConfirmed(refreshContent);
          invalidateContent(server);
          generatedVersion = version;
        };
        const handle = async ({ url, headers }, response, next) => {
          const library = LIBRARY.exec(url)?.[1];
          if (library) {
            await prebuild('library');
            // Vite may not have noticed the new file yet.
            response.setHeader('Content-Type', 'text/javascript');
            return createReadStream(`public/${library}`).on('error', next).pipe(response);
          }
          if (TYPES.test(url)) await prebuild('types');
          if (!REFERENCE.test(url)) return next();
          if (generatedVersion === inputVersion && REFERENCE_FILES.every(existsSync)) return next();
          if (headers.accept?.includes('text/html'))
            return response.writeHead(503, { 'Content-Type': 'text/html' }).end(NOTICE);
          await (generation ??= generateReference().finally(() => (generation = undefined)));
          next();
        };
        server.middlewares.use((request, response, next) =>
          handle(request, response, next).catch(next),
        );
      },
    },
  };
}
