// Tests the page on the log's bytes: each way to change a byte, the immediate recovery verdict,
// share links and the exercises.

import { expect } from '@playwright/test';
import { logBytes } from '../../../../src/chapters/durability/log-bytes/scenario.ts';
import {
  captionOf,
  predict,
  press,
  startFigure,
  startPrediction,
  stateOf,
  toTheEnd,
} from '../../../support/browser/figure.ts';
import { test } from '../../../support/browser/test.ts';
import { captionFor, mentioning } from '../../../support/captions.ts';

const PAGE = 'durability/log-bytes/';
const PHASES = ['Encode', 'Checksum', 'Write', 'Sync', 'Reply'];

test('Enter appends the reader’s record, and damage is suggested next', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const log = await startFigure(page, 'log-bytes');
  const suggested = log.locator('[data-primary]');
  await expect(suggested).toHaveText('Append');
  await log.getByLabel('Key', { exact: true }).fill('<b>Zoë</b>');
  await page.keyboard.press('Enter');
  await toTheEnd(log);
  await expect(log.getByRole('button', { name: /^Record 6/ })).toContainText('<b>Zoë</b>');
  for (const [label, kept] of [
    ['Flip a bit', '5 of 6'],
    ['Restore all bytes', 'all 6'],
  ] as const) {
    await expect(suggested).toHaveText(label);
    await press(suggested, hasTouch);
    await toTheEnd(log);
    await expect(log.locator('.outcome')).toHaveText(`The store opens with ${kept} writes`);
  }
});

test('a flipped bit fails the checksum of the selected record', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const log = await startFigure(page, 'log-bytes');
  const button = (name: string | RegExp) => log.getByRole('button', { name });
  await press(button(/^Record 2/), hasTouch);
  await press(button('Flip a bit'), hasTouch);
  await toTheEnd(log);
  await expect(log.locator('[data-fate="bad"]')).toHaveAttribute('aria-pressed', 'true');
  await expect(log.locator('.figure-caption')).toHaveText(
    captionFor(logBytes, { play: [{ do: 'set', offset: 136, value: 54 }] }),
  );
  await expect(log.locator('.outcome')).toHaveText('The store refuses to open');
  await expect(log.locator('.evidence')).toHaveText('209 bytes durable, per record 5');

  await press(button('Restore all bytes'), hasTouch);
  await toTheEnd(log);
  await press(button(/^Record 5/), hasTouch);
  await press(button('Flip a bit'), hasTouch);
  await toTheEnd(log);
  await expect(button(/^Record 5/)).toContainText('43');
  await expect(log.locator('.outcome')).toHaveText('The store opens with 4 of 5 writes');
});

test('flipping a bit with the pointer changes the verdict at once, and every byte can be restored', {
  tag: '@phone',
}, async ({ watched: page, hasTouch }) => {
  await page.goto(PAGE);
  const log = await startFigure(page, 'log-bytes-exercise');

  await log.getByLabel('Go to').selectOption('record 5');
  await press(log.getByRole('button', { name: /^Flip bit 0/ }), hasTouch);
  await expect(captionOf(log)).toHaveText(
    captionFor(logBytes, { play: [{ do: 'set', offset: 209, value: 64 }] }),
  );

  await press(log.getByRole('button', { name: 'Restore all bytes' }), hasTouch);
  await expect(captionOf(log)).toHaveText(
    captionFor(logBytes, { play: [{ do: 'set', offset: 209, value: 64 }, { do: 'mend' }] }),
  );

  await log.getByLabel('Go to').selectOption('record 2');
  await press(log.getByRole('button', { name: /^Flip bit 7/ }), hasTouch);
  await expect(captionOf(log)).toHaveText(
    captionFor(logBytes, {
      play: [
        { do: 'set', offset: 209, value: 64 },
        { do: 'mend' },
        { do: 'set', offset: 102, value: 157 },
      ],
    }),
  );
  await press(log.getByRole('tab', { name: 'Modes' }), hasTouch);
  await expect(log.locator('[data-part="absolute"]')).toContainText('refuses to open');
  await expect(log.locator('[data-part="point-in-time"]')).toContainText('1 of 5 writes');
});

