// Downloads a figure's title, drawing and caption as a PNG file, without the player's controls.

import { domToBlob } from 'modern-screenshot';

/** Enough pixels for a slide. */
const SCALE = 2;
/** Leaves the download time to start. */
const REVOKE_MS = 60_000;

/** Returns the file's name. */
export async function saveImage(figure: HTMLElement, title: string): Promise<string> {
  const words = title
    .toLowerCase()
    .replaceAll('’', '')
    .match(/[a-z\d]+/g) ?? ['figure'];
  const download = `${words.slice(0, 8).join('-')}.png`;
  // Hiding the controls in place, with a rule in figure.css, lets the rest close up.
  figure.dataset.capturing = '';
  const blob = await domToBlob(figure, { scale: SCALE, style: { margin: '0' } }).finally(
    () => delete figure.dataset.capturing,
  );
  const href = URL.createObjectURL(blob);
  Object.assign(document.createElement('a'), { href, download }).click();
  setTimeout(() => URL.revokeObjectURL(href), REVOKE_MS);
  return download;
}
