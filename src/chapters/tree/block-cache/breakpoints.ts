// The code behind the steps of the block cache figure.

import type { Breakpoints } from '../../../kit/play/breakpoint.ts';

const path = 'engine/lsm/table/block-cache.ts';
const STEP_SMALL = { path, symbol: 'BlockCache.#stepSmall', values: ['block.hits'] };

export default {
  promote: { ...STEP_SMALL, line: 'if (block.hits > 1)' },
  evict: { ...STEP_SMALL, line: 'this.#evicted(oldest)' },
  'cache.admit': {
    path,
    symbol: 'BlockCache.admit',
    line: '.push(slot)',
    values: ['wasGhost', 'block.hits'],
    note: 'This block was a miss, read from disk. It enters the small queue, unless it is a ghost: one evicted recently.',
  },
  'cache.hit': {
    path,
    symbol: 'CachedBlocks.get',
    line: 'if (block.hits <',
    values: ['block.hits'],
    note: 'The block is cached, so the cache counts a hit, up to a limit of three.',
  },
  empty: 'No cache code runs until the first read.',
  uncached: 'No block enters or leaves the cache.',
} satisfies Breakpoints;
