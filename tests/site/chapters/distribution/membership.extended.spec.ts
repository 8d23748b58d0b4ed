// Tests the membership page: changing members, and the exercise.

import { expect } from '@playwright/test';
import {
  press,
  sharesItsMoment,
  startFigure,
  toTheEnd,
  verdictOf,
} from '../../../support/browser/figure.ts';
import { test } from '../../../support/browser/test.ts';

const PAGE = 'distribution/membership/';

test('a majority of the new voters alone can’t commit the change', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const root = await startFigure(page, 'membership');
  await press(root.getByRole('button', { name: 'Add during a partition' }), hasTouch);
  await toTheEnd(root);
  await expect(root.locator('[data-set="new"] .tally')).toContainText('majority');
  await expect(root.locator('[data-set="old"] .tally')).toContainText('has 1, needs 2');
});

test('a joint configuration completes, the leader is removed, and a link reproduces the run', {
  tag: '@phone',
}, async ({ watched: page, hasTouch, browser }) => {
  await page.goto(PAGE);
  const root = await startFigure(page, 'membership');
  const tallies = root.locator('.tally');
  await root.getByRole('button', { name: 'Step forward' }).click();
  await expect(tallies).toHaveText([/Stored in old set/, /Stored in new set/]);
  await toTheEnd(root);
  await expect(tallies.locator('.node')).toHaveCount(5);
  await press(root.locator('.server[data-node="3"]'), hasTouch);
  await press(root.getByRole('button', { name: 'Remove C', exact: true }), hasTouch);
  await toTheEnd(root);
  await expect(root.locator('.server[data-node="3"]')).toContainText('no vote');
  await (await sharesItsMoment(root, browser)).page().context().close();
});

test('two leaders can be elected by hand', { tag: '@phone' }, async ({ page, hasTouch }) => {
  await page.goto(PAGE);
  const root = await startFigure(page, 'both-lead');
  for (const move of [
    ...['A times out', 'D times out', 'A → B', 'D → C'],
    ...['D → E', 'B → A', 'C → D', 'E → D'],
  ]) {
    await press(root.getByRole('button', { name: move }), hasTouch);
    await toTheEnd(root);
  }
  await expect(verdictOf(page, 'membership/two-leaders')).toHaveAttribute('data-verdict', 'right');
});
