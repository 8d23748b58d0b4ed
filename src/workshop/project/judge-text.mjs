// A Vite plugin that bundles the judge into one Node.js file, for downloaded projects:
//
//     import judge from 'virtual:workshop-judge';     the bundle's source, built on first import

import { fileURLToPath } from 'node:url';
import { build } from 'vite';

const ID = 'virtual:workshop-judge';

/** @returns {Promise<string>} */
export async function judgeText() {
  const { output } = await build({
    configFile: false,
    publicDir: false,
    logLevel: 'warn',
    ssr: { noExternal: true },
    build: {
      ssr: fileURLToPath(new URL('judge.ts', import.meta.url)),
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
    resolveId: (id) => (id === ID ? `\0${ID}` : undefined),
    load: async (id) =>
      id === `\0${ID}` ? `export default ${JSON.stringify(await judgeText())};` : undefined,
  };
}
