// Watches a scrolling element for content beyond its edges. Most systems hide an idle scrollbar.

import type { Attachment } from 'svelte/attachments';

export type Overflow = 'below' | 'right' | undefined;

/** Less than this is only padding. */
const HIDDEN_PX_MIN = 6;

function overflowOf(box: Element): Overflow {
  if (box.scrollHeight - box.scrollTop - box.clientHeight >= HIDDEN_PX_MIN) return 'below';
  return box.scrollWidth - box.scrollLeft - box.clientWidth >= HIDDEN_PX_MIN ? 'right' : undefined;
}

/** The element must have one child, which contains all of its content. */
export function watchOverflow(onchange: (overflow: Overflow) => void): Attachment {
  return (box) => {
    const report = (): void => onchange(overflowOf(box));
    const sizes = new ResizeObserver(report);
    // A table can become wider without changing the size of its container.
    const contents = new MutationObserver(report);
    for (const element of [box, ...box.children]) sizes.observe(element);
    contents.observe(box, { subtree: true, childList: true, characterData: true });
    box.addEventListener('scroll', report);
    return () => {
      sizes.disconnect();
      contents.disconnect();
      box.removeEventListener('scroll', report);
    };
  };
}
