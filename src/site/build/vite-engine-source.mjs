// A Vite plugin that exposes the engine's source, and the line that emits each event type:
//
//     import { emitters, files } from 'virtual:engine-source';
//     emitters['wal.append']        { file: 'engine/lsm/wal/writer.ts', line: 71 }
//     await files[file]()           its lines, as HTML
//
// Each file is a separate chunk, fetched when the reader opens it. engine-scan.mjs finds the
// emitters. Source is shown only in the browser, so the module is empty while a page renders.
//
// The Astro integration in this file also injects page.ts into every page, and registers the
// `client:use` directive (client-use.ts).

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const INDEX = 'virtual:engine-source';
const FILE = `${INDEX}/`;
const SUFFIX = '?lines';
const root = fileURLToPath(new URL('../../..', import.meta.url));

/** @returns {import('vite').Plugin} */
export function engineSource() {
  return {
    name: 'engine-source',
    resolveId: { filter: { id: new RegExp(`^${INDEX}`) }, handler: (id) => `\0${id}` },
    load: {
      filter: { id: new RegExp(`^\0${INDEX}`) },
      // The imports are dynamic, because loading the compiler would delay the server's start.
      async handler(id) {
        if (this.environment.name !== 'client') return indexModule(this, new Map());
        const { findEmitters } = await import('./engine-scan.mjs');
        if (id === `\0${INDEX}`) return indexModule(this, findEmitters(root));
        const { highlightLines } = await import('./highlight.mjs');
        const path = root + id.slice(FILE.length + 1, -SUFFIX.length);
        this.addWatchFile(path);
        return `export default ${JSON.stringify(highlightLines(readFileSync(path, 'utf8')))};`;
      },
    },
  };
}

function indexModule(context, emitters) {
  const first = Object.fromEntries([...emitters].map(([type, [place]]) => [type, place]));
  const shown = new Set([...emitters.values()].flat().map(({ file }) => file));
  for (const file of shown) context.addWatchFile(root + file);
  const imports = [...shown]
    .sort()
    .map(
      (file) => `${JSON.stringify(file)}: () => import(${JSON.stringify(FILE + file + SUFFIX)})`,
    );
  return `export const emitters = ${JSON.stringify(first)};\nexport const files = {${imports.join(',')}};`;
}

/** @returns {import('astro').AstroIntegration} */
export function figures() {
  return {
    name: 'figures',
    hooks: {
      'astro:config:setup': ({ addClientDirective, injectScript, updateConfig }) => {
        updateConfig({ vite: { plugins: [engineSource()] } });
        addClientDirective({ name: 'use', entrypoint: `${root}src/kit/play/client-use.ts` });
        injectScript('page', `import ${JSON.stringify(`${root}src/kit/play/page.ts`)};`);
      },
    },
  };
}
