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

// The commands in node_modules/.bin are batch files on Windows, which would need a shell and quoting.
const ASTRO = 'node_modules/astro/bin/astro.mjs';
const TSC = 'node_modules/@typescript/native/bin/tsc';
const VITE = 'node_modules/vite/bin/vite.js';

/** Runs a script with this Node, and exits if it fails. */
function run(...args) {
  const { status } = spawnSync(process.execPath, args, { cwd: root, stdio: 'inherit' });
  if (status !== 0) process.exit(status ?? 1);
}

function buildLibrary() {
  run(VITE, 'build', '--config', 'vite.lib.config.ts', '--logLevel', 'warn');
  run(TSC, '-p', 'tsconfig.lib.json');
  writeFileSync(new URL('public/ferrisdb.d.ts', root), "export * from './types/index.js';\n");
}

const [verb, ...options] = process.argv.slice(2);
switch (verb) {
  case 'dev':
    buildLibrary();
    run('scripts/api-reference.mjs');
    run(ASTRO, 'dev', ...options);
    break;
  case 'library':
    buildLibrary();
    break;
  case 'build':
    buildLibrary();
    run('scripts/api-reference.mjs');
    run(ASTRO, 'build', ...options);
    run('scripts/check-links.mjs');
    if (!process.env.SITE_URL)
      console.warn(
        `No SITE_URL was given, so the pages name ${site} as their home. To publish them, build with SITE_URL=https://example.org`,
      );
    break;
  case 'preview':
    run(ASTRO, 'preview', ...options);
    break;
  default:
    console.error('Usage: node scripts/site.mjs dev|library|build|preview');
    process.exit(2);
}
