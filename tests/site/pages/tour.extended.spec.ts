// Walks the tour from the home page to its recap, and checks where each stop draws the reader's write.

import { expect, type Locator, type Page, test } from '@playwright/test';
import { stops } from '../../../src/site/tour/stops.ts';
import { captionOf, press, toTheEnd } from '../../support/browser/figure.ts';
import { overflowPx, violations, watchForTrouble } from '../../support/browser/pages.ts';
import { mentioning } from '../../support/captions.ts';

const WHOLE = { ratio: 0.99 };

/** The number of copies of the write that match each selector, at the end of each stop. */
const COPIES: readonly Record<string, number>[] = [
  { '.log [data-concept="lost"]': 1, '.memtable *': 0 },
  { '.log [data-concept="durable"]': 1 },
  { '.memtable *': 1 },
  { '.log [data-concept="lost"]': 1, '.memtable *': 0 },
  { '.log [data-concept="durable"]': 1, '.memtable *': 1 },
  { '.table *': 1, '.log *': 0 },
  { '.log *': 3, '.applied *': 3 },
  { '.log *': 5, '.applied *': 4 },
  {},
];

async function arriveAt(page: Page, number: number) {
  const figure = page.locator(`[data-stop="${number}"] .figure[data-state="ready"]`);
  await expect(figure).toBeVisible();
  return figure;
}

async function advance(figure: Locator): Promise<void> {
  await figure.locator('.action').click();
  await toTheEnd(figure);
}

