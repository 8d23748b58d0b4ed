// The controls of a reader who steps: keys, the slider, full screen, predictions and the labs.
// chapters/stories.extended.spec.ts steps through every chapter.

import { expect, type Locator, type Page, test } from '@playwright/test';
import { dualWrite } from '../../../src/chapters/operation/change-streams/scenario.ts';
import { DELETE, FLUSH, memtable, put } from '../../../src/chapters/tree/memtable/scenario.ts';
import { skipList } from '../../../src/chapters/tree/skip-list/scenario.ts';
import { resultOfRun } from '../../../src/kit/exercise/history.ts';
import { storageLab } from '../../../src/systems/store/lsm/scenario.ts';
import { expectCaptionAfter } from '../../support/browser/captions.ts';
import {
  captionOf,
  type Hooked,
  moment,
  openTools,
  press,
  startFigure,
  toTheEnd,
} from '../../support/browser/figure.ts';
import { useTheme } from '../../support/browser/pages.ts';
import { shownBy, walk } from '../../support/browser/stepping.ts';
import { captionFor, promptOf } from '../../support/captions.ts';

const control = (figure: Locator, name: string) => figure.locator(`[data-control="${name}"]`);

async function open(page: Page, path: string, id: string): Promise<Locator> {
  await page.goto(path);
  return startFigure(page, id);
}

/** Drags the slider from end to end, and returns the positions at which it stops. */
async function dragAcross(figure: Locator): Promise<number> {
  const { mouse } = figure.page();
  const { x, y, width, height } = (await control(figure, 'scrubber').boundingBox())!;
  const cursors = new Set<number>();
  await mouse.move(x + 1, y + height / 2);
  await mouse.down();
  for (let part = 0; part <= 40; part++) {
    await mouse.move(x + (width * part) / 40, y + height / 2);
    cursors.add(await figure.evaluate((root) => (root as unknown as Hooked).ferrisFigure.cursor));
  }
  await mouse.up();
  return cursors.size;
}

test('Step inserts the key that the reader has typed', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  const figure = await open(page, 'tree/skip-list/', 'skip-list');
  const prompt = String(await captionOf(figure).textContent());
  const { scale } = await shownBy(figure);
  await figure.getByLabel('Key', { exact: true }).fill('zoe');
  await press(control(figure, 'forward'), hasTouch);
  await expectCaptionAfter(captionOf(figure), skipList, [{ do: 'insert', key: 'zoe' }], 1);
  await expect(control(figure, 'play')).toHaveText('Play');
  expect((await shownBy(figure)).scale.split(' ')[1], 'its width').toBe(scale.split(' ')[1]);
  await press(control(figure, 'reset'), hasTouch);
  await expect(captionOf(figure)).toHaveText(prompt);
  await expect(control(figure, 'reset')).toBeDisabled();
  await expect(figure.locator('.transport [tabindex="0"]')).toHaveCount(1);
});

for (const [path, id] of [
  ['durability/log-bytes/', 'log-bytes'],
  ['distribution/election/', 'election'],
] as const)
  test(`${path}: Space pauses an action that was clicked`, async ({ page }) => {
    const figure = await open(page, path, id);
    await figure.locator('[data-primary]').click();
    await expect(control(figure, 'play')).toHaveText('Pause');
    const { length } = await moment(figure);
    const scrolledPx = await page.evaluate(() => scrollY);
    await page.keyboard.press('Space');
    await expect(control(figure, 'play')).toHaveText('Play');
    expect([(await moment(figure)).length, await page.evaluate(() => scrollY)]).toEqual([
      length,
      scrolledPx,
    ]);
  });

test('the slider stops at steps, unless Shift is down or More is open', async ({ page }) => {
  const figure = await open(page, 'distribution/snapshots/', 'snapshots');
  expect(await dragAcross(figure), 'a drag from the prompt makes the press').toBeLessThan(16);
  await expect(control(figure, 'reset')).toBeEnabled();
  await expect(control(figure, 'play')).toHaveText('Replay');
  await page.keyboard.down('Shift');
  expect(await dragAcross(figure)).toBeGreaterThan(30);
  await page.keyboard.up('Shift');
  await openTools(figure);
  expect(await dragAcross(figure)).toBeGreaterThan(30);
});

