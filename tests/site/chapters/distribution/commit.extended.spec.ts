// Tests the distributed commit page: killing servers during a transfer, and blocking both two-phase
// commit and the replicated log.

import { expect } from '@playwright/test';
import { crashTransfer } from '../../../../src/chapters/distribution/commit/crash-scenario.ts';
import type { AnyPlayer } from '../../../../src/kit/play/player.svelte.ts';
import {
  predict,
  press,
  sharesItsMoment,
  startFigure,
  startPrediction,
  toTheEnd,
  verdictOf,
} from '../../../support/browser/figure.ts';
import { test } from '../../../support/browser/test.ts';
import { captionFor } from '../../../support/captions.ts';

const PAGE = 'distribution/commit/';

test('the transfer survives the leader, and waits for a majority', { tag: '@phone' }, async ({
  watched: page,
  hasTouch,
  browser,
}) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'crash-transfer');
  const act = async (name: RegExp) => {
    await press(figure.getByRole('button', { name }), hasTouch);
    await toTheEnd(figure);
  };
  await expect(figure.locator('[data-cargo]')).toHaveText(['Ann $70 Bob $130']);
  await act(/^Crash the leader/);
  await expect(figure.locator('[data-account] b')).toHaveText(['$70', '$70', '$130', '$130']);
  await expect(figure.locator('.figure-caption')).toHaveText(
    captionFor(crashTransfer, { given: [{ do: 'interrupt' }] }),
  );
  await act(/^Coordinator B/);
  await expect(figure.locator('.figure-caption')).toHaveText(
    captionFor(crashTransfer, { given: [{ do: 'interrupt' }, { do: 'crash', node: 2 }] }),
  );
  await act(/^Coordinator A/);
  await expect(figure.locator('.figure-caption')).toHaveText(
    captionFor(crashTransfer, {
      given: [{ do: 'interrupt' }, { do: 'crash', node: 2 }, { do: 'restart', node: 1 }],
    }),
  );
  await (await sharesItsMoment(figure, browser)).page().context().close();
});

test('the total names its terms, and a replica that lacks them is marked', async ({ page }) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'crash-transfer');
  const total = figure.locator('[data-part="total"]');
  await expect(total).toHaveText('Committed: $100 + $100 = $200');
  for (const server of ['S3', 'S4'])
    await figure.getByRole('button', { name: `Storage server ${server}` }).click();
  await toTheEnd(figure);
  await expect(total).toHaveText('Committed: $70 + $130 = $200');
  await expect(figure.locator('[data-part="accounts"]')).toHaveText([
    'Ann $70',
    'Ann $70',
    'behind Bob $100',
    'behind Bob $100',
  ]);
});

test('the prediction is answered by the engine', async ({ page, hasTouch }) => {
  await page.goto(PAGE);
  const prediction = await startPrediction(page, 'commit/client-gone');
  const verdict = await predict(prediction, 'It is committed.', hasTouch);
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
  const figure = await startFigure(page, 'crash-transfer');
  await expect(figure.locator('[data-part="client"]')).toContainText('crashed');
  await expect(figure.locator('[data-account] b')).toHaveText(['$70', '$70', '$130', '$130']);
});

test('one crash stops two-phase commit', { tag: '@phone' }, async ({ watched: page, hasTouch }) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'two-phase');
  for (const words of ['to prepare', 'votes yes']) {
    await press(figure.getByRole('button', { name: 'Step forward' }), hasTouch);
    await expect(figure.locator('.figure-caption')).toContainText(words);
  }
  await expect(figure.getByRole('button', { name: /^Drop yes/ })).toHaveCount(2);
  await press(figure.locator('.figure-stage').getByRole('button', { name: 'Crash C' }), hasTouch);
  await toTheEnd(figure);
  const verdict = verdictOf(page, 'commit/block-two-phase');
  await expect(verdict).toContainText('Both accounts stay locked');
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
});

test('a dropped vote aborts the transfer, and opens both locks', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'two-phase');
  await figure.evaluate((root) => {
    const player = (root as unknown as { ferrisFigure: AnyPlayer }).ferrisFigure;
    player.showStep(player.stepsOf(1)[1]!);
  });
  await expect(figure.getByRole('img', { name: 'locked', exact: true })).toHaveCount(2);
  await press(figure.getByRole('button', { name: 'Drop yes from B to C' }), hasTouch);
  await expect(figure.getByRole('button', { name: 'yes from B to C, dropped' })).toBeVisible();
  await toTheEnd(figure);
  await expect(figure.getByRole('img', { name: 'unlocked' })).toHaveCount(2);
  await expect(figure.locator('.account b')).toHaveText(['$100', '$100']);
});

test('stopping a replicated log takes two crashes', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'stop-the-log');
  const verdict = verdictOf(page, 'commit/stop-the-log');
  const act = async (name: RegExp) => {
    await press(figure.getByRole('button', { name }), hasTouch);
    await toTheEnd(figure);
  };
  await act(/^Coordinator A/);
  await act(/^Transfer/);
  await expect(verdict).toContainText('the transfer still committed');
  await act(/^Coordinator B/);
  await act(/^Transfer/);
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
});
