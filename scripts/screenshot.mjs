// Takes the pictures of src/site/pictures/pictures.ts, and the README's animation, from a running site.
//
//     node scripts/screenshot.mjs [ADDRESS] [NAME...]
//
// ADDRESS defaults to http://localhost:4321/ferrisdb/. The animation's name is "readme".

import { chromium } from 'playwright';
import sharp from 'sharp';
import { LABS, SUBJECTS, TOOLS } from '../src/site/pictures/pictures.ts';
import { launchOptions } from './chromium.mjs';
import { openPage, startFigure, stepsOfPress } from './figure-pages.mjs';

const [address = 'http://localhost:4321/ferrisdb/', ...names] = process.argv.slice(2);
const isWanted = (name) => names.length === 0 || names.includes(name);

const browser = await chromium.launch(await launchOptions());
for (const picture of [...SUBJECTS, ...LABS, ...TOOLS].filter(({ name }) => isWanted(name)))
  for (const theme of ['light', 'dark']) await savePicture(picture, theme);
if (isWanted('readme')) await saveAnimation();
await browser.close();

/** Uses the phone layout, whose labels are still legible in a small picture. */
async function savePicture(picture, theme) {
  const url = `${address}${picture.page}/`;
  const page = await openPage(browser, url, { widthPx: 390, theme, scale: 1.5 });
  const clip = await (picture.step ? showStep(page, picture) : showLab(page, picture));
  const style = '.figure-head, .figure-caption { opacity: 0 }';
  await sharp(await page.screenshot({ clip, style, animations: 'disabled' }))
    .webp({ quality: 60, effort: 6 })
    .toFile(`src/site/pictures/${picture.name}-${theme}.webp`);
  await page.context().close();
}

/** Makes the suggested presses, stops at a step, and returns the drawing's box. */
async function showStep(page, { step, presses = 1 }) {
  const figure = await startFigure(page.locator('[data-figure]').first());
  for (let i = 0; i < presses; i++)
    for await (const caption of stepsOfPress(figure))
      if (caption.includes(step)) return figure.locator('.figure-stage').boundingBox();
  throw new Error(`No step on ${page.url()} says "${step}".`);
}

/** Presses the main action, and returns a square that starts at the selected element. */
async function showLab(page, { selector, presses = 0 }) {
  await page.setViewportSize({ width: 390, height: 760 });
  for (let i = 0; i < presses; i++) {
    await page.locator('[data-primary]').click();
    await page.waitForTimeout(4000); // some labs run in real time
  }
  const box = await page.locator(`main ${selector}`).first().boundingBox();
  return { ...box, height: box.width };
}

/** Plays a put and a flush in the storage lab, and keeps the drawing and the caption of each step. */
async function saveAnimation() {
  const page = await openPage(browser, `${address}lab/storage/?embed`, {
    widthPx: 700,
    theme: 'light',
    scale: 1.5,
  });
  await page.setViewportSize({ width: 700, height: 600 });
  const figure = await startFigure(page.locator('[data-figure]'));
  const stage = figure.locator('.figure-stage');
  const caption = await figure.locator('.figure-caption').boundingBox();
  const height = Math.floor(caption.y + caption.height - (await stage.boundingBox()).y - 2);
  const frames = [];
  for (let presses = 0; presses < 2; presses++)
    for await (const _ of stepsOfPress(figure)) {
      // A press may have scrolled the page.
      const clip = { x: 0, y: Math.round((await stage.boundingBox()).y), width: 700, height };
      frames.push(await page.screenshot({ clip, animations: 'disabled' }));
    }
  await sharp(frames, { join: { animated: true } })
    .gif({ delay: frames.map(() => 3000), dither: 0 })
    .toFile('docs/storage-lab.gif');
}
