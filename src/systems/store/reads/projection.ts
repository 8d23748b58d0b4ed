// The state of the store in world.ts: the memtables and tables that a read has checked, the blocks
// that it took from the cache or from files, and the contents of the cache.

import type { EventOf, Projection, Recorded } from '../../../kit/engine.ts';
import {
  type CacheState,
  cachedKeys,
  EMPTY_CACHE,
  EMPTY_LRU,
  type LruState,
  projectCache,
  projectLru,
} from '../projections/cache.ts';
import {
  CACHED_BLOCK_BYTES,
  type ReadEvent,
  type ReaderEvent,
  type Setup,
  type StoreLayout,
} from './world.ts';

export interface AskedPlace {
  /** `memtable-9` or `table-23`, which is also the name by which a step highlights it. */
  readonly place: string;
  /** The Bloom filter's answer, if one was consulted. */
  readonly filter: 'no' | 'maybe' | undefined;
  readonly answer: EventOf<'lookup.ask'>['answer'];
  readonly ends: boolean;
}

export interface Touched {
  /** `23:0` is block 0 of table 23. */
  readonly block: string;
  readonly from: 'cache' | 'file';
}

/** The current or most recent get or scan. */
export interface Reading {
  readonly kind: 'get' | 'scan';
  /** The key of a get, or the start key of a scan. */
  readonly key: string;
  readonly asked: readonly AskedPlace[];
  readonly touched: readonly Touched[];
  /** The blocks that a scan has evicted from the engine's cache and from the LRU cache. */
  readonly evicted: { readonly fifo: readonly string[]; readonly lru: readonly string[] };
  /** The result of a get: undefined while it is in progress, and null if the key is absent. */
  readonly value: string | null | undefined;
  /** The number of keys that a finished scan returned. */
  readonly keys: number | undefined;
}

/** Totals over all gets so far. Scans are not counted. */
export interface Totals {
  readonly gets: number;
  readonly reads: number;
  readonly hits: number;
  /** The number of hits that an LRU cache would have had. */
  readonly lruHits: number;
}

/** The outcome of one block request in the engine's cache and in the LRU cache. */
export interface Outcome {
  readonly isHit: boolean;
  readonly isLruHit: boolean;
}

export interface ReadState {
  readonly setup: Setup;
  readonly layout: StoreLayout;
  /** The keys that have a tombstone in the memtable, ending with the latest delete. */
  readonly deleted: readonly string[];
  /** Undefined after a delete. */
  readonly reading: Reading | undefined;
  /** The most recently consulted filter's table and answer. */
  readonly filter: { readonly table: number; readonly verdict: 'no' | 'maybe' } | undefined;
  readonly totals: Totals;
  readonly cache: CacheState;
  readonly lru: LruState;
  /** The number of gets that have requested each block. */
  readonly requests: Readonly<Record<string, number>>;
  /** The outcomes of the latest block requests by gets, since the last scan. */
  readonly latest: readonly Outcome[];
}

const LATEST_MAX = 4;
/** A block is hot if at least this many gets, and this share of all gets, have requested it. */
const HOT_REQUESTS_MIN = 3;
const HOT_SHARE_MIN = 1 / 16;

const NO_TOTALS: Totals = { gets: 0, reads: 0, hits: 0, lruHits: 0 };

export const NOTHING_READ: ReadState = {
  setup: { cacheBlocks: 0, bitsPerKey: 0 },
  layout: {
    memtable: { number: 0, keys: [] },
    frozen: { number: 0, keys: [] },
    tables: [],
  },
  deleted: [],
  reading: undefined,
  filter: undefined,
  totals: NO_TOTALS,
  cache: EMPTY_CACHE,
  lru: EMPTY_LRU,
  requests: {},
  latest: [],
};

export const projectReads: Projection<ReadState, Recorded<ReadEvent>> = (state, { event }) => {
  switch (event.type) {
    case 'client.open':
    case 'client.get':
    case 'client.read':
    case 'client.deleted':
    case 'client.scan':
    case 'client.scanned':
      return projectClient(state, event);
    case 'table.bloom':
      return { ...state, filter: { table: event.table, verdict: event.verdict } };
    case 'lookup.ask':
      return projectProbe(state, event);
    case 'table.block.read':
      return projectBlockUse(state, { block: blockAt(state.layout, event), from: 'file' });
    case 'cache.hit':
      return projectCaches(
        projectBlockUse(state, { block: `${event.table}:${event.block}`, from: 'cache' }),
        event,
      );
    case 'cache.admit':
    case 'cache.move':
    case 'cache.evict':
    case 'cache.forget':
      return projectCaches(state, event);
    default:
      return state;
  }
};

function projectClient(state: ReadState, event: ReaderEvent): ReadState {
  switch (event.type) {
    case 'client.open': {
      const { cacheBlocks, bitsPerKey, floors: layout } = event;
      return { ...NOTHING_READ, setup: { cacheBlocks, bitsPerKey }, layout };
    }
    case 'client.get': {
      const { totals } = state;
      return {
        ...beginReading(state, 'get', event.key),
        totals: { ...totals, gets: totals.gets + 1 },
      };
    }
    case 'client.deleted': {
      const others = state.deleted.filter((key) => key !== event.key);
      return { ...state, deleted: [...others, event.key], reading: undefined, filter: undefined };
    }
    case 'client.scan':
      return { ...beginReading(state, 'scan', event.from), latest: [] };
    case 'client.read':
      return updateReading(state, { value: event.value });
    case 'client.scanned':
      return updateReading(state, { keys: event.keys });
  }
}

