// node scripts/site.mjs dev|library|build|preview [NAME=VALUE...] [options for astro]
//
//   dev      serves the site with live reload
//   library  builds engine/ into public/: ferrisdb.js, its worker, and the types beside it
//   build    builds the library, the API reference and the site, then checks every link
//   preview  serves what `build` wrote
//
// NAME=VALUE sets an environment variable, in any shell; build/address.mjs lists them. COI=1 adds
// the headers that SharedArrayBuffer needs (see astro.config.mjs).

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { usageError } from './arguments.mjs';
import { heapOptions, limitNativeHeaps } from './memory.ts';
import { fail, runNode } from './processes.mjs';

process.env.ASTRO_TELEMETRY_DISABLED = '1';
// The check contacts the registry, and advises an upgrade that would replace the pinned packages.
process.env.ASTRO_DISABLE_UPDATE_CHECK = 'true';
limitNativeHeaps();

// The commands in node_modules/.bin are batch files on Windows, which would need a shell and quoting.
const ASTRO = 'node_modules/astro/bin/astro.mjs';
const PREBUILD = 'src/build/prebuild.mjs';

/** @param {string[]} args */
const run = (...args) => runNode([...heapOptions(128), ...args]);

const [verb, ...words] = process.argv.slice(2);
/** @type {string[]} */
const options = [];
for (const word of words) {
  const [, name, value] = /^([A-Z_]+)=(.*)/.exec(word) ?? [];
  if (name) process.env[name] = value;
  // `npm start -- -- --port 5000`, with a second separator, is also accepted.
  else if (word !== '--') options.push(word);
}
const { outDir, site } = await import('./build/address.mjs').catch(({ message }) => fail(message));

if (options.includes('--help') && verb !== 'library') {
  await run(ASTRO, verb, '--help');
  process.exit(0);
}
switch (verb) {
  case 'dev':
    await run(ASTRO, 'dev', ...options);
    break;
  case 'library':
    if (options.length > 0) usageError('`library` takes no options');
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
    if (
      !existsSync(resolve(import.meta.dirname, '..', outDir, 'index.html')) &&
      !options.some((option) => /^(--outDir|stop|status|logs)/.test(option))
    )
      fail(`There is no built site in ${outDir}. Run \`npm run build\` first.`);
    await run(ASTRO, 'preview', ...options);
    break;
  default:
    usageError(`Unknown command: ${verb}`);
}
