// Tests the messages page: pausing servers and dropping heartbeats by mouse, touch and keyboard,
// the sweep, and both exercises.

import { expect, type Locator } from '@playwright/test';
import { messages } from '../../../../src/chapters/distribution/messages/scenario.ts';
import { expectCaptionAfter } from '../../../support/browser/captions.ts';
import {
  captionOf,
  predict,
  press,
  seek,
  sharesItsMoment,
  startFigure,
  startPrediction,
  startSweep,
  toTheEnd,
  verdictOf,
} from '../../../support/browser/figure.ts';
import { test } from '../../../support/browser/test.ts';
import { promptOf } from '../../../support/captions.ts';

const PAGE = 'distribution/messages/';

/** Locates a heartbeat in the diagram by its accessible name. */
const heartbeat = (root: Locator, number: number, from: string, to: string) =>
  root.locator(`[aria-label^="heartbeat, number ${number}, from ${from} to ${to}"]`);

test('a pause and a crash look the same to the other servers', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const root = await startFigure(page, 'messages');
  const suspicious = root.locator('.monitor[data-suspected]');
  await expect(suspicious).toHaveCount(0);
  await press(root.getByRole('button', { name: 'Pause C' }), hasTouch);
  await toTheEnd(root);
  await expect(suspicious).toHaveCount(2);
  await press(root.getByRole('button', { name: 'Resume C' }), hasTouch);
  await toTheEnd(root);
  await expect(suspicious).toHaveCount(0);
  await press(root.getByRole('button', { name: 'Crash C' }), hasTouch);
  await toTheEnd(root);
  await expect(suspicious).toHaveCount(2);
  await expectCaptionAfter(root.locator('.figure-caption'), messages, [
    { do: 'pause', node: 3 },
    { do: 'resume', node: 3 },
    { do: 'crash', node: 3 },
  ]);
});

test('a paused server is suspected, and a link reproduces the run', {
  tag: '@phone',
}, async ({ watched: page, hasTouch, browser }) => {
  await page.goto(PAGE);
  const root = await startFigure(page, 'false-suspicion');
  await toTheEnd(root);
  await expect(root.locator('.lane-bar')).toHaveCount(0);
  await press(root.getByRole('button', { name: 'Pause C' }), hasTouch);
  await toTheEnd(root);
  await expect(root.locator('.lane-bar')).toHaveText(['suspects C', 'suspects C']);
  await (await sharesItsMoment(root, browser)).page().context().close();
});

test('the initial caption describes the scene, and a step replaces it', async ({ page }) => {
  await page.goto(PAGE);
  const root = await startFigure(page, 'messages');
  const caption = captionOf(root);
  await expect(caption).toHaveText(promptOf(messages));
  await root.getByRole('button', { name: 'Step forward' }).click();
  await expectCaptionAfter(caption, messages, [{ do: 'pause', node: 3 }], 1);
});

test('by keyboard alone a heartbeat is picked and dropped', async ({ page }) => {
  await page.goto(PAGE);
  const root = await startFigure(page, 'two-opinions');
  await toTheEnd(root);
  await heartbeat(root, 5, 'C', 'B').press('Enter');
  await expect(heartbeat(root, 5, 'C', 'B')).toHaveAttribute('aria-pressed', 'true');
  await root.getByRole('button', { name: 'Drop', exact: true }).press('Enter');
  await toTheEnd(root);
  await expect(heartbeat(root, 5, 'C', 'B')).toHaveAttribute('data-fate', 'dropped');
});

test('a sweep matches the numbers from the build, and a point opens its run', {
  tag: '@phone',
}, async ({ page, hasTouch }) => {
  await page.goto(PAGE);
  const plot = await startSweep(page, 'false-suspicions');
  await press(plot.getByRole('button', { name: 'Measure it here' }), hasTouch);
  await expect(plot).toHaveAttribute('data-phase', 'done');
  await expect(plot.getByRole('status')).toContainText('all results match the published values');
  const third = plot.locator('a[data-place="2"]');
  await press(third, hasTouch);
  await expect(plot.locator('.where')).toContainText('100 ms');
  if (hasTouch) await third.tap(); // the first tap reads, the second opens
  await expect(third).toHaveAttribute('href', /#f=messages\./);
  const root = await startFigure(page, 'messages');
  await expect(captionOf(root)).not.toContainText('only through its heartbeats');
  await toTheEnd(root);
  await expect(root.locator('.monitor').first()).toContainText('timeout 100 ms');
});

test('the prediction is answered by the run itself', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const prediction = await startPrediction(page, 'messages/resume');
  const verdict = await predict(prediction, 'Both A and B', hasTouch);
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
});

test('live servers are suspected without a crash', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const root = await startFigure(page, 'false-suspicion');
  const verdict = verdictOf(page, 'messages/false-suspicion');
  await press(root.getByRole('button', { name: 'Crash C' }), hasTouch);
  await toTheEnd(root);
  await expect(verdict).toHaveAttribute('data-verdict', 'wrong');
  await seek(root, 30);
  await press(root.getByRole('button', { name: 'Pause C' }), hasTouch);
  await toTheEnd(root);
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
});

test('two servers are made to disagree by dropping two heartbeats', async ({ page }) => {
  await page.goto(PAGE);
  const root = await startFigure(page, 'two-opinions');
  await root.getByRole('button', { name: 'Run 300 ms' }).click();
  await toTheEnd(root);
  for (const number of [7, 8]) {
    await heartbeat(root, number, 'C', 'A').press('Enter');
    await root.getByRole('button', { name: 'Drop', exact: true }).click();
    await toTheEnd(root);
  }
  await expect(verdictOf(page, 'messages/disagree')).toHaveAttribute('data-verdict', 'right');
});

test('the line under the pointer is selected', async ({ page }) => {
  await page.goto(PAGE);
  const root = await startFigure(page, 'two-opinions');
  await root.locator('path.reach').first().waitFor({ state: 'attached' });
  await root.locator('.space-time').scrollIntoViewIfNeeded();
  const diagram = await root.locator('.space-time').boundingBox();
  const lines = await root.locator('path.reach').evaluateAll((paths) =>
    paths.map((path) => {
      const line = path as SVGPathElement;
      const at = line.getPointAtLength(line.getTotalLength() * 0.3);
      const { x, y } = DOMPoint.fromPoint(at).matrixTransform(line.getScreenCTM() ?? undefined);
      return { x, y, id: line.dataset['message'] };
    }),
  );
  // The lane labels cover the first 40 pixels.
  const seen = lines.filter(
    ({ x }) => diagram && x > diagram.x + 40 && x < diagram.x + diagram.width,
  );
  let picked = 0;
  for (const { x, y, id } of seen) {
    await page.mouse.click(x, y);
    const now = root.locator('.message[aria-pressed="true"] path.reach');
    if ((await now.count()) > 0 && (await now.getAttribute('data-message')) === id) picked++;
  }
  expect(picked / seen.length).toBeGreaterThan(0.75);
});
