// An Astro integration that adds a page for each published source file.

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
    },
  };
}
