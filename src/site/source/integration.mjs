// An Astro integration that adds a page for each published source file, and a redirect for each
// former page.

import { fileURLToPath } from 'node:url';
import { base, repositoryUrl } from '../address.mjs';
import locations from './locations.json' with { type: 'json' };
import { writeRedirects } from './redirects.ts';

/** @returns {import('astro').AstroIntegration} */
export function sourcePages() {
  return {
    name: 'source-pages',
    hooks: {
      'astro:config:setup': ({ injectRoute }) =>
        injectRoute({
          pattern: 'source/[directory]/[...rest]',
          entrypoint: new URL('./FilePage.astro', import.meta.url),
        }),
      'astro:build:done': ({ dir }) =>
        writeRedirects(locations, { root: fileURLToPath(dir), base, repositoryUrl }),
    },
  };
}
