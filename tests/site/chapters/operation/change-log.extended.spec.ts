// Tests the main interactions of the chapters on backups and change streams.

import { expect, test } from '@playwright/test';
import { badDelete } from '../../../../src/chapters/operation/backups/scenario.ts';
import {
  captionOf,
  press,
  startFigure,
  toTheEnd,
  verdictOf,
} from '../../../support/browser/figure.ts';
import { captionFor } from '../../../support/captions.ts';

test('operation/backups: the marker follows the pointer and the keyboard, and the rows return', {
  tag: '@phone',
}, async ({ page, hasTouch }) => {
  await page.goto('operation/backups/');
  const figure = await startFigure(page, 'bad-delete');
  await press(figure.getByRole('button', { name: 'DELETE FROM orders' }), hasTouch);
  await toTheEnd(figure);
  const marker = figure.getByRole('slider', { name: 'Restore up to' });
  await marker.press('End');
  await expect(captionOf(figure)).toHaveText(
    captionFor(badDelete, { play: [{ do: 'mistake' }, { do: 'restore', until: 6 }] }),
  );
  // The middle of the archive is the last commit before the mistake.
  await press(marker, hasTouch);
  await expect(captionOf(figure)).toHaveText(
    captionFor(badDelete, { play: [{ do: 'mistake' }, { do: 'restore', until: 3 }] }),
  );
  await press(figure.getByRole('button', { name: 'Copy the rows back' }), hasTouch);
  await toTheEnd(figure);
  await expect(figure.getByText('8 orders', { exact: true })).toHaveCount(3);
});

test('operation/backups: the archive restores any moment before the mistake too', {
  tag: '@phone',
}, async ({ page, hasTouch }) => {
  await page.goto('operation/backups/');
  const figure = await startFigure(page, 'bad-delete');
  const marker = figure.getByRole('slider', { name: 'Restore up to' });
  const { width, height } = (await marker.boundingBox())!;
  for (const until of [0, 2]) {
    const position = { x: (width * (until + 0.5)) / 4, y: height / 4 };
    await (hasTouch ? marker.tap({ position }) : marker.click({ position }));
    await expect(captionOf(figure)).toHaveText(
      captionFor(badDelete, { play: [{ do: 'restore', until }] }),
    );
  }
  await press(figure.getByRole('button', { name: 'DELETE FROM orders' }), hasTouch);
  await toTheEnd(figure);
  await expect(captionOf(figure)).toHaveText(captionFor(badDelete, { play: [{ do: 'mistake' }] }));
});

test('operation/backups: only the figure, and not a still, offers to drag the marker', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 700 });
  await page.goto('operation/backups/');
  const labelOf = (marker: Element) => getComputedStyle(marker, '::after').content;
  expect(await page.locator('.still .marker').first().evaluate(labelOf)).toBe('"stop"');
  const figure = await startFigure(page, 'repair-orders');
  expect(await figure.locator('.marker').evaluate(labelOf)).toContain('drag');
});

test('operation/backups: the exercise accepts the rows that the mistake deleted', async ({
  page,
}) => {
  await page.goto('operation/backups/');
  const figure = await startFigure(page, 'repair-orders');
  for (const _ of [1, 2]) await figure.getByRole('slider', { name: 'Restore' }).press('ArrowRight');
  for (const name of ['#1', '#3', '#5']) await figure.getByRole('checkbox', { name }).check();
  await figure.getByRole('button', { name: 'Copy the rows back' }).click();
  await toTheEnd(figure);
  await expect(verdictOf(page, 'backups/repair-orders')).toContainText('without the mistake');
});

test('operation/change-streams: a crash leaves a stale price, which the change stream corrects', async ({
  page,
}) => {
  await page.goto('operation/change-streams/');
  const figure = await startFigure(page, 'dual-write');
  const stale = figure.getByText('stale', { exact: true });
  for (const name of ['Change the price twice', 'Kill the application']) {
    await figure.getByRole('group', { name: 'Actions' }).getByRole('button', { name }).click();
    await toTheEnd(figure);
  }
  await expect(figure.getByText('never sent')).toBeVisible();
  await expect(stale).toHaveCount(1);
  await figure.getByRole('button', { name: 'Use a change stream' }).click();
  await toTheEnd(figure);
  await expect(stale).toHaveCount(0);
});
