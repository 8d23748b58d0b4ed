// Checks every internal link in the built site, as the last step of `npm run build`.
//
// It reads each HTML file in OUT_DIR (address.mjs) and resolves every href, src, srcset and poster
// as a browser would.
//
// 1. A URL on this site is under the base path and names a built file.
// 2. A link to a page ends in a slash, because a page is a directory with an index.html.
// 3. A fragment names an ID on the target page or, with #f=, one of its figures. A lab, such
//    as the live cluster, lists the figures that it can open in `data-opens`.
// 4. A link to the repository (REPOSITORY_URL) names a file or directory of the project.

import { existsSync, globSync, readFileSync, statSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { base, outDir, repositoryUrl, site } from '../../scripts/build/address.mjs';

const ATTRIBUTE = /\s(href|src|srcset|poster)=(?:"([^"]*)"|'([^']*)'|([^\s>"']+))/g;
const ID = /\sid=(?:"([^"]*)"|'([^']*)'|([^\s>"']+))/g;
const FIGURES = /\sdata-(?:figure|opens)="([^"]*)"/g;
const origin = new URL(site).origin;

const decodeEntities = (text) =>
  text.replaceAll('&amp;', '&').replaceAll('&#38;', '&').replaceAll('&quot;', '"');

const htmlFiles = globSync('**/*.html', { cwd: outDir }).sort();

/** Returns the page without its scripts, styles and comments, whose contents are not markup. */
const markup = (file) =>
  readFileSync(join(outDir, file), 'utf8')
    .replace(/<!--[\s\S]*?-->/g, '')
    .replace(/(<script\b[^>]*>)[\s\S]*?<\/script>/g, '$1')
    .replace(/(<style\b[^>]*>)[\s\S]*?<\/style>/g, '$1');

const pages = new Map(htmlFiles.map((file) => [file.split(sep).join('/'), markup(file)]));

// 404.html is served at every missing URL, so its canonical URL is not a real page.
const notFound = pages.get('404.html');
if (notFound) pages.set('404.html', notFound.replace(/<link rel="canonical"[^>]*>/, ''));

const idsByPage = new Map();
function idsOf(file) {
  const idOf = (m) => decodeEntities(m[1] ?? m[2] ?? m[3]);
  return idsByPage.getOrInsertComputed(file, () => new Set(pages.get(file).matchAll(ID).map(idOf)));
}

const figuresOf = (file) => [...pages.get(file).matchAll(FIGURES)].flatMap((m) => m[1].split(' '));

const addressOf = (file) => origin + base + file.replace(/(^|\/)index\.html$/, '$1');

/** Returns the path in the project that a link to the repository names, or undefined. */
function sourcePathOf(address) {
  if (!repositoryUrl || !address.startsWith(`${repositoryUrl}/`)) return undefined;
  return /^\/(?:blob|edit)\/main\/([^#]*)/.exec(address.slice(repositoryUrl.length))?.[1];
}

/** Returns the problem with a URL, or undefined if it is valid. */
function problem(address, pageUrl) {
  const source = sourcePathOf(address);
  if (source !== undefined)
    return existsSync(decodeURIComponent(source)) ? undefined : 'names no file of the project';
  const url = URL.parse(address, pageUrl);
  if (url === null) return 'is not an address';
  if (url.origin !== origin || !/^https?:$/.test(url.protocol)) return;
  if (!url.pathname.startsWith(base)) return `lies outside the base path ${base}`;
  const path = decodeURIComponent(url.pathname.slice(base.length));
  const file = path === '' || path.endsWith('/') ? `${path}index.html` : path;
  const onDisk = join(outDir, file);
  if (!existsSync(onDisk)) return `names no built file (looked for ${relative('.', onDisk)})`;
  if (statSync(onDisk).isDirectory()) return 'is a page: end the link with a slash';
  const fragment = decodeURIComponent(url.hash.slice(1));
  if (fragment === '' || fragment === '_top' || !pages.has(file)) return;
  const figure = /^f=([a-z0-9-]+)\./.exec(fragment)?.[1];
  if (figure && figuresOf(file).includes(figure)) return;
  if (!idsOf(file).has(fragment)) return `names no id on ${file}`;
}

const problems = [];
let checked = 0;
for (const [file, text] of pages) {
  const pageUrl = addressOf(file);
  for (const [, name, double, single, bare] of text.matchAll(ATTRIBUTE)) {
    const value = decodeEntities(double ?? single ?? bare);
    const addresses =
      name === 'srcset' ? value.split(',').map((s) => s.trim().split(/\s/)[0]) : [value];
    for (const address of addresses) {
      checked++;
      const wrong = problem(address, pageUrl);
      if (wrong) problems.push(`${file}: ${name}="${address}" ${wrong}`);
    }
  }
}

for (const line of [...new Set(problems)]) console.error(line);
console.log(
  `links: ${pages.size} pages, ${checked} addresses under ${base}, ${problems.length} wrong`,
);
if (pages.size === 0) console.error(`No pages in ${outDir}: run npm run build first.`);
process.exit(problems.length > 0 || pages.size === 0 ? 1 : 0);
