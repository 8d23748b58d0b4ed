// Projects block cache events into the state of the cache's queues, and simulates an LRU cache of
// the same size for comparison.
//
//     cache.admit ──> small ──cache.move──> main ──cache.evict──> gone
//        (or main)      └──cache.evict──> ghost ──cache.forget──> gone
//
// The least recently used (LRU) cache is not part of the engine. It receives the same requests as
// the engine's cache, both hits and admissions, so their hit counts are comparable.

import type { EngineEvent } from '../../../kit/engine.ts';

export interface CachedBlock {
  /** `4:2` is block 2 of table 4. */
  readonly key: string;
  readonly table: number;
  readonly block: number;
  readonly bytes: number;
  /** The block's hit counter, at most 3. */
  readonly hits: number;
}

/** Blocks in each queue, the oldest first. */
export interface CacheState {
  readonly small: readonly CachedBlock[];
  readonly main: readonly CachedBlock[];
  /** Keys of evicted blocks, without their data. */
  readonly ghost: readonly CachedBlock[];
  readonly hits: number;
  readonly misses: number;
}

export const EMPTY_CACHE: CacheState = {
  small: [],
  main: [],
  ghost: [],
  hits: 0,
  misses: 0,
};

/** The engine's limit on a block's hit counter. */
const HITS_MAX = 3;

/** Applies one event. Unrelated events leave the state unchanged. */
export function projectCache(state: CacheState, event: EngineEvent): CacheState {
  if (!event.type.startsWith('cache.') || !('block' in event)) return state;
  const key = `${event.table}:${event.block}`;
  switch (event.type) {
    case 'cache.admit': {
      const { table, block, bytes, queue } = event;
      const left = { ...without(state, key), misses: state.misses + 1 };
      return { ...left, [queue]: [...left[queue], { key, table, block, bytes, hits: 0 }] };
    }
    case 'cache.hit': {
      const count = (one: CachedBlock) =>
        one.key === key ? { ...one, hits: Math.min(HITS_MAX, one.hits + 1) } : one;
      const { small, main } = state;
      return { ...state, small: small.map(count), main: main.map(count), hits: state.hits + 1 };
    }
    case 'cache.move':
      return moved(state, key, event.from);
    case 'cache.evict': {
      const leaving = state.small.find((one) => one.key === key);
      const left = without(state, key);
      return leaving === undefined ? left : { ...left, ghost: [...left.ghost, leaving] };
    }
    case 'cache.forget':
      return without(state, key);
    default:
      return state;
  }
}

/** Promotion from small to main resets the hit counter. Reinsertion in main decrements it. */
function moved(state: CacheState, key: string, from: 'small' | 'main'): CacheState {
  const one = state[from].find((candidate) => candidate.key === key);
  if (one === undefined) return state;
  const left = without(state, key);
  const hits = from === 'small' ? 0 : one.hits - 1;
  return { ...left, main: [...left.main, { ...one, hits }] };
}

function without(state: CacheState, key: string): CacheState {
  const others = (queue: readonly CachedBlock[]) => queue.filter((one) => one.key !== key);
  const { small, main, ghost } = state;
  return { ...state, small: others(small), main: others(main), ghost: others(ghost) };
}

/** Returns the keys of the cached blocks. */
export function cachedKeys({ small, main }: CacheState): Set<string> {
  return new Set([...small, ...main].map(({ key }) => key));
}

export interface LruState {
  /** Least recently used first. */
  readonly blocks: readonly { readonly key: string; readonly bytes: number }[];
  readonly hits: number;
}

export const EMPTY_LRU: LruState = { blocks: [], hits: 0 };

/**
 * Applies one of the engine cache's requests to the simulated LRU cache.
 * @param bytesOf returns a block's size, for events that do not include it
 */
export function projectLru(
  state: LruState,
  event: EngineEvent,
  capacityBytes: number,
  bytesOf: (key: string) => number,
): LruState {
  if (event.type !== 'cache.hit' && event.type !== 'cache.admit') return state;
  const key = `${event.table}:${event.block}`;
  const bytes = event.type === 'cache.admit' ? event.bytes : bytesOf(key);
  const isHit = state.blocks.some((one) => one.key === key);
  const blocks = [...state.blocks.filter((one) => one.key !== key), { key, bytes }];
  let used = blocks.reduce((sum, one) => sum + one.bytes, 0);
  while (used > capacityBytes) used -= blocks.shift()?.bytes ?? used;
  return { blocks, hits: state.hits + (isHit ? 1 : 0) };
}
