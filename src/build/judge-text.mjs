// A Vite plugin that bundles each judge into one Node.js file, for downloaded projects:
//
//     import judge from 'virtual:workshop-judge';     the bundle's source, built on first import

import { fileURLToPath } from 'node:url';
import { build } from 'vite';

const ENTRY_POINTS = new Map([
  ['virtual:workshop-judge', '../workshop/project/judge.ts'],
  ['virtual:raft-workshop-judge', '../workshop/project/raft-judge.ts'],
]);
const filter = { id: /virtual:.*workshop-judge$/ };

/** @param {string} entryPoint @returns {Promise<string>} */
async function judgeText(entryPoint) {
  const { output } = await build({
    configFile: false,
    publicDir: false,
    logLevel: 'warn',
    ssr: { noExternal: true },
    build: {
      ssr: fileURLToPath(new URL(entryPoint, import.meta.url)),
      write: false,
      target: 'node26',
      rolldownOptions: {
        output: { codeSplitting: false },
        treeshake: { moduleSideEffects: [{ test: /[\\/]engine[\\/]/, sideEffects: false }] },
      },
    },
  });
  return output[0].code;
}

/** @returns {import('vite').Plugin} */
export function workshopJudge() {
  return {
    name: 'workshop-judge',
    resolveId: { filter, handler: (id) => (ENTRY_POINTS.has(id) ? `\0${id}` : undefined) },
    load: {
      filter,
      async handler(id) {
        // Only a download needs the text, and a page that is being rendered starts none.
        if (this.environment.name === 'prerender') return "export default '';";
        return `export default ${JSON.stringify(await judgeText(ENTRY_POINTS.get(id.slice(1))))};`;
      },
    },
  };
}
