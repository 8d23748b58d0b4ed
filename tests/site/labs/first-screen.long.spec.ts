// Every lab shows its main action on arrival, and that action's result without scrolling.

import { expect, type Locator, type Page, test } from '@playwright/test';
import { SHORT_PHONE } from '../../support/browser/devices.ts';

interface Lab {
  readonly path: string;
  /** The label of the only button with `data-primary`. */
  readonly action: string;
  /** The selector of the element that shows the result. */
  readonly result: string;
  /** Text that the result has only after the press. */
  readonly text: RegExp;
}

const LABS: readonly Lab[] = [
  { path: 'lab/storage/', action: 'Put crab = red', result: '.figure-caption', text: /crab/ },
  { path: 'lab/transactions/', action: 'Ann: get likes', result: '.figure-caption', text: /likes/ },
  {
    path: 'lab/database/',
    action: 'Kill the leader',
    result: '.figure-caption',
    text: /has crashed/,
  },
  { path: 'lab/sql/', action: 'Run a slow query', result: '.upper table', text: /customer_id/ },
  { path: 'lab/world/', action: 'Put crab = red', result: '.figure-caption', text: /crab/ },
  { path: 'lab/tabs/', action: 'Make this tab a server', result: '.servers', text: /term \d/ },
  {
    path: 'lab/workbench/',
    action: 'Start',
    result: 'tr:has(th:text-is("memtable"))',
    text: /[1-9]\d* %/,
  },
  {
    path: 'lab/inspector/',
    action: 'Open the storage lab’s log',
    result: '.half:nth-child(1) .characters',
    text: /W\s*A\s*L/,
  },
];

const SIZES = [{ width: 1440, height: 790 }, { width: 1280, height: 650 }, SHORT_PHONE];

async function arrive(page: Page, path: string): Promise<Locator> {
  await page.goto(path);
  const lab = page.locator('main astro-island').first();
  await expect(lab).not.toHaveAttribute('ssr');
  await page.evaluate(() => document.fonts.ready);
  return lab;
}

async function expectOnFirstScreen(part: Locator): Promise<void> {
  await expect(part).toBeInViewport({ ratio: 0.99 }); // allows for fractional pixels
  expect(await part.page().evaluate(() => scrollY), 'the page has not scrolled').toBe(0);
}

for (const viewport of SIZES) {
  test.describe(`at ${viewport.width} x ${viewport.height}`, () => {
    test.use({ viewport, hasTouch: viewport === SHORT_PHONE });

    for (const { path, action, result, text } of LABS) {
      test(`${path} shows its main action and the result`, async ({ page }) => {
        const lab = await arrive(page, path);
        const button = lab.locator('[data-primary]');
        const changed = lab.locator(result, { hasText: text });
        await expect(button).toHaveText(action);
        await expectOnFirstScreen(button);
        await expect(changed).toHaveCount(0);
        await button.click();
        // On a phone, this press scrolls the map into view, under a button that stays in place.
        if (path === 'lab/database/' && viewport === SHORT_PHONE)
          await expect(changed).toBeInViewport({ ratio: 0.99 });
        else await expectOnFirstScreen(changed);
      });
    }

    test('lab/world/ keeps the menu on the screen when a server is selected', async ({ page }) => {
      const figure = (await arrive(page, 'lab/world/')).locator('[data-figure]');
      await figure.locator('.server[data-node="2"]').click();
      await expect(figure.locator('.menu .action')).toHaveCount(5);
      for (const button of await figure.locator('.menu .action').all())
        await expectOnFirstScreen(button);
    });
  });
}
