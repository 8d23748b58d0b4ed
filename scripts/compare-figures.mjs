// Compares screenshots of every figure between two commits, at 1280 and 390 px.
//
//     node scripts/compare-figures.mjs BEFORE [AFTER] [--pages PATTERN]
//
// Each version is a commit, which is built with this checkout's dependencies, or the directory of a
// built site. AFTER defaults to `dist`. The script lists the figures that differ, and shows them side
// by side in screenshots/compare/index.html. It exits with 1 if there are any.

import { execFileSync } from 'node:child_process';
import {
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { chromium } from 'playwright';
import { base } from './build/address.mjs';
import { testLaunchOptions } from './chromium.mjs';
import { openPage } from './figure-pages.mjs';

const OUT = 'screenshots/compare';
const WIDTHS_PX = [1280, 390];

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { pages: { type: 'string', default: '' } },
});
const [beforeVersion, afterVersion = 'dist'] = positionals;
if (!beforeVersion) throw new Error('usage: compare-figures.mjs BEFORE [AFTER] [--pages PATTERN]');

rmSync(OUT, { recursive: true, force: true });
mkdirSync(OUT, { recursive: true });
const browser = await chromium.launch(await testLaunchOptions());
const before = await withSite(beforeVersion, (site) => photograph(site, 'before'));
const after = await withSite(afterVersion, (site) => photograph(site, 'after'));
await browser.close();

const names = [...new Set([...before.keys(), ...after.keys()])].sort();
const changed = names.filter((name) => !after.get(name)?.equals(before.get(name) ?? Buffer.of()));
const pair = (name) =>
  `<h2>${name}</h2><img src="${name}.before.png" alt="absent"> <img src="${name}.after.png" alt="absent">`;
writeFileSync(
  join(OUT, 'index.html'),
  `<style>img { max-width: 49%; vertical-align: top }</style>${changed.map(pair).join('\n')}`,
);
console.log(
  [...changed, `${changed.length} of ${names.length} differ: ${OUT}/index.html`].join('\n'),
);
process.exitCode = changed.length > 0 ? 1 : 0;

/** Calls `use` with the directory of a version's built site. */
async function withSite(version, use) {
  if (existsSync(join(version, 'index.html'))) return use(version);
  const checkout = mkdtempSync(join(tmpdir(), 'ferrisdb-figures-'));
  const run = (command, ...args) =>
    execFileSync(command, args, { cwd: checkout, stdio: 'inherit' });
  const commit = execFileSync('git', ['rev-parse', '--verify', version], {
    encoding: 'utf8',
  }).trim();
  try {
    run('git', 'clone', '--quiet', '--no-checkout', resolve('.'), '.');
    run('git', 'checkout', '--quiet', commit);
    symlinkSync(resolve('node_modules'), join(checkout, 'node_modules'), 'junction');
    run(process.execPath, 'scripts/site.mjs', 'build');
    return await use(join(checkout, 'dist'));
  } finally {
    rmSync(checkout, { recursive: true, force: true });
  }
}

/** Saves a screenshot of each figure before it is used, and returns the images by name. */
async function photograph(site, side) {
  const serve = (route) => {
    const file = new URL(route.request().url()).pathname.slice(base.length);
    const path = join(site, decodeURIComponent(file).replace(/(^|\/)$/, '/index.html'));
    return existsSync(path) ? route.fulfill({ path }) : route.abort();
  };
  const pages = globSync('**/index.html', { cwd: site })
    .filter((file) => /\sdata-figure[=\s>]/.test(readFileSync(join(site, file), 'utf8')))
    .map((file) => file.replaceAll('\\', '/').replace(/index\.html$/, ''))
    .filter((path) => new RegExp(values.pages).test(path));
  const images = new Map();
  for (const path of pages) {
    const options = { widthPx: 1280, theme: 'light', serve };
    const page = await openPage(browser, `http://localhost${base}${path}`, options);
    for (const width of WIDTHS_PX) {
      await page.setViewportSize({ width, height: 1400 });
      for (const figure of await page.locator('[data-figure]:visible').all()) {
        const id = await figure.getAttribute('data-figure');
        const name = `${path.replaceAll('/', '-')}${id}-${width}`;
        const file = join(OUT, `${name}.${side}.png`);
        images.set(name, await figure.screenshot({ path: file, animations: 'disabled' }));
      }
    }
    await page.context().close();
  }
  return images;
}
