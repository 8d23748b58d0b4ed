// Lets authors write `/tutorials/files/` in Markdown and MDX, whatever base path the site has.
//
// This Sätteri plugin prepends the base path to every link or image that starts with one slash, in
// Markdown and in the `href` and `src` attributes of components (`<LinkCard href="/x/" />`).
// Absolute URLs, `//host` and `#anchors` are unchanged.
//
// A path does not show whether it already has the base: under the base /sql/, the link /sql/ must
// become /sql/sql/. This plugin must therefore run before any plugin that adds complete links.

import { defineHastPlugin } from 'satteri';

const ATTRIBUTES = ['href', 'src'];

/** @param {string} base with a slash at both ends, as in `address.mjs` */
export function baseLinks(base) {
  const isSiteLink = (value) => typeof value === 'string' && /^\/(?!\/)/.test(value);
  const withBase = (value) => base + value.slice(1);

  const visitComponent = (node, context) => {
    for (const { name, value } of node.attributes)
      if (ATTRIBUTES.includes(name) && isSiteLink(value))
        context.setProperty(node, name, withBase(value));
  };

  return defineHastPlugin({
    name: 'base-links',
    element: {
      filter: ['a', 'img'],
      visit(node, context) {
        for (const name of ATTRIBUTES) {
          const value = node.properties?.[name];
          if (isSiteLink(value)) context.setProperty(node, name, withBase(value));
        }
      },
    },
    mdxJsxFlowElement: { filter: [], visit: visitComponent },
    mdxJsxTextElement: { filter: [], visit: visitComponent },
  });
}
