// Tests the TypeScript page's figure: stepping through a varint in two languages.

import { expect, test } from '@playwright/test';
import { press, startFigure, toTheEnd } from './figure.ts';

test('each step appears in TypeScript and in the chosen language', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto('memory/typescript/');
  const figure = await startFigure(page, 'read-varint');
  await press(figure.getByRole('radio', { name: 'Go' }), hasTouch);
  await expect(figure.locator('.code')).toContainText(['const first =', 'first := from[offset]']);
  await toTheEnd(figure);
  await expect(figure.locator('.result')).toHaveText('= 300');
  await expect(figure.locator('.code')).toContainText(['return value;', 'return uint32(value)']);
  await press(figure.getByRole('tab', { name: 'Whole function' }), hasTouch);
  await expect(figure.getByRole('radio', { name: 'Go' })).toBeChecked();
});
