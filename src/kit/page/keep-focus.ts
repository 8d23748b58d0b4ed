// A control that is disabled, hidden or removed while it has the focus drops the focus to the page,
// where a figure's keys stop working and a screen reader loses its place.

/** Watches the pressed control. If it drops the focus, the nearest element around it takes over. */
export function keepFocus(press: Event): void {
  const control = document.activeElement;
  if (!control?.matches('main :is(button, input)')) return;
  const around = press.composedPath().filter((one) => one instanceof HTMLElement);
  // The check waits for a frame, so that a component can move the focus itself.
  const observer = new MutationObserver(() => requestAnimationFrame(check));
  const check = (): void => {
    const focused = document.activeElement;
    if (focused === control && isUsable(control)) return;
    observer.disconnect();
    if (isUsable(control) || (focused !== control && focused !== document.body)) return;
    const heir = around.find((one) => one.matches('div, p, form, figure') && isUsable(one));
    if (heir && !heir.hasAttribute('tabindex')) {
      heir.tabIndex = -1;
      heir.addEventListener('blur', () => heir.removeAttribute('tabindex'), { once: true });
    }
    heir?.focus({ preventScroll: true });
  };
  observer.observe(document.body, { subtree: true, childList: true, attributes: true });
}

function isUsable(element: Element): boolean {
  const isShown = element.checkVisibility({ visibilityProperty: true });
  return isShown && !element.closest(':disabled, [inert]');
}
