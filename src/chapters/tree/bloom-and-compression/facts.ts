// Numbers for the Bloom filter page, computed by running the engine.

import { run, scriptOf } from '../../../kit/play/history.ts';
import { recorded } from '../../../kit/recorded.ts';
import { measureAll, measureAt, type Values } from '../../../kit/sweep/sweep.ts';
import { bloom } from './scenario.ts';
import { expectedPercent, falsePositives } from './sweep.ts';
import type { FilterAction } from './world.ts';

export const KNOWN_RATES = recorded('bloom/lines', () => measureAll(falsePositives));

const [build] = run(bloom, scriptOf(bloom)).entries;
const built = build?.event.type === 'filter.build' ? build.event : undefined;

/** The filter of the first figure. */
export const FIRST = {
  keys: built?.keys ?? 0,
  bits: built?.bitCount ?? 0,
  bytes: built?.bits.length ?? 0,
  probes: built?.probes ?? 0,
};

const percentOf = (values: Values) => `${Number((values['measured'] ?? 0).toPrecision(2))}%`;

/** Returns the measured false positive rate, by default of a filter of 1,024 keys. */
export function measuredAt(bitsPerKey: number, keys = 1024): string {
  return percentOf(measureAt(falsePositives, { bitsPerKey, keys }));
}

/** Returns the theoretical rate, for rates too low to measure with a few thousand lookups. */
export function expectedAt(bitsPerKey: number, probes: number): string {
  const percent = expectedPercent(1000, probes, bitsPerKey * 1000);
  return `${Number(percent.toPrecision(2))}%`;
}

/** A small filter and a missing key whose probes all hit the same bit. */
export const ONE_PLACE: readonly FilterAction[] = [
  { do: 'build', keys: 16, bitsPerKey: 8 },
  { do: 'ask', key: 'ghost 35' },
];
