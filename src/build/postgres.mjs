// An Astro integration that publishes PGlite, which is PostgreSQL compiled to WebAssembly. Its files
// are outside `_astro/`, so they count toward neither a page's weight nor the offline copy.

import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { BINARIES, DIRECTORY, EXTENSION, GZIPPED } from '../chapters/sql/vacuum/download.ts';

const PACKAGE = 'node_modules/@electric-sql/pglite';
const MODULE = /^(index|chunk-\w+)\.js$/;

/** Returns a function that reads each published file, by its name. @returns {Map<string, () => Buffer>} */
export function postgresFiles() {
  const read = (name) => readFileSync(`${PACKAGE}/dist/${name}`);
  const modules = readdirSync(`${PACKAGE}/dist`).filter((name) => MODULE.test(name));
  return new Map([
    ...[...modules, EXTENSION].map((name) => [name, () => read(name)]),
    ...BINARIES.map((name) => [name + GZIPPED, () => gzipSync(read(name))]),
    ['LICENSE', () => readFileSync(`${PACKAGE}/LICENSE`)],
  ]);
}

/** @returns {import('astro').AstroIntegration} */
export function postgres() {
  return {
    name: 'postgres',
    hooks: {
      'astro:build:done': ({ dir }) => {
        const directory = new URL(DIRECTORY, dir);
        mkdirSync(directory, { recursive: true });
        for (const [name, read] of postgresFiles()) writeFileSync(new URL(name, directory), read());
      },
      'astro:server:setup': ({ server }) => {
        server.middlewares.use(({ url }, response, next) => {
          const name = url.split(`/${DIRECTORY}`)[1];
          const read = name && postgresFiles().get(name);
          if (!read) return next();
          const type = MODULE.test(name) ? 'text/javascript' : 'application/octet-stream';
          response.writeHead(200, { 'Content-Type': type }).end(read());
        });
      },
    },
  };
}
