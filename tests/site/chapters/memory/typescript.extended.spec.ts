// Tests the TypeScript page's figure, which shows an engine function next to a port.

import { expect, test } from '@playwright/test';
import { press, startFigure, toTheEnd } from '../../../support/browser/figure.ts';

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
});
