// The memtables and tables of the memtable figure as shelves, in the order that a get checks them.

import type { Row } from '../../../systems/store/tables.ts';
import { hides, type MemtableContents, type MemtableState, type Probe } from './projection.ts';

/** A short label for each result of checking a memtable or table. */
const ANSWER_WORDS: Readonly<Record<Probe['answer'], string>> = {
  put: 'found',
  expiring: 'found',
  merge: 'an operand',
  delete: 'a tombstone',
  'range delete': 'range deleted',
  nothing: 'no entry',
};

export interface Shelf {
  /** `memtable 2` or `table 4`, as in a lookup's events. */
  readonly id: string;
  readonly note: string;
  readonly concept: 'volatile' | 'durable';
  readonly rows: readonly Row[];
}

/** @param copied the entries of the table that is being written, which no event has reported yet */
export function shelvesOf(state: MemtableState, copied: readonly Row[] = []): Shelf[] {
  const { memtable, frozen, tables, flushingTo } = state;
  const volatile = (kind: string, { number, rows }: MemtableContents, note: string): Shelf[] => [
    { id: `${kind} ${number}`, note, concept: 'volatile', rows },
  ];
  const isWriting = flushingTo !== undefined && tables[0]?.number !== flushingTo;
  return [
    ...volatile('memtable', memtable, memtable.rows[0] ? 'active, in key order' : 'active, empty'),
    ...(frozen ? volatile('memtable', frozen, 'frozen, read-only') : []),
    ...(isWriting ? volatile('table', { number: flushingTo, rows: copied }, 'not synced yet') : []),
    ...tables.map(
      ({ number, rows, isInManifest }): Shelf => ({
        id: `table ${number}`,
        note: isInManifest ? 'in use' : 'synced, not in use yet',
        concept: 'durable',
        rows,
      }),
    ),
  ];
}

export const tileId = ({ id }: Shelf, { sequence }: Row): string => `${id}: ${sequence}`;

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

/** Describes what the lookup has found on a shelf, if it has come that far. */
export function answerOf(state: MemtableState, { id }: Shelf): string | undefined {
  const { key, asked = [] } = state.lookup ?? {};
  const answer = asked.find(({ place }) => place === id)?.answer;
  if (answer) return `get ${key}: ${ANSWER_WORDS[answer]}`;
  return skippedBy(state).includes(id) ? `skipped: ${key} is out of range` : undefined;
}

/** Links the tile of each deleted value to the nearest tombstone or range delete above it. */
export function linksOf(shelves: readonly Shelf[]): { from: string; to: string }[] {
  const tiles = shelves.flatMap((shelf) => shelf.rows.map((row) => ({ shelf, row })));
  return tiles.flatMap(({ shelf, row }, index) => {
    const nearest = tiles
      .slice(0, index)
      .findLast((other) => other.shelf !== shelf && hides(other.row, row));
    if (row.value === null || nearest?.row.value !== null) return [];
    return [{ from: tileId(nearest.shelf, nearest.row), to: tileId(shelf, row) }];
  });
}
