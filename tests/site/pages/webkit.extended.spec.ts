// The site in Safari's engine. Skipped, with a notice, on machines that have no WebKitGTK.

import { expect, test } from '@playwright/test';
import { faultsOfCues, SAMPLE_WITH_CUES } from '../../support/browser/cues.ts';
import { figureHashes } from '../../support/browser/figure-hashes.ts';
import { testTheSite } from '../../support/browser/other-browsers.ts';
import { hasWebKit, noWebKit, WebKit } from '../../support/browser/webkit.ts';

test.describe.configure({ mode: 'serial' });
test.skip(!hasWebKit, noWebKit);

let browser: WebKit;

test.beforeAll(async () => {
  browser = await WebKit.launch();
});
test.afterAll(() => browser?.close());

testTheSite('WebKit', () => browser);

test('WebKit: after Back, a what-if figure shows the position of its slider', async ({
  baseURL,
}) => {
  await browser.goto(`${baseURL}distribution/election/`);
  await browser.click('.what-if .outcome[data-good="true"]');
  await browser.goto(`${baseURL}reference/faq/`);
  await browser.back();
  const read = async () => {
    await new Promise((resolve) => setTimeout(resolve, 200)); // WebKit resets fields in a later task
    const slider = document.querySelector<HTMLInputElement>('.what-if input');
    const stop = document.querySelectorAll('[data-stop]')[Number(slider?.value)];
    return stop?.getAttribute('aria-current');
  };
  expect(await browser.evaluate(read)).toBe('true');
});

test('WebKit: full screen enlarges a figure’s boxes as well as its text', async ({ baseURL }) => {
  await browser.goto(`${baseURL}lab/world/`);
  const measure = async () => {
    const pause = () => new Promise((resolve) => setTimeout(resolve, 50));
    Reflect.set(document.documentElement, 'requestFullscreen', undefined);
    for (const selector of ['[data-state="ready"] [data-control="more"]', '.figure-enlarge']) {
      while (!document.querySelector(selector)) await pause();
      document.querySelector<HTMLElement>(selector)?.click();
    }
    while (!document.querySelector('[data-full-screen]')) await pause();
    return document.querySelector('[data-full-screen]')?.getBoundingClientRect().width;
  };
  const [width, height] = await browser.evaluate(() => [outerWidth, outerHeight] as const);
  await browser.resize(1920, 1080);
  expect(await browser.evaluate(measure)).toBeGreaterThan(1400);
  await browser.resize(width, height);
});

for (const path of SAMPLE_WITH_CUES)
  test(`WebKit: ${path}: every cue shows its result`, { tag: '@long' }, async ({ baseURL }) => {
    for (const width of [1400, 800]) {
      await browser.resize(width, 800);
      await browser.goto(`${baseURL}${path}`);
      expect(await browser.evaluate(() => innerWidth >= 1280)).toBe(width >= 1280);
      // Closing a sheet is a navigation, so no WebDriver script should be pending during it.
      const script = `(${faultsOfCues})().catch(String).then((faults) => { self.faults = faults; })`;
      await browser.evaluate((source) => void setTimeout(source), script);
      const faults = () => browser.evaluate(() => Reflect.get(self, 'faults'));
      await expect.poll(faults, { timeout: 200_000 }).toBeTruthy();
      expect(await faults(), `${width} px`).toEqual([]);
    }
  });

test('WebKit: the first press of Share copies the link', async ({ baseURL }) => {
  await browser.goto(`${baseURL}tree/skip-list/`);
  await browser.evaluate(figureHashes); // all of them have started
  await browser.click('[data-figure] [data-control="share"]');
  const notice = () =>
    browser.evaluate(() => document.body.textContent?.match(/Link copied|The link is/)?.[0]);
  await expect.poll(notice).toBe('Link copied');
});

test('WebKit: dragging does not select labels, and meaningful lines are drawn', async ({
  baseURL,
}) => {
  await browser.goto(`${baseURL}distribution/election/`);
  const select = await browser.evaluate(() => {
    const sheet = [...document.querySelectorAll('[data-figure] svg')].map((svg) => [
      getComputedStyle(svg).webkitUserSelect,
      getComputedStyle(svg.parentElement as Element).webkitUserSelect,
    ]);
    return sheet.flat();
  });
  expect(select).toContain('none');
  await browser.goto(`${baseURL}contribute/look/`);
  const styles = () =>
    browser.evaluate(() =>
      [...document.querySelectorAll('.concept')].map(
        (element) => getComputedStyle(element).textDecorationStyle,
      ),
    );
  await expect.poll(styles).toContain('dashed');
});

test('WebKit: pasted console lines print their results in order', async ({ baseURL }) => {
  await browser.goto(`${baseURL}contribute/look/`);
  const said = await browser.evaluate(async () => {
    const said: unknown[] = [];
    console.info = (line: unknown) => void said.push(line);
    const { ferrisdb } = window as unknown as {
      ferrisdb: Record<string, (...given: unknown[]) => Promise<unknown>>;
    };
    void ferrisdb['open']!({ simulate: { seed: 7 } });
    void ferrisdb['put']!('crab', 'orange');
    void ferrisdb['put']!('lobster', 'blue', { sync: 'none' });
    void ferrisdb['crash']!();
    void ferrisdb['get']!('crab');
    await ferrisdb['close']!();
    return said;
  });
  expect(said.filter((line) => !String(line).startsWith('FerrisDB'))).toEqual([
    'A reload of the page discards the simulated disk.',
    'durable',
    'not durable yet',
    'The power was cut. Writes: 2. Recovered: 1. Lost: 1, the newest.',
    'orange',
    'The database is closed. The next call reopens it.',
  ]);
});

test('WebKit: a reader’s code runs, and errors report their line', async ({ baseURL }) => {
  await browser.goto(`${baseURL}contribute/exercises/`);
  const said = await browser.evaluate(async () => {
    const exercise = document.querySelector('[data-exercise="exercises/encode-varint"]') as Element;
    exercise.scrollIntoView();
    exercise.dispatchEvent(new Event('pointerover', { bubbles: true })); // starts the island
    const found = async (selector: string) => {
      for (;;) {
        const element = document.querySelector(selector);
        if (element) return element;
        await new Promise((resolve) => setTimeout(resolve, 50));
      }
    };
    await found('astro-island:not([ssr]) [data-exercise="exercises/encode-varint"]');
    const area = exercise.querySelector('textarea') as HTMLTextAreaElement;
    area.value = `function encodeVarint(value) {
      if (value < 128) null.length;
      for (;;);
    }`;
    area.dispatchEvent(new Event('input', { bubbles: true }));
    area.focus(); // the editor takes over what was typed
    await found('.cm-content');
    const run = [...exercise.querySelectorAll('button')].find((one) => one.textContent === 'Run');
    run?.click();
    await found('.cm-message');
    return [...exercise.querySelectorAll('.cases p')].map(({ textContent }) => textContent);
  });
  expect(said[0]).toContain('line 2');
  expect(said[1]).toContain('The loop on line 3 is still running after 5,000,000 iterations.');
});
