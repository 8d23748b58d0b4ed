// Roving tabindex navigation: a row or column of buttons forms one tab stop, and the arrow keys
// move within it. The component sets `tabindex` (0 on one button, -1 on the rest), and this module
// moves the focus.

const KEYS = {
  row: { back: 'ArrowLeft', on: 'ArrowRight' },
  column: { back: 'ArrowUp', on: 'ArrowDown' },
} as const;

/**
 * On an arrow key, Home or End, moves the focus among the elements in `root` that match
 * `selector`. Consumes the event, so that the enclosing figure does not also step.
 */
export function rove(
  event: KeyboardEvent,
  root: Element | undefined,
  along: keyof typeof KEYS,
  selector = 'button',
): void {
  const buttons = [...(root?.querySelectorAll<HTMLElement>(selector) ?? [])];
  const now = buttons.indexOf(event.currentTarget as HTMLElement);
  const last = buttons.length - 1;
  const { back, on } = KEYS[along];
  const to = { [back]: now - 1, [on]: now + 1, Home: 0, End: last }[event.key];
  if (to === undefined || now < 0 || event.shiftKey) return;
  event.preventDefault();
  buttons[Math.min(Math.max(to, 0), last)]?.focus();
}
