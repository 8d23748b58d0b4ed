// Layout of the memtable figure's drawing. Each memtable or table is a shelf, newest on top,
// and each key has a column, so a tombstone sits directly above the value that it hides.
//
//     memtable          .      [deleted]      .
//     frozen memtable              |
//     table 2       [crab 5]    [eel 2]   [lobster 3]

import type { Row } from '../../../kit/worlds/store/tables.ts';
import { compareKeys, isHidden, type MemtableState } from './projection.ts';

/** Keys that always have a column, so that the first writes do not resize the others. */
const FIRST_KEYS: readonly string[] = ['crab', 'eel', 'lobster', 'ray', 'shrimp'];

export interface Shelf {
  /** `memtable 2` or `table 4`, as in a lookup's events. */
  readonly id: string;
  readonly name: string;
  readonly note: string;
  /** Undefined for the placeholder of a frozen memtable. */
  readonly concept: 'volatile' | 'durable' | undefined;
  readonly rows: readonly Row[];
}

/** The versions of one key on one shelf, or one range delete. */
export interface Card {
  /** Stays the same when the entry moves to another shelf. */
  readonly id: string;
  readonly shelf: number;
  readonly column: number;
  /** The number of columns, which exceeds 1 only for a range delete. */
  readonly width: number;
  readonly newest: Row;
  readonly older: readonly Row[];
  readonly isHidden: boolean;
}

/** A line from a tombstone down to a value that it hides. */
export interface Link {
  readonly column: number;
  readonly from: number;
  readonly to: number;
}

export function shelvesOf({ memtable, frozen, tables, flushingTo }: MemtableState): Shelf[] {
  const isUnfinished =
    flushingTo !== undefined && !tables.some(({ number }) => number === flushingTo);
  const files = isUnfinished
    ? [{ number: flushingTo, rows: [], isInManifest: false }, ...tables]
    : tables;
  return [
    {
      id: `memtable ${memtable.number}`,
      name: `Memtable ${memtable.number}`,
      note: 'active',
      concept: 'volatile',
      rows: memtable.rows,
    },
    {
      id: frozen ? `memtable ${frozen.number}` : 'no frozen memtable',
      name: frozen ? `Frozen memtable ${frozen.number}` : 'Frozen memtable',
      note: 'read-only',
      concept: frozen && 'volatile',
      rows: frozen?.rows ?? [],
    },
    ...files.map(
      ({ number, rows, isInManifest }): Shelf => ({
        id: `table ${number}`,
        name: `Table ${number}`,
        note: isInManifest ? 'in the manifest' : 'being written',
        concept: isInManifest ? 'durable' : 'volatile',
        rows,
      }),
    ),
  ];
}

/** Returns the state with these entries in the table that a flush is about to finish. */
export function withFlushed(state: MemtableState, rows: readonly Row[]): MemtableState {
  const { flushingTo: number = 0, tables } = state;
  return { ...state, tables: [{ number, rows, isInManifest: false }, ...tables] };
}

/** Returns the IDs of the tables that a finished lookup passed without checking them. */
export function skippedBy(state: MemtableState): string[] {
  const { asked = [], value } = state.lookup ?? {};
  if (value === undefined) return [];
  const tables = state.tables.filter(({ isInManifest }) => isInManifest);
  const ids = tables.map(({ number }) => `table ${number}`);
  const last = asked.at(-1);
  const passed = last?.ends ? ids.slice(0, ids.indexOf(last.place) + 1) : ids;
  return passed.filter((id) => asked.every(({ place }) => place !== id));
}

/** Returns the key of each column. */
export function columnsOf(state: MemtableState): string[] {
  const stored = shelvesOf(state).flatMap(({ rows }) => rows.map(({ key }) => key));
  const sought = state.lookup ? [state.lookup.key] : [];
  return [...new Set([...FIRST_KEYS, ...stored, ...sought])].sort(compareKeys);
}

/** Returns the cards sorted by ID, because reordering elements would cancel their transitions. */
export function cardsOf(state: MemtableState): Card[] {
  const columns = columnsOf(state);
  const cards: Card[] = [];
  // During a flush, an entry is on two shelves. The lower copy takes the ID, so it moves down.
  for (const [shelf, { rows }] of [...shelvesOf(state).entries()].reverse()) {
    for (const newest of rows) {
      const { key, end, sequence } = newest;
      const versions = end ? [newest] : rows.filter((row) => row.key === key && !row.end);
      if (versions[0] !== newest) continue;
      const isCopied = cards.some((card) => card.newest.sequence === sequence);
      cards.push({
        id: isCopied ? `${sequence} on ${shelf}` : String(sequence),
        shelf,
        column: columns.indexOf(key),
        width: end ? columns.filter((other) => key <= other && other < end).length : 1,
        newest,
        older: versions.slice(1),
        isHidden: isHidden(state, newest),
      });
    }
  }
  return cards.sort((a, b) => (a.id < b.id ? -1 : 1));
}

/** Links each hidden value to the nearest tombstone or range delete above it. */
export function linksOf(cards: readonly Card[]): Link[] {
  return cards.flatMap(({ shelf, column, newest }) => {
    const above = cards.filter(
      (card) =>
        card.shelf < shelf &&
        card.newest.sequence > newest.sequence &&
        card.column <= column &&
        column < card.column + card.width,
    );
    const nearest = above.toSorted((a, b) => b.shelf - a.shelf)[0];
    const isDeleted = newest.value !== null && nearest?.newest.value === null;
    return isDeleted ? [{ column, from: nearest.shelf, to: shelf }] : [];
  });
}