test('two digits typed in the grid write a byte; the keyboard alone is enough', async ({
  page,
}) => {
  await page.goto(PAGE);
  const log = await startFigure(page, 'log-bytes');
  await log.getByRole('tab', { name: 'Bytes' }).click();
  await log.getByRole('listbox', { name: 'Bytes of the log' }).focus();
  await page.keyboard.type('ff');
  await expect(log.getByRole('group', { name: 'Byte 244' })).toBeVisible();
  await expect(log.locator('.figure-caption')).toHaveText(
    captionFor(logBytes, { play: [{ do: 'set', offset: 243, value: 255 }] }),
  );

  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('ArrowUp');
  await page.keyboard.type('00');
  await log.getByRole('tab', { name: 'Modes' }).click();
  await expect(captionOf(log)).not.toContainText('intact');

  // Back through the steps of recovery, without leaving the keys.
  const before = await stateOf(log);
  await log.getByRole('slider').focus();
  await page.keyboard.press('ArrowLeft');
  expect(await stateOf(log)).not.toBe(before);
  await page.keyboard.press('End');
  expect(await stateOf(log)).toBe(before);
});

test('a share link shows the same damage in a fresh profile', async ({ page, browser }) => {
  await page.goto(PAGE);
  const log = await startFigure(page, 'log-bytes');
  await log.getByRole('tab', { name: 'Bytes' }).click();
  await log.getByRole('button', { name: /^Copy record 5 to the end/ }).click();
  await log.getByRole('button', { name: /^Truncate at byte/ }).click();
  const state = await stateOf(log);
  await log.getByRole('button', { name: /^Share/ }).click();
  await expect(page).toHaveURL(/#f=log-bytes\./);

  const fresh = await browser.newContext();
  const other = await fresh.newPage();
  await other.goto(page.url());
  const there = await startFigure(other, 'log-bytes');
  expect(await stateOf(there)).toBe(state);
  await expect(there.getByRole('button', { pressed: true, name: /^Record/ })).toContainText('ray');
  await fresh.close();
});

test('a cue resets the selected record and byte, and shows every mode', async ({ page }) => {
  await page.goto(PAGE);
  const log = await startFigure(page, 'log-bytes');
  const cue = (name: string) => page.locator('.cue', { hasText: name });
  const selected = log.locator('.figure-stage').getByRole('button', { pressed: true });
  await log.getByRole('button', { name: /^Record 4/ }).click();
  await cue('one bit flips').click();
  await expect(selected).toHaveAccessibleName(/^Record 2/);

  await log.getByRole('tab', { name: 'Bytes' }).click();
  await log.getByRole('listbox', { name: 'Bytes of the log' }).press('ArrowUp');
  await cue('copy of a record').click();
  await expect(selected).toHaveAccessibleName(/^Record 2\. copy/);
  await log.getByRole('tab', { name: 'Bytes' }).click();
  await expect(log.getByRole('group', { name: 'Byte 245' })).toBeVisible();

  await cue('only the invalid records').click();
  await expect(log.locator('[data-part="absolute"]')).toContainText('refuses to open');
});

test('a torn record looks torn before recovery has read it', async ({ page }) => {
  await page.goto(PAGE);
  const log = await startFigure(page, 'log-bytes');
  await page.locator('.cue', { hasText: 'a bit flips in record 5' }).click();
  await expect(log.locator('[data-part="record-6"] [data-concept="corrupt"]')).toBeVisible();
  await expect(log).toContainText('Recovery has not run yet');
});

test('a prediction is answered by the figure', async ({ page, hasTouch }) => {
  await page.goto(PAGE);
  const log = await startFigure(page, 'log-bytes');
  const prediction = await startPrediction(page, 'log-bytes/flip-second');
  const verdict = await predict(prediction, 'It opens with four writes', hasTouch);
  await expect(verdict).toHaveAttribute('data-verdict', 'wrong');
  await expect(prediction.locator('[data-verdict="right"]')).toContainText('It refuses');
  await expect(log.locator('.outcome')).toHaveText('The store refuses to open');
});

test('an exercise is solved by changing two bytes', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const log = await startFigure(page, 'log-bytes-exercise');
  const exercise = page.locator('[data-exercise="log-bytes/loses-the-last-two"]');
  const check = exercise.getByRole('button', { name: 'Check the log' });
  const verdict = exercise.locator('.verdict');

  await log.getByLabel('Go to').selectOption('record 4');
  await press(log.getByRole('button', { name: /^Flip bit 0/ }), hasTouch);
  await press(check, hasTouch);
  await expect(verdict).toHaveAttribute('data-verdict', 'wrong');

  await log.getByLabel('Go to').selectOption('record 5');
  await press(log.getByRole('button', { name: /^Flip bit 0/ }), hasTouch);
  await press(check, hasTouch);
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
  await expect(exercise.locator('.solved')).toBeVisible();
});

