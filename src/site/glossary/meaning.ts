// Shows a glossary term's definition in a popover on hover, focus or tap.
//
//     … until a compaction removes the tombstone.
//                                      ┌───────────────────────────────┐
//                                      │ An entry that says "this …    │
//                                      │ Memtable freeze and flush · Glossary
//
// 1. The popover stays open while hovered, and Escape closes it.
// 2. It is inserted right after its term in the DOM, so Tab moves into it.
// 3. On touch screens, the first tap opens the popover instead of following the link.

const SHOW_AFTER_MS = 200;
const HIDE_AFTER_MS = 250;
const GAP_PX = 6;
const MARGIN_PX = 8;

let box: HTMLElement | undefined;
let shown: HTMLAnchorElement | undefined;
let timer: ReturnType<typeof setTimeout> | undefined;

function later(action: () => void, ms: number): void {
  clearTimeout(timer);
  timer = setTimeout(action, ms);
}

function termAt(target: EventTarget | null): HTMLAnchorElement | undefined {
  return (target instanceof Element && target.closest<HTMLAnchorElement>('a.term')) || undefined;
}

const isInBox = (target: EventTarget | null) =>
  target instanceof Node && box?.contains(target) === true;

function link(href: string, words: string): HTMLAnchorElement {
  const element = document.createElement('a');
  element.href = href;
  element.textContent = words;
  return element;
}

function newBox(): HTMLElement {
  const element = document.createElement('span');
  element.className = 'meaning';
  element.popover = 'manual';
  return element;
}

function show(term: HTMLAnchorElement): void {
  clearTimeout(timer);
  if (shown === term) return;
  hide();
  const { means = '', page = '', title = '' } = term.dataset;
  const words = document.createElement('span');
  words.id = 'meaning';
  words.textContent = means;
  box ??= newBox();
  box.replaceChildren(words, link(page, title), link(term.href, 'Glossary'));
  term.after(box);
  term.setAttribute('aria-describedby', words.id);
  shown = term;
  box.showPopover();
  place(box, term);
}

function hide(): void {
  clearTimeout(timer);
  shown?.removeAttribute('aria-describedby');
  shown = undefined;
  box?.remove();
}

/** Positions the popover below the term, or above if there is no room. It scrolls with the page. */
function place(element: HTMLElement, term: HTMLElement): void {
  const [line = term.getBoundingClientRect()] = term.getClientRects();
  const { offsetWidth: width, offsetHeight: height } = element;
  const { clientWidth, clientHeight } = document.documentElement;
  const right = clientWidth - width - MARGIN_PX;
  const isBelow = line.bottom + GAP_PX + height < clientHeight || line.top < height;
  const top = isBelow ? line.bottom + GAP_PX : line.top - GAP_PX - height;
  element.style.left = `${scrollX + Math.max(MARGIN_PX, Math.min(line.left, right))}px`;
  element.style.top = `${scrollY + top}px`;
}

const canPoint = matchMedia('(hover: hover)');
document.addEventListener('pointerover', ({ target, pointerType, isTrusted }) => {
  // The page starts a figure by sending it this event, although the pointer has not moved.
  if (pointerType === 'touch' || !isTrusted) return;
  const term = termAt(target);
  if (term) later(() => show(term), shown ? 0 : SHOW_AFTER_MS);
  else if (isInBox(target)) clearTimeout(timer);
  else if (shown !== document.activeElement) later(hide, HIDE_AFTER_MS);
});
document.addEventListener('focusin', ({ target }) => {
  const term = termAt(target);
  if (term?.matches(':focus-visible')) show(term);
  else if (!isInBox(target)) hide();
});
document.addEventListener('click', (event) => {
  const term = termAt(event.target);
  if (!term && !isInBox(event.target)) hide();
  if (!term || canPoint.matches || shown === term) return;
  event.preventDefault();
  show(term);
});
document.addEventListener('keydown', ({ key }) => {
  if (key === 'Escape') hide();
});
