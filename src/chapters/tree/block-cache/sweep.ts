// A parameter sweep of the block reads per get against the capacity of the cache.

import type { Recorded } from '../../../kit/engine.ts';
import type { Coordinates, Measure, Sweep, Values } from '../../../kit/sweep/sweep.ts';
import { NOTHING_READ, projectReads } from '../../../systems/store/reads/projection.ts';
import type { ReadEvent } from '../../../systems/store/reads/world.ts';
import { blockCache } from './scenario.ts';

/** The number of gets at each point of a sweep. */
export const GETS = 300;

const perGet = (value: number) => String(Number(value.toFixed(2)));
const round = (value: number) => Number(value.toPrecision(6));

/** Computes the block reads per get with the engine's cache and with an LRU list. */
function measureReads(entries: readonly Recorded<ReadEvent>[]): Values {
  const { totals } = entries.reduce(projectReads, NOTHING_READ);
  const { gets, reads, hits, lruHits } = totals;
  if (gets === 0) return {};
  return {
    reads: round(reads / gets),
    lru: round((reads + hits - lruHits) / gets),
  };
}

const READS: Measure = { id: 'reads', label: 'S3-FIFO', show: perGet };
const LRU: Measure = { id: 'lru', label: 'LRU', show: perGet };

/** The number of gets between two full scans, when scans are enabled. */
export const SCAN_EVERY = 25;

export const readsByCache: Sweep = {
  id: 'reads-by-cache',
  scenario: blockCache,
  x: {
    id: 'cacheBlocks',
    label: 'cache capacity in blocks',
    values: [0, 4, 8, 12, 16, 20, 24, 28],
  },
  settings: [
    {
      id: 'scanEvery',
      label: 'Full scans',
      values: [0, SCAN_EVERY],
      initial: SCAN_EVERY,
      show: (value) => (value === 0 ? 'none' : `every ${value} gets`),
    },
  ],
  measures: [READS, LRU],
  actions: ({ cacheBlocks = 8, scanEvery = 0 }: Coordinates) => [
    { do: 'open', cacheBlocks, bitsPerKey: 10 },
    { do: 'gets', count: GETS, asking: 'hot', scanEvery },
  ],
  measure: measureReads,
};
