// Finds the labels of a drawing that cover one another.

/**
 * Runs in the page. Returns a line for each text that another label covers by more than a sliver. A
 * label includes its background. A message that passes behind a machine covers nothing.
 */
export async function coveredLabels(root: Element): Promise<string[]> {
  const SLIVER_PX = 2;
  /** The part of a line's height, at the top and at the bottom, that has no ink. */
  const LEADING = 0.18;
  const TRAVELS = '.message, .flight';

  // An observer reports just before the next paint, even while a test holds the page's clock.
  await new Promise<void>((resolve) => {
    new ResizeObserver((_, observer) => resolve(observer.disconnect())).observe(root);
  });

  const intersect = (a: DOMRect, b: DOMRect): DOMRect => {
    const [x, y] = [Math.max(a.left, b.left), Math.max(a.top, b.top)];
    return new DOMRect(x, y, Math.min(a.right, b.right) - x, Math.min(a.bottom, b.bottom) - y);
  };
  const hasArea = ({ width, height }: DOMRect) => width > SLIVER_PX && height > SLIVER_PX;

  const labels = [root, ...root.querySelectorAll('*')].flatMap((element) => {
    const nodes = [...element.childNodes].filter((one) => one instanceof Text && one.data.trim());
    const isVisible = element.checkVisibility({ opacityProperty: true, visibilityProperty: true });
    if (nodes.length === 0 || !isVisible || element.closest('.sr-only')) return [];
    if (element.matches('.cross')) return []; // a mark, of which several may be in one place
    const { webkitTextFillColor: color, backgroundColor } = getComputedStyle(element);
    if (color === 'rgba(0, 0, 0, 0)') return [];
    const lines = nodes.flatMap((node) => {
      const range = new Range();
      range.selectNode(node);
      return [...range.getClientRects()].map(({ x, y, width, height }) => {
        let ink = new DOMRect(x, y + LEADING * height, width, (1 - 2 * LEADING) * height);
        for (let one: Element | null = element; one; one = one.parentElement)
          if (one === root || (root.contains(one) && getComputedStyle(one).overflowX !== 'visible'))
            ink = intersect(ink, one.getBoundingClientRect());
        return ink;
      });
    });
    const inks = lines.filter(hasArea);
    if (inks.length === 0) return [];
    const boxes = backgroundColor === 'rgba(0, 0, 0, 0)' ? inks : [element.getBoundingClientRect()];
    const text = nodes.map(({ textContent }) => textContent?.trim()).join(' ');
    return { element, text, inks, boxes };
  });

  const hitsAll = document.createElement('style');
  hitsAll.textContent = '* { pointer-events: auto !important }';
  const found = labels.flatMap((under) =>
    labels.flatMap((over) => {
      if (over.element.contains(under.element) || under.element.contains(over.element)) return [];
      const shared = under.inks.flatMap((ink) => over.boxes.map((box) => intersect(ink, box)));
      const area = shared.find(hasArea);
      if (!area) return [];
      if (!hitsAll.isConnected) document.head.append(hitsAll);
      const stack = document.elementsFromPoint(area.x + area.width / 2, area.y + area.height / 2);
      if (stack.indexOf(over.element) > stack.indexOf(under.element)) return [];
      const machine = stack.findIndex((one) => one.matches('.machine'));
      if (under.element.closest(TRAVELS) && machine >= 0 && machine < stack.indexOf(under.element))
        return [];
      return `“${over.text}” covers “${under.text}”`;
    }),
  );
  hitsAll.remove();
  return found;
}
