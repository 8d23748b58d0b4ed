// An Astro integration that reloads the open pages of the development server when a TypeScript file
// changes. A hot update would replace only the figure's modules: listings and source pages read
// files that Vite does not track, and the Code panel runs its own copy of the engine and the scenario.

import { posix } from 'node:path';

const SOURCE = /^(cli|engine|examples|mutants|package|src)\/.+\.ts$/;

/** @type {import('vite').Plugin} */
const plugin = {
  name: 'reload-on-edit',
  applyToEnvironment: ({ name }) => name === 'client',
  hotUpdate({ file }) {
    if (!SOURCE.test(posix.relative(this.environment.config.root, file))) return undefined;
    this.environment.hot.send({ type: 'full-reload' });
    return [];
  },
};

/** @returns {import('astro').AstroIntegration} */
export function reloadOnEdit() {
  return {
    name: 'reload-on-edit',
    hooks: {
      'astro:config:setup': ({ command, injectScript, updateConfig }) => {
        if (command !== 'dev') return;
        updateConfig({ vite: { plugins: [plugin] } });
        injectScript('page', "import '/src/tools/code/panel/reopen.ts';");
      },
    },
  };
}
