// An Astro integration that removes unused component styles. Every page is built with the styles of
// all figures; this pass keeps only those of components in the page's HTML or in a script that the
// page can load.
//
//     .lane.svelte-1k2j3x { ... }     kept where `svelte-1k2j3x` occurs in the page or in its scripts
//
// 1. Rules without a component hash are always kept.
// 2. Linked style sheets are not modified, because pages share them. A link is removed if the page
//    needs none of its rules.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { assetNamesIn } from './asset-names.mjs';

const COMPONENT = /svelte-[0-9a-z]+/g;
const STYLE = /<style[^>]*>([\s\S]*?)<\/style>/g;

const scriptsIn = (text) => assetNamesIn(text).filter((name) => name.endsWith('.js'));

/** @returns {import('astro').AstroIntegration} */
export function ownStyles() {
  return {
    name: 'own-styles',
    hooks: {
      'astro:build:done': ({ dir, pages }) => {
        const site = new Site(fileURLToPath(dir));
        for (const { pathname } of pages) {
          const page = join(site.root, pathname, 'index.html');
          if (existsSync(page)) writeFileSync(page, site.slimmed(readFileSync(page, 'utf8')));
        }
      },
    },
  };
}

class Site {
  /** The component hashes and other scripts that each script references. */
  #scripts = new Map();
  #sheets = new Map();

  constructor(root) {
    this.root = root;
  }

  slimmed(html) {
    const shown = this.#componentsOf(html);
    return html
      .replace(STYLE, (style, css) => {
        const left = rulesFor(css, shown);
        return left === '' ? '' : style.replace(css, () => left);
      })
      .replace(/<link rel="stylesheet" href="([^"]+)"[^>]*>/g, (link, address) =>
        rulesFor(this.#sheet(address), shown) === '' ? '' : link,
      );
  }

  /** @returns {Set<string>} */
  #componentsOf(html) {
    const shown = new Set(html.replace(STYLE, '').match(COMPONENT));
    const seen = new Set();
    const visit = (name) => {
      if (seen.has(name)) return;
      seen.add(name);
      const { components, scripts } = this.#script(name);
      for (const component of components) shown.add(component);
      scripts.forEach(visit);
    };
    scriptsIn(html).forEach(visit);
    return shown;
  }

  #script(name) {
    return this.#scripts.getOrInsertComputed(name, () => {
      const path = join(this.root, '_astro', name);
      const code = existsSync(path) ? readFileSync(path, 'utf8') : '';
      return { components: new Set(code.match(COMPONENT)), scripts: scriptsIn(code) };
    });
  }

  #sheet(address) {
    const name = posix.basename(address);
    return this.#sheets.getOrInsertComputed(name, () => {
      const path = join(this.root, '_astro', name);
      return existsSync(path) ? readFileSync(path, 'utf8') : address;
    });
  }
}

/**
 * Removes the rules that apply only to components not in `shown`.
 * @param {Set<string>} shown
 */
export function rulesFor(css, shown) {
  return rulesOf(css)
    .filter((rule) => {
      const components = rule.match(COMPONENT);
      return components === null || components.some((one) => shown.has(one));
    })
    .join('');
}

/**
 * Splits minified CSS into its top-level rules.
 * @returns {string[]}
 */
function rulesOf(css) {
  const rules = [];
  let [from, depth, quote] = [0, 0, ''];
  for (let at = 0; at < css.length; at++) {
    const character = css[at];
    if (character === '\\') at++;
    else if (quote !== '') quote = character === quote ? '' : quote;
    else if (character === '"' || character === "'") quote = character;
    else if (character === '{') depth++;
    else if ((character === '}' && --depth === 0) || (character === ';' && depth === 0)) {
      rules.push(css.slice(from, at + 1));
      from = at + 1;
    }
  }
  return [...rules, css.slice(from).trim()].filter((rule) => rule !== '');
}
