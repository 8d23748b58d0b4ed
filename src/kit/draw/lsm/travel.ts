// Moves the entries of the store's drawing. CSS lays them out, and after each change, a new entry
// flies in from the place that it was copied from, while the others slide aside.

const FLIGHT_MS = 480;
const SLIDE_MS = 200;

/** The places from which each kind of place receives entries, most likely first. */
const SOURCES: Readonly<Record<string, readonly string[]>> = {
  unsynced: ['memtable', 'table', 'client'],
  log: ['unsynced', 'client'],
  memtable: ['log', 'unsynced'],
  table: ['unsynced', 'memtable', 'table'],
  client: ['memtable', 'table'],
  // The pages of a B-tree travel in the same way (src/kit/draw/sqlite/PageBox.svelte).
  cache: ['journal', 'database'],
  journal: ['cache'],
  database: ['journal', 'cache'],
};

interface Point {
  readonly x: number;
  readonly y: number;
}

export class Travel {
  /** The previous positions, by element and also by kind of place and sequence number. */
  #points = new Map<HTMLElement | string, Point>();
  /** Identifies the arrangement of the tables at the previous update. */
  #tables = '';

  /** Call this after every change of the drawing, even one that must not be animated. */
  update(root: HTMLElement, isAnimated: boolean): void {
    const before = this.#points;
    this.#points = new Map();
    // Measuring hundreds of entries is slow, and those in tables rarely move.
    const files = [...root.querySelectorAll<HTMLElement>('.table')];
    const tables = files.map((file) => [file.offsetLeft, file.offsetTop, file.offsetWidth]).join();
    const isSettled = tables === this.#tables;
    this.#tables = tables;
    const measure = (card: HTMLElement): Point =>
      (isSettled && card.dataset['in'] === 'table' && before.get(card)) || pointOf(card, root);
    // All positions are read first, because starting an animation invalidates the styles.
    const cards = [...root.querySelectorAll<HTMLElement>('[data-in]')];
    for (const [card, to] of cards.map((card) => [card, measure(card)] as const)) {
      const { in: kind = '', sequence } = card.dataset;
      this.#points.set(card, to).set(`${kind} ${sequence}`, to);
      const source = SOURCES[kind]?.map((from) => before.get(`${from} ${sequence}`)).find(Boolean);
      const from = before.get(card) ?? source;
      const isFlight = !before.has(card);
      if (isAnimated && from && (isFlight || kind === 'memtable')) move(card, from, to, isFlight);
    }
  }
}

/** Offsets, unlike bounding boxes, ignore the animations that are still running. */
function pointOf(element: HTMLElement, root: HTMLElement): Point {
  const parent = element.offsetParent as HTMLElement | null;
  const { x, y } = parent && parent !== root ? pointOf(parent, root) : { x: 0, y: 0 };
  return { x: x + element.offsetLeft, y: y + element.offsetTop };
}

function move(card: HTMLElement, from: Point, to: Point, isFlight: boolean): void {
  if (from.x === to.x && from.y === to.y) return;
  const offset = `${from.x - to.x}px ${from.y - to.y}px`;
  // A flight and a slide use different properties, so that they add up.
  if (isFlight)
    card.animate(
      { translate: [offset, '0 0'], zIndex: [2, 2] },
      { duration: FLIGHT_MS, easing: 'ease' },
    );
  else
    card.animate(
      { transform: [`translateX(${from.x - to.x}px)`, 'none'] },
      { duration: SLIDE_MS, easing: 'ease-out' },
    );
}
