// Tests the query figures and the exercise on stopping early.

import { expect } from '@playwright/test';
import { SOLUTION } from '../../../../src/chapters/sql/queries/check.ts';
import {
  startExercise,
  startFigure,
  toTheEnd,
  verdictOf,
} from '../../../support/browser/figure.ts';
import { test } from '../../../support/browser/test.ts';

test('sql/queries: a limit stops the scan after a filter, but not after a sort', async ({
  watched: page,
}) => {
  await page.goto('sql/queries/');
  const root = await startFigure(page, 'query-limits');
  await root.getByRole('button', { name: 'Any 2 over 50', exact: true }).click();
  await toTheEnd(root);
  await expect(root.locator('[data-part="unread"]')).toBeVisible();
  await root.getByRole('button', { name: 'Largest 2', exact: true }).click();
  await toTheEnd(root);
  await expect(root.locator('[data-part="unread"]')).toHaveCount(0);
  await expect(root.locator('[data-part="tally"] dd')).toHaveText([
    'Any 2 4',
    'Largest 2 8',
    'All –',
  ]);
  await expect(root.locator('[data-part="memory"]')).toContainText('2 rows now, 4 at most');

  const exercise = await startExercise(page, 'queries/stop-early');
  await exercise.getByRole('textbox').fill(SOLUTION);
  await exercise.getByRole('button', { name: 'Run' }).click();
  await expect(verdictOf(page, 'queries/stop-early')).toContainText('The query stops after');
});

test('sql/queries: the exercise leaves no room for a figure after a section without one', async ({
  page,
}) => {
  await page.goto('sql/queries/');
  const heading = page.locator('.sl-markdown-content > header:has(#exercise)');
  const margin = await heading.evaluate((one) =>
    Number.parseFloat(getComputedStyle(one).marginTop),
  );
  expect(margin).toBeLessThan(100);
});

test('sql/joins: a key leads to its bucket, and a customer’s repeated rows are together', async ({
  page,
}) => {
  await page.goto('sql/joins/#hash-joins');
  const methods = await startFigure(page, 'join-methods');
  await methods.getByRole('button', { name: 'Hash join', exact: true }).click();
  await toTheEnd(methods);
  await methods.getByRole('button', { name: 'Step back' }).click();
  await expect(methods.locator('[data-part="memory"] .current')).toHaveText([
    'hash(1)',
    'id 1 Ann',
  ]);

  await page.goto('sql/joins/#a-join-can-inflate-a-sum');
  const sums = await startFigure(page, 'join-sums');
  await sums.getByRole('button', { name: 'Sum the credit', exact: true }).click();
  await toTheEnd(sums);
  await expect(sums.locator('[data-part="joined-Ann"] li')).toHaveText([
    '12 Ann 100',
    '15 Ann 100',
    '18 Ann 100',
  ]);
});

test('sql/joins: a later figure shows the code of its step', async ({ page }) => {
  await page.goto('sql/joins/#hash-joins');
  const root = await startFigure(page, 'join-methods');
  await root.getByRole('button', { name: 'Code', exact: true }).click();
  await root.getByRole('button', { name: 'Step forward' }).click();
  await expect(root.getByRole('region', { name: 'Code' })).toContainText('createQuery', {
    timeout: 20_000,
  });
});
