// Shows an element above the page, like a modal dialog, without moving it in the document. The
// element therefore keeps all of its state, such as the editor's selection and undo history.

/**
 * Raises the element and disables the rest of the page. Returns a function that undoes both. Calls
 * can nest, as when a sheet enters full screen: each undoes only what it has changed.
 */
export function coverPage(element: HTMLElement): () => void {
  const { style } = document.documentElement;
  const { overflow } = style;
  const isRaised = element.hasAttribute('popover');
  const disabled = outside(element).filter(({ inert }) => !inert);
  for (const other of disabled) other.inert = true;
  style.overflow = 'hidden';
  // A popover is in the top layer, so no ancestor can clip it or draw over it.
  element.setAttribute('popover', 'manual');
  if (!isRaised) element.showPopover();
  return () => {
    if (!isRaised) element.removeAttribute('popover');
    style.overflow = overflow;
    for (const other of disabled) other.inert = false;
  };
}

/** Returns the siblings of the element and of each of its ancestors. */
function outside(element: HTMLElement): HTMLElement[] {
  const parent = element.parentElement;
  if (parent === null || element === document.body) return [];
  const siblings = [...parent.children].filter(
    (child): child is HTMLElement => child !== element && child instanceof HTMLElement,
  );
  return [...siblings, ...outside(parent)];
}
