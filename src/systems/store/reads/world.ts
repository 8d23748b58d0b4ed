// The world of the read path and block cache figures: a store with data at every level, and a
// client that reads from it.
//
//     memtable          a few orders
//     frozen memtable   a few orders
//     level 0           three overlapping tables
//     level 1           two disjoint tables
//     level 2           four disjoint tables
//
// 1. The store is built by ordinary writes, flushes and compactions before tracing starts. The
//    blocks in the drawing come from the engine's block write events.
// 2. Each block holds only a few entries, so there are many blocks. The cache is equally small.
// 3. After setup, only deletes are written, and nothing is flushed, so the tables never change.

import {
  Batch,
  type EngineEvent,
  MemoryFiles,
  Random,
  Store,
  text,
  utf8,
} from '../../../kit/engine.ts';
import type { Context } from '../../../kit/play/scenario.ts';
import { type LevelsState, NO_LEVELS, projectLevels } from '../projections/levels.ts';

/** The exclusive upper bound of order numbers. Not every number is present. */
export const ORDERS = 120;
export const COUNTER = 'counter';
/** The maximum cache charge of one block here, including the cache's per-block overhead. */
export const CACHED_BLOCK_BYTES = 512;

export interface Setup {
  /** The approximate capacity of the cache, in blocks. */
  readonly cacheBlocks: number;
  readonly bitsPerKey: number;
}

/** The key distribution of a series of gets: mostly hot keys, any present key or missing keys. */
export type KeyDistribution = 'hot' | 'there' | 'missing';
export const KEY_DISTRIBUTIONS: readonly KeyDistribution[] = ['hot', 'there', 'missing'];

/** Changes to the store's usual contents. */
interface Variant {
  /** An additional order in the memtable or, with `isFlushed`, in the newest table. */
  readonly rewritten?: number;
  /** The frozen memtable has become the newest table of level 0. */
  readonly isFlushed?: boolean;
}

export type ReadAction =
  | ({ readonly do: 'open' } & Setup & Variant)
  | { readonly do: 'get'; readonly key: string }
  | { readonly do: 'delete'; readonly key: string }
  /** Gets each of `HOT_KEYS` once. */
  | { readonly do: 'get-hot' }
  /** Scans up to `limit` keys starting at `key`. */
  | { readonly do: 'scan'; readonly key?: string; readonly limit?: number }
  | {
      readonly do: 'gets';
      readonly count: number;
      readonly asking: KeyDistribution;
      /** The number of gets between two full scans, or 0 for no scans. */
      readonly scanEvery: number;
    };

export interface BlockPlan {
  readonly offset: number;
  readonly firstKey: string;
  readonly lastKey: string;
}

export interface TablePlan {
  readonly number: number;
  readonly level: number;
  readonly smallestKey: string;
  readonly largestKey: string;
  readonly blocks: readonly BlockPlan[];
}

export interface MemoryPlan {
  readonly number: number;
  readonly keys: readonly string[];
}

/** The contents of the store's memtables and tables. */
export interface StoreLayout {
  readonly memtable: MemoryPlan;
  readonly frozen: MemoryPlan;
  /** Level 0 comes first, newest table first. Deeper levels follow in key order. */
  readonly tables: readonly TablePlan[];
}

export type ReaderEvent =
  | ({ readonly type: 'client.open'; readonly floors: StoreLayout } & Setup)
  | { readonly type: 'client.get'; readonly key: string }
  | { readonly type: 'client.read'; readonly key: string; readonly value: string | null }
  | { readonly type: 'client.deleted'; readonly key: string }
  | { readonly type: 'client.scan'; readonly from: string }
  | { readonly type: 'client.scanned'; readonly keys: number };

export type ReadEvent = EngineEvent | ReaderEvent;

export const orderKey = (number: number) => `order ${String(number).padStart(3, '0')}`;

/** Keys in four different blocks, which the block cache figure reads repeatedly. */
const HOT_KEYS: readonly string[] = [8, 40, 72, 104].map(orderKey);

/** Predicates that select the orders in each run. Some have several versions, and some none. */
const LEVEL_2 = (n: number) => n % 2 === 0;
const LEVEL_1 = (n: number) => n % 5 === 1;
const LEVEL_0 = [
  (n: number) => n % 13 === 2,
  (n: number) => n % 17 === 5 && n > 30,
  (n: number) => n % 19 === 3 && n < 100,
] as const;
const FROZEN = [7, 32, 68, 101];
const ACTIVE = [11, 54, 96];

/** The numbers of the orders that exist. */
export const EXISTING_ORDERS: readonly number[] = orders(
  (n) =>
    [LEVEL_2, LEVEL_1, ...LEVEL_0].some((holds) => holds(n)) || [...FROZEN, ...ACTIVE].includes(n),
);
/** Suffixes that no stored key has. Appending one yields a missing key near a present one. */
const ENDINGS: readonly string[] = [...'abcdefghijklmnopqrstuvwxyz'];
/** The hot orders: every tenth one, spread over the key space. */
const HOT: readonly number[] = EXISTING_ORDERS.filter((_, index) => index % 10 === 3);

