// An Astro integration that lets the development server start without the library and the API
// reference. It builds each of them when a browser asks for it (scripts/prebuild.mjs).

import { execFile } from 'node:child_process';
import { createReadStream } from 'node:fs';
import { promisify } from 'node:util';

const LIBRARY = /\/(ferrisdb[\w-]*\.js)(\?|$)/;
const TYPES = /\/ferrisdb\.d\.ts$/;
const REFERENCE = /\/reference\/(api|drizzle|kysely|level|sql-api|sql-load)\//;

/** @param {string} part */
const prebuild = (part) => promisify(execFile)(process.execPath, ['scripts/prebuild.mjs', part]);

/** @returns {import('astro').AstroIntegration} */
export function onDemand() {
  return {
    name: 'on-demand',
    hooks: {
      'astro:server:setup': ({ server, refreshContent }) => {
        const handle = async ({ url }, response, next) => {
          const library = LIBRARY.exec(url)?.[1];
          if (library) {
            await prebuild('library');
            // Vite may not have noticed the new file yet.
            response.setHeader('Content-Type', 'text/javascript');
            return createReadStream(`public/${library}`).on('error', next).pipe(response);
          }
          if (TYPES.test(url)) await prebuild('types');
          if (REFERENCE.test(url)) await prebuild('reference').then(() => refreshContent({}));
          next();
        };
        server.middlewares.use((request, response, next) =>
          handle(request, response, next).catch(next),
        );
      },
    },
  };
}
