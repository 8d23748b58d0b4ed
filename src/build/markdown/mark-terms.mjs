// A Markdown and MDX plugin that links the first mention of each glossary term on a page:
//
//     <a class="term" href="/reference/glossary/#tombstone" data-means="An entry that …"
//       data-page="/tree/memtable/" data-title="Memtable freeze and flush">tombstone</a>
//
// meaning.ts shows the definition in a popover. Without scripts, the term is an ordinary link.
//
// 1. A term is not linked on the page that explains it, or on a page that introduces it in bold.
// 2. On the page that explains a term, its bold mentions get extra search weight.
// 3. Headings, links, code, table headers, paper titles, figures, exercises and contributor pages
//    are left unchanged.

import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { defineHastPlugin } from 'satteri';
import { anchorOf } from '../../site/glossary/term.ts';
import { terms } from '../../site/glossary/terms.ts';
import { titleOf } from '../../site/title-of.ts';

const PAGES = `${resolve('content/docs').replaceAll('\\', '/')}/`;
const GLOSSARY = 'reference/glossary';
const UNMARKED = new Set(
  'a abbr button code em h1 h2 h3 h4 h5 h6 kbd pre strong summary th'.split(' '),
);
const WEIGHT = '8';
/** Starts a page's list of papers, where "IEEE Transactions" must not be linked as a term. */
const PAPERS = 'Papers.';

/**
 * @param {string} base with a slash at both ends, as in `address.mjs`
 * @returns {import('satteri').HastPluginEntry}
 */
export function markTerms(base) {
  return ({ fileURL, source }) => {
    const [, folder, name] = /^([\w-]+)\/([\w/-]+)\.mdx?$/.exec(pathOf(fileURL)) ?? [];
    const page = `${folder}/${name}`;
    if (folder === undefined || folder === 'contribute' || page === GLOSSARY) return undefined;
    const left = new Map(
      terms
        .filter((term) => term.page !== page && (term.markedIn?.includes(folder) ?? true))
        .filter(({ word }) => !introduces(source, word))
        .map((term) => [term.word.toLowerCase(), term]),
    );
    const own = terms.filter((term) => term.page === page).flatMap(namesOf);
    return [firstMentions(left, base), weighed(own)];
  };
}

/** Returns the path of a page relative to content/docs, or '' for any other document. */
function pathOf(fileURL) {
  const path = fileURL === undefined ? '' : fileURLToPath(fileURL).replaceAll('\\', '/');
  return path.startsWith(PAGES) ? path.slice(PAGES.length) : '';
}

const namesOf = ({ word, also = [] }) => [word, ...also].map((name) => name.toLowerCase());

/** Reports whether the page sets the word in bold, and therefore defines it. */
const introduces = (source, word) => source.toLowerCase().includes(`**${word.toLowerCase()}`);

function firstMentions(left, base) {
  const words = [...left.keys()].sort((a, b) => b.length - a.length);
  const pattern = new RegExp(`(?<![\\w-])(${words.join('|')})s?(?![\\w-])`, 'i');
  return defineHastPlugin({
    name: 'glossary-terms',
    text(node, context) {
      if (!pattern.test(node.value) || !isProse(node, context)) return;
      const pieces = [];
      let rest = node.value;
      for (let match = pattern.exec(rest); match !== null; match = pattern.exec(rest)) {
        const [shown, word] = match;
        const term = left.get(word.toLowerCase());
        const end = match.index + shown.length;
        if (term === undefined) pieces.push(text(rest.slice(0, end)));
        else pieces.push(text(rest.slice(0, match.index)), linkTo(term, shown, base));
        left.delete(word.toLowerCase());
        rest = rest.slice(end);
      }
      if (pieces.some(({ type }) => type === 'element'))
        context.replaceNode(node, [...pieces, text(rest)]);
    },
  });
}

function weighed(names) {
  return defineHastPlugin({
    name: 'glossary-weights',
    element: {
      filter: ['strong'],
      visit(node, context) {
        const words = context.textContent(node).toLowerCase();
        if (names.some((name) => words === name || words === `${name}s`))
          context.setProperty(node, 'data-pagefind-weight', WEIGHT);
      },
    },
  });
}

/** Reports whether a text node is ordinary prose that may contain a link. */
function isProse(node, context) {
  for (let at = context.parent(node); at !== undefined; at = context.parent(at)) {
    const name = at.tagName ?? at.name ?? '';
    // Capitalized names are components, which may render a link themselves.
    if (UNMARKED.has(name) || /^[A-Z]/.test(name)) return false;
    if (name === 'p' && context.textContent(at).startsWith(PAPERS)) return false;
  }
  return true;
}

const text = (value) => ({ type: 'text', value });

function linkTo(term, shown, base) {
  const properties = {
    className: ['term'],
    href: `${base}${GLOSSARY}/#${anchorOf(term)}`,
    'data-means': term.text,
    'data-page': `${base}${term.page}/`,
    'data-title': titleOf(term.page),
  };
  return { type: 'element', tagName: 'a', properties, children: [text(shown)] };
}