test('the scale holds still during a drag, and then shows the action that it reached', async ({
  page,
}) => {
  const figure = await open(page, 'tree/memtable/', 'memtable');
  await figure.locator('[data-primary]').click();
  await toTheEnd(figure);
  const names = figure.locator('.scrubber-name');
  await expect(names).toHaveCount(5);
  const { x, y, width } = (await control(figure, 'scrubber').boundingBox())!;
  await page.mouse.move(x + width - 6, y + 14);
  await page.mouse.down();
  await page.mouse.move(x + width / 10, y + 14, { steps: 8 });
  await expect(figure.locator('.scrubber-segment')).toHaveCount(5);
  await expect(figure.locator('.scrubber-label')).toHaveText('Put');
  await page.mouse.up();
  await expect(names).toHaveCount(1);
});

test('one press on the slider returns to the first step', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  const figure = await open(page, 'tree/skip-list/', 'skip-list');
  await press(figure.locator('[data-primary]'), hasTouch);
  await toTheEnd(figure);
  const { x, y, width } = (await figure.locator('.scrubber-segment').first().boundingBox())!;
  if (hasTouch) await page.touchscreen.tap(x + width / 2, y);
  else await figure.locator('.scrubber-name').first().click();
  await expectCaptionAfter(captionOf(figure), skipList, [{ do: 'insert' }], 1);
  await expect(figure.locator('.scrubber-name')).toHaveCount(hasTouch ? 0 : 5);
  await expect(control(figure, 'share')).toBeVisible({ visible: !hasTouch });
  expect((await figure.locator('.transport').boundingBox())!.height).toBe(45);
});

test('a touch acts where it points, unless it scrolls the page', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  test.skip(!hasTouch);
  const figure = await open(page, 'tree/skip-list/', 'skip-list');
  await figure.locator('[data-primary]').tap();
  await toTheEnd(figure);
  const slider = control(figure, 'scrubber');
  await slider.scrollIntoViewIfNeeded();
  const box = (await figure.locator('.scrubber-segment').first().boundingBox())!;
  const [x, y] = [box.x + box.width / 2, box.y];
  const session = await page.context().newCDPSession(page);
  const swipe = async (dx: number, dy: number) => {
    await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x, y }] });
    for (let nth = 1; nth <= 8; nth++) {
      const touchPoints = [{ x: x + nth * dx, y: y + nth * dy }];
      await session.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints });
    }
    await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  };

  // iOS fires `input` only after the finger has left.
  await slider.evaluate((input: HTMLInputElement, clientX) => {
    for (const type of ['pointerdown', 'pointerup'])
      input.dispatchEvent(new PointerEvent(type, { bubbles: true, clientX, pointerType: 'touch' }));
    input.valueAsNumber = 0;
    input.dispatchEvent(new Event('input', { bubbles: true }));
  }, x);
  await expectCaptionAfter(captionOf(figure), skipList, [{ do: 'insert' }], 1);
  await swipe(20, 1);
  await expect.poll(async () => (await shownBy(figure)).isAtEnd).toBe(true);
  const scrolledPx = await page.evaluate(() => scrollY);
  await swipe(1, -15);
  await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(scrolledPx);
  expect((await shownBy(figure)).isAtEnd).toBe(true);
});

