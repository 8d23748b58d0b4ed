// Tests the main interaction and the exercise of the pages on joins, conflicts and migrations.

import { expect } from '@playwright/test';
import { SOLUTION } from '../../../../src/chapters/sql/joins/budget.ts';
import { indexBuild } from '../../../../src/chapters/sql/migrations/build-scenario.ts';
import { ownOrders } from '../../../../src/chapters/transactions/serializable/sql/scenario.ts';
import { expectCaptionAfter } from '../../../support/browser/captions.ts';
import {
  captionOf,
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

test('sql/joins: the loop takes a round trip for each order, and the join takes one', async ({
  watched: page,
}) => {
  await page.goto('sql/joins/');
  const root = await startFigure(page, 'page-load');
  for (const [method, trips] of [
    ['loop', '101 round trips'],
    ['join', '1 round trip,'],
  ] as const) {
    await root.locator('[data-primary]').click();
    await toTheEnd(root);
    await expect(root.locator(`[data-method="${method}"]`)).toContainText(trips);
    await expect(root).toContainText('100 of 100 names');
  }
  const prediction = await startPrediction(page, 'joins/longer-list');
  await expect(await predict(prediction, 'Two, however', false)).toContainText('Correct');

  const exercise = await startExercise(page, 'joins/round-trip-budget');
  await exercise.getByRole('textbox').fill(SOLUTION);
  await exercise.getByRole('button', { name: 'Run' }).click();
  await expect(verdictOf(page, 'joins/round-trip-budget')).toContainText('within the budget');
});

test('transactions/serializable: an index lets both transactions commit', async ({
  watched: page,
}) => {
  await page.goto('transactions/serializable/');
  const root = await startFigure(page, 'own-orders');
  const ann = root.locator('[data-stage][data-part="Ann"]');
  for (const outcome of ['aborted', 'committed']) {
    await root.locator('[data-primary]').click();
    await toTheEnd(root);
    await expect(ann).toContainText(outcome);
  }
  const prediction = await startPrediction(page, 'conflicts/concurrent-insert');
  await expect(await predict(prediction, 'Only if', false)).toContainText('Correct');
  await expect(captionOf(root)).toHaveText(
    captionFor(ownOrders, {
      given: [{ do: 'race', columns: ['customer_id'], bob: 'inserts for Ann' }],
    }),
  );

  const exercise = await startExercise(page, 'conflicts/both-commit');
  const choose = async (group: string, name: string) => {
    await exercise.getByLabel(group).selectOption(name);
    await toTheEnd(exercise.locator('[data-figure]'));
  };
  await choose('First column', 'status');
  await expect(verdictOf(page, 'conflicts/both-commit')).toContainText('order 9');
  await choose('Second column', 'day');
  await expect(verdictOf(page, 'conflicts/both-commit')).toContainText('Both commit');
});

test('sql/migrations: a backfill survives an update and a power cut', { tag: '@phone' }, async ({
  watched: page,
  hasTouch,
}) => {
  await page.goto('sql/migrations/');
  const root = await startFigure(page, 'index-build');
  for (const [name, action] of [
    ['Update order 5', { do: 'race', id: 5 }],
    ['Continue building', { do: 'step' }],
    ['Cut the power', { do: 'crash' }],
    ['Resume', { do: 'step' }],
  ] as const) {
    await press(root.getByRole('button', { name }), hasTouch);
    await toTheEnd(root);
    await expectCaptionAfter(captionOf(root), indexBuild, [action]);
  }
  const prediction = await startPrediction(page, 'migrations/slow-writer');
  await expect(await predict(prediction, 'It aborts', hasTouch)).toContainText('Correct');
  await expect(captionOf(root)).toHaveText(
    captionFor(indexBuild, {
      given: [
        { do: 'start', id: 2 },
        { do: 'step' },
        { do: 'step' },
        { do: 'step' },
        { do: 'finish' },
      ],
    }),
  );
  if (hasTouch) await root.getByRole('button', { name: 'Close' }).tap();

  const exercise = await startExercise(page, 'migrations/rename-column');
  for (const name of ['Add the column', 'Server A', 'Backfill', 'Server B', 'Read amount'])
    await press(exercise.getByRole('button', { name }).first(), hasTouch);
  await toTheEnd(exercise.locator('[data-figure]'));
  await expect(verdictOf(page, 'migrations/rename-column')).toContainText('the old code');
});
