// Tests the elections page: crashing a server by mouse, touch and keyboard, branching a run, and
// solving the exercise.

import { expect } from '@playwright/test';
import { election } from '../../../../src/chapters/distribution/election/scenario.ts';
import { run, scriptOf } from '../../../../src/kit/play/history.ts';
import { expectCaptionAfter } from '../../../support/browser/captions.ts';
import {
  captionOf,
  type Hooked,
  moment,
  predict,
  press,
  seek,
  startFigure,
  startPrediction,
  toTheEnd,
} from '../../../support/browser/figure.ts';
import { overflowPx } from '../../../support/browser/pages.ts';
import { test } from '../../../support/browser/test.ts';

const PAGE = 'distribution/election/';

test('one press crashes the leader, and a new term elects another', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'election');
  await expect(figure.locator('.tally .node')).toHaveCount(3);
  await press(figure.getByRole('button', { name: 'Crash the leader' }), hasTouch);
  await toTheEnd(figure);
  await expect(figure.locator('.server[data-node="4"]')).toContainText('down');
  await expect(figure.locator('.tally')).toContainText('Term 2');
  await expectCaptionAfter(captionOf(figure), election, [{ do: 'crash', node: 4 }]);
});

test('time runs on after the narration, except off screen and while a menu is open', async ({
  page,
}) => {
  await page.setViewportSize({ width: 800, height: 700 });
  await page.goto(PAGE);
  const figure = await startFigure(page, 'election');
  const play = figure.locator('[data-control="play"]');
  const nowTicks = () =>
    figure.evaluate((root) => (root as unknown as Hooked).ferrisFigure.nowTicks);
  for (let presses = 0; presses < 2; presses++)
    await figure.evaluate((root) => (root as unknown as Hooked).ferrisFigure.changeSpeed());
  await page.evaluate(
    `ferrisdb.figure('election').then((f) => f.act('Crash the leader')).then(() => {})`,
  );
  await expect(captionOf(figure)).toContainText('heartbeats keep resetting');
  await expect(figure.locator('.message').first()).toHaveText('heartbeat');
  await expect(figure.locator('[data-control="scrubber"]')).toHaveAccessibleName('Event', {
    timeout: 15_000,
  });

  await figure.locator('.server[data-node="2"]').click();
  await expect(play).toHaveText('Play');
  await expect(figure.locator('[data-control="forward"]')).toBeEnabled();
  await page.keyboard.press('Escape');
  await expect(play).toHaveText('Pause');

  await page.getByRole('heading', { name: 'Summary' }).scrollIntoViewIfNeeded();
  const advance = async () => {
    const before = await nowTicks();
    await page.evaluate(async () => {
      for (let frames = 0; frames < 5; frames++) await new Promise(requestAnimationFrame);
    });
    return (await nowTicks()) - before;
  };
  await expect.poll(advance).toBe(0);
  await figure.scrollIntoViewIfNeeded();
  await expect.poll(advance).toBeGreaterThan(0);
});

test('in Space-time, the outline of a term’s label hides the messages behind it', async ({
  page,
}) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'election');
  await figure.getByRole('tab', { name: 'Space-time' }).click();
  const [outlinePx, letterPx] = await figure
    .locator('text.term')
    .first()
    .evaluate((label: SVGTextElement) => [
      Number.parseFloat(getComputedStyle(label).strokeWidth),
      label.getSubStringLength(0, 1),
    ]);
  expect(outlinePx, 'it must close the space between the words').toBeGreaterThan(letterPx!);
});

test('the leader is crashed mid-run, and another server takes over', { tag: '@phone' }, async ({
  watched: page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'election');
  await figure.getByRole('tab', { name: 'Ring' }).click();
  const before = await moment(figure);
  const leader = figure.locator('.server[data-role="leader"]');
  for (let at = 0; at < before.length && (await leader.count()) === 0; at += 20)
    await seek(figure, at);
  await press(leader, hasTouch);
  await press(figure.getByRole('button', { name: 'Crash', exact: true }), hasTouch);
  expect(
    await figure.evaluate((root) => (root as unknown as Hooked).ferrisFigure.branches.list.length),
  ).toBe(2);
  expect((await moment(figure)).hash).not.toBe(before.hash);
  await toTheEnd(figure);
  await expect(figure.locator('.server[data-machine="down"]')).toHaveCount(1);
  expect(await overflowPx(page)).toBe(0);
});

