// A Markdown plugin that wraps the first figure of a chapter, a challenge or the storage lab in
// `.opening-figure`, whose layout (src/kit/styles/opening.css) fits the first screen. On a page
// that has cues, it wraps every figure outside an exercise in `.figure-slot` (beside.css).

import { defineHastPlugin } from 'satteri';
import { allChapters } from '../../site/contents.ts';

const OTHER_PAGES = /\/docs\/(challenges\/(?!index\.)[^/]+|lab\/storage\.mdx)$/;

/** @type {import('satteri').HastPluginEntry} */
export const markFigures = ({ fileURL, source }) => {
  const path = fileURL?.pathname ?? '';
  const isChapter = allChapters.some(({ slug }) => path.endsWith(`/docs/${slug}.mdx`));
  if (!isChapter && !OTHER_PAGES.test(path)) return undefined;
  const hasCues = source.includes('<Cue ');
  let isMarked = false;
  return defineHastPlugin({
    name: 'mark-figures',
    mdxJsxFlowElement: {
      filter: [],
      visit(node, context) {
        const has = (prefix) => node.attributes.some(({ name }) => name?.startsWith(prefix));
        if (!has('client:')) return;
        const isFigure = node.name !== 'Prediction' && node.children.length === 0 && !has('label');
        const classes = [
          isMarked ? [] : 'opening-figure',
          hasCues && isFigure ? 'figure-slot' : [],
        ].flat();
        isMarked = true;
        if (classes.length > 0)
          context.wrapNode(node, { raw: `<div class="${classes.join(' ')}"></div>` });
      },
    },
  });
};