for (const [key, value] of [
  ['bee', '<i>Zoë'],
  ['東'.repeat(16), '京'.repeat(16)],
] as const)
  test(`the tour follows ${key} through every stop`, { tag: '@phone' }, async ({
    page,
    hasTouch,
  }) => {
    test.slow();
    const trouble = watchForTrouble(page);
    await page.setViewportSize(
      hasTouch ? { width: 390, height: 700 } : { width: 1280, height: 650 },
    );
    await page.goto('');
    await press(page.getByRole('main').getByRole('link', { name: 'Take the tour' }), hasTouch);
    await page.getByLabel('Key', { exact: true }).fill(key);
    await page.getByLabel('Value').fill(value);
    const buttonBox = await (await arriveAt(page, 1)).locator('.action').boundingBox();
    for (const [index, { title }] of stops.entries())
      await test.step(title, async () => {
        const figure = await arriveAt(page, index + 1);
        const button = figure.locator('.action');
        await expect(page.locator('.tour h2')).toHaveText(`${index + 1} of 9 ${title}`);
        await expect(page.locator('.tour nav .entry')).toHaveAttribute(
          'title',
          `${key} = ${value}`,
        );
        for (const operation of await figure.locator('.client li').all())
          await expect(operation).toBeInViewport(WHOLE);
        do {
          const caption = await captionOf(figure).textContent();
          const label = await button.textContent();
          await press(button, hasTouch);
          await toTheEnd(figure);
          await expect(captionOf(figure)).not.toHaveText(caption!);
          await expect(figure).toBeInViewport(WHOLE);
          await expect.poll(() => button.boundingBox()).toEqual(buttonBox);
          if (label?.includes('Crash the leader'))
            await expect(figure.getByText('no: E’s log is behind')).toHaveCount(2);
        } while (!(await button.textContent())?.includes('Next:'));
        for (const [selector, count] of Object.entries(COPIES[index]!))
          await expect(figure.locator(`${selector}[title="${key} = ${value}"]`)).toHaveCount(count);
        if (index === stops.length - 1) {
          await expect(figure.locator('.status')).toHaveText([/committed/, /aborted/]);
          await expect(
            figure.getByRole('img', { name: `${key} changes a key in Bob’s band` }),
          ).toBeInViewport();
          await expect(figure.getByText('no keys')).toHaveCount(0);
        }
        expect(await overflowPx(page)).toBe(0);
        if (key === 'bee' && index % 3 === 0) expect(await violations(page)).toEqual([]);
        await press(button, hasTouch);
      });
    await expect(page.getByRole('heading', { name: 'Recap' })).toBeInViewport();
    await expect(page.getByRole('link', { name: 'Open the Raft lab' })).toBeInViewport(WHOLE);
    await press(page.getByRole('link', { name: 'Open the Raft lab' }), hasTouch);
    await expect(page).toHaveURL(/lab\/world\//);
    expect(trouble).toEqual([]);
  });

test('the write survives a reload, and the browser’s Back returns to the previous stop', async ({
  page,
}) => {
  await page.goto('tour/');
  await arriveAt(page, 1);
  await page.getByLabel('Key', { exact: true }).fill('Ada');
  await page.getByRole('link', { name: 'Next stop' }).click();
  await arriveAt(page, 2);
  await page.reload();
  await expect(captionOf(await arriveAt(page, 2))).toContainText('Ada = red');
  await page.goBack();
  await arriveAt(page, 1);
});

test('an unsynced write is in memory, and adds nothing to the disk', async ({ page }) => {
  await page.goto('tour/');
  const figure = await arriveAt(page, 1);
  const disk = figure.locator('[data-medium="disk"]');
  const size = await disk.getByText(/\d+ bytes/).textContent();
  await advance(figure);
  await expect(disk).toContainText(size!);
  await expect(disk).not.toContainText('crab');
  await expect(figure.getByRole('group', { name: 'Page cache' })).toContainText('crab');
  await advance(figure);
  await expect(disk).not.toContainText('crab');
});

for (const key of ['!', 'Priya', 'yak', '東'])
  test(`the search of the skip list jumps over entries beside ${key}`, async ({ page }) => {
    await page.goto('tour/');
    await arriveAt(page, 1);
    await page.getByLabel('Key', { exact: true }).fill(key);
    await page.goto('tour/#stop-5');
    const figure = await arriveAt(page, 5);
    await advance(figure);
    const skipped = figure.locator('.column:has(i:not(.floor) .followed)');
    await expect(skipped).toContainText(['bee', 'jay']);
    await expect(captionOf(figure)).toContainText(mentioning(await skipped.count(), 5));
  });

test('a full field names its limit', async ({ page }) => {
  await page.goto('tour/');
  const figure = await arriveAt(page, 1);
  await page.getByLabel('Value').pressSequentially(' and a lot more text');
  await expect(figure.getByRole('alert')).toHaveText('Limit: 16 characters');
});

for (const number of [1, 5, 8])
  test(`after Back, stop ${number} offers each of its presses again`, async ({ page }) => {
    await page.goto(`tour/#stop-${number}`);
    const figure = await arriveAt(page, number);
    const button = figure.locator('.action');
    const back = figure.getByRole('button', { name: 'Step back' });
    do {
      const label = await button.textContent();
      await advance(figure);
      const result = await captionOf(figure).textContent();
      while ((await button.textContent()) !== label && (await back.isEnabled())) await back.click();
      await expect(button).toHaveText(label!);
      await advance(figure);
      await expect(captionOf(figure)).toHaveText(result!);
    } while (!(await button.textContent())?.includes('Next:'));
  });

test('the tour grows with a large window', async ({ page }) => {
  await page.setViewportSize({ width: 2560, height: 1440 });
  await page.goto('tour/');
  const figure = await arriveAt(page, 1);
  const { width, height } = (await figure.boundingBox())!;
  expect((width * height) / (2560 * 1440)).toBeGreaterThan(0.4);
  await expect(figure).toBeInViewport(WHOLE);
});

test('the recap carries the write to three labs, also after a reload', async ({ page }) => {
  await page.goto('tour/');
  await arriveAt(page, 1);
  await page.getByLabel('Key', { exact: true }).fill('A&B');
  await page.goto('tour/#recap');
  await page.reload();
  const links = page.getByRole('link', { name: /^Open the \w+ lab$/ });
  for (const [at, lab] of ['storage', 'transactions', 'world'].entries())
    await expect(links.nth(at)).toHaveAttribute('href', RegExp(`/${lab}/#key=A%26B&value=red$`));
});

test('the recap links to the chapter of each stop', async ({ page }) => {
  await page.goto('tour/');
  const lines = page.locator('.sl-markdown-content > ol > li');
  await expect(lines).toHaveCount(stops.length);
  for (const [index, stop] of stops.entries())
    await expect(lines.nth(index).locator(`a[href*="/${stop.page}/"]`)).toHaveCount(1);
});

test('Back at stop 5 does not say that the write is in the log', async ({ page }) => {
  await page.goto('tour/#stop-5');
  const figure = await arriveAt(page, 5);
  await expect(captionOf(figure)).toContainText('as far as the log');
  await figure.locator('[data-control="back"]').click();
  await expect(figure.locator('.log .entry[title^="crab"]')).toHaveCount(0);
  await expect(captionOf(figure)).not.toContainText('as far as the log');
});

test('closing More returns to the whole stop', { tag: '@phone' }, async ({ page, hasTouch }) => {
  await page.goto('tour/');
  const more = (await arriveAt(page, 1)).locator('[data-control="more"]');
  await press(more, hasTouch);
  await expect(page.getByRole('button', { name: 'Next event' })).toBeInViewport(WHOLE);
  await press(more, hasTouch);
  await expect.poll(() => page.evaluate(() => scrollY)).toBe(0);
});

test('a link to the recap leaves the last stop above it', async ({ page }) => {
  await page.goto('tour/#recap');
  await arriveAt(page, stops.length);
  await expect(page.locator('#recap')).toBeInViewport();
});

test('the last button scrolls to the recap, even if the URL already names it', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('tour/#recap');
  const figure = await arriveAt(page, stops.length);
  const button = figure.locator('form .action');
  while (!(await button.getAttribute('data-label'))?.startsWith('Next')) {
    await button.click();
    await toTheEnd(figure);
  }
  await page.evaluate(() => scrollTo(0, 0));
  await expect(page.locator('#recap')).not.toBeInViewport();
  await button.click();
  await expect(page.locator('#recap')).toBeInViewport();
});

