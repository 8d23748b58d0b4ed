// Tests the retries page: the think time slider, and code that counts clicks over a network that
// loses responses.

import { expect, type Locator } from '@playwright/test';
import { SOLUTION } from '../../../../src/chapters/transactions/retries/exercises/answers.ts';
import { writeCode } from '../../../support/browser/editor.ts';
import {
  predict,
  press,
  startExercise,
  startFigure,
  startPrediction,
  toTheEnd,
} from '../../../support/browser/figure.ts';
import { consoleOf, sample, typed } from '../../../support/browser/samples.ts';
import { test } from '../../../support/browser/test.ts';

const PAGE = 'transactions/retries/';

const sum = async (figure: Locator, name: string) =>
  Number(await figure.locator('dl div', { hasText: name }).locator('dd').textContent());

test('a longer think time lowers the count, and add wastes no attempts', { tag: '@phone' }, async ({
  watched: page,
}) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'crowd');
  await figure.getByRole('button', { name: 'Think for 10 ms' }).click();
  await toTheEnd(figure);
  expect(await sum(figure, 'aborted')).toBeGreaterThan(3 * (await sum(figure, 'committed')));
  const think = figure.getByRole('slider', { name: /^Think time/ });
  await think.fill('0');
  const quick = await sum(figure, 'committed');
  await think.fill('5');
  await expect.poll(() => sum(figure, 'committed')).toBeLessThan(quick / 2);
  expect(await sum(figure, 'aborted')).toBeGreaterThan(quick);
  await figure.getByLabel('Program').selectOption({ label: 'add, without reading' });
  await toTheEnd(figure);
  await expect.poll(() => sum(figure, 'aborted')).toBe(0);
  expect(await sum(figure, 'committed')).toBeGreaterThan(quick / 2);
});

test('the prediction is answered by the engine', async ({ page, hasTouch }) => {
  await page.goto(PAGE);
  const prediction = await startPrediction(page, 'retries/thinking');
  const choice = await predict(prediction, 'About as many as before', hasTouch);
  await expect(choice).toHaveAttribute('data-verdict', 'right');
});

test('clicks are counted over a network that loses responses', async ({
  watched: page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const exercise = await startExercise(page, 'retries/exactly-once');
  await press(exercise.getByRole('button', { name: 'Run' }), hasTouch);
  await expect(exercise.locator('.verdict')).toHaveAttribute('data-verdict', 'wrong');
  await expect(exercise).toContainText('no response: the connection was lost');
  const backoff = 'catch { await new Promise((resolve) => setTimeout(resolve, 60_000));';
  await writeCode(exercise, SOLUTION.replace('catch {', backoff));
  await press(exercise.getByRole('button', { name: 'Run' }), hasTouch);
  await expect(exercise.locator('.verdict')).toHaveAttribute('data-verdict', 'right');
});

test('the console example runs twenty concurrent transactions', async ({ page }) => {
  await page.goto(PAGE);
  await page.getByText('Try it in the console').click();
  const said = await consoleOf(page, async () => {
    await typed(page, await sample(page, 'The database'));
    await page.evaluate(await sample(page, 'Twenty at once'));
  });
  const [, runs] = said.join('\n').match(/^20 in (\d+) runs$/m) ?? [];
  expect(Number(runs)).toBeGreaterThan(20);
});
