// Steps every figure of every chapter forward and back, and checks the rules of a story
// (docs/decisions/0077-stories.md). Set SHOW_STORIES to print each story.

import { expect, type Locator } from '@playwright/test';
import { openTools } from '../../support/browser/figure.ts';
import { CHAPTERS } from '../../support/browser/opening-figures.ts';
import { start, useTheme } from '../../support/browser/pages.ts';
import { type Shown, shownBy, walk } from '../../support/browser/stepping.ts';
import { test } from '../../support/browser/test.ts';

/** This figure shows what the real clock does to a simulation. */
const READS_THE_CLOCK = 'twins';

const soft = expect.configure({ soft: true });
const captions = (steps: readonly Shown[]) => steps.map(({ caption }) => caption);

function expectNoRepetition(steps: readonly Shown[]): void {
  const repeated = steps.filter(
    ({ caption, picture }, at) =>
      caption === steps[at - 1]?.caption && picture === steps[at - 1]?.picture,
  );
  soft(captions(repeated), 'steps that show nothing new').toEqual([]);
}

/** On a scale of events, a step without events stays in place, and only the same run is comparable. */
function expectThumbToMove(direction: 1 | -1, steps: readonly Shown[]): void {
  const wrong = steps.slice(1).filter((now, nth) => {
    const before = steps[nth]!;
    const moved = (now.thumb - before.thumb) * direction;
    const countsEvents = now.scale.startsWith('Event');
    if (now.actions !== before.actions) return direction < 0 && !countsEvents && moved <= 0;
    if (direction > 0 && before.isAtPrompt) return false;
    return now.scale !== before.scale || (countsEvents ? moved < 0 : moved <= 0);
  });
  soft(captions(wrong), `the thumb moves by ${direction}, on the same scale`).toEqual([]);
}

function expectSteadyButtons(steps: readonly Shown[]): void {
  const buttonsOf = ({ suggested, places }: Shown) => ({ suggested, places });
  for (const [at, step] of steps.entries())
    if (at > 0 && step.isUnfinished)
      soft(buttonsOf(step), `the buttons at “${step.caption}”`).toEqual(buttonsOf(steps[at - 1]!));
}

async function checkStory(figure: Locator, id: string): Promise<void> {
  const prompt = await shownBy(figure);
  const story = await walk(figure, 'forward');
  if (process.env['SHOW_STORIES']) console.log(captions([prompt, ...story]).join('\n  '));
  soft(story.length, 'steps').toBeGreaterThan(0);
  soft(story.at(-1)?.isAtEnd, 'the story ends').toBe(true);
  expectNoRepetition([prompt, ...story]);
  expectSteadyButtons([prompt, ...story]);
  const cutPlaces = story.flatMap(({ cutPlace }) => cutPlace ?? []);
  soft(
    cutPlaces.filter((place) => place !== prompt.cutPlace),
    'Cut the power stays in place',
  ).toEqual([]);
  if ((await figure.getByRole('slider', { name: 'Step', exact: true }).count()) > 0)
    soft(captions(story.filter(({ label }) => !label)), 'steps off the slider').toEqual([]);
  await soft(figure.locator('[data-control="reset"]')).toBeInViewport();
  if ((await figure.locator('.figure-side :is(button, input, select):enabled').count()) === 0)
    await soft(
      figure.locator('.figure-full, .figure-note:has(.action)'),
      'a full figure says so',
    ).toBeVisible({ timeout: 1000 });

  const back = await walk(figure, 'back', 'prompt');
  const retraced = captions([prompt, ...story.slice(0, -1)]).reverse();
  soft(captions(back), 'Back undoes each Step').toEqual(retraced);
  expectSteadyButtons(back.toReversed());
  soft(back.at(-1)?.state, 'the state at the prompt').toBe(prompt.state);
  expectThumbToMove(1, [prompt, ...story]);
  expectThumbToMove(-1, [story.at(-1)!, ...back]);
  const again = await walk(figure, 'forward');
  expectThumbToMove(1, [back.at(-1)!, ...again]);
  if (id !== READS_THE_CLOCK) soft(captions(again), 'the second telling').toEqual(captions(story));

  const earlier = await walk(figure, 'back');
  if (process.env['SHOW_STORIES']) console.log(`  start: ${earlier.at(-1)?.caption}`);
  expectNoRepetition(earlier);
  expectThumbToMove(-1, earlier);
  if (!earlier.at(-1)?.isAtPrompt) {
    const script = await walk(figure, 'forward', 'prompt');
    expectThumbToMove(1, [earlier.at(-1)!, ...script]);
    soft(script.at(-1)?.caption, 'Step from the start stops at the prompt').toBe(prompt.caption);
  }
}

async function checkExercise(figure: Locator): Promise<void> {
  const steps = await walk(figure, 'forward');
  soft(
    steps.filter(({ isScript }) => !isScript),
    'Step makes no press',
  ).toEqual([]);
}

async function checkMore(figure: Locator): Promise<void> {
  const view = figure.locator('.figure-view');
  const { height } = (await view.boundingBox())!;
  const tools = await openTools(figure);
  const [drawing, panel] = [(await view.boundingBox())!, (await tools.boundingBox())!];
  soft(drawing.height, 'the height of the drawing').toBe(height);
  const isClear = panel.x + panel.width <= drawing.x || panel.y >= drawing.y + drawing.height;
  soft(isClear, 'More is clear of the drawing').toBe(true);
  await soft(tools.getByRole('button', { name: 'Next event' })).toBeInViewport();
  await figure.page().keyboard.press('Escape');
  await expect(tools).toBeHidden();
}

for (const path of CHAPTERS)
  test(`${path}: Step tells each figure's story, and Back retraces it`, async ({
    watched: page,
  }) => {
    await useTheme(page, 'light');
    await page.setViewportSize({ width: 1280, height: 650 });
    await page.goto(path);
    const address = page.url();
    for (const [nth, figure] of (await page.locator('[data-figure]').all()).entries()) {
      const id = String(await figure.getAttribute('data-figure'));
      await test.step(id, async () => {
        await start(figure);
        if (process.env['SHOW_STORIES']) console.log(`${path} ${id}`);
        const isExercise =
          id.endsWith('-exercise') ||
          (await figure.evaluate((root) => !!root.closest('.exercise')));
        await (isExercise ? checkExercise(figure) : checkStory(figure, id));
        if (nth === 0) await checkMore(figure);
      });
    }
    expect(page.url()).toBe(address);
    await expect(page.locator('.exercise .verdict[data-verdict="right"]')).toHaveCount(0);
  });
