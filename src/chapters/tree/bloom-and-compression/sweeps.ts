// Parameter sweeps of the measured false positive rate against bits per key and the number of keys.

import type { Recorded } from '../../../kit/engine.ts';
import type { Coordinates, Measure, Sweep, Values } from '../../../kit/sweep/sweep.ts';
import type { FilterEvent } from './filter.ts';
import { bloom, filterAsked } from './scenario.ts';

/** Enough lookups to measure a rate of one in a thousand. */
export const ASKED = 10_000;

const percent = (value: number) =>
  `${value < 0.1 ? Number(value.toPrecision(2)) : Number(value.toPrecision(3))}%`;
const MEASURED: Measure = { id: 'measured', label: 'measured', show: percent };
const FORMULA: Measure = { id: 'formula', label: 'predicted', show: percent };
const PROBES: Measure = { id: 'probes', label: 'probes', show: String };
const BYTES: Measure = { id: 'bytes', label: 'filter bytes', show: String };

/** Returns a run's measured and theoretical false positive percentages and its filter's size. */
export function measureFilter(entries: readonly Recorded<FilterEvent>[]): Values {
  const built = entries.find(({ event }) => event.type === 'filter.build')?.event;
  const asked = entries.find(({ event }) => event.type === 'filter.asked')?.event;
  if (built?.type !== 'filter.build' || asked?.type !== 'filter.asked') return {};
  const { keys, probes, bitCount, bits } = built;
  return {
    measured: (asked.maybe * 100) / asked.count,
    formula: expectedPercent(keys, probes, bitCount),
    probes,
    bytes: bits.length,
  };
}

/**
 * Returns the theoretical false positive percentage. With n keys, k probes and m bits, a bit is 0
 * with probability (1 - 1/m)^(k n), and a false positive requires k bits that are 1. The result is
 * rounded because the last bit of a power can differ between platforms.
 */
export function expectedPercent(keys: number, probes: number, bitCount: number): number {
  const zero = (1 - 1 / bitCount) ** (probes * keys);
  return Number((100 * (1 - zero) ** probes).toPrecision(6));
}

const runAt = ({ keys = 1024, bitsPerKey = 10 }: Coordinates) =>
  filterAsked(keys, bitsPerKey, ASKED);

const bitsAxis = (values: readonly number[]) => ({
  id: 'bitsPerKey',
  label: 'bits per key',
  values,
});

export const falsePositives: Sweep = {
  id: 'false-positives',
  scenario: bloom,
  x: bitsAxis([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 12, 14, 16]),
  settings: [
    { id: 'keys', label: 'Keys in the filter', values: [64, 256, 1024, 4096], initial: 1024 },
  ],
  measures: [MEASURED, FORMULA],
  asides: [PROBES, BYTES],
  actions: runAt,
  measure: measureFilter,
};

export const falsePositiveMap: Sweep = {
  id: 'false-positive-map',
  scenario: bloom,
  x: bitsAxis([2, 4, 6, 8, 10, 12]),
  y: { id: 'keys', label: 'keys', values: [16, 64, 256, 1024, 4096] },
  measures: [MEASURED, FORMULA],
  asides: [PROBES, BYTES],
  actions: runAt,
  measure: measureFilter,
};
