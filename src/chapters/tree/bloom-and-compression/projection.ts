// State of the Bloom filter figure: the filter's bits and its lookup counts.

import type { Recorded } from '../../../kit/engine.ts';
import { type FilterEvent, type KeyPlaces, setBits } from './world.ts';

/** The key that the current event refers to, and its bit positions. */
export interface KeyShown extends KeyPlaces {
  readonly verdict: 'added' | 'no' | 'maybe';
  readonly there: boolean;
  /** The positions that were 0 before the event. */
  readonly zeros: readonly number[];
}

export interface FilterState {
  /** The number of keys for which the filter was built, and the number that the reader has added. */
  readonly keys: number;
  readonly ownKeys: number;
  readonly bitsPerKey: number;
  readonly probes: number;
  readonly bitCount: number;
  /** The bits revealed so far. */
  readonly bits: Uint8Array;
  readonly shown: KeyShown | undefined;
  /** The number of lookups of missing keys, and how many of them returned `maybe`. */
  readonly missingAsked: number;
  readonly falsePositives: number;
}

export const NO_FILTER: FilterState = {
  keys: 0,
  ownKeys: 0,
  bitsPerKey: 0,
  probes: 0,
  bitCount: 0,
  bits: new Uint8Array(0),
  shown: undefined,
  missingAsked: 0,
  falsePositives: 0,
};

export function projectFilter(state: FilterState, { event }: Recorded<FilterEvent>): FilterState {
  switch (event.type) {
    case 'filter.build':
      return built(event);
    case 'filter.add':
      return added(state, event);
    case 'filter.ask':
      return asked(state, event);
    case 'filter.asked':
      // The false positives of a series were already counted individually.
      return { ...state, shown: undefined, missingAsked: event.missingAsked };
  }
}

type Of<T extends FilterEvent['type']> = Extract<FilterEvent, { type: T }>;

function built({ keys, bitsPerKey, probes, bitCount, bits, oneByOne }: Of<'filter.build'>) {
  const shownBits = oneByOne ? new Uint8Array(bits.length) : bits;
  return { ...NO_FILTER, keys, bitsPerKey, probes, bitCount, bits: shownBits };
}

function added(state: FilterState, event: Of<'filter.add'>): FilterState {
  const { key, places, isOwn = false } = event;
  const bits = state.bits.slice();
  setBits(bits, places);
  const zeros = places.filter((place) => !isSet(state, place));
  const ownKeys = state.ownKeys + Number(isOwn);
  return { ...state, bits, ownKeys, shown: { key, places, verdict: 'added', there: true, zeros } };
}

function asked(state: FilterState, event: Of<'filter.ask'>): FilterState {
  const { key, places, verdict, there, missingAsked } = event;
  const zeros = places.filter((place) => !isSet(state, place));
  const falsePositives = state.falsePositives + Number(verdict === 'maybe' && !there);
  return { ...state, shown: { key, places, verdict, there, zeros }, missingAsked, falsePositives };
}

export function isSet({ bits }: FilterState, place: number): boolean {
  return ((bits[place >>> 3] ?? 0) & (1 << (place & 7))) !== 0;
}

/** A filter with more bits than this is drawn with several bits per cell. */
const CELLS_MAX = 160;

/**
 * Groups the bits into cells for drawing, and counts the set bits in each cell. A cell's size
 * depends on the number of keys, so that more bits per key take more cells.
 */
export function cellsOf(state: FilterState): { cells: number[]; perCell: number } {
  const perCell = state.bitCount > CELLS_MAX ? Math.ceil(state.keys / 8) : 1;
  const cells = Array.from({ length: Math.ceil(state.bitCount / perCell) }, (_, cell) => {
    let count = 0;
    for (let bit = 0; bit < perCell; bit++) if (isSet(state, cell * perCell + bit)) count++;
    return count;
  });
  return { cells, perCell };
}

export function setCount({ bits }: FilterState): number {
  let count = 0;
  for (const byte of bits) for (let rest = byte; rest > 0; rest >>>= 1) count += rest & 1;
  return count;
}
