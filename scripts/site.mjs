// node scripts/site.mjs dev|library|build|preview [options for astro]
//
//   dev      builds the library and the API reference, then serves the site with live reload
//   library  builds engine/ into public/: ferrisdb.js, its worker, and the types beside it
//   build    builds the library, the API reference and the site, then checks every link
//   preview  serves what `build` wrote
//
// Address and folders come from the environment: see address.mjs. COI=1 adds the headers that
// SharedArrayBuffer needs (see astro.config.mjs).

import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { site } from './address.mjs';

process.env.ASTRO_TELEMETRY_DISABLED = '1';

const root = new URL('..', import.meta.url);

/** Runs a program from node_modules/.bin, and exits if it fails. */
function run(program, ...args) {
  const shell = process.platform === 'win32';
  const { status } = spawnSync(program, args, { cwd: root, stdio: 'inherit', shell });
  if (status !== 0) process.exit(status ?? 1);
}

function buildLibrary() {
  run('vite', 'build', '--config', 'vite.lib.config.ts', '--logLevel', 'warn');
  run('tsc', '-p', 'tsconfig.lib.json');
  writeFileSync(new URL('public/ferrisdb.d.ts', root), "export * from './types/index.js';\n");
}

const [verb, ...options] = process.argv.slice(2);
switch (verb) {
  case 'dev':
    buildLibrary();
    run('node', 'scripts/api-reference.mjs');
    run('astro', 'dev', ...options);
    break;
  case 'library':
    buildLibrary();
    break;
  case 'build':
    buildLibrary();
    run('node', 'scripts/api-reference.mjs');
    run('astro', 'build', ...options);
    run('node', 'scripts/check-links.mjs');
    if (!process.env.SITE_URL)
      console.warn(
        `No SITE_URL was given, so the pages name ${site} as their home. To publish them, build with SITE_URL=https://example.org`,
      );
    break;
  case 'preview':
    run('astro', 'preview', ...options);
    break;
  default:
    console.error('Usage: node scripts/site.mjs dev|library|build|preview');
    process.exit(2);
}
