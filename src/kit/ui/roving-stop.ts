// Makes all buttons inside an element one tab stop. An arrow key moves the focus to the nearest
// button in its direction.

const DIRECTIONS: Readonly<Record<string, readonly [x: number, y: number]>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};
/** Sideways distance counts this much more than forward distance. */
const SIDEWAYS_WEIGHT = 3;
/** Buttons that are offset by less than this are in the same row or column. */
const STEP_MIN_PX = 12;

/**
 * A Svelte attachment. Render one button with `tabindex="0"`, so that Tab reaches it before
 * hydration, and the others with `tabindex="-1"`.
 */
export function rovingStop(root: HTMLElement): () => void {
  const buttons = (): HTMLButtonElement[] => [...root.querySelectorAll('button')];

  /** Only a machine holds the stop, because a replica's button may disappear. */
  const moveStop = (from: Element | null | undefined): void => {
    const stop = from?.closest('.machine')?.querySelector('button');
    if (stop) for (const button of buttons()) button.tabIndex = button === stop ? 0 : -1;
  };

  const onkeydown = (event: KeyboardEvent): void => {
    const direction = DIRECTIONS[event.key];
    if (direction === undefined) return;
    event.preventDefault();
    nearest(event.target as Element, buttons(), direction)?.focus();
  };

  const onfocusin = ({ target }: FocusEvent): void => moveStop(target as Element);
  root.addEventListener('keydown', onkeydown);
  root.addEventListener('focusin', onfocusin);
  return () => {
    root.removeEventListener('keydown', onkeydown);
    root.removeEventListener('focusin', onfocusin);
  };
}

function nearest(
  from: Element,
  buttons: readonly HTMLElement[],
  [x, y]: readonly [number, number],
): HTMLElement | undefined {
  const origin = from.getBoundingClientRect();
  const ahead = buttons.flatMap((button) => {
    const { left, width, top } = button.getBoundingClientRect();
    const [dx, dy] = [left + width / 2 - origin.left - origin.width / 2, top - origin.top];
    const forward = dx * x + dy * y;
    const cost = forward + SIDEWAYS_WEIGHT * Math.abs(dx * y + dy * x);
    return forward > STEP_MIN_PX ? [{ button, cost }] : [];
  });
  return ahead.sort((a, b) => a.cost - b.cost)[0]?.button;
}