test('on a phone, the log opens over an exercise with that exercise’s task', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 700 });
  await page.goto(PAGE);
  const log = await startFigure(page, 'log-bytes-exercise');
  const exercise = page.locator('[data-exercise="log-bytes/raises-the-dead"]');
  await exercise.getByRole('button', { name: 'Edit the log' }).click();
  await expect(log.locator('.figure-question')).toContainText('returns a deleted key');
  await log.getByLabel('Go to').selectOption('record 4');
  await log.getByRole('button', { name: /^Flip bit 0/ }).click();
  await log.getByRole('button', { name: 'Close' }).click();
  await exercise.getByRole('button', { name: 'Check the log' }).click();
  await expect(exercise.locator('.verdict')).toHaveAttribute('data-verdict', 'right');
});

for (const width of [1280, 390, 320])
  test(`at ${width} px, a press reveals a record’s fields without changing the height`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height: 700 });
    for (const [name, record] of [
      [/^Record 2/, 2],
      [/^Record 4/, 4],
    ] as const) {
      await page.goto(PAGE);
      const log = await startFigure(page, 'log-bytes');
      const heightPx = () => log.locator('.figure-stage').evaluate((stage) => stage.clientHeight);
      await expect(log.locator('.close-up')).toBeHidden();
      await expect(log.getByRole('button', { name: /^Record/, pressed: true })).toHaveCount(0);
      const beforePx = await heightPx();
      await log.getByRole('button', { name }).click();
      await expect(log.getByRole('group', { name: `Record ${record} in detail` })).toBeVisible();
      expect(await heightPx()).toBe(beforePx);
      await log.getByRole('button', { name }).click();
      await expect(log.locator('.close-up')).toBeHidden();
      for (const label of ['Append', 'Cut the power']) {
        await log.getByRole('button', { name: label, exact: true }).click();
        expect(await heightPx()).toBe(beforePx);
      }
    }
  });

test('a drag through the append shows what a power cut leaves at each moment', {
  tag: '@phone',
}, async ({ page }) => {
  await page.goto(PAGE);
  const log = await startFigure(page, 'log-bytes');
  const button = (name: string) => log.getByRole('button', { name, exact: true });
  const forecast = log.locator('[data-part="forecast"]');
  await expect(forecast).toHaveCount(0);
  for (const [phase, expected, outcome] of [
    ['Checksum', 'write 6 is lost', 'all 5 writes'],
    ['Sync', 'write 6 may be lost', '5 of 6 writes'],
    ['Sync', 'write 6 may be lost', 'all 5 writes'],
    ['Sync', 'write 6 may be lost', 'all 6 writes'],
    ['Reply', 'all 6 writes', 'all 6 writes'],
  ] as const) {
    await button('Append').click();
    await toTheEnd(log);
    await expect(forecast).toContainText('told OK');
    const slider = log.getByRole('slider');
    await slider.scrollIntoViewIfNeeded();
    const track = (await slider.boundingBox())!;
    const segment = (await log
      .locator('.scrubber-segment')
      .nth(PHASES.indexOf(phase))
      .boundingBox())!;
    await page.mouse.move(segment.x - segment.width / 2, track.y + track.height / 3);
    await page.mouse.down();
    await page.mouse.move(segment.x + segment.width / 2, track.y + track.height / 3, { steps: 4 });
    await page.mouse.up();
    await expect(forecast).toContainText(expected);
    await expect(forecast).toContainText('told nothing');
    await button('Cut the power').click();
    await toTheEnd(log);
    await expect(log.locator('.outcome')).toHaveText(`The store opens with ${outcome}`);
    await expect(log.locator('[data-part="client"]')).toContainText('no reply');
    await button('Start over').click();
  }
});

test('the margin shows a record’s fields only where the text is about damage', async ({ page }) => {
  await page.goto(PAGE);
  const log = await startFigure(page, 'log-bytes');
  for (const [name, visible] of [
    ['the checksum no longer matches', true],
    ['Encode.', false],
    ['record', false],
  ] as const) {
    const cue = page.getByRole('button', { name, exact: true });
    await cue.evaluate((one) => scrollBy(0, one.getBoundingClientRect().top - innerHeight * 0.4));
    await expect(cue).toHaveAttribute('aria-current', 'step');
    await expect(log.locator('.close-up')).toBeVisible({ visible });
  }
});

