// The Bugs page: an incident opens at its outcome and replays with one button.

import { expect } from '@playwright/test';
import {
  moment,
  press,
  seek,
  sharesItsMoment,
  startFigure,
  tabTo,
} from '../../../support/browser/figure.ts';
import { test } from '../../../support/browser/test.ts';

const PAGE = 'reference/bugs/';

test('an incident replays step by step', { tag: '@phone' }, async ({ watched: page, hasTouch }) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'wiped-coordinator');
  const broken = figure.getByRole('group', { name: 'Without the fix' });
  const fixed = figure.getByRole('group', { name: 'With the fix' });
  await expect(broken).toContainText('“old”');

  await press(figure.getByRole('button', { name: 'Replay step by step' }), hasTouch);
  await expect(broken).not.toContainText('“old”');
  const actions = ['Stop C', 'Write k = new', 'Stop A and B', 'Wipe B’s disk', 'Restart B and C'];
  for (const action of actions)
    await press(figure.getByRole('button', { name: `Next: ${action}` }), hasTouch);
  await expect(broken).toContainText('leader');
  await expect(fixed).toContainText('rejected');
});

test('an incident replays from the keyboard and can be shared', async ({ page, browser }) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'one-server-down');
  await seek(figure, 0);
  await figure.focus();
  await tabTo(figure.getByRole('button', { name: /^Next: / }));
  for (const key of ['Enter', 'Space', 'ArrowRight']) await page.keyboard.press(key);
  await expect.poll(async () => (await moment(figure)).cursor).toBe(3);
  await expect(figure.getByRole('group', { name: 'With the fix' })).toContainText('evicted');
  const shared = await sharesItsMoment(figure, browser);
  await shared.page().context().close();
});
