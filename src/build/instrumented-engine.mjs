// An Astro integration that publishes the instrumented engine (src/build/build-code.mjs) under
// `_code/`. No page names those files, so they count toward neither its weight nor the offline copy.

import { mkdirSync, writeFileSync } from 'node:fs';
import { prebuild } from './on-demand.mjs';

const FILE = /\/_code\/([^?]+)/;
const INDEX = /^[\w-]+\.json$/;

/**
 * @param {() => Iterable<readonly [string, Uint8Array]>} build returns the files, by path
 * @returns {import('astro').AstroIntegration}
 */
export function instrumentedEngine(build) {
  return {
    name: 'instrumented-engine',
    hooks: {
      'astro:build:done': ({ dir }) => {
        for (const [path, contents] of build()) {
          const url = new URL(`_code/${path}`, dir);
          mkdirSync(new URL('.', url), { recursive: true });
          writeFileSync(url, contents);
        }
      },
      'astro:server:setup': ({ server }) => {
        const files = new Map();
        const handle = async ({ url }, response, next) => {
          const name = FILE.exec(url)?.[1];
          if (!name) return next();
          if (INDEX.test(name)) {
            await prebuild('code'); // in another process, so that the server stays responsive
            for (const [path, contents] of build()) files.set(path, contents);
          }
          const contents = files.get(`./${name}`);
          response.writeHead(contents ? 200 : 404).end(contents);
        };
        server.middlewares.use((request, response, next) =>
          handle(request, response, next).catch(next),
        );
      },
    },
  };
}
