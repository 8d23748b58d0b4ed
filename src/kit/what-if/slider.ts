// The only script of a what-if figure, which shows the position that its slider selects.

export function connectSlider(figure: HTMLElement): void {
  const slider = figure.querySelector('input') as HTMLInputElement;
  const stops = [...figure.querySelectorAll('[data-stop]')];
  const positions = [...figure.querySelectorAll<HTMLElement>('[data-position]')];

  const show = (index: number): void => {
    slider.valueAsNumber = index;
    slider.defaultValue = slider.value; // WebKit resets the slider when Back restores the page
    for (const [at, { style }] of positions.entries())
      style.visibility = at === index ? 'inherit' : 'hidden';
    for (const [at, stop] of stops.entries()) stop.setAttribute('aria-current', `${at === index}`);
    const answer = positions[index]?.firstElementChild?.textContent;
    slider.setAttribute('aria-valuetext', `${stops[index]?.textContent}: ${answer}`);
  };

  slider.addEventListener('input', () => show(slider.valueAsNumber));
  // A touch moves the slider before the browser knows that the finger is scrolling the page.
  let beforeTouch = 0;
  slider.addEventListener('pointerdown', () => (beforeTouch = slider.valueAsNumber));
  slider.addEventListener('pointercancel', () => show(beforeTouch));
  // A whole column selects its position. Safari on iOS would ignore even a tap on the track.
  figure.querySelector('table')?.addEventListener('click', ({ clientX, detail }) => {
    const index = stops.findLastIndex((stop) => stop.getBoundingClientRect().left <= clientX);
    if (detail === 0 || index < 0) return;
    show(index);
    slider.focus({ preventScroll: true });
  });
  slider.disabled = false;
  show(slider.valueAsNumber);
}
