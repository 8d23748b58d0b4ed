// The keys that operate an input method do not reach the site's handlers. Playwright has no input
// method, so the tests replay the events of each browser.

import { expect, type Locator, test } from '@playwright/test';
import { pressShare, startExercise } from '../../support/browser/figure.ts';
import { start } from '../../support/browser/pages.ts';

const BROWSERS = {
  Chrome: { keyCode: 229, isComposing: true },
  Safari: { keyCode: 229, isComposing: false },
};

for (const [browser, marks] of Object.entries(BROWSERS)) {
  /** Resolves with whether a handler has canceled the event. */
  const compose = (field: Locator, key: string): Promise<boolean> =>
    field.evaluate((element, init) => !element.dispatchEvent(new KeyboardEvent('keydown', init)), {
      key,
      ...marks,
      bubbles: true,
      cancelable: true,
    });

  test(`${browser}: composing a query selects no search result`, async ({ page }) => {
    await page.goto('preface/');
    await page.keyboard.press('ControlOrMeta+k');
    const field = page.getByPlaceholder('Search');
    await field.fill('deadlock');
    await expect(page.locator('site-search li').first()).toBeVisible();
    for (const key of ['ArrowDown', 'Enter']) expect(await compose(field, key), key).toBe(false);
    await field.press('Enter');
    await expect(page).toHaveURL(/sql\/locks\/$/);
  });

  test(`${browser}: confirming text does not run a statement`, async ({ page }) => {
    await page.goto('workshop/append-and-find/');
    const step = await startExercise(page, 'workshop/step-1');
    await step.getByText('Try your store', { exact: true }).click();
    const field = step.getByRole('textbox', { name: 'Statement' });
    await field.fill('"鍵"');
    expect(await compose(field, 'Enter')).toBe(false);
    await expect(field).toHaveValue('"鍵"');
  });

  test(`${browser}: canceling a composition does not leave full screen`, async ({ page }) => {
    await page.goto('memory/key-value-store/');
    const figure = page.locator('[data-figure]').first();
    await start(figure);
    await pressShare(figure);
    await figure.getByRole('button', { name: 'Full screen', exact: true }).click();
    const exit = figure.getByRole('button', { name: 'Exit full screen' });
    await expect(exit).toBeVisible();
    await compose(figure.locator('form input').first(), 'Escape');
    await expect(exit).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(exit).toHaveCount(0);
  });
}