test('a repeat is brief, and the suggested button waits for its end', async ({ page }) => {
  const figure = await open(page, 'tree/memtable/', 'memtable');
  await walk(figure, 'forward');
  await control(figure, 'reset').click();
  const seen = await figure.evaluate(async (root) => {
    const textOf = (selector: string) => root.querySelector(selector)!.textContent.trim();
    const seen = new Set<string>();
    root.querySelector<HTMLElement>('[data-primary]')!.click();
    await Promise.resolve();
    while ((root as unknown as Hooked).ferrisFigure.playing) {
      seen.add(`${textOf('[data-primary]')}: ${textOf('.figure-caption')}`);
      await new Promise(requestAnimationFrame);
    }
    return [...seen];
  });
  const label = memtable.label(FLUSH);
  expect(seen).toEqual([`${label}: Playing “${label}”…`]);
  await expect(captionOf(figure)).toHaveText(captionFor(memtable, { play: [FLUSH] }));
});

test('during playback, the suggested button acts on the state that is shown', async ({ page }) => {
  const figure = await open(page, 'distribution/election/', 'election');
  const crash = figure.getByRole('button', { name: 'Crash the leader' });
  await crash.click();
  const crashed = await figure.evaluate(async (root) => {
    const player = (root as unknown as Hooked).ferrisFigure;
    while (player.step?.name !== 'Count' || player.cursor < player.step.end) {
      player['tick'](100);
      await Promise.resolve();
    }
    await Promise.resolve();
    root.querySelector<HTMLElement>('[data-primary]')!.click();
    return player.run.history.actions.filter((one) => one.do === 'crash').map(({ node }) => node);
  });
  expect(new Set(crashed.slice(-2)).size).toBe(2);
  await expect(crash).toHaveAttribute('data-primary');
});

test('tour/: Step makes a stop’s presses, and stays at the stop', async ({ page }) => {
  await useTheme(page, 'light');
  const figure = await open(page, 'tour/', 'tour');
  const steps = await walk(figure, 'forward');
  expect(steps.map(({ label }) => label)).toEqual(['Append', 'Reply', 'Power cut', 'Restart']);
  await expect(page.locator('.tour')).toHaveAttribute('data-stop', '1');
});

test('lab/world/: Step begins the suggested put', async ({ page }) => {
  const figure = await open(page, 'lab/world/', 'world-5');
  await control(figure, 'forward').click();
  await expect(figure.locator('.scrubber-name[aria-current]')).toHaveText('Send');
  await expect(control(figure, 'play')).toHaveText('Play');
});

test('the speed lasts across figures and pages', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 790 });
  const figure = await open(page, 'tree/skip-list/', 'skip-list');
  const other = await startFigure(page, 'threads');
  await control(other, 'speed').click();
  await expect(control(figure, 'speed')).toContainText('2×');
  await expect(control(await open(page, 'lab/storage/', 'storage'), 'speed')).toContainText('2×');
});

test('after another press, Step makes none, until the reader types', async ({ page }) => {
  const figure = await open(page, 'lab/storage/', 'storage');
  await figure.getByRole('button', { name: 'Get', exact: true }).click();
  await toTheEnd(figure);
  await expect(control(figure, 'forward')).toHaveAttribute('aria-disabled', 'true');
  await figure.getByLabel('Key', { exact: true }).fill('zoe');
  await control(figure, 'forward').click();
  await expectCaptionAfter(captionOf(figure), storageLab, [{ do: 'put', key: 'zoe' }], 1);
  await expect(control(figure, 'play')).toHaveText('Play');
});

test('the slider stops anywhere if the reader chooses the moment of a crash', async ({ page }) => {
  const figure = await open(page, 'durability/recovery/', 'crash-anywhere');
  expect(await dragAcross(figure)).toBeGreaterThan(35);
});

test('in full screen, a remote steps without any focus, and More opens in view', async ({
  page,
}) => {
  const figure = await open(page, 'tree/memtable/', 'memtable');
  await (await openTools(figure)).getByRole('button', { name: 'Full screen' }).click();
  await expect(figure).toHaveAttribute('data-full-screen');
  await figure.blur();
  await page.keyboard.press('PageDown');
  await expect(captionOf(figure)).toHaveText(captionFor(memtable, { play: [FLUSH], step: 1 }));
  await page.keyboard.press('ArrowRight');
  await expect(captionOf(figure)).toHaveText(captionFor(memtable, { play: [FLUSH], step: 2 }));
  const tools = await openTools(figure);
  for (const part of [tools.getByRole('listbox'), figure.locator('.figure-stage')])
    await expect(part).toBeInViewport({ ratio: 0.99 });
});

