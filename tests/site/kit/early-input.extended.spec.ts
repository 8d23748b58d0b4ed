// Input that arrives while scripts or an engine are still loading must take effect, and must not be
// overwritten.

import { expect, type Locator, type Page, test } from '@playwright/test';
import { captionOf, startFigure, toTheEnd } from '../../support/browser/figure.ts';
import { mentioning } from '../../support/captions.ts';

/** Holds the matching downloads, and returns a function that releases them. */
async function hold(page: Page, pattern: string): Promise<() => void> {
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  await page.context().route(pattern, (route) => released.then(() => route.continue()));
  return release;
}

/** Opens a page whose islands cannot hydrate until the returned function is called. */
async function openUnhydrated(page: Page, path: string): Promise<() => void> {
  const html = await (await page.request.get(path)).text();
  const release = await hold(page, `**${/renderer-url="(.+?)"/.exec(html)![1]}`);
  await page.goto(path, { waitUntil: 'domcontentloaded' });
  return release;
}

function lastTwoKeys(figure: Locator): Promise<string[] | undefined> {
  return figure.evaluate((root) =>
    Reflect.get(root, 'ferrisFigure')
      ?.run.history.actions.slice(-2)
      .map(({ key }: { key: string }) => key),
  );
}

test.describe('before hydration', () => {
  test('a menu and a slider take effect', async ({ page }) => {
    const release = await openUnhydrated(page, 'transactions/retries/');
    const figure = page.locator('[data-figure="crowd"]');
    await figure.dispatchEvent('figure-reveal', { bubbles: true });
    await figure.getByRole('slider', { name: 'Think time' }).press('End');
    await figure.getByLabel('Program').selectOption('add');
    await expect(figure).toHaveAttribute('data-state', 'loading');
    release();
    await expect(figure).toHaveAttribute('data-state', 'ready');
    await expect(figure.getByRole('button', { name: 'Use get and put' })).toBeVisible();
    await expect(figure.getByLabel('Program')).toHaveValue('add');
  });

  test('each press uses the key that was typed before it', async ({ page }) => {
    const release = await openUnhydrated(page, 'tree/skip-list/');
    const figure = page.locator('.figure').first();
    const field = figure.getByRole('textbox', { name: 'Key' });
    for (const key of ['q', 'x']) {
      await field.fill(key);
      await figure.getByRole('button', { name: 'Insert', exact: true }).click();
    }
    release();
    await expect.poll(() => lastTwoKeys(figure)).toEqual(['q', 'x']);
  });

  test('a typed option stays, and Enter applies it afterward', async ({ page }) => {
    const release = await openUnhydrated(page, 'lab/workbench/');
    const option = page.locator('[data-option="memtableBytes"]');
    await option.getByRole('textbox').click();
    await page.keyboard.press('ControlOrMeta+A');
    await page.keyboard.type('much');
    release();
    await expect(page.locator('[data-options]')).toHaveAttribute('data-state', 'ready');
    await expect(option.getByRole('textbox')).toHaveValue('much');
    await page.keyboard.press('Enter');
    await expect(option.getByRole('alert')).toContainText('“much” is not a size');
  });

  for (const [path, selector] of [
    ['tour/', '.tour input'],
    ['tree/pages/', 'input[type="number"]'],
    ['contribute/exercises/', '[data-exercise] textarea'],
  ] as const)
    test(`${path}: text that is selected is replaced by later typing`, async ({ page }) => {
      await hold(page, '**/code-editor.*.js'); // keeps the plain text area
      const release = await openUnhydrated(page, path);
      const field = page.locator(selector).first();
      await expect(field).not.toHaveValue('');
      await field.press('ControlOrMeta+A');
      release();
      await expect(page.locator('astro-island:focus-within')).not.toHaveAttribute('ssr');
      await page.keyboard.type('7');
      await expect(field).toHaveValue('7');
    });

  test('a click on a field’s label focuses the field at once', async ({ page }) => {
    await openUnhydrated(page, 'lab/workbench/');
    const option = page.locator('[data-option="memtableBytes"]');
    await option.locator('label').click();
    await expect(option.getByRole('textbox')).toBeFocused();
  });

  for (const [input, choose] of [
    ['a key', (prediction: Locator) => prediction.getByRole('radio').first().press('ArrowDown')],
    ['a click', (prediction: Locator) => prediction.locator('label').nth(1).click()],
  ] as const)
    test(`a choice made with ${input} does not take the focus back`, async ({ page }) => {
      const release = await openUnhydrated(page, 'contribute/exercises/');
      const prediction = page.locator('[data-prediction]');
      const choice = prediction.getByRole('radio').nth(1);
      await choose(prediction);
      await expect(choice).toBeFocused();
      await prediction.getByRole('button').focus();
      release();
      await expect(choice).toBeChecked();
      await expect(prediction.getByRole('button')).toBeFocused();
    });

  test('an opened hint offers the next one', async ({ page }) => {
    const release = await openUnhydrated(page, 'tree/pages/');
    await page.getByText('Hint 1 of 2').click();
    release();
    await expect(page.getByText('Hint 2 of 2')).toBeVisible();
  });
});

