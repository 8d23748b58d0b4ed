// Helpers for page tests: the list of built pages, the two themes, and a collector of problems
// (console errors, uncaught exceptions and failed requests).

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import AxeBuilder from '@axe-core/playwright';
import { expect, type Locator, type Page, type Request } from '@playwright/test';
import { base, outDir } from '../../../scripts/build/address.mjs';
import type { FigureElement } from '../../../src/kit/ui/figure-view.ts';

export interface BuiltPage {
  /** Address relative to the base path: '' for the home page, 'tutorials/files/' for another. */
  path: string;
  /** The page in a test's title: 'home', 'tutorials/files'. */
  name: string;
  hasFigures: boolean;
}

export const THEMES = ['dark', 'light'] as const;
export type Theme = (typeof THEMES)[number];

/** Every page except 404.html and the source files (source.extended.spec.ts), sorted by path. */
export function builtPages(): BuiltPage[] {
  pages ??= readPages();
  return pages;
}

let pages: BuiltPage[] | undefined;

function readPages(): BuiltPage[] {
  if (!existsSync(outDir)) throw new Error(`There is no ${outDir}/: run npm run build first.`);
  return readdirSync(outDir, { recursive: true })
    .map((file) => String(file).split(sep).join('/'))
    .filter((file) => /(^|\/)index\.html$/.test(file) && !/^source\/.+\//.test(file))
    .map((file) => file.replace(/index\.html$/, ''))
    .sort()
    .map((path) => ({
      path,
      name: path.replace(/\/$/, '') || 'home',
      hasFigures: /\sdata-figure[=\s>]/.test(
        readFileSync(join(outDir, path, 'index.html'), 'utf8'),
      ),
    }));
}

/** The built file behind an address of this site, or undefined for any other address. */
export function builtFile(url: string): string | undefined {
  const { pathname } = new URL(url);
  if (!pathname.startsWith(base)) return undefined;
  const file = join(outDir, decodeURIComponent(pathname.slice(base.length)));
  return existsSync(file) ? file : undefined;
}

/** Call before `goto`: the page opens in this theme, and nothing on it moves by itself. */
export async function useTheme(page: Page, theme: Theme): Promise<void> {
  await page.emulateMedia({ colorScheme: theme, reducedMotion: 'reduce' });
  await page.addInitScript((value) => localStorage.setItem('starlight-theme', value), theme);
}

/** Chooses the other theme as a reader does, who finds the menu in the header or, on a phone, behind a button. */
export async function switchTheme(page: Page, theme: Theme): Promise<void> {
  await page
    .locator('starlight-theme-select select')
    .first()
    .evaluate((select, value) => {
      (select as HTMLSelectElement).value = value;
      select.dispatchEvent(new Event('change'));
    }, theme);
  await expect(page.locator('html')).toHaveAttribute('data-theme', theme);
}

/** Call before `goto`: collects a line for everything that goes wrong on the page from then on. */
export function watchForTrouble(page: Page): string[] {
  const trouble: string[] = [];
  page.on('console', (message) => {
    if (message.type() === 'error') trouble.push(`console: ${message.text()}`);
  });
  page.on('pageerror', (error) => trouble.push(`exception: ${error.message}`));
  page.on('requestfailed', (request) => {
    const reason = request.failure()?.errorText ?? 'failed';
    // Following a link cancels the downloads that the previous page still has in flight.
    if (reason !== 'net::ERR_ABORTED') trouble.push(`request: ${request.url()} ${reason}`);
  });
  page.on('response', (response) => {
    if (response.status() >= 400) trouble.push(`request: ${response.url()} ${response.status()}`);
  });
  return trouble;
}

/**
 * Call before `goto` in a test that needs an untouched page. The headless shell keeps a mouse pointer
 * at (0, 0) and reports it to the page, which would take it for a reader and prefetch its figures.
 */
export async function ignoreIdlePointer(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const ignore = (event: PointerEvent) => {
      if (event.isTrusted && event.x === 0 && event.y === 0) event.stopImmediatePropagation();
    };
    addEventListener('pointermove', ignore, true);
    addEventListener('pointerover', ignore, true);
  });
}

/** Call before `goto`: the browser reports that its data saver is on. */
export async function saveData(page: Page): Promise<void> {
  await page.addInitScript(() =>
    Object.defineProperty(navigator, 'connection', { value: { saveData: true } }),
  );
}

/** Opens what the figure is folded into, if it is. */
export async function unfold(figure: Locator): Promise<void> {
  await figure.evaluate((element) => element.closest('details')?.setAttribute('open', ''));
}

/** Sees to it that a figure has started: some do when they are seen, those of exercises when used. */
export async function start(figure: Locator): Promise<void> {
  await unfold(figure);
  await figure.scrollIntoViewIfNeeded();
  await figure.evaluate((root: FigureElement) => {
    root.dispatchEvent(new Event('figure-reveal', { bubbles: true })); // holds it beside the text
    if (root.ferrisFigure?.isFollowing) root.ferrisView?.leave();
  });
  await figure.dispatchEvent('pointerover');
  await expect(figure).toHaveAttribute('data-state', 'ready');
}

/** Scrolls through the page to its end, and waits for the downloads that this starts. */
export async function readToTheEnd(page: Page): Promise<void> {
  const underWay = new Set<Request>();
  page.on('request', (request) => underWay.add(request));
  page.on('requestfinished', (request) => underWay.delete(request));
  page.on('requestfailed', (request) => underWay.delete(request));
  await page.evaluate(async () => {
    const drawn = () => new Promise((resolve) => requestAnimationFrame(resolve));
    const see = async (y: number) => {
      window.scrollTo({ top: y, behavior: 'instant' });
      await drawn();
      await drawn(); // what came into view was told so at the end of the frame before
    };
    const topOf = (element: Element) => element.getBoundingClientRect().top + window.scrollY;
    const islands = [...document.querySelectorAll('astro-island')];
    // An island has no box of its own, its children do.
    for (const { firstElementChild } of islands)
      if (firstElementChild) await see(topOf(firstElementChild) - window.innerHeight / 2);
    await see(document.documentElement.scrollHeight);
  });
  const quiet = async () => {
    await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(resolve)));
    return underWay.size;
  };
  await expect.poll(quiet, 'requests that do not end').toBe(0);
}

/** Returns the horizontal overflow of the page, in pixels. */
export function overflowPx(page: Page): Promise<number> {
  return page.evaluate(
    () => document.documentElement.scrollWidth - document.documentElement.clientWidth,
  );
}

/** The rules of axe that a theme may break and another keep. */
export const COLOR_RULES = ['color-contrast', 'link-in-text-block'] as const;

/** Returns axe's violations, optionally limited to `include` and to the given rules. */
export async function violations(
  page: Page,
  about: { only?: readonly string[]; include?: string } = {},
) {
  // The site has no frames, so axe may run in the page itself and needs no page of its own.
  const axe = new AxeBuilder({ page }).setLegacyMode();
  // Building a selector for every element that passes takes longer than the checks themselves.
  axe.options({ resultTypes: ['violations'] });
  if (about.only) axe.withRules([...about.only]);
  if (about.include) axe.include(about.include);
  const found = await axe.analyze();
  return found.violations.map(({ id, help, nodes }) => ({
    id,
    help,
    where: nodes.map((node) => `${node.target.join(' ')}: ${node.html.slice(0, 160)}`),
  }));
}