test('Step does not answer a prediction from the cue above it', async ({ page }) => {
  await page.goto('distribution/election/');
  const figure = page.locator('[data-figure="equal-timeouts"]');
  await page.getByText('start together with the same election timeout').click();
  await expect(figure).toHaveAttribute('data-state', 'ready');
  await page.waitForFunction(
    (root) => (root as unknown as Hooked).ferrisFigure.isCued,
    await figure.elementHandle(),
  );
  const before = await moment(figure);
  await control(figure, 'forward').click();
  await expect(captionOf(figure)).toContainText('prediction');
  expect(await moment(figure)).toEqual(before);

  await (await openTools(figure)).getByRole('button', { name: 'Full screen' }).click();
  await expect(figure).toHaveAttribute('data-full-screen');
  await page.keyboard.press('PageDown');
  await expect.poll(() => moment(figure), 'the question is covered').not.toEqual(before);
});

test('a full figure says so, and a disabled action explains itself', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  const figure = await open(page, 'operation/change-streams/', 'dual-write');
  await figure.getByRole('button', { name: 'Use a change stream' }).click();
  await toTheEnd(figure);
  const disabled = figure.locator('.action:disabled');
  await (hasTouch ? disabled.tap({ force: true }) : disabled.click({ force: true }));
  const { state } = resultOfRun(dualWrite, [{ do: 'stream' }]);
  const reason = dualWrite.buttons(state).find(({ action }) => action.do === 'stream')?.unavailable;
  await expect(captionOf(figure)).toHaveText(reason!);
  // Each of the four prices takes a change and a kill.
  for (let presses = 0; presses < 8; presses++) {
    await figure.locator('[data-primary]').click();
    await toTheEnd(figure);
  }
  await expect(figure.locator('.figure-full')).toHaveText(
    'The figure has no more prices. Start over to change them again.',
  );
  await expect(control(figure, 'reset')).toBeInViewport();
});

test('the console steps forward and back, and its actions still play in full', async ({ page }) => {
  await page.goto('tree/memtable/');
  const captions = await page.evaluate<string[]>(`(async () => {
    const f = await ferrisdb.figure();
    return [await f.step(), await f.back(), await f.act('Flush')];
  })()`);
  expect(captions).toEqual([
    expect.stringContaining(captionFor(memtable, { play: [FLUSH], step: 1 })),
    expect.stringContaining(promptOf(memtable)),
    captionFor(memtable, { play: [FLUSH] }),
  ]);
});

test('the console’s actions of the flush do not depend on its field', async ({ page }) => {
  await page.goto('tree/memtable/');
  const [labels, caption] = await page.evaluate<[string[], string]>(`(async () => {
    const f = await ferrisdb.figure();
    await f.act({ do: 'put', key: 'crab' });
    return [(await f.actions()).map(({ label }) => label), await f.act('Delete eel')];
  })()`);
  expect(labels).toEqual(['Flush to a table', 'Delete eel', 'Get eel']);
  expect(caption).toBe(captionFor(memtable, { play: [put('crab'), DELETE] }));
});

for (const lab of ['storage', 'transactions'])
  test(`lab/${lab}/: Step follows the lesson to its end, and Back returns to the prompt`, async ({
    page,
  }) => {
    await useTheme(page, 'light');
    await page.goto(`lab/${lab}/`);
    const id = await page.locator('[data-figure]').first().getAttribute('data-figure');
    const figure = await startFigure(page, String(id));
    const prompt = await shownBy(figure);
    await walk(figure, 'forward');
    await expect(figure.locator('[data-primary]')).toHaveText('Your turn: type any key');
    expect((await walk(figure, 'back', 'prompt')).at(-1)?.caption).toBe(prompt.caption);
  });
