// node scripts/site.mjs dev|library|build|preview [options for astro]
//
//   dev      serves the site with live reload
//   library  builds engine/ into public/: ferrisdb.js, its worker, and the types beside it
//   build    builds the library, the API reference and the site, then checks every link
//   preview  serves what `build` wrote
//
// Address and folders come from the environment: see address.mjs. COI=1 adds the headers that
// SharedArrayBuffer needs (see astro.config.mjs).

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { site } from '../src/site/address.mjs';

process.env.ASTRO_TELEMETRY_DISABLED = '1';

const root = new URL('..', import.meta.url);

// The commands in node_modules/.bin are batch files on Windows, which would need a shell and quoting.
const ASTRO = 'node_modules/astro/bin/astro.mjs';
/** Compilers allocate heavily; a larger initial heap avoids most garbage collections. */
const HEAP = [
  '--min-semi-space-size=128',
  '--max-semi-space-size=128',
  '--initial-old-space-size=1024',
];
const PREBUILD = 'src/build/prebuild.mjs';

/** Runs a script with this Node, and exits if it fails. */
async function run(...args) {
  const child = spawn(process.execPath, [...HEAP, ...args], { cwd: root, stdio: 'inherit' });
  const [status] = await once(child, 'exit');
  if (status !== 0) process.exit(status ?? 1);
}

const [verb, ...options] = process.argv.slice(2);
switch (verb) {
  case 'dev':
    await run(ASTRO, 'dev', ...options);
    break;
  case 'library':
    await run(PREBUILD, 'library', 'types');
    break;
  case 'build':
    await Promise.all([run(PREBUILD, 'library', 'types'), run(PREBUILD, 'reference')]);
    // Astro needs the workers only after it has compiled the pages.
    await Promise.all([run(PREBUILD, 'workers', 'code'), run(ASTRO, 'build', ...options)]);
    await run('src/build/check-links.mjs');
    if (!process.env.SITE_URL)
      console.log(
        `No SITE_URL was given, so the pages name ${site} as their home. To publish them, build with SITE_URL=https://example.org`,
      );
    break;
  case 'preview':
    await run(ASTRO, 'preview', ...options);
    break;
  default:
    console.error('Usage: node scripts/site.mjs dev|library|build|preview');
    process.exit(2);
}
