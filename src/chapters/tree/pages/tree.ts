// Reads the B-tree of a database file's only table, and selects the part that a figure draws.

import { type Page, pageOf } from '../../../systems/sql/sqlite/page.ts';
import { type Excerpt, LEAF_ROWS, type Level } from './state.ts';

/** A table's root keeps its page number when the tree grows. */
const ROOT = 2;
/** The children of one branch that fit across a phone. */
const CHILDREN_SHOWN = { shallow: 6, deep: 3 };

/** Returns the index of the child that covers `key`, or the position of `key` in a leaf. */
export function positionOf({ keys }: Page, key: number): number {
  return keys.filter((other) => other < key).length;
}

/** Returns the pages from the root to the leaf that covers `key`. */
export function pathTo(file: Uint8Array, key: number, from = ROOT): Page[] {
  const page = pageOf(file, from);
  const child = page.children[positionOf(page, key)];
  return child ? [page, ...pathTo(file, key, child)] : [page];
}

/** Returns the page numbers of each level, from the root down. */
export function numbersByLevel(file: Uint8Array, level: number[] = [ROOT]): number[][] {
  if (pageOf(file, level[0]!).kind !== 'branch') return [level];
  const children = level.flatMap((number) => pageOf(file, number).children);
  return [level, ...numbersByLevel(file, children)];
}

/** Returns the path to `key`, with the nearest siblings of each page. */
export function levelsAround(file: Uint8Array, key: number): Level[] {
  const path = pathTo(file, key);
  const width = CHILDREN_SHOWN[path.length > 2 ? 'deep' : 'shallow'];
  let shown: readonly number[] = [ROOT];
  return numbersByLevel(file).map(({ length: pageCount }, depth) => {
    const pages = shown.map((number) =>
      excerptOf(pageOf(file, number), key, number === path[depth]?.number ? width : 0),
    );
    shown = pages.flatMap(({ children }) => children);
    return { pageCount, pages };
  });
}

function excerptOf(page: Page, key: number, childCount: number): Excerpt {
  const { number, keys, children, kind } = page;
  const [count, length] =
    kind === 'leaf' ? [keys.length, LEAF_ROWS] : [children.length, childCount];
  const centered = positionOf(page, key) - Math.floor(length / 2);
  const first = Math.max(Math.min(centered, count - length), 0);
  const end = first + length;
  if (kind === 'leaf') return { number, count, keys: keys.slice(first, end), children };
  const bounds = length > 0 ? [null, ...keys, null].slice(first, end + 1) : [];
  return { number, count, keys: bounds, children: children.slice(first, end) };
}
