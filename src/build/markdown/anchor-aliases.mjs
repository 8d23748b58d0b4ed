// A Markdown plugin that keeps links to a renamed heading working. anchor-aliases.json maps each
// page's former anchors to the current ones; add an entry there when you rename a heading.

import { readFileSync } from 'node:fs';
import { defineHastPlugin } from 'satteri';

/** @type {Record<string, Record<string, string>>} */
const ALIASES = JSON.parse(readFileSync('src/build/markdown/anchor-aliases.json', 'utf8'));

/** Returns the anchor that Astro gives to a heading. @param {string} text */
const anchorOf = (text) =>
  text
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');

/** @type {import('satteri').HastPluginEntry} */
export const anchorAliases = ({ fileURL }) => {
  const page = /content\/docs\/(.*)\.mdx$/.exec(fileURL?.pathname ?? '')?.[1];
  const aliases = Object.entries(ALIASES[page] ?? {});
  if (aliases.length === 0) return undefined;
  return defineHastPlugin({
    name: 'anchor-aliases',
    element: {
      filter: ['h2', 'h3', 'h4'],
      visit(node, context) {
        const anchor = anchorOf(context.textContent(node));
        for (const [id] of aliases.filter(([, current]) => current === anchor))
          context.prependChild(node, {
            type: 'element',
            tagName: 'span',
            properties: { id },
            children: [],
          });
      },
    },
  });
};
