// The preprocessor that keeps a browser's translator away from the text that Svelte updates.

import { expect, test } from 'vitest';
import { markChangingText } from '../../../src/build/untranslated.ts';
import { captionHtml } from '../../../src/kit/text/caption.ts';

const WRAPPER = '<bdi translate="no" style="display: contents">';

test.each([
  ['<p>{count} keys</p>', '<p translate="no">{count} keys</p>'],
  ['<p>{#if up}up{:else}down{/if}</p>', '<p translate="no">{#if up}up{:else}down{/if}</p>'],
  ['<p>Key {#if a}<b>a</b>{/if}</p>', '<p translate="no">Key {#if a}<b>a</b>{/if}</p>'],
  ['<p>Keys: <b>{count}</b></p>', '<p>Keys: <b translate="no">{count}</b></p>'],
  ['<p>{a}<b>{b}</b></p>', '<p translate="no">{a}<b>{b}</b></p>'],
  ['<code>get</code>', '<code translate="no">get</code>'],
  ['<Server> is {role} </Server>', `<Server> ${WRAPPER}is {role}</bdi> </Server>`],
  ['{#if a}up{/if}', `{#if a}${WRAPPER}up</bdi>{/if}`],
  ['{#snippet s()}{a}{/snippet}', `{#snippet s()}${WRAPPER}{a}</bdi>{/snippet}`],
])('%s is marked', (source, expected) => {
  expect(markChangingText(source)).toBe(expected);
});

test.each([
  '<p>Constant <b>text</b></p>',
  '<ul>{#each items as item}<li>constant</li>{/each}</ul>',
  '<span>{@html html}</span>',
  '<Button>Next</Button>',
  '<p translate="no">{key}</p>',
  '<script lang="ts">\nconst p = "<p>{a}</p>";\n</script>\n<hr />',
])('%s is left to the translator', (source) => {
  expect(markChangingText(source)).toBe(source);
});

test('a caption’s text stays text, and its code is not translated', () => {
  const holder = '<img src=x> & "';
  const escaped = '&#60;img src=x> &#38; &#34;';
  expect(captionHtml([holder, { code: holder }, { concept: 'lost', text: holder }])).toBe(
    `${escaped}<code translate="no">${escaped}</code><span class="concept" data-concept="lost">${escaped}</span>`,
  );
});
