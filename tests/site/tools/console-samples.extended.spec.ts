// Presses the Run button of every console sample twice, and checks the results in its comments.

import { globSync, readFileSync } from 'node:fs';
import { expect, type Locator, type Page, test } from '@playwright/test';
import { typed } from '../../support/browser/samples.ts';
import { statementsOf } from '../../support/console-session.ts';

const SAMPLE = /^```.* console(?:="continued")?\n([\s\S]*?)^```\n(?=\n?(.*))/gm;
const STATED = /^(?:'.*'|\[.*\]|-?[\d.]+n?|true|false|null|undefined|(?:Writes|Rows changed): .*)/;
const stated = (comment: string) => STATED.exec(comment)?.[0];

const PAGES = globSync('content/docs/**/*.mdx', { exclude: ['content/docs/contribute/**'] })
  .map((file) => ({
    path: file.replaceAll('\\', '/').replace(/^content\/docs\/|(index)?\.mdx$/g, ''),
    samples: [...readFileSync(file, 'utf8').matchAll(SAMPLE)],
  }))
  .filter(({ samples }) => samples.length > 0);

/** A file’s header holds its creation time, and retries wait for a random time. */
const withoutNoise = (text: string | null) =>
  text?.replace(/.* (createdMs|crc) .*|in \d+ runs/g, '') ?? '';

async function press(sample: Locator): Promise<string> {
  await sample.evaluate((element) => {
    element.closest('details')?.setAttribute('open', '');
    element.querySelector('.output')?.replaceChildren();
  });
  await sample.getByRole('button', { name: /^Run/ }).click();
  await expect(sample.locator('.output:not([aria-busy]) > .input').first()).toBeVisible();
  const output = (await sample.locator('.output').textContent()) ?? '';
  // Playwright prints this warning when the page is idle, which can be during a run.
  return withoutNoise(output.replace('Service Worker registration blocked by Playwright', ''));
}

/** Returns the lines that each statement printed. */
const outputsOf = (sample: Locator) =>
  sample.locator('.output').evaluate(({ children }) => {
    const outputs: string[] = [];
    for (const child of children)
      if (child.className === 'input') outputs.push('');
      else outputs[outputs.length - 1] += `${child.textContent}\n`;
    return outputs;
  });

const storedBy = (page: Page) =>
  page.evaluate(async () => ({
    opfs: await (await navigator.storage.getDirectory()).keys().next(),
    idb: await indexedDB.databases(),
    globals: Object.keys(window).filter((name) => !name.startsWith('__')),
  }));

test('the book has console samples', () => expect(PAGES.length).toBeGreaterThan(20));