function beginReading(state: ReadState, kind: Reading['kind'], key: string): ReadState {
  const evicted = { fifo: [], lru: [] };
  const reading = { kind, key, asked: [], touched: [], evicted, value: undefined, keys: undefined };
  return { ...state, reading, filter: undefined };
}

function updateReading(state: ReadState, change: Partial<Reading>): ReadState {
  return state.reading ? { ...state, reading: { ...state.reading, ...change } } : state;
}

function addToTotal(state: ReadState, name: keyof Totals): ReadState {
  const { reading, totals } = state;
  if (reading?.kind !== 'get') return state;
  return { ...state, totals: { ...totals, [name]: totals[name] + 1 } };
}

function projectProbe(state: ReadState, event: EventOf<'lookup.ask'>): ReadState {
  const { run, number, answer, ends } = event;
  const filter = run === 'table' && state.filter?.table === number ? state.filter : undefined;
  const place = { place: `${run}-${number}`, filter: filter?.verdict, answer, ends };
  return updateReading(state, { asked: [...(state.reading?.asked ?? []), place] });
}

function projectBlockUse(state: ReadState, block: Touched): ReadState {
  const next = updateReading(state, { touched: [...(state.reading?.touched ?? []), block] });
  if (state.reading?.kind !== 'get') return next;
  const isHit = block.from === 'cache';
  const isLruHit = state.lru.blocks.some(({ key }) => key === block.block);
  return {
    ...addToTotal(next, isHit ? 'hits' : 'reads'),
    requests: { ...state.requests, [block.block]: (state.requests[block.block] ?? 0) + 1 },
    latest: [...state.latest, { isHit, isLruHit }].slice(-LATEST_MAX),
  };
}

function projectCaches(
  state: ReadState,
  event: Extract<ReadEvent, { type: `cache.${string}` }>,
): ReadState {
  const bytesOf = (key: string) =>
    [...state.cache.small, ...state.cache.main].find((one) => one.key === key)?.bytes ?? 0;
  const capacity = state.setup.cacheBlocks * CACHED_BLOCK_BYTES;
  const lru = projectLru(state.lru, event, capacity, bytesOf);
  const next = { ...state, cache: projectCache(state.cache, event), lru };
  if (state.reading?.kind !== 'scan')
    return lru.hits > state.lru.hits ? addToTotal(next, 'lruHits') : next;
  const { evicted } = state.reading;
  const dropped = state.lru.blocks.filter((old) => !lru.blocks.some(({ key }) => key === old.key));
  return updateReading(next, {
    evicted: {
      fifo: evicted.fifo.concat(
        event.type === 'cache.evict' ? `${event.table}:${event.block}` : [],
      ),
      lru: evicted.lru.concat(dropped.map(({ key }) => key)),
    },
  });
}

/** Returns the `table:block` name of the block that starts at `offset`. */
function blockAt(
  { tables }: StoreLayout,
  { table, offset }: Pick<EventOf<'table.block.read'>, 'table' | 'offset'>,
): string {
  const blocks = tables.find(({ number }) => number === table)?.blocks ?? [];
  return `${table}:${blocks.findIndex((block) => block.offset === offset)}`;
}

/** Returns every block in the order of a full scan, which reads one after finishing its predecessor. */
export function blocksInScanOrder({ tables }: StoreLayout): string[] {
  const lastKeys = new Map<string, string>();
  return tables
    .flatMap(({ number, level, blocks }) =>
      blocks.map(({ lastKey }, index) => {
        const run = level === 0 ? `table ${number}` : `level ${level}`;
        const after = lastKeys.get(run) ?? '';
        lastKeys.set(run, lastKey);
        return { id: `${number}:${index}`, after };
      }),
    )
    .sort((a, b) => Number(a.after > b.after) - Number(a.after < b.after))
    .map(({ id }) => id);
}

/** Returns the blocks that gets request often. */
export function hotBlocks({ requests, totals }: ReadState): Set<string> {
  const threshold = Math.max(HOT_REQUESTS_MIN, totals.gets * HOT_SHARE_MIN);
  return new Set(Object.keys(requests).filter((block) => (requests[block] ?? 0) >= threshold));
}

/** Counts the hot blocks, and those of them that are in the engine's cache and in the LRU cache. */
export function hotKept(state: ReadState): { hot: number; fifo: number; lru: number } {
  const hot = hotBlocks(state);
  return {
    hot: hot.size,
    fifo: [...cachedKeys(state.cache)].filter((key) => hot.has(key)).length,
    lru: state.lru.blocks.filter(({ key }) => hot.has(key)).length,
  };
}

/** Counts the blocks that a read took from files and from the cache. */
export function costOf(reading: Reading | undefined): { reads: number; hits: number } {
  const all = reading?.touched ?? [];
  const reads = all.filter(({ from }) => from === 'file').length;
  return { reads, hits: all.length - reads };
}
