// Presses the objects of the opening figures: each performs its action, or shows its referral.

import { expect, type Locator, type Page } from '@playwright/test';
import { CHANGE_TWICE, KILL } from '../../../src/chapters/operation/change-streams/scenario.ts';
import { captionText } from '../../../src/kit/text/caption.ts';
import { REFERRALS } from '../../../src/site/referrals.ts';
import {
  captionOf,
  type Hooked,
  moment,
  press,
  startFigure,
  toTheEnd,
} from '../../support/browser/figure.ts';
import { start } from '../../support/browser/pages.ts';
import { test } from '../../support/browser/test.ts';
import { mentioning } from '../../support/captions.ts';

/** The page of each figure that has referrals. */
const PAGES: Record<string, string> = {
  'hash-table': 'memory/key-value-store',
  compaction: 'tree/compaction',
  manifest: 'tree/manifest',
  'table-lookup': 'tree/table',
  'read-path': 'tree/read-path',
  'both-trees': 'tree/b-tree',
  overwrite: 'tree/page-recovery',
  'rollback-journal': 'tree/page-recovery',
  'page-log': 'tree/page-recovery',
  'as-of': 'transactions/mvcc',
  ranges: 'distribution/ranges',
  'replica-lag': 'distribution/replica-lag',
  messages: 'distribution/messages',
  'scaling-writes': 'distribution/scaling-writes',
  'bad-delete': 'operation/backups',
  rows: 'sql/rows',
  'scattered-rows': 'sql/indexes',
  pagination: 'sql/pagination',
  'stale-statistics': 'sql/planner',
  'heap-page': 'sql/vacuum',
  'real-log': 'distribution/real-log',
  forgetful: 'distribution/real-log',
  'log-repair': 'distribution/replication',
  'old-log': 'distribution/replication',
  'figure-eight': 'distribution/replication',
  snapshots: 'distribution/snapshots',
  twins: 'operation/simulation',
  crowd: 'transactions/retries',
  'query-limits': 'sql/queries',
  'page-load': 'sql/joins',
  'race-lost-update': 'transactions/races',
};

/** A page, an object of its opening figure, and the action that a press on the object performs. */
const ACTIONS: readonly (readonly [string, string, object])[] = [
  ['memory/key-value-store', '.entry:has-text("eve")', { do: 'get', key: 'eve' }],
  ['memory/typescript', '[data-part="byte-1"]', { do: 'compare', pair: 'crab:crow' }],
  ['memory/order', '[data-part="key-kim"]', { do: 'get', key: 'kim' }],
  ['durability/files-sync-crash', '[data-part="program"]', { do: 'append' }],
  ['durability/files-sync-crash', '[data-part~="box-C"]', { do: 'sync' }],
  ['tree/block-cache', '.disk > :nth-child(6)', { do: 'get', key: 'order 010' }],
  ['tree/block-cache', '.block > [data-action*="040"]', { do: 'get', key: 'order 040' }],
  ['tree/pages', '[data-part="key-63"]', { do: 'find', key: 63 }],
  ['tree/memtable', '.card:has-text("lobster")', { do: 'get', key: 'lobster' }],
  ['transactions/races', 'button:has-text("Advance Bob")', { do: 'step', client: 1 }],
  ['distribution/ranges', '.tile:has-text("hen")', { do: 'read', key: 'hen' }],
  ['sql/indexes', '.cells > :nth-child(2)', { do: 'choose', customer: 15 }],
  ['sql/migrations', '[data-part="order-6 read"]', { do: 'race', id: 6 }],
  ['operation/change-streams', '[data-part="application"]', KILL],
  ['operation/change-streams', '[data-part="database-tea"]', CHANGE_TWICE],
  ['sql/migrations', '[data-part="order-8"]', { do: 'update', id: 8 }],
];

async function open(page: Page, path: string): Promise<Locator> {
  await page.goto(`${path}/`);
  const figure = page.locator('[data-figure]').first();
  await start(figure);
  return figure;
}

const objectIn = (figure: Locator, selector: string) =>
  figure.locator('.figure-stage').locator(selector).first();
