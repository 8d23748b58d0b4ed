// Keeps traveling labels from covering other text. A message whose label has no room is folded into
// a dot until it has. The result depends only on the current picture, so it follows the slider.
import '../styles/messages.css';
import type { Attachment } from 'svelte/attachments';

const TRAVELERS = '.message[data-kind], .flight';
/** These keep their labels in preference to the others. */
const CHOSEN = '[aria-pressed="true"], .followed';
/** The margin of a text's box, in pixels, that has no ink and may be covered. */
const [SLACK_X, SLACK_Y] = [1, 4];

/** Returns an attachment for a drawing. `frame` must read all state that moves its messages. */
export function foldLabels(frame: () => unknown): Attachment {
  return (root) => {
    frame();
    // An observer first reports between layout and paint, so measuring forces no additional layout.
    const observer = new ResizeObserver(() => fold(root));
    observer.observe(root);
    return () => observer.disconnect();
  };
}

function fold(root: Element): void {
  const travelers = [...root.querySelectorAll(TRAVELERS)]
    .map((element) => ({ element, box: element.getBoundingClientRect() }))
    .filter(({ box }) => box.right > 0)
    .sort((a, b) => Number(b.element.matches(CHOSEN)) - Number(a.element.matches(CHOSEN)));
  const taken = travelers.length > 0 ? textBoxes(root) : [];
  for (const { element, box } of travelers) {
    const hasLabel = !element.matches(':empty, .dot, :has(.dot, .cross)');
    const isFolded = hasLabel && taken.some((other) => covers(box, other));
    element.toggleAttribute('data-folded', isFolded);
    if (hasLabel && !isFolded) taken.push(box);
  }
}

/**
 * Returns the box of each line of text that stays in place, or of its frame if it has `data-boxed`.
 * A log's text may have scrolled away.
 */
function textBoxes(node: Node, range = new Range()): DOMRect[] {
  if (node instanceof Text && node.data.trim()) {
    range.selectNode(node);
    return [...range.getClientRects()];
  }
  if (node instanceof Element && node.matches(`${TRAVELERS}, .sr-only, .logs`)) return [];
  if (node instanceof Element && node.matches('[data-boxed]'))
    return [node.getBoundingClientRect()];
  return [...node.childNodes].flatMap((child) => textBoxes(child, range));
}

function covers(box: DOMRect, text: DOMRect): boolean {
  const isLevel = box.top < text.bottom - SLACK_Y && text.top + SLACK_Y < box.bottom;
  return isLevel && box.left < text.right - SLACK_X && text.left + SLACK_X < box.right;
}
