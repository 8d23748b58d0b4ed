import { expect, test } from 'vitest';
import { textOf } from '../../../src/build/preview/page-text.ts';

const figure = (question: string) => `<p class="figure-question svelte-1">${question}</p>`;

const page = (body: string) => `
  <meta property="og:title" content="“R&#38;D” isn't &quot;Map<K, V>&quot;"/>
  <meta property="og:description" content="Write &amp;lt; for &#x3C;."/>
  <main><div class="opening astro-1"><p class="astro-1">G. SQL</p><h1>Title</h1></div>${body}</main>`;

test('markup is removed, and each entity is decoded once', () => {
  expect(textOf(page(figure('<!--[-->Is <code>a &lt; b</code>?<!--]-->')))).toEqual({
    title: '“R&D” isn’t "Map<K, V>"',
    part: 'G. SQL',
    question: 'Is a < b?',
    description: 'Write &lt; for <.',
  });
});

test.each([
  ['no figure', ''],
  ['a figure whose title is not a question', figure('Reads per second')],
  ['a figure in a later section', `<div class="sl-heading-wrapper"></div>${figure('Why?')}`],
])('a page with %s has no question', (_, body) => {
  expect(textOf(page(body)).question).toBeUndefined();
});
