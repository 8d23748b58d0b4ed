// Places the pages of a B-tree across the drawing. Positions are fractions of its width.

import type { Excerpt, Level, PagesState } from './state.ts';

export interface Box {
  readonly page: Excerpt;
  readonly depth: number;
  readonly left: number;
  readonly width: number;
}

const LEAF_WIDTH_MAX = 1 / 3;
/** A branch that is not on the path shows only its size. */
const CLOSED_WIDTH = 0.17;
const ROOT_WIDTH_PER_CHILD = 0.2;
/** The room for a branch's outer key and an ellipsis, in units of one pointer's room. */
const MARGIN = 0.6;
/** The room on each side of the leaves, for the edges of those that are not shown. */
const EDGES_WIDTH = { shallow: 0.05, deep: 0.17 };

export function boxesOf(levels: readonly Level[]): Box[] {
  return levels.flatMap(({ pages, pageCount }, depth) => {
    const side = pageCount > pages.length ? EDGES_WIDTH[depth > 1 ? 'deep' : 'shallow'] : 0;
    const widths = pages.map(({ children }) => {
      if (depth === levels.length - 1)
        return Math.min((1 - 2 * side) / pages.length, LEAF_WIDTH_MAX);
      if (children.length === 0) return CLOSED_WIDTH;
      const wanted = ROOT_WIDTH_PER_CHILD * (children.length + (levels.length > 2 ? 1 : 0));
      return Math.min(wanted, 1 - CLOSED_WIDTH * (pages.length - 1));
    });
    let right = (1 - widths.reduce((sum, width) => sum + width, 0)) / 2;
    return widths.map((width, index) => {
      right += width;
      return { page: pages[index]!, depth, left: right - width, width };
    });
  });
}

/** Returns the sides on which the table has more leaves than those that are shown. */
export function sidesWithLeaves(levels: readonly Level[]): ('left' | 'right')[] {
  const hasMoreAt = (end: number): boolean =>
    levels.slice(0, -1).some(({ pages }) => pages.at(end)?.keys.at(end) !== null);
  return (['left', 'right'] as const).filter((side) => hasMoreAt(side === 'left' ? 0 : -1));
}

/**
 * Returns a leaf's keys, with a count in place of the rows that do not fit. Only the large table
 * has such leaves, and its keys are consecutive, so the parent's bound gives their position.
 */
export function linesOf(leaf: Excerpt, levels: readonly Level[]): (number | string)[] {
  const keys = leaf.keys as readonly number[];
  if (leaf.count === keys.length) return [...keys];
  const parent = levels.at(-2)!.pages.find(({ children }) => children.length > 0)!;
  const before = keys[0]! - (parent.keys[parent.children.indexOf(leaf.number)] ?? 0) - 1;
  const after = leaf.count - keys.length - before;
  const line = (key: number, hidden: number) => (hidden > 0 ? `… ${hidden + 1} rows` : key);
  return [line(keys[0]!, before), ...keys.slice(1, -1), line(keys.at(-1)!, after)];
}

/** A line of a leaf, or the requested key. Its `row` counts lines from the top of a page. */
interface Card extends Box {
  readonly key: number | string;
  readonly part: string;
  readonly row: number;
}

/** The requested key rests on the pointer that it follows, then above its leaf, and then on its row. */
export function cardsOf({ levels, request, visits, isFound, insertion }: PagesState): Card[] {
  const boxes = boxesOf(levels);
  const cards = boxes
    .filter(({ depth }) => depth === levels.length - 1)
    .flatMap((box) =>
      linesOf(box.page, levels).map((key, row) => ({ ...box, key, row, part: `key-${key}` })),
    );
  const { page, next } = visits.at(-1) ?? {};
  const box = boxes.find((one) => one.page.number === page);
  if (!request || !box || insertion) return cards;
  const offset = next ? offsetIn(box.page, box.page.children.indexOf(next.child) + 0.5) : 0.5;
  const stop = {
    ...box,
    left: box.left + box.width * (offset - 0.5),
    row: next ? 1 : box.depth > 0 ? -2 : -1,
  };
  const found = isFound && cards.find(({ key }) => key === request.key);
  return [...cards, { ...(found || stop), key: request.key, part: 'sought' }];
}

export const idOf = ({ part, page, row }: Card): string => `${part} ${page.number} ${row}`;

/** Returns the places that cards have left. After an insert, they lie in the pages as drawn now. */
export function formerCardsOf(before: PagesState, now: PagesState): Card[] {
  const ids = cardsOf(now).map(idOf);
  const boxes = now.insertion ? boxesOf(now.levels) : [];
  return cardsOf(before)
    .filter((card) => !ids.includes(idOf(card)))
    .map((card) => {
      const box = boxes.find(({ page }) => page.number === card.page.number);
      return { ...card, ...box, part: `former-${card.part}` };
    });
}

/** Returns the position of a branch's key within the page. Pointer i lies at index i + 0.5. */
export function offsetIn({ keys, children }: Excerpt, index: number): number {
  const before = keys[0] === null ? 0 : MARGIN;
  const after = keys.at(-1) === null ? 0 : MARGIN;
  return (before + index) / (before + children.length + after);
}