test('on a phone, a cue that names a field reveals it', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 700 });
  for (const name of ['payload', 'frame']) {
    await page.goto(PAGE);
    await page.getByRole('button', { name, exact: true }).click();
    await expect(page.locator(`[data-sheet] [data-part="${name}"][data-pointed]`)).toBeVisible();
  }
});

test('a caption never describes another record than the selected one', async ({ page }) => {
  await page.goto(PAGE);
  const log = await startFigure(page, 'log-bytes');
  const record = (number: number) => log.getByRole('button', { name: `Record ${number}` });
  const step = log.getByRole('button', { name: 'Step forward' });
  await step.click();
  await expect(captionOf(log)).toHaveText(
    captionFor(logBytes, { play: [{ do: 'append', key: 'cod', value: '12' }], step: 1 }),
  );
  await expect
    .poll(() => log.evaluate((root) => Reflect.get(root, 'ferrisFigure').isMoving))
    .toBe(false);
  await record(4).click();
  await expect(record(4)).toHaveAttribute('aria-pressed', 'true');
  await expect(captionOf(log)).toContainText(mentioning(4, 'selected'));
  await expect(log.locator('[data-focus]')).toHaveCount(0);
  await step.click();
  await expect(captionOf(log)).toHaveText(
    captionFor(logBytes, { play: [{ do: 'append', key: 'cod', value: '12' }], step: 2 }),
  );
  await expect(log.locator('.close-up')).toBeHidden();
});

test('the disk does not cover a record’s checksums at any width', async ({ page }) => {
  await page.goto(PAGE);
  const log = await startFigure(page, 'log-bytes');
  await log.getByRole('button', { name: /^Record 2/ }).click();
  for (let width = 600; width <= 760; width += 10) {
    await page.setViewportSize({ width, height: 800 });
    const gapPx = () =>
      log.evaluate((root) => {
        const boxOf = (selector: string) => root.querySelector(selector)!.getBoundingClientRect();
        return boxOf('[data-medium="disk"]').top - boxOf('[data-part="checksums"]').bottom;
      });
    await expect.poll(gapPx, `${width} px`).toBeGreaterThanOrEqual(0);
  }
});

test('the client shows a long key within its screen', { tag: '@phone' }, async ({ page }) => {
  await page.goto(PAGE);
  const log = await startFigure(page, 'log-bytes');
  await log.getByLabel('Key', { exact: true }).fill('customer/1042');
  await page.keyboard.press('Enter');
  await toTheEnd(log);
  const screen = (await log.locator('.client .screen').boundingBox())!;
  const call = (await log.locator('.client .screen b').boundingBox())!;
  expect(call.width).toBeLessThanOrEqual(screen.width);
});

test('a right-to-left key stays to the left of its value', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(PAGE);
  const log = await startFigure(page, 'log-bytes');
  await log.getByLabel('Key', { exact: true }).fill('שלום');
  await log.getByRole('button', { name: 'Step forward' }).click();
  for (const selector of ['.figure-caption', '[data-part="client"]']) {
    const leftOf = async (hasText: string) =>
      (await log.locator(`${selector} bdi`, { hasText }).boundingBox())!.x;
    expect(await leftOf('שלום')).toBeLessThan(await leftOf('12'));
  }
});

test('the exercises’ log shows its selected byte before hydration, and keeps its place', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 650 });
  await page.goto(PAGE);
  await page.locator('#exercises').evaluate((heading) => heading.scrollIntoView());
  const log = page.locator('[data-figure="log-bytes-exercise"]');
  const [byte, field] = [log.locator('.byte[data-selected]'), log.locator('li[data-lit]')];
  for (const part of [byte, field]) await expect(part).toBeInViewport({ ratio: 0.9 });
  await expect(page.locator('astro-island[ssr]').filter({ has: log })).toHaveCount(1);
  const boxes = () => Promise.all([byte, log.getByLabel('Go to')].map((one) => one.boundingBox()));
  const before = await boxes();
  await startFigure(page, 'log-bytes-exercise');
  await expect(field).toBeInViewport({ ratio: 0.9 });
  for (const [index, box] of (await boxes()).entries())
    expect(Math.abs(box!.y - before[index]!.y)).toBeLessThanOrEqual(2);
});
