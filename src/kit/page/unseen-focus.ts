// A cue, a figure or a button keeps the focus after a click, even when the reader has scrolled far
// past it. It would then take the keys with which the reader means to scroll the page.

const SCROLLING_KEYS = [' ', 'ArrowUp', 'ArrowDown', 'Home', 'End'];

/** Takes the focus from a control that is out of sight, before it handles a key that scrolls. */
export function releaseUnseenFocus(event: KeyboardEvent): void {
  const control = event.target as HTMLElement;
  // A text field keeps the focus, because the browser scrolls it into view when the reader types.
  if (!SCROLLING_KEYS.includes(event.key) || !control.matches('main :read-only')) return;
  if (isInSight(control)) return;
  event.stopPropagation();
  control.blur();
}

/** A control of a figure or of a full-window view keeps its keys while any of that is visible. */
function isInSight(control: Element): boolean {
  const frame = control.closest('.figure, [popover]');
  if (frame && getComputedStyle(frame).opacity === '0') return false; // it waits for the margin
  const { top, bottom } = (frame ?? control).getBoundingClientRect();
  return top < innerHeight && bottom > (document.querySelector('header')?.offsetHeight ?? 0);
}
