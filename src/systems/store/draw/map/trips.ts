// The entries that travel when the store changes. Each new copy comes from the place that it was
// copied from, and a file that changes its row takes its entries along.

import type { Trip } from '../../../../kit/draw/travel.svelte.ts';
import { allPlaces, isUnsynced, type LsmState, partOf } from '../../lsm/state.ts';

/** The places from which each kind of place receives entries, most likely first. */
const SOURCES: Readonly<Record<string, readonly string[]>> = {
  log: ['client'],
  memtable: ['log', 'client'],
  table: ['memtable', 'table'],
  result: ['memtable', 'table'],
};
/** The part of a leg in which the memtable's later entries make room for a new one. */
const SLIDE = [0, 0.5];

/** Returns the name of the empty place that an entry has left. */
export const vacated = (part: string): string => `vacated-${part}`;

function cardsOf(state: LsmState) {
  const stored = allPlaces(state).flatMap((place) =>
    place.entries.map((entry) => ({
      part: partOf(place, entry),
      kind: place.kind as string,
      sequence: entry.sequence,
      row: isUnsynced(place, entry) ? 'memory' : 'level' in place ? place.level : 'disk',
    })),
  );
  const held = Object.entries({ client: state.write ? [state.write] : [], result: state.returned });
  const own = held.flatMap(([kind, rows]) =>
    rows.map(({ sequence }) => ({ part: `${kind}-${sequence}`, kind, sequence, row: 'client' })),
  );
  return [...stored, ...own];
}

export function tripsBetween(before: LsmState, now: LsmState): Trip[] {
  const rows = new Map(cardsOf(before).map(({ part, row }) => [part, row]));
  const cards = cardsOf(now);
  const arrivals = cards.flatMap(({ part, kind, sequence, row }) => {
    if (rows.has(part)) return rows.get(part) === row ? [] : { part, from: vacated(part) };
    const sources = (SOURCES[kind] ?? []).flatMap((source) =>
      cards.filter((card) => card.sequence === sequence && card.kind === source),
    );
    // If the likely source is itself arriving, both copies come from the same place.
    const from = (sources.find((card) => rows.has(card.part)) ?? sources.at(-1))?.part;
    return from && from !== part ? { part, from } : [];
  });
  const parts = now.memtable.entries.map((entry) => partOf(now.memtable, entry));
  const slides = parts.flatMap((part, index) =>
    rows.has(part) && parts.slice(0, index).some((earlier) => !rows.has(earlier))
      ? { part, from: parts[index - 1], span: SLIDE }
      : [],
  );
  return [...arrivals, ...slides];
}