function orders(holds: (n: number) => boolean): number[] {
  return Array.from({ length: ORDERS }, (_, n) => n).filter(holds);
}

const BIG_BYTES = 1 << 20;
/** A memtable limit small enough that the next write freezes the current memtable. */
const MEMTABLE_BYTES_MIN = 256;
type EventTypes = ReadonlySet<EngineEvent['type']>;
/** The events that the block cache figure needs. */
export const CACHE_EVENT_TYPES: EventTypes = new Set([
  'table.block.read',
  'cache.hit',
  'cache.admit',
  'cache.move',
  'cache.evict',
  'cache.forget',
]);
const READ_EVENT_TYPES: EventTypes = new Set([...CACHE_EVENT_TYPES, 'lookup.ask', 'table.bloom']);

export class ReadWorld {
  readonly #context: Context<ReadEvent>;
  readonly #tracedTypes: EventTypes;
  #store: Store | undefined;
  #random: Random;
  #isTracing = false;
  #levels: LevelsState = NO_LEVELS;
  #blocks = new Map<number, BlockPlan[]>();

  constructor(context: Context<ReadEvent>, tracedTypes = READ_EVENT_TYPES) {
    this.#context = context;
    this.#tracedTypes = tracedTypes;
    this.#random = new Random(context.seed);
  }

  apply(action: ReadAction): void | Iterator<void> {
    switch (action.do) {
      case 'open':
        return this.#open(action);
      case 'get':
        this.#get(action.key);
        break;
      case 'delete':
        this.#delete(action.key);
        break;
      case 'get-hot':
        for (const key of HOT_KEYS) this.#get(key);
        break;
      case 'scan':
        this.#scan(action.key ?? '', action.limit ?? ORDERS + 1);
        break;
      case 'gets':
        for (let i = 1; i <= action.count; i++) {
          this.#get(this.#pick(action.asking));
          if (action.scanEvery > 0 && i % action.scanEvery === 0) this.#scan('', ORDERS + 1);
        }
    }
  }

  #get(key: string): void {
    if (this.#store === undefined) return;
    this.#context.trace({ type: 'client.get', key });
    const value = this.#store.get(utf8(key));
    this.#context.trace({ type: 'client.read', key, value: value ? valueText(key, value) : null });
  }

  #delete(key: string): void {
    if (this.#store === undefined) return;
    this.#store.write(new Batch().delete(utf8(key)), 'none');
    this.#context.trace({ type: 'client.deleted', key });
  }

  #scan(from: string, limit: number): void {
    if (this.#store === undefined) return;
    this.#context.trace({ type: 'client.scan', from });
    const scan = this.#store.scan({ gte: utf8(from), limit });
    let keys = 0;
    while (scan.next()) keys++;
    this.#context.trace({ type: 'client.scanned', keys });
  }

  /** Picks a key from the distribution. With 'hot', four of five picks are hot keys. */
  #pick(asking: KeyDistribution): string {
    const random = this.#random;
    if (asking === 'missing') return `${orderKey(random.below(ORDERS))}${random.pick(ENDINGS)}`;
    if (asking === 'hot' && random.chance(4, 5)) return orderKey(random.pick(HOT));
    return orderKey(random.pick(EXISTING_ORDERS));
  }

  *#open({ cacheBlocks, bitsPerKey, ...variant }: Setup & Variant): Generator<void> {
    this.#isTracing = false;
    this.#blocks = new Map();
    this.#levels = NO_LEVELS;
    this.#random = new Random(this.#context.seed);
    const store = Store.open({
      files: new MemoryFiles(),
      trace: (event) => this.#onEvent(event),
      compaction: 'none',
      blockBytes: 128,
      tableBytes: 400,
      memtableBytes: BIG_BYTES,
      bloomBitsPerKey: bitsPerKey,
      blockCacheBytes: cacheBlocks * CACHED_BLOCK_BYTES,
      slowdownTables: 64,
      stopTables: 64,
      seed: this.#context.seed,
    });
    const memtables = yield* build(store, variant, () => this.#level0());
    const floors = { ...memtables, tables: this.#plans() };
    this.#store = store;
    this.#context.trace({ type: 'client.open', cacheBlocks, bitsPerKey, floors });
    this.#isTracing = true;
  }

  #onEvent(event: EngineEvent): void {
    if (this.#isTracing) {
      if (this.#tracedTypes.has(event.type)) this.#context.trace(event);
      return;
    }
    this.#levels = projectLevels(this.#levels, event);
    if (event.type !== 'table.block.write') return;
    const { table, offset, firstKey, lastKey } = event;
    const block = { offset, firstKey: text(firstKey), lastKey: text(lastKey) };
    this.#blocks.set(table, [...(this.#blocks.get(table) ?? []), block]);
  }

  #level0(): number[] {
    return (this.#levels.levels[0] ?? []).map(({ number }) => number);
  }

  #plans(): TablePlan[] {
    return this.#levels.levels.flat().map(({ number, level, smallestKey, largestKey }) => {
      const blocks = this.#blocks.get(number) ?? [];
      return { number, level, smallestKey, largestKey, blocks };
    });
  }
}

