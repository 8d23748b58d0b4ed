// Tests the replication page: replicating a write, repairing logs, figure 8, losing an
// entry with the buttons, and the solution of the second exercise.

import { expect, type Locator } from '@playwright/test';
import {
  moment,
  predict,
  press,
  seek,
  startFigure,
  startPrediction,
  toTheEnd,
} from '../../../support/browser/figure.ts';
import { test } from '../../../support/browser/test.ts';

const PAGE = 'distribution/replication/';

const verdictOf = (figure: Locator, id: string) =>
  figure.page().locator(`[data-exercise="${id}"] .verdict`);

/** Presses one of the figure's buttons and plays the run to the end. */
async function act(figure: Locator, name: string | RegExp, hasTouch: boolean): Promise<void> {
  await press(figure.getByRole('button', { name }).first(), hasTouch);
  await toTheEnd(figure);
}

test('the client waits until a majority has the write', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'replication');
  await expect(figure.locator('.tally')).toContainText('has 0, needs 3');
  await act(figure, 'Put x = 1', hasTouch);
  await expect(figure.locator('.tally .node')).toHaveCount(3);
  await expect(figure.locator('.client')).toContainText('done');
  for (let crashes = 0; crashes < 3; crashes++) await act(figure, 'Crash a follower', hasTouch);
  await act(figure, 'Put x = 2', hasTouch);
  await expect(figure.locator('.tally')).toContainText('has 2, needs 3');
  await expect(figure.locator('.client')).toContainText('waiting');
});

test('a server’s menu crashes a fast follower', { tag: '@phone' }, async ({ page, hasTouch }) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'replication');
  await press(figure.locator('.server[data-node="1"]'), hasTouch);
  await act(figure, 'Crash A', hasTouch);
  await act(figure, 'Put x = 1', hasTouch);
  await expect(figure.locator('.tally .node')).toContainText(['C', 'B', 'D']);
});

test('a write in the middle of the run starts a new branch', { tag: '@phone' }, async ({
  watched: page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'replication');
  const { length, hash } = await moment(figure);
  await seek(figure, length - 20);
  await act(figure, 'Put x = 1', hasTouch);
  expect((await moment(figure)).hash).not.toBe(hash);
  await press(figure.getByRole('tab', { name: 'Logs' }), hasTouch);
  // Five servers have the first write.
  await expect(figure.locator('.log [title="x = 1"]').nth(5)).toBeVisible();
});

test('diverged logs are reconciled, by keyboard', async ({ watched: page }) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'log-repair');
  for (const name of ['Partition and write to A', 'Elect C and write to it', 'Heal the network']) {
    await figure.getByRole('button', { name }).press('Enter');
    await toTheEnd(figure);
  }
  const rows = await figure.locator('.log').all();
  const logs = await Promise.all(rows.map((row) => row.locator('.cell').allTextContents()));
  expect(logs[0]?.length).toBeGreaterThan(2);
  expect(new Set(logs.map(String)).size).toBe(1);
  // The suggested button now shows another ending, which Step must not play as the next moment.
  await expect(figure.getByRole('button', { name: 'Step forward' })).toBeDisabled();
});

test('figure 8: the prediction shows that an entry on a majority may be lost', {
  tag: '@phone',
}, async ({ page, hasTouch }) => {
  await page.goto(PAGE);
  const part = await startPrediction(page, 'replication/on-a-majority');
  const verdict = await predict(part, 'Yes, although E', hasTouch);
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
});

test('an entry is lost by a cut, a write and a heal', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'lose-one');
  await toTheEnd(figure);
  const verdict = verdictOf(figure, 'replication/lose-one');
  // Each action plays to the end, so the exercise doesn't depend on the reader's speed.
  for (const name of ['Isolate C', /^Put x = /]) {
    await act(figure, name, hasTouch);
    await expect(verdict).toHaveAttribute('data-verdict', 'open');
  }
  await act(figure, 'Heal the network', hasTouch);
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
});

test('the solution keeps what was acknowledged', async ({ watched: page }) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'keep-one');
  const exercise = page.locator('[data-exercise="replication/keep-one"]');
  for (const hint of ['Hint 1 of 2', 'Hint 2 of 2', 'Show a solution'])
    await exercise.getByText(hint).click();
  await exercise.getByRole('button', { name: 'Play it in the figure' }).click();
  await toTheEnd(figure);
  await expect(verdictOf(figure, 'replication/keep-one')).toHaveAttribute('data-verdict', 'right');
});
