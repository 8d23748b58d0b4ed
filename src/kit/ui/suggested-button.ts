// Finds the presses that Step can make among a figure's elements. A button is pressed through its
// element, because its handler may use what the reader has typed or selected.

const SUGGESTED = ':is(.figure-view, .figure-side) :is([data-primary], [data-suggested])';
const NOT_FOR_STEP = 'a, :disabled, [aria-disabled="true"], [data-manual], [inert] *';

/** Returns the button that Step may press, if there is one. */
export function suggestedButton(figure: HTMLElement): HTMLElement | undefined {
  return figure.querySelector<HTMLElement>(`${SUGGESTED}:not(${NOT_FOR_STEP})`) ?? undefined;
}

/** Returns the button that acts on a text field: its form's default, or one with `data-submits`. */
export function submitButton(
  figure: HTMLElement,
  { form }: HTMLInputElement,
): HTMLElement | undefined {
  const button = form
    ? form.querySelector<HTMLElement>('button:not([type="button"])')
    : figure.querySelector<HTMLElement>('[data-submits]');
  return button?.isConnected && !button.matches(NOT_FOR_STEP) ? button : undefined;
}
