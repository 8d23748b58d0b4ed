// Lays out a preview image, and renders it with Takumi.
//
//     ┌──────────────────────┬─────────────┐
//     │ logo FerrisDB        │             │
//     │ part                 │   drawing   │
//     │ Title                │             │
//     │ question/description │             │
//     └──────────────────────┴─────────────┘

import { readFileSync } from 'node:fs';
import { type Node, Renderer } from '@takumi-rs/core';
import { colorsOf } from '../../site/look/tokens.ts';
import { DRAWING_PX, type Drawing } from '../../site/preview/drawings.ts';
import { PREVIEW_SIZE } from '../../site/preview/image.ts';
import type { PageText } from './page-text.ts';

type Style = NonNullable<Node['style']>;

const FONTS = [
  ['STIX', 'stix-two-text', 'normal'],
  ['STIX', 'stix-two-text', 'italic'],
  ['Source Sans', 'source-sans-3', 'normal'],
] as const;

const colors = colorsOf(readFileSync('src/kit/styles/tokens.css', 'utf8'), 'light');

function color(token: string): string {
  const value = colors.get(`--${token}`);
  if (!value) throw new Error(`tokens.css has no color --${token}`);
  return value;
}

const renderer = new Renderer();
for (const [name, family, style] of FONTS) {
  const file = `@fontsource-variable/${family}/files/${family}-latin-wght-${style}.woff2`;
  await renderer.registerFont({ name, style, data: readFileSync(`node_modules/${file}`) });
}

const SITE_NAME = 'FerrisDB';
const COLUMN_PX = 544;

const lines = (lineClamp: number): Style => ({
  lineClamp,
  textOverflow: 'ellipsis',
  overflowWrap: 'anywhere',
});
const serif: Style = { fontFamily: 'STIX', fontWeight: 600, textWrap: 'balance', lineHeight: 1.1 };

const STYLES = {
  card: {
    width: '100%',
    height: '100%',
    fontFamily: 'Source Sans',
    color: color('ink'),
    backgroundColor: color('ground'),
    borderBottom: `14px solid ${color('accent')}`,
  },
  column: { flexDirection: 'column', width: COLUMN_PX, margin: '48px 40px 40px 56px' },
  brand: { alignItems: 'center', gap: 18 },
  name: { ...serif, fontSize: 46, paddingTop: 10 },
  words: { flexDirection: 'column', flexGrow: 1, justifyContent: 'center', gap: 16 },
  part: { ...lines(1), fontSize: 30, fontWeight: 600, color: color('ink-soft') },
  title: { ...serif, ...lines(3), width: COLUMN_PX, letterSpacing: '-0.02em' },
  question: {
    ...serif,
    ...lines(3),
    fontSize: 44,
    fontStyle: 'italic',
    fontWeight: 500,
    color: color('accent'),
  },
  description: { ...lines(5), fontSize: 30, lineHeight: 1.2, color: color('ink-soft') },
  picture: {
    flexGrow: 1,
    alignItems: 'center',
    justifyContent: 'center',
    backgroundColor: color('surface'),
    borderLeft: `3px solid ${color('line')}`,
  },
} satisfies Record<string, Style>;

/**
 * Returns a PNG file.
 * @param logo the SVG elements of src/site/Mark.astro
 */
export async function renderCard(page: PageText, drawing: Drawing, logo: string): Promise<Buffer> {
  // The home page's title is the site's name, and its description introduces the site.
  const isHome = page.title === SITE_NAME;
  const brand = [image(logo, '0 0 32 32', 64), text(isHome ? '' : SITE_NAME, STYLES.name)];
  const words = [
    text(page.part, STYLES.part),
    await fittedTitle(page),
    page.question && !isHome
      ? text(page.question, STYLES.question)
      : text(page.description, STYLES.description),
  ];
  // The margin leaves room for the outlines at the drawing's edges.
  const sizePx = DRAWING_PX + 8;
  const picture = image(drawing.draw().join(''), `-4 -4 ${sizePx} ${sizePx}`, sizePx);
  const card = flex(STYLES.card, [
    flex(STYLES.column, [flex(STYLES.brand, brand), flex(STYLES.words, words)]),
    flex(STYLES.picture, [picture]),
  ]);
  return renderer.render(card, PREVIEW_SIZE);
}

/** A title that needs more than two lines is set smaller. */
async function fittedTitle({ title }: PageText): Promise<Node> {
  const fontSize = 70;
  const large = text(title, { ...STYLES.title, fontSize });
  const { height } = await renderer.measure(large);
  return height < 3 * fontSize ? large : text(title, { ...STYLES.title, fontSize: 54 });
}

function flex(style: Style, children: Node[]): Node {
  return { type: 'container', style: { display: 'flex', ...style }, children };
}

function text(content: string, style: Style): Node {
  return { type: 'text', text: content, style };
}

/** Takumi renders an SVG image as a separate document, in which the tokens are not defined. */
function image(elements: string, viewBox: string, sizePx: number): Node {
  const body = elements.replace(/var\(--([\w-]+)\)/g, (_, token: string) => color(token));
  const src = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="${viewBox}">${body}</svg>`;
  return { type: 'image', src, style: { width: sizePx, height: sizePx } };
}
