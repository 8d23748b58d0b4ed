// A Markdown plugin that turns "Press **Run**" on the page of a workshop step into a working button
// (RunNow.astro), because the exercise and its own Run button can be several screens further down.

import { defineHastPlugin } from 'satteri';

const STEP = /^<(?:Raft)?Step\b/m;
const IMPORT = "import RunNow from '#src/workshop/RunNow.astro';";

/** @type {import('satteri').HastPluginEntry} */
export const runNow = ({ fileURL, source }) => {
  if (!fileURL?.pathname.includes('/docs/workshop/') || !STEP.test(source)) return undefined;
  return defineHastPlugin({
    name: 'run-now',
    before: (root, context) => context.prependChild(root, { type: 'mdxjsEsm', value: IMPORT }),
    element: {
      filter: ['strong'],
      visit(node, context) {
        if (context.textContent(node) !== 'Run') return;
        const button = { type: 'mdxJsxTextElement', name: 'RunNow', attributes: [], children: [] };
        context.replaceNode(node, button);
      },
    },
  });
};
