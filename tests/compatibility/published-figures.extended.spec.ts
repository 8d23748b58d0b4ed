// Readers hold links to every figure that was ever published. published-figures.json lists those
// figures by page: the IDs that share links name, and the `figure-NAME` anchors of the others.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { outDir } from '../../scripts/build/address.mjs';
import { PROGRESS_KEY } from '../../src/kit/page/progress-key.ts';
import { scriptOf } from '../../src/kit/play/history.ts';
import { encodeLink } from '../../src/kit/play/link.ts';
import { scenarios } from '../support/browser/scenarios.ts';
import { readFixture } from './fixtures.ts';
import PUBLISHED from './published-figures.json' with { type: 'json' };

/** Returns the words in all values of these attributes on a built page. */
function namesOn(page: string, attributes: string): string[] {
  const html = readFileSync(join(outDir, page, 'index.html'), 'utf8');
  const values = html.matchAll(new RegExp(`\\s(?:${attributes})="([^"]*)"`, 'g'));
  return [...values].flatMap(([, names = '']) => names.split(' '));
}

test('every published figure is on its page, has moved, or has a replacement', () => {
  const missing = Object.entries(PUBLISHED).flatMap(([page, names]) => {
    const known = namesOn(page, 'id|data-(?:figure|opens|moved|replaces)');
    return names.split(' ').flatMap((name) => (known.includes(name) ? [] : `${page} ${name}`));
  });
  expect(missing).toEqual([]);
});

test('every scenario is on the page that its directory names', () => {
  const misplaced = scenarios.filter(
    ({ page, scenario }) => !namesOn(page, 'data-(?:figure|opens)').includes(scenario.id),
  );
  expect(misplaced.map(({ page, scenario }) => `${page} ${scenario.id}`)).toEqual([]);
});

for (const page of Object.keys(PUBLISHED).filter((one) => namesOn(one, 'data-replaces').length > 0))
  test(`the links of removed figures lead to their replacements: /${page}`, async ({
    page: tab,
  }) => {
    for (const name of namesOn(page, 'data-replaces')) {
      const fragment = name.startsWith('figure-') ? `#${name}` : `#f=${name}.WzFd`;
      const notice = tab.locator(`[data-replaces~="${name}"]`);
      await tab.goto(page + fragment);
      await expect(notice).toBeInViewport();
      await expect(notice).toContainText('has been removed');

      await tab.goto(`${page}?embed${fragment}`);
      await expect(tab.locator('html')).toHaveAttribute('data-alone', 'ready');
      await expect(notice).toBeInViewport();
      await expect(tab.locator('.figure:visible')).toHaveCount(1);
    }
  });

for (const page of Object.keys(PUBLISHED).filter((one) => namesOn(one, 'data-moved').length > 0))
  test(`the links of moved figures lead to their new page: /${page}`, async ({ page: tab }) => {
    const ids = namesOn(page, 'data-moved');
    for (const moved of scenarios.filter(({ scenario }) => ids.includes(scenario.id))) {
      const { id } = moved.scenario;
      const fragment = encodeLink(id, { history: scriptOf(moved.scenario), cursor: 0 });
      for (const query of ['', '?embed']) {
        await tab.goto(page + query + fragment, { waitUntil: 'commit' });
        await expect(tab).toHaveURL((url) => url.pathname.endsWith(`/${moved.page}/`));
        await expect(tab.locator(`[data-figure="${id}"]`)).toBeInViewport();
      }
      await expect(tab.locator('.figure:visible')).toHaveCount(1);
    }
  });

for (const [page, link] of [
  ['operation/one-put/', readFixture('11223b8', 'links.json')['one-put']],
  ['lab/database/', readFixture('0165111b', 'live-links.json')[0].link],
])
  test(`a link of another version says so on the first screen: /${page}`, {
    tag: '@phone',
  }, async ({ page: tab }) => {
    await tab.goto(page + link);
    const notice = tab.getByRole('alert').filter({ hasText: 'another version' });
    await notice.waitFor();
    await expect(notice).toBeInViewport({ ratio: 1 });
  });

test('progress saved before two chapters were merged counts for the merged one', async ({
  page,
}) => {
  const solved = { attempts: 1, hints: 0, solved: '2026-01-02' };
  const exercises = { 'moving/balance': solved, 'conflicts/both-commit': solved };
  await page.addInitScript(({ key, text }) => localStorage.setItem(key, text), {
    key: PROGRESS_KEY,
    text: JSON.stringify({ format: 'ferrisdb progress', version: 1, exercises }),
  });
  await page.goto('distribution/ranges/');
  await expect(page.locator('.contents a:has(.solved-sign)')).toHaveText([
    /Optimistic concurrency control.*1 solved/s,
    /Sharding and rebalancing.*1 solved/s,
  ]);
});
