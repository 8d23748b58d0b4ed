// Tests that styles of components that a page can't show are removed, and the rest keep their
// order.

import { expect, test } from 'vitest';
import { rulesFor } from '../../../src/build/own-styles.mjs';

const CSS = [
  '@import "a;b.css";',
  ':root{--x:"}"}',
  '.a.svelte-1aa{color:red}',
  '@media (width>1px){.b.svelte-2bb{color:red}.c.svelte-1aa{top:0}}',
  '@keyframes svelte-2bb-spin{to{rotate:1turn}}',
  '.plain\\}{left:0}',
];

test('rules are kept for what is shown, and for everything without a component', () => {
  const kept = (...shown: string[]) => rulesFor(CSS.join(''), new Set(shown));
  expect(kept('svelte-1aa', 'svelte-2bb')).toBe(CSS.join(''));
  expect(kept('svelte-1aa')).toBe(CSS.toSpliced(4, 1).join(''));
  expect(kept()).toBe([CSS[0], CSS[1], CSS[5]].join(''));
  expect(rulesFor('.a.svelte-1aa{color:red}\n', new Set())).toBe('');
});