const heightOf = (figure: Locator) => figure.evaluate((root: HTMLElement) => root.offsetHeight);
const lastAction = (figure: Locator) =>
  figure.evaluate((root) => (root as unknown as Hooked).ferrisFigure.run.history.actions.at(-1));

for (const [id, referrals] of Object.entries(REFERRALS))
  test(`${PAGES[id]}: an object of ${id} names the place for its experiment`, {
    tag: '@phone',
  }, async ({ watched: page, hasTouch }) => {
    await page.goto(`${PAGES[id]}/`);
    const figure = await startFigure(page, id);
    const heightPx = await heightOf(figure);
    for (const [selector, referral] of Object.entries(referrals)) {
      const object = objectIn(figure, selector);
      await press(object, hasTouch);
      await expect(captionOf(figure)).toHaveText(captionText(referral));
      expect(await heightOf(figure)).toBe(heightPx);
      for (const link of await captionOf(figure).getByRole('link').all()) {
        const { href, hash } = new URL((await link.getAttribute('href')) as string, page.url());
        const response = await page.request.get(href);
        expect(response.ok(), href).toBe(true);
        if (hash) expect(await response.text()).toContain(`id="${hash.slice(1)}"`);
      }
    }
  });

for (const [path, selector, action] of ACTIONS)
  test(`${path}: a press on ${selector} performs its action`, { tag: '@phone' }, async ({
    watched: page,
    hasTouch,
  }) => {
    const figure = await open(page, path);
    const heightPx = await heightOf(figure);
    await press(objectIn(figure, selector), hasTouch);
    await expect.poll(() => lastAction(figure)).toEqual(action);
    await toTheEnd(figure);
    expect(await heightOf(figure)).toBe(heightPx);
  });

test('distribution/replica-lag: a referral pauses the press, and does not skip it', async ({
  page,
}) => {
  const figure = await open(page, 'distribution/replica-lag');
  await figure.locator('[data-primary]').click();
  await objectIn(figure, '.machine').click();
  await expect(captionOf(figure).getByRole('link')).toHaveText('Raft lab');
  const { cursor, length } = await moment(figure);
  expect(cursor).toBeLessThan(length);
});

test('sql/pagination: a referral scrolls its caption into view', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.setViewportSize({ width: 390, height: 700 });
  const figure = await open(page, 'sql/pagination');
  await page.evaluate(() => scrollTo({ top: 0, behavior: 'instant' }));
  await expect(captionOf(figure)).not.toBeInViewport({ ratio: 1 });
  await press(objectIn(figure, '.statement'), hasTouch);
  await expect(captionOf(figure).getByRole('link')).toBeInViewport({ ratio: 1 });
});

test('distribution/membership: a server’s menu adds only that server', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  const figure = await open(page, 'distribution/membership');
  const heightPx = await heightOf(figure);
  await press(objectIn(figure, '.server[data-node="4"]'), hasTouch);
  await press(figure.getByRole('button', { name: 'Add D', exact: true }), hasTouch);
  await toTheEnd(figure);
  await expect(captionOf(figure)).toHaveText(mentioning('A, B, C and D'));
  expect(await heightOf(figure)).toBe(heightPx);
});

test('tree/read-path: the runs that cannot hold a missing key say so', async ({ page }) => {
  const figure = await open(page, 'tree/read-path');
  await figure.getByRole('textbox').fill('zebra');
  await page.keyboard.press('Enter');
  await toTheEnd(figure);
  await expect(figure.getByText('out of range')).toHaveCount(5);
});

test('tree/manifest: a referral leads from a sheet to its section', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.setViewportSize({ width: 390, height: 700 });
  await page.goto('tree/manifest/');
  await press(page.locator('.still:visible').first(), hasTouch);
  const sheet = page.locator('[data-sheet]');
  await press(objectIn(sheet, 'li'), hasTouch);
  await press(captionOf(sheet).getByRole('link'), hasTouch);
  await expect(sheet).toHaveCount(0);
  await expect(page.locator('#corruption-and-repair')).toBeInViewport();
});
