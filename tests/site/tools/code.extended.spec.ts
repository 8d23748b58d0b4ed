// Tests the Code panel on the election chapter: stepping through the engine, and changing it.

import { expect, type Locator, type Page } from '@playwright/test';
import { errorOfEdit, STORAGE_EDIT, STORAGE_REFUSED } from '../../support/browser/edit-report.ts';
import { captionOf, moment, startFigure } from '../../support/browser/figure.ts';
import { violations } from '../../support/browser/pages.ts';
import { test } from '../../support/browser/test.ts';
import { mentioning } from '../../support/captions.ts';

const PAGE = 'distribution/election/';
const SEARCH = { timeout: 30_000 };

const button = (figure: Locator, name: string) => figure.getByRole('button', { name, exact: true });

async function openCode(page: Page): Promise<Locator> {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'election');
  await button(figure, 'Edit code').click();
  await expect(figure.locator('.rows')).toContainText('function decideVote', SEARCH);
  return figure;
}

/** Crashes the leader, and steps through the election to a call of `decideVote`. */
async function stepToTheVote(figure: Locator): Promise<void> {
  await figure.page().emulateMedia({ reducedMotion: 'reduce' });
  await button(figure, 'Crash the leader').click();
  await button(figure, 'Pause').click();
  await expect(async () => {
    await button(figure, 'Step forward').click();
    await expect(figure.locator('.function')).toHaveText(/decideVote\s+on server/, {
      timeout: 2_000,
    });
  }).toPass({ ...SEARCH, intervals: [0] });
}

test('Code loads on the press, and shows the quoted function', async ({ page }) => {
  const requests: string[] = [];
  page.on('request', (request) => requests.push(request.url()));
  await page.goto(PAGE);
  const figure = await startFigure(page, 'election');
  expect(requests.filter((url) => /_code\/|CodePanel/.test(url))).toEqual([]);
  await button(figure, 'Edit code').click();
  await expect(figure.locator('.rows')).toContainText('function decideVote', SEARCH);
  await page.keyboard.press('Escape');
  await expect(button(figure, 'Edit code')).toBeFocused();
});

test('on a phone, the caption, the deciding line and Step are in view, and no button is covered', {
  tag: '@long',
}, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 700 });
  const figure = await openCode(page);
  await stepToTheVote(figure);
  const buttons = [button(figure, 'Step forward'), button(figure, 'Crash the leader')];
  for (const part of [captionOf(figure), figure.locator('[data-deciding]'), ...buttons]) {
    await expect(part).toBeInViewport({ ratio: 0.95 });
    const isOnTop = await part.evaluate((element) => {
      const { x, y, width } = element.getBoundingClientRect();
      return element.contains(document.elementFromPoint(x + width / 2, y + 4));
    });
    expect(isOnTop).toBe(true);
  }
});

test('a reader watches the vote check run, deletes it, and sees two leaders in one term', {
  tag: '@long',
}, async ({ watched: page }) => {
  const figure = await openCode(page);
  await stepToTheVote(figure);
  await expect(figure.locator('[data-ran]', { hasText: 'voted already' })).toHaveCount(1);
  await expect(figure.locator('[data-deciding]')).toContainText('from = A');
  expect(await violations(page, { include: '[data-code]' })).toEqual([]);
  const before = await moment(figure);

  await button(figure, 'Edit').click();
  await figure.locator('.cm-line', { hasText: 'voted already' }).click();
  await page.keyboard.press('ControlOrMeta+Shift+K'); // deletes the line
  expect(await violations(page, { include: '[data-code]' })).toEqual([]);
  await page.keyboard.press('ControlOrMeta+Enter');
  await expect(figure.locator('.report')).toHaveAttribute('data-report', 'failure', SEARCH);
  await expect(figure.locator('[data-change="removed"]')).toContainText('voted already');

  await expect(button(figure, 'Replay')).toBeVisible({ timeout: 60_000 });
  await expect(captionOf(figure)).toContainText(mentioning('leaders', 'term'));
  await expect(figure.locator('.server', { hasText: 'leader' })).toHaveCount(2);
  expect(await violations(page, { include: '[data-code]' })).toEqual([]);
  await figure.getByRole('button', { name: 'Share' }).click();
  await expect(figure).toContainText('A link cannot carry an edit.');

  await button(figure, 'Restore the original').click();
  await expect(figure).not.toHaveAttribute('data-edited');
  expect(await moment(figure)).toEqual(before);
});

test('the listing opens the editor, which reports each fault with its line', {
  tag: '@long',
}, async ({ page }) => {
  await page.goto(PAGE);
  await page.locator('[data-opens-code]').click();
  const figure = page.locator('[data-figure="election"]');
  await expect(figure.locator('.cm-content')).toBeVisible(SEARCH);
  const faults = {
    'const = 1;': 'Syntax error',
    'null.x;': 'Exception',
    'for (;;);': 'Endless loop',
  };
  for (const [statement, name] of Object.entries(faults)) {
    await figure.locator('.cm-content').focus();
    await page.keyboard.press('ControlOrMeta+A');
    await page.keyboard.insertText(`function decideVote() {\n  ${statement}\n}`);
    await button(figure, 'Run the edit').click();
    await expect(figure.locator('.report')).toContainText(`${name} on line 2.`, SEARCH);
    await expect(figure.locator('.cm-wrong')).toContainText(statement);
  }
  await button(figure, 'Close').click();
  await expect(page.locator('[data-opens-code]')).toBeInViewport();
});

test('an edit cannot open the site’s databases', { tag: '@long' }, async ({ page }) => {
  await page.goto(PAGE);
  expect(await page.evaluate(errorOfEdit, STORAGE_EDIT)).toMatch(STORAGE_REFUSED);
});

test('without a connection, Code says why it cannot open', { tag: '@long' }, async ({ page }) => {
  await page.route('**/_code/**', (route) => route.abort('internetdisconnected'));
  await page.goto(PAGE);
  const figure = await startFigure(page, 'election');
  await button(figure, 'Edit code').click();
  await expect(figure).toContainText('not part of the offline copy');
});
