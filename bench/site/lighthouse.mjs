// npx --package lighthouse -- node bench/site/lighthouse.mjs [page ...]       `npm run build` first
//
// Compares Lighthouse's mobile performance score with that of the same prose in plain Starlight,
// which shows the cost of the figures, fonts and styles. Both sites are served gzipped and visited
// alternately. Each number is the median of five visits.
//
//     mark     the score, from 0 to 100
//     painted  Largest Contentful Paint
//     blocked  Total Blocking Time
//
// Lighthouse is not a dependency, so it must come from npx or the PATH.

import { exec } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { base, outDir } from '../../scripts/build/address.mjs';
import { launchOptions } from '../../scripts/chromium.mjs';
import { SiteServer } from '../../scripts/site-server.ts';

const PAGES = [
  '',
  'durability/files-sync-crash/',
  'tree/compaction/',
  'distribution/election/',
  'distribution/membership/',
];
const VISITS = 5;

const root = fileURLToPath(new URL('../..', import.meta.url));
const plainRoot = join(root, '.reports/plain');

const PLAIN_CONFIG = `
import starlight from '@astrojs/starlight';
import { defineConfig } from 'astro/config';
const noExternal = ['@astrojs/internal-helpers', '@astrojs/mdx', '@astrojs/sitemap', '@astrojs/starlight', 'astro-expressive-code'];
export default defineConfig({
  site: 'http://localhost',
  integrations: [starlight({ title: 'Plain' })],
  vite: { resolve: { noExternal } },
});
`;
const PLAIN_CONTENT = `
import { docsLoader } from '@astrojs/starlight/loaders';
import { docsSchema } from '@astrojs/starlight/schema';
import { defineCollection } from 'astro:content';
export const collections = { docs: defineCollection({ loader: docsLoader(), schema: docsSchema() }) };
`;

/**
 * Uses a shell to search the PATH on every platform, and is asynchronous so that the servers
 * respond.
 */
const run = promisify(exec);

/** Returns a page's prose without this site's components and their props. */
function proseOf(page) {
  const source = ['index.mdx', '.mdx', 'index.md', '.md']
    .map((end) =>
      join(root, 'content/docs', end[0] === '.' ? page.replace(/\/$/, end) : page + end),
    )
    .find(existsSync);
  if (source === undefined) throw new Error(`There is no page ${page} in content/docs.`);
  const [, head, body] = /^---\n([\s\S]*?)\n---\n([\s\S]*)$/.exec(readFileSync(source, 'utf8'));
  const prose = body
    .replace(/^(import|export const) [\s\S]*?;$/gm, '')
    .replace(/<\/?[A-Z][^<>]*(<[^<>]*>[^<>]*)*>/g, '');
  return `---\n${/^title:.*$/m.exec(head)[0]}\n---\n${prose}`;
}

/** Builds the same prose with the same version of plain Starlight. @returns its directory */
async function buildPlain(pages) {
  const write = (path, text) => {
    const file = join(plainRoot, path);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
  };
  rmSync(plainRoot, { recursive: true, force: true });
  write('package.json', '{ "private": true, "type": "module" }');
  write('astro.config.mjs', PLAIN_CONFIG);
  write('src/content.config.ts', PLAIN_CONTENT);
  for (const page of pages) write(`src/content/docs/${page}index.md`, proseOf(page));
  await run(`"${join(root, 'node_modules/.bin/astro')}" build`, { cwd: plainRoot });
  return join(plainRoot, 'dist');
}

/** One visit with an empty cache. */
async function visit(address, { executablePath, args }) {
  const flags = ['--headless=new', ...args].join(' ');
  const command = `lighthouse "${address}" --quiet --output=json --only-categories=performance --chrome-flags="${flags}"`;
  const env = { ...process.env, CHROME_PATH: executablePath };
  const { stdout } = await run(command, { env, maxBuffer: 2 ** 28 }).catch(({ stderr }) => {
    throw new Error(`Lighthouse could not measure ${address}. ${stderr}`);
  });
  const { categories, audits } = JSON.parse(stdout);
  return [
    categories.performance.score * 100,
    audits['largest-contentful-paint'].numericValue,
    audits['total-blocking-time'].numericValue,
  ];
}

const median = (values) => values.toSorted((a, b) => a - b)[values.length >> 1];

function say(visits) {
  const [mark, painted, blocked] = [0, 1, 2].map((i) => median(visits.map((v) => v[i])).toFixed(0));
  return `${mark} (painted ${painted} ms, blocked ${blocked} ms)`;
}

try {
  await run('lighthouse --version');
} catch {
  console.error(
    'Lighthouse is not here. Let npx fetch it: npx --package lighthouse -- node bench/site/lighthouse.mjs',
  );
  process.exit(2);
}
const chromium = await launchOptions();
const pages = process.argv.length > 2 ? process.argv.slice(2) : PAGES;
const sites = [
  new SiteServer(outDir, base, { gzip: true }),
  new SiteServer(await buildPlain(pages), '/', { gzip: true }),
];
for (const site of sites) await site.start();
for (const page of pages) {
  const visits = sites.map(() => []);
  for (let i = 0; i < VISITS; i++)
    for (const [at, { home }] of sites.entries())
      visits[at].push(await visit(home + page, chromium));
  console.log(`${page || 'home'}: ${say(visits[0])}; plain Starlight ${say(visits[1])}`);
}
for (const site of sites) await site.stop();
