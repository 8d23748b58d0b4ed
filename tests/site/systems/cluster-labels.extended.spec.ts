// The labels of the cluster drawings stay readable in every frame, and a menu opens at its server.

import { expect, type Locator, type Page, test } from '@playwright/test';
import { coveredLabels } from '../../support/browser/covered-labels.ts';
import { SHORT_PHONE } from '../../support/browser/devices.ts';
import { moment } from '../../support/browser/figure.ts';
import { start } from '../../support/browser/pages.ts';

const SIZES = { laptop: { width: 1280, height: 650 }, phone: SHORT_PHONE };
const FRAME_MS = 200;

async function open(page: Page, path: string): Promise<Locator> {
  await page.goto(path);
  const figure = page.locator('.figure:visible').first();
  await start(figure);
  return figure;
}

/** Clicks a button, and returns the labels that are covered in any frame of the next seconds. */
async function coveredAfter(button: Locator, drawing: Locator, seconds: number): Promise<string[]> {
  const page = drawing.page();
  const found = new Set<string>();
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 1000));
  await button.click();
  await drawing.scrollIntoViewIfNeeded();
  for (let ms = 0; ms < seconds * 1000; ms += FRAME_MS) {
    await page.clock.runFor(FRAME_MS);
    // A change of state, such as an entry that slides into a log, does not follow the held clock.
    await drawing.evaluate((root) => {
      for (const one of root.getAnimations({ subtree: true }))
        if (one.playState === 'running') one.finish();
    });
    for (const line of await drawing.evaluate(coveredLabels)) found.add(line);
  }
  return [...found];
}

for (const [size, viewport] of Object.entries(SIZES))
  test.describe(`on a ${size}`, () => {
    test.use({ viewport });

    for (const chapter of ['election', 'replication', 'membership', 'commit'])
      test(`no label covers another in distribution/${chapter}`, async ({ page }) => {
        await page.clock.install();
        const figure = await open(page, `distribution/${chapter}/`);
        const { cursor } = await moment(figure);
        const button = figure.locator('[data-primary]');
        expect(await coveredAfter(button, figure.locator('.figure-stage'), 10)).toEqual([]);
        expect((await moment(figure)).cursor).toBeGreaterThan(cursor);
      });

    test('no coin covers a label on the home page', async ({ page }) => {
      await page.clock.install();
      const figure = await open(page, '');
      await expect(figure.getByRole('button', { name: 'Pause' })).toBeVisible();
      const kill = figure.getByRole('button', { name: 'Kill the leader' });
      expect(await coveredAfter(kill, figure.locator('.machine-map'), 12)).toEqual([]);
    });

    for (const path of ['lab/world/', 'tour/#stop-7', 'tour/#stop-8']) {
      test(`no label covers another in ${path}`, async ({ page }) => {
        await page.clock.install();
        await page.goto(path);
        const figure = page.locator('.figure', { has: page.locator('.log-map') });
        await start(figure);
        const button = figure.locator('[data-primary]');
        expect(await coveredAfter(button, figure.locator('.log-map'), 10)).toEqual([]);
      });

      test(`three entries fill the logs of ${path}`, async ({ page }) => {
        await page.goto(path);
        const logs = await page.locator('.logs').boundingBox();
        const entry = await page.locator('.logs .cell').first().boundingBox();
        expect(entry!.width).toBeGreaterThan(logs!.width * 0.28);
      });
    }

    for (const chapter of ['election', 'replication', 'membership'])
      test(`a menu opens at its server in distribution/${chapter}`, async ({ page }) => {
        const figure = await open(page, `distribution/${chapter}/`);
        const servers = figure.locator('.figure-stage .server');
        await expect(servers).toHaveCount(5);
        for (const server of await servers.all()) {
          await server.click();
          const [own, menu, stage] = await Promise.all(
            [server, figure.locator('.server-menu'), figure.locator('.figure-stage')].map((one) =>
              one.evaluate((element) => element.getBoundingClientRect().toJSON()),
            ),
          );
          const gap = Math.max(menu.top - own.bottom, own.top - menu.bottom);
          expect(gap).toBeGreaterThan(0);
          expect(gap).toBeLessThan(22);
          expect(menu.left).toBeLessThan(own.left + own.width / 2);
          expect(menu.right).toBeGreaterThan(own.left + own.width / 2);
          for (const side of ['left', 'top']) expect(menu[side]).toBeGreaterThan(stage[side] - 1);
          for (const side of ['right', 'bottom']) expect(menu[side]).toBeLessThan(stage[side] + 1);
          await page.keyboard.press('Escape');
        }
      });
  });

test('on a phone, a fault’s tag leaves the name of its server visible', async ({ page }) => {
  await page.setViewportSize(SHORT_PHONE);
  const figure = await open(page, 'distribution/replication/');
  await figure.getByRole('tab', { name: 'Logs' }).click();
  await expect(figure.locator('.log-map .tag')).toHaveCount(2);
  expect(await figure.locator('.log-map').evaluate(coveredLabels)).toEqual([]);
});
