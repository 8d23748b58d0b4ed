// Tests the TypeScript page's figures: two engine functions, each next to a port.

import { expect, test } from '@playwright/test';
import { press, startFigure, toTheEnd } from './figure.ts';

test('each step appears in TypeScript and in the chosen language', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto('memory/typescript/');
  const figure = await startFigure(page, 'compare-keys');
  await press(figure.getByRole('radio', { name: 'Go' }), hasTouch);
  await press(figure.getByRole('button', { name: 'Compare with crabs' }), hasTouch);
  await toTheEnd(figure);
  await expect(figure.locator('.result')).toHaveText(['→ -1', '→ -1']);
  await expect(figure.locator('[data-part="code"]')).toHaveText([
    'return a.length - b.length;',
    'return len(a) - len(b)',
  ]);

  const varint = await startFigure(page, 'read-varint');
  await expect(varint.getByRole('radio', { name: 'Go' })).toBeChecked();
  await expect(varint.locator('.result')).toHaveText(['→ 300', '→ 300']);
  await expect(varint.locator('[data-part="code"]')).toContainText([
    'return value;',
    'return uint32(value)',
  ]);
});
