// A Markdown plugin that numbers a chapter's exercises: the second `label="Exercise"` in the
// seventh chapter becomes "Exercise 7.2". A component that renders several exercises has one such
// attribute for each. Exercises outside the main sequence have no number.

import { defineHastPlugin } from 'satteri';
import { chapters } from '../../site/contents.ts';

/** @type {import('satteri').HastPluginEntry} */
export const numberExercises = ({ fileURL }) => {
  const chapter = chapters.find(({ slug }) => fileURL?.pathname.endsWith(`/docs/${slug}.mdx`));
  if (chapter === undefined) return undefined;
  let position = 0;
  return defineHastPlugin({
    name: 'number-exercises',
    mdxJsxFlowElement: {
      filter: [],
      visit(node, context) {
        for (const { name, value } of node.attributes)
          if (value === 'Exercise')
            context.setProperty(node, name, `Exercise ${chapter.number}.${++position}`);
      },
    },
  });
};
