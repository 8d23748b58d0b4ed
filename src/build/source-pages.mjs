// An Astro integration that adds a page for each published source file, and a redirect for each
// former page.

import { fileURLToPath } from 'node:url';
import { base, repositoryUrl } from '../../scripts/build/address.mjs';
import locations from '../site/source/locations.json' with { type: 'json' };
import { writeRedirects } from './source-redirects.ts';

/** @returns {import('astro').AstroIntegration} */
export function sourcePages() {
  return {
    name: 'source-pages',
    hooks: {
      'astro:config:setup': ({ injectRoute }) =>
        injectRoute({
          pattern: 'source/[directory]/[...rest]',
          entrypoint: new URL('../site/source/FilePage.astro', import.meta.url),
        }),
      'astro:build:done': ({ dir }) =>
        writeRedirects(locations, { root: fileURLToPath(dir), base, repositoryUrl }),
    },
  };
}
