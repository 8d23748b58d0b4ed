// A Markdown plugin that prepares a page's sections for the search index.
//
// 1. Pagefind attributes text to the last heading with an ID, so the summary's heading gets one.
// 2. The paragraph that introduces the next page is not about this one, so it is not indexed.
//    It is also marked for src/site/NextOnPath.astro, which hides it on a learning path.
// 3. The symptoms page quotes the error messages that readers search for, so they get extra weight.

import { defineHastPlugin } from 'satteri';

const SIGNS_WEIGHT = '4';

const summary = {
  filter: ['h2'],
  visit(node, context) {
    if (context.textContent(node) === 'Summary') context.setProperty(node, 'id', 'summary');
  },
};

/** @type {import('satteri').HastPluginEntry} */
export const searchSections = ({ fileURL }) =>
  defineHastPlugin({
    name: 'search-sections',
    mdxJsxFlowElement: summary,
    mdxJsxTextElement: summary,
    element: {
      filter: ['p', 'blockquote'],
      visit(node, context) {
        if (context.textContent(node).startsWith('Next. ')) {
          context.setProperty(node, 'data-pagefind-ignore', 'index');
          context.setProperty(node, 'data-next', 'true');
        }
        if (node.tagName === 'blockquote' && fileURL?.pathname.endsWith('/docs/symptoms.mdx'))
          context.setProperty(node, 'data-pagefind-weight', SIGNS_WEIGHT);
      },
    },
  });
