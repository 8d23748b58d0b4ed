// Makes a figure's suggested press and shows what a reader gets: prints each sentence with its
// reading time, and saves one image with the figure before the press and after each step, at
// 1280 px in the light theme and at 390 px in the dark theme.
//
//     node scripts/storyboard.mjs URL [--figure ID] [--press NAME]... [--out FILE]
//
// URL is a page of the running site (`npm start`). The default figure is the page's first.

import { parseArgs } from 'node:util';
import { chromium } from 'playwright';
import { readingMs } from '../src/kit/play/pace.ts';
import { testLaunchOptions } from './chromium.mjs';
import { openPage, startFigure, stepsOfPress } from './figure-pages.mjs';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    figure: { type: 'string' },
    press: { type: 'string', multiple: true },
    out: { type: 'string', default: 'screenshots/storyboard.png' },
  },
});
const [url] = positionals;
if (!url) throw new Error('usage: storyboard.mjs URL [--figure ID] [--press NAME] [--out FILE]');

const browser = await chromium.launch(await testLaunchOptions());
const wide = await record(1280, 'light');
const narrow = await record(390, 'dark');
const sheet = await browser.newPage({ viewport: { width: 1960, height: 400 } });
await sheet.setContent(
  `<body style="margin:0;background:#888">${row(wide, 640)}${row(narrow, 320)}</body>`,
);
await sheet.screenshot({ path: values.out, fullPage: true });
await browser.close();
console.log(`Saved ${values.out}`);

function row(images, widthPx) {
  const tag = (png) =>
    `<img style="width:${widthPx}px;margin:3px;vertical-align:top" src="data:image/png;base64,${png.toString('base64')}">`;
  return `<div>${images.map(tag).join('')}</div>`;
}

async function record(widthPx, theme) {
  const page = await openPage(browser, url, { widthPx, theme });
  page.on('pageerror', (error) => console.log(`  error: ${error.message}`));
  const selector = values.figure ? `[data-figure="${values.figure}"]` : '[data-figure]';
  const figure = await startFigure(page.locator(selector).first());
  const images = [];
  const capture = async () => {
    const text = (await figure.locator('.figure-caption').textContent()).trim();
    const heightPx = await figure.evaluate((root) => root.offsetHeight);
    const lit = await figure.locator('[data-focus]').count();
    const seconds = (readingMs([text]) / 1000).toFixed(1);
    console.log(`  ${heightPx} px, ${lit} highlighted, ${seconds} s: ${text}`);
    images.push(await figure.screenshot({ animations: 'disabled' }));
  };
  console.log(`${widthPx} px`);
  await capture();
  for (const name of values.press ?? [undefined]) {
    const control = name
      ? figure.getByRole('button', { name }).or(figure.getByRole('radio', { name }))
      : figure.locator('[data-primary]');
    console.log(`  press ${name ?? (await control.first().textContent())}`);
    let steps = 0;
    for await (const _ of stepsOfPress(figure, control)) {
      await capture();
      if (++steps === 8) break;
    }
  }
  await page.context().close();
  return images;
}
