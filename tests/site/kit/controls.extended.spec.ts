// Controls keep their places and their text (docs/decisions/0048-figure-kit-and-narration.md).
// stories.extended.spec.ts checks the buttons of every chapter's figures, step by step.

import { expect, type Locator, type Page, test } from '@playwright/test';
import { captionOf, type Hooked, toTheEnd } from '../../support/browser/figure.ts';
import { start, useTheme } from '../../support/browser/pages.ts';
import { walk } from '../../support/browser/stepping.ts';

async function open(page: Page, path: string): Promise<Locator> {
  await useTheme(page, 'light');
  await page.goto(path);
  const figure = page.locator('[data-figure]').first();
  await start(figure);
  return figure;
}

const button = (figure: Locator, name: string) => figure.getByRole('button', { name, exact: true });

async function step(figure: Locator): Promise<void> {
  await button(figure, 'Step forward').click();
  await expect
    .poll(() => figure.evaluate((root: Element) => (root as Hooked).ferrisFigure.isMoving))
    .toBe(false);
}

const lastAction = (figure: Locator) =>
  figure.evaluate((root: Element) => (root as Hooked).ferrisFigure.run.history.actions.at(-1));

for (const [path, verb, other] of [
  ['tree/skip-list/', 'Insert', 'Search 1,000 keys'],
  ['tree/memtable/', 'Put', 'Flush to a table'],
  ['tree/compaction/', 'Read', 'Compact'],
  ['tree/read-path/', 'Get'],
  ['tree/table/', 'Get'],
  ['tree/bloom-and-compression/', 'Add'],
  ['tree/pages/', 'Look up'],
  ['lab/storage/', 'Put'],
  ['lab/transactions/', 'Get'],
] as const)
  test(`${path}: the field keeps the reader’s key, and its button acts on it`, async ({ page }) => {
    const figure = await open(page, path);
    const field = figure.locator('.figure-side input.control').first();
    await field.fill('77');
    await button(figure, verb).click();
    await toTheEnd(figure);
    await expect(field).toHaveValue('77');
    await (other ? button(figure, other) : figure.locator('.figure-side [data-primary]')).click();
    await toTheEnd(figure);
    await button(figure, 'Step back').click();
    await expect(field).toHaveValue('77');
    await button(figure, verb).click();
    expect(String((await lastAction(figure)).key)).toBe('77');
  });

for (const path of ['lab/storage/', 'lab/world/', 'tour/'])
  test(`${path}: the suggested button names the stepped press, and finishes it`, async ({
    page,
  }) => {
    const figure = await open(page, path);
    const suggested = figure.locator('.figure-side [data-primary]');
    const label = await suggested.innerText();
    await step(figure);
    await expect(suggested).toHaveText(label);
    const action = await lastAction(figure);
    await suggested.click();
    await expect(suggested).not.toHaveText(label);
    expect(await lastAction(figure)).toEqual(action);
  });

test('a held button that no longer applies is disabled, and says why', async ({ page }) => {
  const figure = await open(page, 'operation/load/');
  await step(figure);
  const held = button(figure, 'Raise the load');
  await expect(held).toBeDisabled();
  await expect(held).toHaveAttribute('title', /end of this action/);
  await toTheEnd(figure);
  await expect(button(figure, 'Lower the load')).toBeEnabled();
});

for (const [path, name, verb] of [
  ['distribution/messages/', 'Resume now', 'resume'],
  ['distribution/election/', 'Restart D', 'restart'],
] as const)
  test(`${path}: the reader can end a fault inside its action`, async ({ page }) => {
    const figure = await open(page, path);
    await step(figure);
    await button(figure, name).click();
    expect((await lastAction(figure)).do).toBe(verb);
  });

test('the buttons follow a change of tab inside an action', async ({ page }) => {
  const figure = await open(page, 'memory/order/');
  await step(figure);
  await figure.getByRole('tab', { name: 'Console' }).click();
  await expect(button(figure, 'Scan d to h')).toHaveCount(0);
});

for (const steps of [0, 1, 6])
  test(`the flush figure cuts the power after ${steps} steps`, async ({ page }) => {
    const figure = await open(page, 'tree/memtable/');
    for (let count = 0; count < steps; count++) await step(figure);
    await button(figure, 'Cut the power').click();
    await expect(button(figure, 'Cut the power')).toBeDisabled();
    await expect(captionOf(figure)).toContainText(/power/i);
    await button(figure, 'Restart').click();
    await toTheEnd(figure);
    await expect(button(figure, 'Cut the power')).toBeEnabled();
  });

test('the rewound log shows neither a recovery nor the reader’s next put', async ({ page }) => {
  const figure = await open(page, 'durability/log-bytes/');
  const stage = figure.locator('.figure-stage');
  await expect(stage).toContainText('cod = 12');
  await button(figure, 'Step back').click();
  await expect(stage).not.toContainText(/Recovery|cod = 12/);
  await walk(figure, 'back');
  await expect(stage).not.toContainText(/Recovery|cod = 12/);
});