/** The writes that fill one memtable, level or table of level 0. */
export interface Layer {
  readonly source: string;
  readonly numbers: readonly number[];
  readonly dish: string;
  /** A write to `COUNTER`: the base value in the oldest layer, and an increment in the others. */
  readonly counter?: { readonly do: 'put' | 'add'; readonly amount: number };
}

/** Returns all writes of setup, oldest first. */
export function layersOf({ rewritten, isFlushed }: Variant = {}) {
  const extended = (numbers: number[]) => [...new Set(numbers.concat(rewritten ?? []))];
  return [
    {
      source: 'level 2',
      numbers: orders(LEVEL_2),
      dish: 'boiled',
      counter: { do: 'put', amount: 40 },
    },
    {
      source: 'level 1',
      numbers: orders(LEVEL_1),
      dish: 'fried',
      counter: { do: 'add', amount: 7 },
    },
    { source: 'level 0', numbers: orders(LEVEL_0[0]), dish: 'smoked' },
    {
      source: 'level 0',
      numbers: orders(LEVEL_0[1]),
      dish: 'smoked',
      counter: { do: 'add', amount: 1 },
    },
    { source: 'level 0', numbers: orders(LEVEL_0[2]), dish: 'smoked' },
    isFlushed
      ? { source: 'the newest table', numbers: extended(FROZEN), dish: 'salted' }
      : { source: 'the frozen memtable', numbers: FROZEN, dish: 'salted' },
    { source: 'the memtable', numbers: isFlushed ? ACTIVE : extended(ACTIVE), dish: 'fresh' },
  ] as const satisfies readonly Layer[];
}

export const orderValue = (number: number, dish: string): string => `${dish} crab ${number}`;

/** Fills the store from the deepest level up, as drawn in the header. */
function* build(
  store: Store,
  variant: Variant,
  newTables: () => number[],
): Generator<void, Pick<StoreLayout, 'memtable' | 'frozen'>> {
  const [level2, level1, oldest, middle, newest, frozen, active] = layersOf(variant);
  yield* buildLevel(store, level2, 2, newTables);
  yield* buildLevel(store, level1, 1, newTables);
  for (const layer of [oldest, middle, newest]) {
    store.write(batchOf(layer), 'none');
    store.flush();
    yield;
  }
  store.write(batchOf(frozen), 'none');
  const frozenNumber = LEVEL_0.length + 5;
  if (variant.isFlushed) store.flush();
  else store.setOptions({ memtableBytes: MEMTABLE_BYTES_MIN });
  store.write(batchOf(active), 'none');
  store.setOptions({ memtableBytes: BIG_BYTES });
  return {
    memtable: { number: frozenNumber + 1, keys: active.numbers.map(orderKey) },
    frozen: { number: frozenNumber, keys: variant.isFlushed ? [] : frozen.numbers.map(orderKey) },
  };
}

/**
 * Writes two overlapping tables and compacts them into `level`. The overlap forces a real merge,
 * which splits its output into several tables.
 */
function* buildLevel(
  store: Store,
  layer: Layer,
  level: number,
  newTables: () => number[],
): Generator<void> {
  const { numbers, source, dish } = layer;
  store.write(batchOf({ ...layer, numbers: numbers.slice(0, -1) }), 'none');
  store.flush();
  yield;
  const ends = [numbers[0] as number, numbers.at(-1) as number];
  store.write(batchOf({ source, dish, numbers: ends }), 'none');
  store.flush();
  yield;
  store.compactTables(newTables(), level);
  yield;
}

function batchOf({ numbers, dish, counter }: Layer): Batch {
  const batch = new Batch();
  if (counter?.do === 'put') batch.put(utf8(COUNTER), Uint8Array.of(counter.amount, 0));
  if (counter?.do === 'add') batch.merge(utf8(COUNTER), 'add', Uint8Array.of(counter.amount, 0));
  for (const number of numbers) batch.put(utf8(orderKey(number)), utf8(orderValue(number, dish)));
  return batch;
}

/** Formats a value: the counter as a number, and anything else as text. */
export function valueText(key: string, value: Uint8Array): string {
  return key === COUNTER ? String(value[0]) : text(value);
}
