// Operates a cluster figure with the keyboard alone, from tabbing to it through sharing a link. The
// test runs no script that changes the page, and the focus is never lost.

import { expect, type Locator } from '@playwright/test';
import { moment, openElsewhere, startFigure, tabTo } from '../../support/browser/figure.ts';
import { test } from '../../support/browser/test.ts';

const FIGURES = [
  { path: 'distribution/election/', id: 'election', tabsToTheRing: 1 },
  { path: 'distribution/replication/', id: 'replication', tabsToTheRing: 2 },
] as const;

const cursorOf = async (figure: Locator) => (await moment(figure)).cursor;

/** From one control of the transport to another: together they are one stop of Tab. */
async function downTo(control: Locator): Promise<void> {
  for (let presses = 0; presses < 10; presses++) {
    if (await control.evaluate((element) => element === document.activeElement)) return;
    await control.page().keyboard.press('ArrowDown');
  }
  throw new Error('Down does not lead there');
}

for (const { path, id, tabsToTheRing } of FIGURES)
  test(`${path}: reached, played, stepped, crashed, branched and shared by keys alone`, async ({
    watched: page,
    browser,
  }) => {
    const { keyboard } = page;
    await page.goto(path);
    const figure = page.locator(`[data-figure="${id}"]`);
    const button = (name: string | RegExp) => figure.getByRole('button', { name, exact: true });

    await test.step('focusing the figure starts it', async () => {
      await figure.focus();
      await expect(figure).toHaveAttribute('data-state', 'ready');
      await expect(figure).toBeFocused();
    });

    await test.step('steps and plays', async () => {
      await tabTo(figure.locator('[data-control="scrubber"]'));
      await keyboard.press('Home');
      const start = await cursorOf(figure);
      await keyboard.press('Shift+ArrowRight');
      await keyboard.press('Shift+ArrowRight');
      expect(await cursorOf(figure)).toBe(start + 2);
      await keyboard.press('Space');
      await expect(button('Pause')).toBeVisible();
      await expect.poll(() => cursorOf(figure)).toBeGreaterThan(start + 10);
      await keyboard.press('Space');
      await expect(button('Play')).toBeVisible();
      await keyboard.press('End');
      await keyboard.press('Shift+ArrowLeft'); // before the end, so that an action makes a branch
    });

    await test.step('crashes a server, and keeps the focus', async () => {
      await figure.focus();
      await tabTo(figure.getByRole('tab', { selected: true }));
      for (let tab = 0; tab < tabsToTheRing; tab++) await keyboard.press('ArrowRight');
      await tabTo(figure.locator('.server[data-node="1"]'));
      await keyboard.press('ArrowRight');
      await keyboard.press('Enter');
      await expect(figure.locator('.picked')).toContainText('B');
      await tabTo(button('Crash'));
      await keyboard.press('Enter');
      await expect(button('Restart')).toBeFocused();
      await expect(figure.locator('.server[data-node="2"]')).toHaveAttribute(
        'data-machine',
        'down',
      );
    });

    await test.step('goes back to the first branch', async () => {
      const branches = figure.getByRole('group', { name: 'Branches' });
      await expect(branches).toBeHidden();
      await tabTo(figure.locator('[data-control="scrubber"]'));
      await keyboard.press('End');
      await downTo(figure.locator('[data-control="more"]'));
      await keyboard.press('Enter');
      await expect(branches).toBeVisible();
      await tabTo(branches.getByRole('button', { name: 'script' }));
      await keyboard.press('Enter');
      await expect(figure.locator('.server[data-node="2"]')).toHaveAttribute('data-machine', 'up');
    });

    await test.step('shares its moment', async () => {
      for (let presses = 0; presses < 5; presses++) await keyboard.press('Shift+Tab');
      await downTo(figure.locator('[data-control="share"]'));
      await keyboard.press('Enter');
      await expect(page).toHaveURL(new RegExp(`#f=${id}\\.`));
      const other = await openElsewhere(browser, page.url());
      const there = await startFigure(other, id);
      await expect.poll(() => moment(there)).toEqual(await moment(figure));
      await other.context().close();
    });
  });

test.describe('before hydration', { tag: '@long' }, () => {
  test.use({ javaScriptEnabled: false });

  test('the clients of a race are one tab stop', async ({ page }) => {
    await page.goto('transactions/races/');
    await page.getByRole('button', { name: 'Overlap' }).first().focus();
    await page.keyboard.press('Shift+Tab');
    await expect(page.locator(':focus')).toContainText('Advance Ann');
  });

  test('a cluster map is one tab stop, and names the arrow keys', async ({ page }) => {
    await page.goto('challenges/majority/');
    const map = page.getByRole('group', { name: 'Cluster map' }).first();
    await expect(map.getByText('Use arrow keys')).toBeHidden();
    await map.locator('button[tabindex="0"]').focus();
    await expect(map.getByText('Use arrow keys')).toBeVisible();
  });
});

test('a button that its own press disables leaves the focus next to it', async ({ page }) => {
  await page.goto('durability/log-bytes/');
  const figure = await startFigure(page, 'log-bytes-exercise');
  await figure.getByRole('button', { name: /^Flip bit 0/ }).press('Enter');
  const restore = figure.getByRole('button', { name: 'Restore all bytes' });
  await expect(restore).toBeEnabled();
  await restore.press('Enter');
  await expect(restore).toBeDisabled();
  await expect(figure.locator(':focus:not(:disabled)')).toHaveCount(1);
});

for (const change of ['remove()', 'hidden = true', 'parentElement.inert = true'])
  test(`the focus stays near a button after ${change}`, async ({ page }) => {
    await page.goto('reference/faq/');
    await page.locator('.sl-markdown-content').evaluate((content, script) => {
      const button = `<button onclick="setTimeout(() => this.${script})">Leave</button>`;
      content.insertAdjacentHTML(
        'afterbegin',
        `<div id="near"><p>${button}</p><button>Next</button></div>`,
      );
    }, change);
    await page.getByRole('button', { name: 'Leave' }).press('Enter');
    await expect(page.locator('#near:focus, #near p:focus')).toHaveCount(1);
    await page.keyboard.press('Tab');
    await expect(page.locator('#near > button')).toBeFocused();
    await expect(page.locator('#near[tabindex], #near [tabindex]')).toHaveCount(0);
  });
