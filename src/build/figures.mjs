// An Astro integration that injects page.ts into every page, and registers the `client:use`
// directive (client-use.ts).

import { fileURLToPath } from 'node:url';

const page = fileURLToPath(new URL('../kit/page/', import.meta.url));

/** @returns {import('astro').AstroIntegration} */
export function figures() {
  return {
    name: 'figures',
    hooks: {
      'astro:config:setup': ({ addClientDirective, injectScript }) => {
        addClientDirective({ name: 'use', entrypoint: `${page}client-use.ts` });
        injectScript('page', `import ${JSON.stringify(`${page}page.ts`)};`);
      },
    },
  };
}
