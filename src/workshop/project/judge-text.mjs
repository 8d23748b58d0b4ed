// A Vite plugin that bundles each judge into one Node.js file, for downloaded projects:
//
//     import judge from 'virtual:workshop-judge';     the bundle's source, built on first import

import { fileURLToPath } from 'node:url';
import { build } from 'vite';

const ENTRY_POINTS = new Map([
  ['virtual:workshop-judge', 'judge.ts'],
  ['virtual:raft-workshop-judge', 'raft-judge.ts'],
]);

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
      target: 'node20',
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
    resolveId: (id) => (ENTRY_POINTS.has(id) ? `\0${id}` : undefined),
    async load(id) {
      const entryPoint = id.startsWith('\0') ? ENTRY_POINTS.get(id.slice(1)) : undefined;
      return entryPoint && `export default ${JSON.stringify(await judgeText(entryPoint))};`;
    },
  };
}
