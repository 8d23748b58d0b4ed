// A Markdown plugin that wraps the first figure of a chapter, a challenge or the storage lab in
// `.opening-figure`, whose layout (src/kit/styles/opening.css) fits the first screen.

import { defineHastPlugin } from 'satteri';
import { allChapters } from '../../site/contents.ts';

const OTHER_PAGES = /\/docs\/(challenges\/(?!index\.)[^/]+|lab\/storage\.mdx)$/;

/** @type {import('satteri').HastPluginEntry} */
export const markOpeningFigure = ({ fileURL }) => {
  const path = fileURL?.pathname ?? '';
  const isChapter = allChapters.some(({ slug }) => path.endsWith(`/docs/${slug}.mdx`));
  if (!isChapter && !OTHER_PAGES.test(path)) return undefined;
  let isMarked = false;
  return defineHastPlugin({
    name: 'mark-opening-figure',
    mdxJsxFlowElement: {
      filter: [],
      visit(node, context) {
        if (isMarked || !node.attributes.some(({ name }) => name?.startsWith('client:'))) return;
        isMarked = true;
        context.wrapNode(node, { raw: '<div class="opening-figure"></div>' });
      },
    },
  });
};
