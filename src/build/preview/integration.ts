// An Astro integration that writes a preview image next to every built page that names one (see
// src/site/overrides/Head.astro and docs/decisions/0050).

import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { AstroIntegration } from 'astro';
import { drawingOf } from '../../site/preview/drawing-of.ts';
import { PREVIEW_FILE } from '../../site/preview/image.ts';
import { textOf } from './page-text.ts';

export function previews(): AstroIntegration {
  return {
    name: 'previews',
    hooks: {
      'astro:build:done': async ({ dir, logger }) => {
        const startMs = performance.now();
        const count = await writePreviews(fileURLToPath(dir));
        logger.info(`${count} images in ${Math.round(performance.now() - startMs)} ms`);
      },
    },
  };
}

/** Returns the number of images. */
async function writePreviews(root: string): Promise<number> {
  // Imported here, so that the development server does not load the native renderer.
  const { renderCard } = await import('./card.ts');
  const pages = globSync('**/index.html', { cwd: root, exclude: ['source/*/**/index.html'] })
    .map((file) => ({ folder: dirname(file), html: readFileSync(join(root, file), 'utf8') }))
    .filter(({ html }) => html.includes('<meta property="og:image"'));
  await Promise.all(
    pages.map(async ({ folder, html }) => {
      const logo = /<svg class="mark\b[^>]*>(.*?)<\/svg>/s.exec(html)?.[1];
      if (!logo) throw new Error(`The page in ${folder} has no logo for its preview image.`);
      const png = await renderCard(textOf(html), drawingOf(folder.replaceAll(sep, '/')), logo);
      writeFileSync(join(root, folder, PREVIEW_FILE), png);
    }),
  );
  return pages.length;
}
