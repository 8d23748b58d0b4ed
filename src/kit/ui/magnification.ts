// Full screen enlarges a figure and an embed can shrink it, which changes the size of its pixels.

/** Returns the number of the viewport's pixels in one CSS pixel of the element's figure. */
export function magnificationOf(element: Element): number {
  const figure = element.closest<HTMLElement>('.figure');
  return figure?.offsetWidth ? figure.getBoundingClientRect().width / figure.offsetWidth : 1;
}