test('a message in flight is large enough to tap and does not cover the servers', {
  tag: '@phone',
}, async ({ page, hasTouch }) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'election');
  await figure.getByRole('tab', { name: 'Ring' }).click();
  const cursor = run(election, scriptOf(election)).entries.findIndex(
    ({ event }) => event.type === 'net.deliver',
  );
  await seek(figure, cursor); // the four vote requests have just left
  const reaches = figure.locator('.ring .reach');
  expect(await reaches.count()).toBeGreaterThanOrEqual(4);
  for (const reach of await reaches.all()) {
    const { width = 0, height = 0 } = (await reach.boundingBox()) ?? {};
    expect(Math.min(width, height)).toBeGreaterThanOrEqual(43.9);
  }
  await press(figure.locator('.message').first(), hasTouch);
  await expect(figure.locator('.picked')).toContainText('arrives at');
  await press(figure.locator('.server[data-node="4"]'), hasTouch);
  await expect(figure.locator('.picked .node')).toHaveText('D');
});

test('a line across the ring partitions the servers on either side', async ({ page }) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'election');
  await figure.getByRole('tab', { name: 'Ring' }).click();
  const ring = figure.locator('.scene');
  await ring.scrollIntoViewIfNeeded();
  const { x = 0, y = 0, width = 0, height = 0 } = (await ring.boundingBox()) ?? {};
  await page.mouse.move(x + 4, y + 0.66 * height);
  await page.mouse.down();
  await page.mouse.move(x + width - 4, y + 0.66 * height, { steps: 4 });
  await page.mouse.up();
  await toTheEnd(figure);
  await expect(ring.locator('.link.cut')).toHaveCount(6);
  await expect(ring.locator('.wall')).toHaveCount(1);
});

test('a cue shows two leaders in the ring, and clears the selection', async ({ page }) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'election');
  await figure.getByRole('tab', { name: 'Ring' }).click();
  await figure.locator('.server[data-node="2"]').click();
  await expect(figure.locator('.picked .node')).toHaveText('B');
  await page.getByRole('button', { name: 'cut D off' }).click();
  await figure.getByRole('tab', { name: 'Ring' }).click();
  await expect(figure.locator('.picked .node')).toHaveCount(0);
  await toTheEnd(figure);
  await expect(figure.locator('.server[data-role="leader"]')).toHaveCount(2);
});

test('by keys alone a server is picked, crashed and restarted, and a vote is split', async ({
  watched: page,
}) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'election');
  await figure.getByRole('tab', { name: 'Ring' }).click();
  await toTheEnd(figure);
  await figure.locator('.server[data-node="1"]').press('Enter');
  await page.keyboard.press('c');
  await toTheEnd(figure);
  const first = figure.locator('.server[data-node="1"]');
  await expect(first).toHaveAttribute('data-machine', 'down');
  await page.keyboard.press('c');
  await toTheEnd(figure);
  await expect(first).toHaveAttribute('data-machine', 'up');
  const { length } = await moment(figure);
  await page.keyboard.press('1');
  await toTheEnd(figure);
  expect((await moment(figure)).length).toBeGreaterThan(length);
  await expect(figure.locator('.tape')).toContainText('split vote');
});

test('equal timeouts: the prediction is answered by the run', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const part = await startPrediction(page, 'election/equal-timeouts');
  const verdict = await predict(part, 'Every vote is split', hasTouch);
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
});

test('slow messages cause three split votes in a row', async ({ page }) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'three-splits');
  await toTheEnd(figure);
  const verdict = page.locator('[data-exercise="election/three-splits"] .verdict');
  await figure.getByRole('button', { name: 'Latency 150–300 ms' }).click();
  for (let runs = 0; runs < 6; runs++) {
    await toTheEnd(figure);
    await figure.getByRole('button', { name: 'Run 400 ms' }).click();
  }
  await toTheEnd(figure);
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
});