test.describe('between hydration and the replay', () => {
  /** Lets the focused island hydrate, and holds later timers until the returned function is called. */
  async function hydrateAndHoldTimers(page: Page, release: () => void) {
    const island = page.locator('astro-island:focus-within');
    const resume = await island.evaluateHandle((root) => {
      const { setTimeout } = window;
      const held: unknown[][] = [];
      const holdTimers = () =>
        Reflect.set(window, 'setTimeout', (...timer: unknown[]) => void held.push(timer));
      root.addEventListener('astro:hydrate', holdTimers, { capture: true, once: true });
      return () => {
        window.setTimeout = setTimeout;
        for (const timer of held) Reflect.apply(setTimeout, window, timer);
      };
    });
    release();
    await expect(island).not.toHaveAttribute('ssr');
    return () => resume.evaluate((startTimers) => startTimers());
  }

  test('a press does not overtake the choice that it confirms', async ({ page }) => {
    const release = await openUnhydrated(page, 'contribute/exercises/');
    const prediction = page.locator('[data-prediction]');
    await prediction.getByRole('radio').first().press('ArrowDown');
    const resume = await hydrateAndHoldTimers(page, release);
    await prediction.getByRole('button').press('Enter');
    await resume();
    await expect(prediction.locator('.verdict')).toHaveAttribute('data-verdict', 'wrong');
  });

  test('a second key is inserted after the first', async ({ page }) => {
    const release = await openUnhydrated(page, 'tree/skip-list/');
    const figure = page.locator('.figure').first();
    const insert = async (key: string) => {
      await figure.getByRole('textbox', { name: 'Key' }).fill(key);
      await figure.getByRole('button', { name: 'Insert', exact: true }).click();
    };
    await insert('q');
    const resume = await hydrateAndHoldTimers(page, release);
    await insert('x');
    await resume();
    await expect.poll(() => lastTwoKeys(figure)).toEqual(['q', 'x']);
  });
});

test('tree/pages: a key that is typed while SQLite loads stays in the field', async ({ page }) => {
  const release = await hold(page, '**/*.wasm');
  await page.goto('tree/pages/');
  const figure = await startFigure(page, 'page-tree');
  const field = figure.getByRole('spinbutton');
  await field.fill('13');
  await figure.getByRole('button', { name: 'Insert', exact: true }).click();
  await expect(captionOf(figure)).toContainText(mentioning('Loading', 'SQLite'));
  await expect(field).toHaveValue('13');
  await field.fill('14');
  release();
  await expect(figure).not.toHaveAttribute('data-preloading');
  await toTheEnd(figure);
  await expect(figure).toContainText('insert 13');
  await expect(field).toHaveValue('14');
});

test.describe('lab/sql', () => {
  const SLOW = { timeout: 60_000 };

  /** Holds the page's requests to its workers, and returns a function that releases them. */
  async function holdWorkers(page: Page): Promise<() => Promise<void>> {
    const release = await page.evaluateHandle(() => {
      const { postMessage } = Worker.prototype;
      const held: (() => void)[] = [];
      Worker.prototype.postMessage = function (...message: unknown[]) {
        held.push(() => Reflect.apply(postMessage, this, message));
      };
      return () => {
        Worker.prototype.postMessage = postMessage;
        for (const send of held) send();
      };
    });
    return () => release.evaluate((send) => send());
  }

  async function runSlowQuery(page: Page): Promise<Locator> {
    await page.goto('lab/sql/');
    const lab = await startFigure(page, 'sql-lab');
    await lab.getByRole('button', { name: 'Run a slow query' }).click();
    await expect(captionOf(lab)).toContainText(mentioning('10,000', 6), SLOW);
    return lab;
  }

  test('an index that is typed during a trial stays', async ({ page }) => {
    const lab = await runSlowQuery(page);
    const advice = lab.locator('[data-panel="Index advice"]');
    const release = await holdWorkers(page);
    await lab.getByRole('button', { name: 'Try this index' }).click();
    await advice.getByRole('textbox').click();
    await advice.locator('.cm-content').fill('CREATE INDEX mine');
    await release();
    await expect(advice).toContainText('reads 12 keys instead of 10,000', SLOW);
    await expect(advice.locator('.cm-content')).toHaveText('CREATE INDEX mine');
  });

  test('a statement that is typed while earlier work is restored stays', async ({ page }) => {
    const lab = await runSlowQuery(page);
    await page.reload();
    const release = await holdWorkers(page);
    const offer = lab.getByRole('region', { name: 'Earlier work' });
    await offer.getByRole('button', { name: 'Run again' }).click();
    await lab.getByRole('textbox', { name: 'SQL statement' }).click();
    const editor = lab.locator('.cm-content[aria-label="SQL statement"]');
    await editor.fill('SELECT 1');
    await release();
    await expect(offer).toHaveCount(0, SLOW);
    await expect(editor).toHaveText('SELECT 1');
  });
});

test('a press takes effect even if the page’s own script has not arrived', async ({ page }) => {
  const release = await hold(page, '**/_astro/*.js');
  await page.goto('durability/log-bytes/', { waitUntil: 'commit' });
  const figure = page.locator('[data-figure="log-bytes"]');
  await figure.getByRole('textbox', { name: 'Key' }).fill('early');
  await figure.getByRole('button', { name: 'Append' }).click();
  release();
  await expect.poll(async () => (await lastTwoKeys(figure))?.at(-1)).toBe('early');
});
