// Tests the power cut on the home page by mouse, touch and keyboard. The checks that apply to every
// figure are in pages-in-depth.spec.ts.

import { expect, type Locator, type Page, test } from '@playwright/test';

interface FigureHook {
  readonly cursor: number;
  readonly branches: number;
  stateHash(): string;
}

/** Returns the figure's position from its test hook. */
function moment(figure: Locator): Promise<{ cursor: number; branches: number; state: string }> {
  return figure.evaluate((element) => {
    const { cursor, branches, stateHash } = (element as HTMLElement & { ferrisFigure: FigureHook })
      .ferrisFigure;
    return { cursor, branches, state: stateHash() };
  });
}

/** The figure, still, at its poster: three orders confirmed, the fourth in the log. */
async function openHero(page: Page, path = ''): Promise<Locator> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(path);
  const figure = page.locator('[data-figure="crash"]');
  await figure.scrollIntoViewIfNeeded();
  await expect(figure).toHaveAttribute('data-state', 'ready');
  return figure;
}

const caption = (figure: Locator) => figure.locator('.figure-caption');

test('acknowledged orders survive a power cut', { tag: '@phone' }, async ({ page, isMobile }) => {
  const figure = await openHero(page);
  await expect(caption(figure)).toContainText('order 4');
  const press = async (name: string) => {
    const button = figure.getByRole('button', { name });
    await (isMobile ? button.tap() : button.click());
  };
  await press('Cut the power');
  await expect(caption(figure)).toHaveText(
    'The power is off, and memory is erased. The store had confirmed 3 orders. Order 4 was still in flight.',
  );
  await expect(figure.getByRole('region', { name: 'Machine, without power' })).toContainText(
    'Erased by the power cut.',
  );
  await press('Turn it on again');
  await expect(caption(figure)).toHaveText(
    'Promised: 3 orders. Recovered: all 3. Order 4 was never confirmed, and it is lost.',
  );
  await expect(figure.getByText('kept')).toHaveCount(3);
  expect((await moment(figure)).branches).toBe(2);
});

test('with the keyboard alone: forward two steps, cut, on again, and back to the start', async ({
  page,
}) => {
  const figure = await openHero(page);
  const scrubber = figure.getByRole('slider');
  await scrubber.focus();
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('ArrowRight');
  await expect(caption(figure)).toContainText('would survive a power cut');
  const cut = figure.getByRole('button', { name: 'Cut the power' });
  await cut.focus();
  await page.keyboard.press('Enter');
  await expect(caption(figure)).toContainText('The power is off');
  const on = figure.getByRole('button', { name: 'Turn it on again' });
  await on.focus();
  await page.keyboard.press('Enter');
  await expect(caption(figure)).toContainText(
    'Order 4 was never confirmed, but its record survived',
  );
  await scrubber.focus();
  await page.keyboard.press('Home');
  await expect(caption(figure)).toContainText('Customers are about to send it orders');
});

test('a link to a crash shows the same crash in another browser', async ({ page, browser }) => {
  const figure = await openHero(page);
  await figure.getByRole('button', { name: 'Cut the power' }).click();
  await expect(caption(figure)).toContainText('The power is off');
  await figure.getByRole('button', { name: 'Share' }).click();
  await expect.poll(() => page.evaluate(() => location.hash)).toContain('#f=crash.');
  const { state } = await moment(figure);

  const context = await browser.newContext();
  const other = await openHero(await context.newPage(), page.url());
  await expect(caption(other)).toContainText('The power is off');
  expect((await moment(other)).state).toBe(state);
  await context.close();
});

test('the figure plays automatically and can be stopped', { tag: '@phone' }, async ({ page }) => {
  await page.goto('');
  const figure = page.locator('[data-figure="crash"]');
  await figure.scrollIntoViewIfNeeded();
  await expect(figure).toHaveAttribute('data-state', 'ready');
  const { cursor: poster } = await moment(figure);
  await expect.poll(async () => (await moment(figure)).cursor).toBeGreaterThan(poster);
  await figure.getByRole('button', { name: 'Pause' }).click();
  await expect(figure.getByRole('button', { name: 'Play' })).toBeVisible();
});

test('the table of contents links to every written page', async ({ page }) => {
  await page.goto('');
  const links = page.locator('.parts a');
  expect(await links.count()).toBeGreaterThan(0);
  for (const href of await links.evaluateAll((all) =>
    all.map((a) => (a as HTMLAnchorElement).href),
  )) {
    expect((await page.request.get(href)).status(), href).toBe(200);
  }
});
