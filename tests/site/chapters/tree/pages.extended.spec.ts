// The key field of the B-tree figures.

import { expect, test } from '@playwright/test';
import { pageTree } from '../../../../src/chapters/tree/pages/scenario.ts';
import { captionOf, startFigure, toTheEnd } from '../../../support/browser/figure.ts';
import { captionFor } from '../../../support/captions.ts';

test('a word in the key field is rejected with the range of the keys', async ({ page }) => {
  await page.goto('tree/pages/');
  const figure = await startFigure(page, 'page-tree');
  const field = figure.getByRole('spinbutton');
  await field.clear();
  await field.pressSequentially('Ada');
  await field.press('Enter');
  await expect(field).toHaveJSProperty(
    'validationMessage',
    'The keys of this table are integers from 1 to 999.',
  );
  await field.pressSequentially('42');
  await field.press('Enter');
  await toTheEnd(figure);
  await expect(captionOf(figure)).toHaveText(
    captionFor(pageTree, { play: [{ do: 'find', key: 42 }] }),
  );
});

for (const id of ['page-tree', 'fill-leaves'])
  test(`${id}: after an insert, the suggested press looks the key up, or inserts a new one`, async ({
    page,
  }) => {
    await page.goto('tree/pages/');
    const figure = await startFigure(page, id);
    const [field, suggested] = [figure.getByRole('spinbutton'), figure.locator('[data-primary]')];
    await field.fill('13');
    await figure.getByRole('button', { name: 'Insert', exact: true }).click();
    await expect(figure).toContainText('insert 13');
    await expect(suggested).toHaveText('Look up');
    await expect(field).toHaveValue('13');
    await field.fill('14');
    await expect(suggested).toHaveText('Insert');
    await field.press('Enter');
    await expect(figure).toContainText('insert 14');
  });
