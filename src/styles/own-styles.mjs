// Every page is built with the styles of all figures of the site. Here each one keeps those that it can
// show: of components that are in its HTML, or in a script that it can ever load.
//
//     .lane.svelte-1k2j3x { ... }     kept where `svelte-1k2j3x` occurs in the page or in its scripts
//
// 1. Rules without such a name stay, whatever they are for.
// 2. Linked files aren't changed, because pages share them. A link goes when no rule of its file is left.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { fileURLToPath } from 'node:url';

const COMPONENT = /svelte-[0-9a-z]+/g;
const STYLE = /<style[^>]*>([\s\S]*?)<\/style>/g;
const SCRIPT = /(?<![\w./@-])[\w./@-]+\.js\b/g;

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
  /** What each script names: components, and further scripts. */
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
    const visit = (path) => {
      const name = posix.basename(path);
      if (seen.has(name)) return;
      seen.add(name);
      const { components, scripts } = this.#script(name);
      for (const component of components) shown.add(component);
      scripts.forEach(visit);
    };
    (html.match(SCRIPT) ?? []).forEach(visit);
    return shown;
  }

  #script(name) {
    if (!this.#scripts.has(name)) {
      const path = join(this.root, '_astro', name);
      const code = existsSync(path) ? readFileSync(path, 'utf8') : '';
      const [components, scripts] = [COMPONENT, SCRIPT].map((what) => code.match(what) ?? []);
      this.#scripts.set(name, { components, scripts });
    }
    return this.#scripts.get(name);
  }

  #sheet(address) {
    const name = posix.basename(address);
    if (!this.#sheets.has(name)) {
      const path = join(this.root, '_astro', name);
      this.#sheets.set(name, existsSync(path) ? readFileSync(path, 'utf8') : address);
    }
    return this.#sheets.get(name);
  }
}

/** The CSS without the rules that are only for components which are not shown. @param {Set<string>} shown */
export function rulesFor(css, shown) {
  return rulesOf(css)
    .filter((rule) => {
      const components = rule.match(COMPONENT);
      return components === null || components.some((one) => shown.has(one));
    })
    .join('');
}

/** The outermost rules of minified CSS, each with what is in it. @returns {string[]} */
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
