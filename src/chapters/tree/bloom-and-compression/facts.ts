// Numbers for the text about Bloom filters and compression, computed by running the engine.

import { run, scriptOf } from '../../../kit/play/history.ts';
import { recorded } from '../../../kit/recorded.ts';
import { measureAll, measureAt, type Values } from '../../../kit/sweep/sweep.ts';
import { blocks, NO_TABLES, type TablesAction } from '../table/blocks-scenario.ts';
import { dataBytes } from '../table/blocks-story.ts';
import type { FilterAction } from './filter.ts';
import { bloom } from './scenario.ts';
import { expectedPercent, falsePositiveMap, falsePositives } from './sweeps.ts';

export const KNOWN_LINES = recorded('bloom/lines', () => measureAll(falsePositives));
export const KNOWN_MAP = recorded('bloom/map', () => measureAll(falsePositiveMap));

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

/** Returns the measured false positive rate of a filter of 1,024 keys. */
export function measuredAt(bitsPerKey: number): string {
  return percentOf(measureAt(falsePositives, { bitsPerKey, keys: 1024 }));
}

/** Returns the theoretical rate, for rates too low to measure with a few thousand lookups. */
export function expectedAt(bitsPerKey: number, probes: number): string {
  const percent = expectedPercent(1000, probes, bitsPerKey * 1000);
  return `${Number(percent.toPrecision(2))}%`;
}

/** Returns the total size of the blocks in the plain and in the compressed table. */
function blockBytesOf(write: TablesAction): { plain: number; packed: number } {
  const { entries } = run(blocks, { ...scriptOf(blocks), actions: [write] });
  const { tables } = entries.reduce(blocks.project, NO_TABLES);
  const [plain = 0, packed = 0] = tables.map(dataBytes);
  return { plain, packed };
}

export const ORDERS_SMALL = blockBytesOf({ do: 'write', values: 'orders', blockBytes: 512 });
export const ORDERS_LARGE = blockBytesOf({ do: 'write', values: 'orders', blockBytes: 4096 });

/** Formats the compressed size as a percentage of the plain size: `38%`. */
export function shareText({ plain, packed }: { plain: number; packed: number }): string {
  return `${Math.round((packed * 100) / plain)}%`;
}

/** A small filter and a missing key whose probes all hit the same bit. */
export const ONE_PLACE: readonly FilterAction[] = [
  { do: 'build', keys: 16, bitsPerKey: 8 },
  { do: 'ask', key: 'ghost 35' },
];
