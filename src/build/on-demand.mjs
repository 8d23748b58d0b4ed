// An Astro integration that lets the development server start without the library and the API
// reference. It builds each of them when a browser asks for it (src/build/prebuild.mjs).

import { execFile } from 'node:child_process';
import { createReadStream } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

const LIBRARY = /\/(ferrisdb[\w-]*\.js)(\?|$)/;
const TYPES = /\/ferrisdb\.d\.ts$/;
const REFERENCE = /\/reference\/(api|drizzle|kysely|level|sql-api|sql-load)\//;

/**
 * Shown if the reference is not ready within `WAIT_MS`. A request cannot simply wait, because new
 * content reloads the open page, which would cancel the navigation.
 */
const NOTICE = `<!doctype html><meta name="color-scheme" content="light dark">
<meta name="viewport" content="width=device-width"><title>API reference</title>
<p style="margin: 2rem; font: 1.125rem sans-serif">Generating the API reference. It opens in a few seconds.`;
const WAIT_MS = 1500;

/** @param {string} part */
export const prebuild = (part) =>
  promisify(execFile)(process.execPath, ['src/build/prebuild.mjs', part]);

/** @returns {import('astro').AstroIntegration} */
export function onDemand() {
  return {
    name: 'on-demand',
    hooks: {
      'astro:server:setup': ({ server, refreshContent }) => {
        let generation;
        const isReferenceReady = () => {
          generation ??= prebuild('reference')
            .then(() => refreshContent({}))
            .finally(() => (generation = undefined));
          return Promise.race([generation.then(() => true), sleep(WAIT_MS, false)]);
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
          const isPrefetch = 'sec-purpose' in headers;
          if (!REFERENCE.test(url) || (!isPrefetch && (await isReferenceReady()))) return next();
          response.writeHead(503, { 'Content-Type': 'text/html', Refresh: '0' }).end(NOTICE);
        };
        server.middlewares.use((request, response, next) =>
          handle(request, response, next).catch(next),
        );
      },
    },
  };
}
