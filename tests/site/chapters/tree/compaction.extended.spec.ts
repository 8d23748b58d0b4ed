// Tests the compaction page: the merge, both strategies, and manual compaction.

import { expect, type Locator } from '@playwright/test';
import { merge as mergeScenario } from '../../../../src/chapters/tree/compaction/merge-scenario.ts';
import { beatThePicker } from '../../../../src/chapters/tree/compaction/picker-scenario.ts';
import {
  captionOf,
  type Hooked,
  predict,
  press,
  startFigure,
  startPrediction,
  toTheEnd,
} from '../../../support/browser/figure.ts';
import { test } from '../../../support/browser/test.ts';
import { captionFor } from '../../../support/captions.ts';

const PAGE = 'tree/compaction/';

test('the suggested presses read a key, merge the tables, and add new ones', {
  tag: '@phone',
}, async ({ page, hasTouch }) => {
  await page.goto(PAGE);
  const merge = await startFigure(page, 'merge');
  const pressSuggested = async (name: string) => {
    await expect(merge.locator('[data-primary]')).toHaveText(name);
    await press(merge.locator('[data-primary]'), hasTouch);
    await toTheEnd(merge);
  };
  await pressSuggested('Read');
  await expect(merge.locator('.miss')).toHaveCount(5);
  await pressSuggested('Compact');
  await expect(merge.locator('.entry')).toHaveCount(6);
  await expect(merge.locator('.miss')).toHaveCount(0);
  await expect(captionOf(merge)).toHaveText(captionFor(mergeScenario));
  await pressSuggested('Write more');
  await expect(merge.locator('[data-part~="table"]')).toHaveCount(6);
});

test('the reader reads any entry, and writes and merges keys of their own', {
  tag: '@phone',
}, async ({ page, hasTouch }) => {
  await page.goto(PAGE);
  const merge = await startFigure(page, 'merge');
  const { height } = (await merge.boundingBox())!;
  const act = async (name: string, key?: string) => {
    if (key !== undefined) await merge.getByLabel('Key', { exact: true }).fill(key);
    await press(merge.getByRole('button', { name, exact: true }), hasTouch);
    await toTheEnd(merge);
  };
  await press(merge.locator('.tombstone'), hasTouch);
  await toTheEnd(merge);
  await expect(merge.locator('[data-part="result"]')).toHaveText('fig → not found');
  await act('Delete', 'ham');
  for (const key of ['apple', 'strawberry', 'watermelon']) await act('Put', key);
  await expect(merge.getByRole('button', { name: 'Read watermelon' })).toBeInViewport({
    ratio: 0.9,
  });
  if (hasTouch) await expect(merge.getByText('more keys')).toBeVisible();
  const overlaps = await merge.locator('.entry').evaluateAll((entries) => {
    const boxes = entries.map((entry) => entry.getBoundingClientRect());
    return boxes.filter((a) =>
      boxes.some(
        (b) =>
          a !== b && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom,
      ),
    ).length;
  });
  expect(overlaps).toBe(0);
  await merge.getByLabel('Key', { exact: true }).fill('kiwi');
  await press(merge.getByRole('button', { name: 'Put', exact: true }), hasTouch);
  await expect(captionOf(merge)).toContainText('Compact them first');
  await act('Compact');
  await expect(merge.locator('.entry > b')).toHaveText(
    'apple egg jam oat pie strawberry tea watermelon'.split(' '),
  );
  expect((await merge.boundingBox())!.height).toBe(height);
});

test('on a phone, no key is cut off, and no table looks empty', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto(PAGE);
  const merge = await startFigure(page, 'merge');
  await expect(merge.getByText('more keys')).toBeHidden();
  const field = merge.getByLabel('Key', { exact: true });
  for (const key of ['strawberry', 'watermelon', 'blueberry']) {
    await field.fill(key);
    await merge.getByRole('button', { name: 'Put', exact: true }).click();
    await toTheEnd(merge);
    expect(await field.evaluate((input) => input.scrollWidth - input.clientWidth), key).toBe(0);
  }
  const faults = () =>
    merge.locator('.view').evaluate((view) =>
      [...view.querySelectorAll('.shelf')].flatMap((shelf) => {
        const name = shelf.querySelector('.name')!;
        const [start, end] = [
          name.getBoundingClientRect().right,
          view.getBoundingClientRect().right,
        ];
        const boxes = [...shelf.querySelectorAll('.entry, .beyond')]
          .filter((one) => one.checkVisibility({ opacityProperty: true }))
          .map((one) => one.getBoundingClientRect())
          .filter(({ left, right }) => right > start && left < end);
        const isWhole = boxes.every(({ left, right }) => left >= start - 1 && right <= end + 1);
        return boxes.length > 0 && isWhole ? [] : name.textContent;
      }),
    );
  for (const left of [0, 25, 50, 1000]) {
    await merge.locator('.view').evaluate((view, at) => view.scrollTo(at, 0), left);
    await expect.poll(faults).toEqual([]);
  }
});

