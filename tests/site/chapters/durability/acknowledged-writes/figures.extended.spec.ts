// Tests the chapter's two figures by mouse, touch and keyboard.

import { expect, type Locator, type Page } from '@playwright/test';
import {
  captionOf,
  type Hooked,
  press,
  sharesItsMoment,
  startFigure,
  toTheEnd,
} from '../../../../support/browser/figure.ts';
import { test } from '../../../../support/browser/test.ts';

const PAGE = 'durability/acknowledged-writes/';

const button = (figure: Locator, name: string) => figure.getByRole('button', { name, exact: true });

async function open(page: Page, id: string): Promise<Locator> {
  await page.goto(PAGE);
  return startFigure(page, id);
}

/** Pauses halfway through a step of the last action. */
const restInside = (figure: Locator, name: string) =>
  figure.evaluate((root, name) => {
    const player = (root as unknown as Hooked).ferrisFigure;
    const steps = player.stepsOf(player.run.spans.length - 1);
    player.restInside(steps.find((step) => step.name === name)!, 0.5);
  }, name);

test('the plug cuts the power, and each verdict appears with its step', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const figure = await open(page, 'promise');
  await press(figure.locator('.plug .body'), hasTouch);
  await expect(figure.locator('[data-medium="memory"]')).toContainText('erased by the power cut');
  const verdicts = figure.locator('.outcome b');
  for (const shown of [
    [],
    ['Lost, never acknowledged'],
    ['Acknowledged, but lost', 'Lost, never acknowledged'],
  ]) {
    await press(button(figure, 'Step forward'), hasTouch);
    await expect(figure.getByText('recovered', { exact: true })).toHaveCount(2);
    await expect(verdicts).toHaveText(shown);
  }
  await expect(figure.locator('[data-part="order-3"] .entry')).toHaveCount(0);
});

test('a recovered order travels from the disk to memory', async ({ page }) => {
  const figure = await open(page, 'promise');
  for (const name of ['Cut the power', 'Turn it on again']) await button(figure, name).click();
  const copy = figure.locator('[data-part="order-2"] .entry', { hasText: 'recovered' });
  await restInside(figure, 'Recover');
  const halfway = (await copy.boundingBox())!;
  await toTheEnd(figure);
  expect((await copy.boundingBox())!.x).toBeLessThan(halfway.x - halfway.width / 2);
});

test('writes with sync normal restart the timer, until they reach the size limit', async ({
  page,
}) => {
  const figure = await open(page, 'lose-unsynced');
  await figure.getByRole('radio', { name: 'normal' }).check();
  for (const step of ['Reply', 'Timer', undefined]) {
    await button(figure, 'Write an order').click();
    await (step ? restInside(figure, step) : toTheEnd(figure));
  }
  await expect(captionOf(figure)).toContainText('order 3 brings the unsynced data to 512 bytes');
});

for (const [id, presses] of [
  ['promise', ['Cut the power', 'Turn it on again']],
  ['lose-promised', ['Let the disk lie']],
] as const)
  test(`${id}: a press that writes nothing keeps the selected sync mode`, async ({ page }) => {
    const figure = await open(page, id);
    const normal = figure.getByRole('radio', { name: 'normal' });
    await normal.check();
    for (const name of presses) {
      await button(figure, name).click();
      await toTheEnd(figure);
      await expect(normal).toBeChecked();
    }
  });

test('the reader cuts the power while the race runs', { tag: '@phone' }, async ({
  watched: page,
  hasTouch,
}) => {
  const figure = await open(page, 'sync-race');
  const losses = figure.locator('[data-part="losses"]');
  await expect(losses).toHaveCount(0);
  await press(button(figure, 'Start the race'), hasTouch);
  await expect(losses.first()).toHaveText(/[1-9]\d* at risk/);
  await press(button(figure, 'Cut the power'), hasTouch);
  await expect(losses).toHaveText([/[1-9]\d* lost/, /\d+ lost/, '0 lost']);
  await press(button(figure, 'Start the race'), hasTouch);
  await expect(losses.last()).toHaveText('0 at risk');
});

test('a cut after a drag loses the orders at risk, and can be shared', async ({
  page,
  browser,
}) => {
  const figure = await open(page, 'sync-race');
  await button(figure, 'Start the race').press('Enter');
  await toTheEnd(figure);
  const { x, y, width, height } = (await figure.getByRole('slider').boundingBox())!;
  await page.mouse.move(x + width - 8, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + width / 2, y + height / 2, { steps: 8 });
  await page.mouse.up();
  const counts = figure.locator('[data-part="losses"] b');
  const atRisk = await counts.allTextContents();
  expect(Number(atRisk[0])).toBeLessThan(30);
  await button(figure, 'Cut the power').press('Enter');
  await expect(captionOf(figure)).toContainText(`loses ${atRisk[0]} of ${atRisk[0]}`);
  await expect(counts).toHaveText(atRisk);
  await sharesItsMoment(figure, browser);
});

test('a link to the figure crash leads from the home page to the race', async ({ page }) => {
  await page.goto('#f=crash.WzFd', { waitUntil: 'commit' });
  await expect(page.locator('[data-replaces="crash"]')).toBeInViewport();
  await expect(page.locator('[data-figure="sync-race"]')).toBeInViewport();
});

test('the console finds the race under the ID of the figure that it replaces', async ({ page }) => {
  await page.goto(PAGE);
  await page.evaluate("ferrisdb.figure('crash').then((f) => void f.act('Start the race'))");
  await expect(page.locator('[data-figure="sync-race"] [data-part="losses"]')).toHaveCount(3);
});

test('a power cut empties a lying disk’s cache', { tag: '@phone' }, async ({ page, hasTouch }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(PAGE);
  const figure = await startFigure(page, 'lose-promised');
  for (const note of await figure.locator('.medium .ui-note').all())
    expect(await note.evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0);
  await press(button(figure, 'Let the disk lie'), hasTouch);
  await press(figure.getByRole('radio', { name: 'full' }), hasTouch);
  await press(button(figure, 'Write an order'), hasTouch);
  await toTheEnd(figure);
  const cached = figure.locator('.entry[data-concept="volatile"]');
  await expect(cached).toBeVisible();
  await expect(figure.locator('.entry[data-concept="durable"]')).toHaveCount(0);
  await press(button(figure, 'Cut the power'), hasTouch);
  await expect(captionOf(figure)).toContainText('disk’s cache');
  await expect(cached).toHaveCount(0);
});

test('a cue suggests the power cut only after the store has replied', async ({ page }) => {
  const figure = await open(page, 'promise');
  const suggested = figure.locator('[data-primary]');
  await page.getByRole('button', { name: 'their own write cache' }).click();
  await expect(captionOf(figure)).toContainText(/order 1/i);
  await restInside(figure, 'Sync');
  await expect(suggested).toHaveText('Write an order');
  await toTheEnd(figure);
  await expect(suggested).toHaveText('Cut the power');
});