test('full screen continues at the next stop, and ends at the recap', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(`tour/#stop-${stops.length - 1}`);
  const figure = page.locator('.tour .figure');
  await arriveAt(page, stops.length - 1);
  await figure.getByRole('button', { name: 'More' }).click();
  await figure.getByRole('button', { name: 'Full screen' }).click();
  for (const number of [stops.length - 1, stops.length]) {
    await arriveAt(page, number);
    await expect(figure).toHaveAttribute('data-full-screen');
    await expect(figure.getByText(`Stop ${number} of ${stops.length}`)).toBeVisible();
    const button = figure.locator('form .action');
    while (!(await button.getAttribute('data-label'))?.startsWith('Next')) {
      await button.click();
      await toTheEnd(figure);
    }
    await button.click();
  }
  await expect(figure).not.toHaveAttribute('data-full-screen');
  await expect(page.locator('#recap')).toBeInViewport();
  await page.locator('a.tour-end').first().click({ trial: true });
});

test('leaving full screen returns to the position from before More', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 650 });
  await page.goto('tour/');
  const figure = await arriveAt(page, 1);
  await figure.getByRole('button', { name: 'More' }).click();
  await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(0);
  for (const name of ['Full screen', 'Exit full screen'])
    await figure.getByRole('button', { name, exact: true }).click();
  await expect(figure).not.toHaveAttribute('data-full-screen');
  await expect.poll(() => page.evaluate(() => scrollY)).toBe(0);
});

test('the next stop is suggested only after the last step of a press', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('tour/#stop-7');
  const figure = await arriveAt(page, 7);
  const step = figure.getByRole('button', { name: 'Step forward' });
  await step.click();
  await expect(captionOf(figure)).toContainText(mentioning('crab'));
  await expect(figure.locator('[data-primary]')).toHaveText('Send it to the leader');
  await step.click();
  await step.click();
  await expect(figure.locator('[data-primary]')).toContainText('Next');
});