test('a kept entry follows the slider to the new table', async ({ page }) => {
  await page.goto(PAGE);
  const merge = await startFigure(page, 'merge');
  await merge.getByRole('button', { name: 'Compact' }).click();
  const tops: number[] = [];
  for (const progress of [0.2, 0.5, 0.8]) {
    await merge.evaluate((root: Element, at) => {
      const player = (root as Hooked).ferrisFigure;
      player.restInside(player.stepsOf(1)[0]!, 0.5 + at / 2);
    }, progress);
    tops.push((await merge.locator('[data-part="output"] .entry').boundingBox())!.y);
  }
  expect(tops[0]).toBeGreaterThan(tops[1]!);
  expect(tops[1]).toBeGreaterThan(tops[2]!);
  await expect(merge.locator('.entry[data-concept="lost"]')).toHaveCount(2);
});

test('the piles grow apart, a store answers a get, and ascending keys reverse the result', {
  tag: '@phone',
}, async ({ watched: page, hasTouch }) => {
  await page.goto(PAGE);
  const trees = await startFigure(page, 'compaction');
  const { height } = (await trees.boundingBox())!;
  const piles = async () =>
    (await trees.locator('.pile b').allTextContents()).map((text) => Number.parseInt(text, 10));
  await expect(trees.locator('.slab')).toHaveCount(0);
  await press(trees.getByRole('button', { name: 'Write', exact: true }), hasTouch);
  await toTheEnd(trees);
  const [leveled, tiered] = await piles();
  expect(leveled).toBeGreaterThan(2 * tiered!);
  await trees.locator('[data-policy="leveled"] button').click({ position: { x: 10, y: 10 } });
  await toTheEnd(trees);
  await expect(trees.locator('[data-policy="leveled"] [data-part="read"]')).toHaveText(
    'Get: 1 table',
  );
  await trees.getByRole('radio', { name: 'Ascending' }).check();
  await toTheEnd(trees);
  await expect.poll(async () => (await piles()).map(Math.sign)).toEqual([0, 1]);
  expect((await trees.boundingBox())!.height).toBe(height);
});

test('predictions are answered by the engine', async ({ page, hasTouch }) => {
  for (const [id, choice] of [
    ['in-order', 'Tiered: it merges by size'],
    ['tombstone', 'It is kept until a compaction after'],
  ] as const) {
    await page.goto(PAGE); // the previous prediction may still be scrolling to its figure
    const prediction = await startPrediction(page, `compaction/${id}`);
    await expect(await predict(prediction, choice, hasTouch)).toHaveAttribute(
      'data-verdict',
      'right',
    );
  }
});

/** The same table of the tree, at each write of the exercise. */
const box = (task: Locator, number: number) =>
  task.getByRole('button', { name: new RegExp(`^table ${number}:`) });

test('the exercise is solved by picking tables', { tag: '@phone' }, async ({ page, hasTouch }) => {
  await page.goto(PAGE);
  const task = await startFigure(page, 'beat-the-picker');
  const exercise = page.locator('[data-exercise="compaction/beat-the-picker"]');
  const next = async () => {
    await press(task.getByRole('button', { name: 'Next write' }), hasTouch);
    await toTheEnd(task);
  };
  const compact = async (numbers: readonly number[]) => {
    for (const number of numbers) await press(box(task, number), hasTouch);
    await press(task.getByRole('button', { name: 'Compact into level 1' }), hasTouch);
    await toTheEnd(task);
  };
  await compact([4]);
  await compact([8]);
  await next();
  await compact([10]);
  await expect(task.locator('.figure-caption')).toHaveText(
    captionFor(beatThePicker, {
      play: [
        { do: 'compact', tables: [4], level: 1 },
        { do: 'compact', tables: [8], level: 1 },
        { do: 'next' },
        { do: 'compact', tables: [10], level: 1 },
      ],
    }),
  );
  await next();
  await compact([12]);
  await next();
  await next();
  await compact([16]);
  await next();
  await expect(exercise.locator('.verdict')).toHaveAttribute('data-verdict', 'open');
  await press(box(task, 18), hasTouch);
  await press(task.getByRole('button', { name: 'Add overlapping tables' }), hasTouch);
  await compact([]);
  await next();
  await compact([4, 21]);
  await next();
  await expect(exercise.locator('.verdict')).toHaveAttribute('data-verdict', 'right');
  await expect(exercise.locator('.solved')).toBeVisible();
});

test('tables are picked by the keyboard alone', async ({ page }) => {
  await page.goto(PAGE);
  const task = await startFigure(page, 'beat-the-picker');
  await box(task, 4).focus();
  await page.keyboard.press('Space');
  await expect(box(task, 4)).toHaveAttribute('aria-pressed', 'true');
  await task.getByRole('button', { name: 'Compact into level 1' }).focus();
  await page.keyboard.press('Enter');
  await toTheEnd(task);
  await expect(box(task, 4)).toHaveAccessibleName(/^table 4: level 1,/);
  await expect(task.locator('.figure-caption')).toHaveText(
    captionFor(beatThePicker, { play: [{ do: 'compact', tables: [4], level: 1 }] }),
  );
});
