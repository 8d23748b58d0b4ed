// Finds the suggested press among a figure's elements. A button is pressed through its element,
// because its handler may use what the reader has typed or selected.

const SUGGESTED = ':is(.figure-view, .figure-side) :is([data-primary], [data-suggested])';
const NOT_FOR_STEP = 'a, :disabled, [aria-disabled="true"], [data-manual], [inert] *';

/** Returns the button that Step may press, if there is one. */
export function suggestedButton(figure: HTMLElement): HTMLElement | undefined {
  return figure.querySelector<HTMLElement>(`${SUGGESTED}:not(${NOT_FOR_STEP})`) ?? undefined;
}