for (const { path, samples } of PAGES)
  test(`${path || 'home'}: every Run button shows the stated results, twice`, async ({ page }) => {
    const errors: Error[] = [];
    page.on('pageerror', (error) => errors.push(error));
    await page.goto(path && `${path}/`);
    await expect(page.locator('.console-sample')).toHaveCount(samples.length);
    const before = await storedBy(page);
    // The last sample comes first, so none can depend on an earlier press.
    for (const [index, [, code = '', paragraph = '']] of [...samples.entries()].reverse()) {
      const sample = page.locator('.console-sample').nth(index);
      const first = await press(sample);
      expect(await press(sample)).toBe(first);
      await expect(sample.locator('.output > .error')).toHaveText([]);
      const outputs = await outputsOf(sample);
      const statements = statementsOf(code);
      expect(outputs).toHaveLength(statements.length);
      for (const [at, { code, comment }] of statements.entries()) {
        const result = stated(comment);
        if (result) expect(outputs[at], code).toContain(`${result}\n`);
      }
      for (const [, result] of paragraph.matchAll(/(?:prints|returns) `([^`]+)`/g))
        expect(first).toContain(result);
    }
    expect(await storedBy(page)).toEqual(before);
    expect(errors).toEqual([]);
  });

test('nothing loads before a press, and a link supplies no code', async ({ page }) => {
  const loaded: string[] = [];
  page.on('request', (request) => loaded.push(request.url()));
  await page.goto('reference/console/?run=alert(1)#alert(1)');
  await page.waitForLoadState('networkidle');
  const runner = () => loaded.filter((url) => /\/(ferrisdb|run\.[\w-]+)\.js/.test(url));
  expect(runner()).toEqual([]);
  await expect(page.locator('.console-sample .output:not(:empty)')).toHaveCount(0);
  await press(page.locator('.console-sample').first());
  expect(runner()).toHaveLength(2);
});

test('presses that overlap leave the reader’s console as it was', async ({ page }) => {
  await page.goto('reference/console/');
  await typed(page, "ferrisdb.open('mine')\nferrisdb.put('crab', 'red')\nc = 7\nlog = console.log");
  const samples = await page.locator('.console-sample').all();
  await page.$$eval('[data-runs-sample]', (all) => {
    for (const button of [...all, ...all]) (button as HTMLElement).click();
  });
  await expect(page.locator('.output[aria-busy]')).toHaveCount(0);
  const overlapped = await page.locator('.console-sample .output').allTextContents();
  for (const [index, sample] of samples.entries())
    expect(await press(sample)).toBe(withoutNoise(overlapped[index]!));
  const state = 'ferrisdb.scan()\nferrisdb.databases()\nc\nlog === console.log';
  expect(await typed(page, state)).toEqual([
    [['crab', 'red']],
    [{ name: 'mine', storage: 'OPFS' }],
    7,
    true,
  ]);
});

test('a lab’s sample leaves the reader’s run unchanged', async ({ page }) => {
  await page.goto('lab/storage/');
  await typed(page, "f = await ferrisdb.figure()\nf.put('mine', '1')");
  const before = await typed(page, 'f.link()');
  expect(await press(page.locator('.console-sample'))).not.toContain('mine');
  expect(await typed(page, 'f.link()')).toEqual(before);
});

test('an error is shown as text, and later lines still run', async ({ page }) => {
  await page.goto('reference/console/');
  const sample = page.locator('.console-sample').first();
  const own = ['ferrisdb.put(1)', "ferrisdb.put('<b>', '<i>')", 'ferrisdb.scan()'].map((code) => ({
    code,
  }));
  await sample.evaluate(
    (element, json) => element.setAttribute('data-sample', json),
    JSON.stringify({ earlier: [], own }),
  );
  await press(sample);
  await expect(sample.locator('.error')).toContainText('FERRIS_INVALID_ARGUMENT');
  await expect(sample.locator('td')).toHaveText(['<b>', '<i>']);
});

test.describe(() => {
  test.use({ serviceWorkers: 'block' });

  test('a failed download says what to do', async ({ page }) => {
    await page.route('**/ferrisdb.js', (route) => route.abort());
    await page.goto('reference/console/');
    const sample = page.locator('.console-sample').first();
    await sample.getByRole('button', { name: 'Run' }).click();
    await expect(sample.locator('.output')).toContainText('Check your connection');
  });
});

test('one tap on the Console page shows a write survive', { tag: '@phone' }, async ({ page }) => {
  await page.goto('reference/console/');
  const sample = page.locator('.console-sample').first();
  await expect(sample.getByRole('button', { name: 'Run' })).toBeInViewport({ ratio: 1 });
  await press(sample);
  await expect(sample.locator('.result').last()).toHaveText("'orange'");
  await expect(sample.locator('.result').last()).toBeInViewport({ ratio: 1 });
});

test('the first press at the bottom of the window reveals the output', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto('');
  const button = page.getByRole('button', { name: 'Run', exact: true });
  await button.evaluate((element) => element.scrollIntoView({ block: 'end' }));
  await (hasTouch ? button.tap() : button.click());
  await expect(page.locator('.console-sample .result').last()).toHaveText("'orange'");
  await expect(page.locator('.console-sample .result').last()).toBeInViewport();
});

test('a dump that does not fit opens at the names and values', { tag: '@phone' }, async ({
  page,
}) => {
  await page.goto('tree/compaction/');
  const sample = page.locator('.console-sample');
  await press(sample);
  const hidden = await sample.locator('.columns').evaluate(({ firstChild, parentElement }) => {
    const box = parentElement!.getBoundingClientRect();
    return ['block 0', '"boiled"'].filter((text) => {
      const range = new Range();
      const at = firstChild!.textContent!.indexOf(text);
      range.setStart(firstChild!, at);
      range.setEnd(firstChild!, at + text.length);
      const { left, right } = range.getBoundingClientRect();
      return left < box.left - 1 || right > box.right;
    });
  });
  expect(hidden).toEqual([]);
});
