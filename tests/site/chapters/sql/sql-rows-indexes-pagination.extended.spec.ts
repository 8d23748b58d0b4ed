// Tests the main interaction and the exercise of the chapters on rows, indexes, pagination and
// the planner.

import { expect, type Locator, type Page } from '@playwright/test';
import { indexes } from '../../../../src/chapters/sql/indexes/scenario.ts';
import { pagination } from '../../../../src/chapters/sql/pagination/scenario.ts';
import { START } from '../../../../src/chapters/sql/rows/check.ts';
import { rows } from '../../../../src/chapters/sql/rows/scenario.ts';
import {
  captionOf,
  type Hooked,
  predict,
  press,
  startExercise,
  startFigure,
  startPrediction,
  toTheEnd,
  verdictOf,
} from '../../../support/browser/figure.ts';
import { test } from '../../../support/browser/test.ts';
import { captionFor } from '../../../support/captions.ts';

/** Checks that the starting text is wrong, and that `answer` solves the exercise. */
async function solve(page: Page, id: string, answer: string): Promise<void> {
  const exercise = await startExercise(page, id);
  const run = exercise.getByRole('button', { name: 'Run' });
  await run.click();
  await expect(verdictOf(page, id)).toHaveAttribute('data-verdict', 'wrong');
  await exercise.getByRole('textbox').fill(answer);
  await run.click();
  await expect(verdictOf(page, id)).toHaveAttribute('data-verdict', 'right');
}

/** Pauses inside a step of the last action. */
function restInside(figure: Locator, index: number, progress: number): Promise<void> {
  return figure.evaluate(
    (root, [index, progress]) => {
      const player = (root as unknown as Hooked).ferrisFigure;
      player.restInside(player.stepsOf(player.run.spans.length - 1)[index]!, progress);
    },
    [index, progress] as const,
  );
}

test('sql/rows: a cut during a trip keeps the order only if its record is drawn on the disk', async ({
  page,
}) => {
  await page.goto('sql/rows/');
  const root = await startFigure(page, 'rows');
  const first = root.locator('.figure-actions > button').first();
  const place = () =>
    first.evaluate(({ offsetLeft, offsetWidth }: HTMLElement) => [offsetLeft, offsetWidth]);
  const atStart = await place();
  for (const step of [0, 1, 2, 3])
    for (const progress of [0.02, 0.7]) {
      await root.evaluate((figure) => (figure as unknown as Hooked).ferrisFigure.reset());
      await restInside(root, step, progress);
      await expect(root.locator('.flight')).toHaveCount([1, 1, 3, 0][step]!);
      const disk = (await root.locator('[data-medium="disk"]').boundingBox())!;
      const record = step < 2 ? null : await root.locator('[data-part="record"]').boundingBox();
      const isOnDisk = record !== null && record.y >= disk.y;
      expect(isOnDisk).toBe(step === 3);
      for (const label of ['Crash mid-INSERT', 'Restart']) {
        await expect(first).toHaveText(label);
        expect(await place()).toEqual(atStart);
        await first.click();
        await toTheEnd(root);
      }
      const row = root.locator('[data-part~="new-row"]');
      await expect(row).toHaveAttribute('data-concept', isOnDisk ? 'durable' : 'lost');
    }
});

test('sql/pagination: OFFSET discards three keys before the duplicate arrives', async ({
  page,
}) => {
  await page.goto('sql/pagination/');
  const root = await startFigure(page, 'pagination');
  await root.getByRole('button', { name: 'Insert, then next page' }).click();
  await toTheEnd(root);
  const [offset, cursor] = [
    root.locator('[data-method="offset"]'),
    root.locator('[data-method="cursor"]'),
  ];
  const keys = (lane: Locator, state: string) => lane.locator(`.strip [data-key-state="${state}"]`);
  await restInside(root, 1, 0.6);
  await expect(keys(offset, 'read')).toHaveText(['14', '15', '16']);
  await expect(keys(offset, 'match')).toHaveText(['13']);
  await expect(offset).toContainText('read 4');
  await expect(offset).not.toContainText('duplicate');
  await restInside(root, 1, 0.7);
  await expect(offset.locator('li [data-key-state="conflict"]')).toHaveText(['13', '13']);
  await restInside(root, 2, 0.2);
  await expect(cursor).toContainText('read 0');
  await restInside(root, 2, 0.99);
  await expect(keys(cursor, 'read')).toHaveCount(0);
  await expect(keys(cursor, 'match')).toHaveText(['10', '11', '12']);
});

