// Renders an element as a PNG image, above a footer with the site's name and address. The footer is
// drawn on the canvas, so it never appears in the page.

import { createContext, domToCanvas } from 'modern-screenshot';

/** Enough pixels for a slide. */
const SCALE = 2;
const SITE_NAME = 'FerrisDB';
const FOOTER_PX = 40;
const PADDING_PX = 16;
/** Leaves the download time to start. */
const REVOKE_MS = 60_000;

/**
 * Returns a PNG image of a displayed element. The element has the attribute `data-capturing`
 * meanwhile, so that a style rule can hide its controls and let the rest close up.
 */
export async function imageOf(element: HTMLElement): Promise<Blob> {
  element.dataset.capturing = '';
  const picture = await capture(element).finally(() => delete element.dataset.capturing);
  const canvas = withFooter(picture, getComputedStyle(element));
  const blob = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve));
  if (!blob) throw new Error('The browser could not encode the image.');
  return blob;
}

/** Downloads the image of an element, and returns the file's name. */
export async function saveImage(element: HTMLElement, title: string): Promise<string> {
  const words = title
    .toLowerCase()
    .replaceAll('’', '')
    .match(/[a-z\d]+/g) ?? ['figure'];
  const download = `${words.slice(0, 8).join('-')}.png`;
  const href = URL.createObjectURL(await imageOf(element));
  Object.assign(document.createElement('a'), { href, download }).click();
  setTimeout(() => URL.revokeObjectURL(href), REVOKE_MS);
  return download;
}

async function capture(element: HTMLElement): Promise<HTMLCanvasElement> {
  const options = {
    scale: SCALE,
    style: { margin: '0', position: 'relative', inset: '0' },
    autoDestruct: true,
  };
  const context = await createContext(element, options);
  // The library omits styles that equal the browser's defaults, but it measures the defaults in
  // quirks mode, where Firefox gives these elements no margins. Copy all of their styles instead.
  for (const name of ['p', 'h1', 'h2', 'h3', 'h4', 'ul', 'ol', 'dl', 'pre', 'blockquote'])
    context.defaultComputedStyles.set(name, new Map());
  return domToCanvas(context);
}

function withFooter(picture: HTMLCanvasElement, style: CSSStyleDeclaration): HTMLCanvasElement {
  const token = (name: string): string => style.getPropertyValue(name);
  const canvas = document.createElement('canvas');
  canvas.width = picture.width;
  canvas.height = picture.height + FOOTER_PX * SCALE;
  const context = canvas.getContext('2d');
  if (!context) throw new Error('The browser could not create a canvas.');
  context.fillStyle = token('--ground');
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.drawImage(picture, 0, 0);

  context.scale(SCALE, SCALE);
  const baselinePx = canvas.height / SCALE - 15;
  const rightPx = canvas.width / SCALE - PADDING_PX;
  context.font = `600 18px ${token('--font-prose')}`;
  context.fillStyle = token('--accent');
  context.fillText(SITE_NAME, PADDING_PX, baselinePx);

  // The address comes from the page, because a build can be served from any origin.
  const address = location.origin + import.meta.env.BASE_URL.replace(/\/$/, '');
  const roomPx = rightPx - context.measureText(SITE_NAME).width - 2 * PADDING_PX;
  context.font = `14px ${token('--font-ui')}`;
  context.fillStyle = token('--ink-soft');
  context.textAlign = 'right';
  context.fillText(address, rightPx, baselinePx, roomPx);
  return canvas;
}