test('sql/rows: a power cut loses a row together with its index entries', {
  tag: '@phone',
}, async ({ watched: page, hasTouch }) => {
  await page.goto('sql/rows/');
  const root = await startFigure(page, 'rows');
  const keys = (concept: string) => root.locator(`[role="row"][data-concept="${concept}"]`);
  for (const [name, concept] of [
    ['Crash mid-INSERT', 'volatile'],
    ['Restart', 'lost'],
    ['Insert an order', 'durable'],
  ] as const) {
    await press(root.getByRole('button', { name }), hasTouch);
    await toTheEnd(root);
    await expect(keys(concept)).toHaveCount(3);
  }
  const prediction = await startPrediction(page, 'rows/torn-insert');
  await expect(await predict(prediction, 'Neither the row', hasTouch)).toContainText('Correct');
  await expect(captionOf(root)).toHaveText(
    captionFor(rows, { play: [{ do: 'interrupt' }, { do: 'restart' }] }),
  );
  if (hasTouch) await root.getByRole('button', { name: 'Close' }).tap();
  await solve(page, 'rows/choose-a-key', START.replace('KEY (id)', 'KEY (customer_id, id)'));
});

test('sql/indexes: an index is used only if its first column is in the filter', async ({
  watched: page,
}) => {
  await page.goto('sql/indexes/');
  const opening = await startFigure(page, 'scattered-rows');
  for (const [part, cost] of [
    ['scan', '120 keys read'],
    ['indexed', '8 keys read'],
  ] as const) {
    await opening.locator('[data-primary]').click();
    await toTheEnd(opening);
    await expect(opening.locator(`[data-part="${part}"]`)).toContainText(cost);
  }
  const root = await startFigure(page, 'indexes');
  await expect(root.locator('.tally')).toContainText('18 keys read');
  for (const [control, tally] of [
    [root.getByRole('radio', { name: 'day, status' }), '6 keys read'],
    [root.getByRole('radio', { name: 'status, day' }), '18 keys read'],
  ] as const) {
    await control.click();
    await toTheEnd(root);
    await expect(root.locator('.tally')).toContainText(tally);
  }
  await expect(captionOf(root)).toHaveText(
    captionFor(indexes, { given: [{ do: 'query', where: 'day', index: 'status, day' }] }),
  );
  const prediction = await startPrediction(page, 'indexes/column-order');
  await expect(await predict(prediction, '(status, day), because', false)).toContainText('Correct');
  await expect(captionOf(root)).toHaveText(
    captionFor(indexes, { given: [{ do: 'query', where: 'both', index: 'day, status' }] }),
  );
  await solve(
    page,
    'indexes/two-indexes',
    'CREATE INDEX a ON orders (customer_id, day); CREATE INDEX b ON orders (status, day)',
  );
});

test('sql/pagination: OFFSET reads more keys for each page, and a cursor does not', async ({
  watched: page,
}) => {
  await page.goto('sql/pagination/');
  const root = await startFigure(page, 'pagination');
  const offset = root.locator('[data-method="offset"]');
  const cursor = root.locator('[data-method="cursor"]');
  await root.getByRole('button', { name: 'Insert, then next page' }).click();
  await toTheEnd(root);
  await expect(offset).toContainText('duplicate');
  await expect(cursor).not.toContainText('duplicate');
  await page.getByRole('button', { name: 'a table of 3,000 orders' }).click();
  await expect(offset).toContainText('page 1,000');
  await toTheEnd(root);
  await expect(offset.getByText('read 3,000')).toBeVisible();
  await expect(cursor.getByText('read 3', { exact: true })).toBeVisible();
  const prediction = await startPrediction(page, 'pagination/new-order');
  await expect(await predict(prediction, 'Order 11,', false)).toContainText('Correct');
  await expect(captionOf(root)).toHaveText(captionFor(pagination, { play: [{ do: 'delete' }] }));
  await solve(
    page,
    'pagination/next-page',
    `SELECT id, total FROM orders WHERE total <= :total AND (total < :total OR id < :id)
     ORDER BY total DESC, id DESC LIMIT 20`,
  );
});

test('sql/planner: stale statistics make a query slow, until ANALYZE', async ({
  watched: page,
}) => {
  await page.goto('sql/planner/');
  const root = await startFigure(page, 'stale-statistics');
  for (const [part, cost] of [
    ['before', '2 keys'],
    ['stale', '2,002 keys'],
    ['analyzed', '10 keys'],
  ] as const) {
    await root.locator('[data-primary]').click();
    await toTheEnd(root);
    await expect(root.locator(`[data-part="${part}"] b`)).toHaveText(`${cost} read`);
  }
  const index = 'CREATE INDEX i ON products (brand_id, category_id)';
  await solve(page, 'planner/fix-estimate', `${index}; ANALYZE`);
});
