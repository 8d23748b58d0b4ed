// The scenarios of the read path figure, which follows single gets, and of the block cache figure.

import type { Recorded } from '../../../kit/engine.ts';
import type { ActionButton, Mark, Scenario } from '../../../kit/play/scenario.ts';
import { cacheCaption } from './cache-caption.ts';
import { blocks, caption } from './caption.ts';
import { costOf, NOTHING_READ, projectReads, type ReadState } from './projection.ts';
import {
  COUNTER,
  HOT_KEYS,
  KEY_DISTRIBUTIONS,
  type KeyDistribution,
  OF_BLOCKS,
  ORDERS,
  orderKey,
  type ReadAction,
  type ReadEvent,
  ReadWorld,
} from './world.ts';

export type ReadScenario = Scenario<ReadWorld, ReadAction, ReadState, ReadEvent>;

export const CACHE_BLOCKS_MAX = 32;
const BITS_MAX = 20;
const GETS_MAX = 400;

/** Keys that the page refers to. */
export const KEYS = {
  /** Present only in level 2. */
  deep: orderKey(52),
  missing: orderKey(53),
  fresh: orderKey(54),
  /** Present in level 0, with older versions below. */
  rewritten: orderKey(60),
  /** Has merge operands in two levels and its base value in a third. */
  counter: COUNTER,
} as const;

const get = (key: string): ReadAction => ({ do: 'get', key });
export const SCAN: ReadAction = { do: 'scan' };
export const GET_HOT: ReadAction = { do: 'get-hot' };

export const readPath: ReadScenario = {
  id: 'read-path',
  version: 1,
  seed: 1,
  script: [
    { do: 'open', cacheBlocks: 8, bitsPerKey: 10 },
    get(KEYS.fresh),
    get(KEYS.deep),
    get(KEYS.deep),
    get(KEYS.missing),
  ],
  create: (context) => new ReadWorld(context),
  apply: (world, action) => world.apply(action),
  initial: NOTHING_READ,
  project: projectReads,
  opening: ['A store with data on every level is about to open.'],
  caption,
  mark,
  label,
  buttons,
  parse,
  poster: afterFirstRead,
  posed: ({ reading }) => [
    `This get checked ${reading?.asked.length} sources, newest first, but read only ${blocks(costOf(reading).reads)} from disk. Try another key, or repeat this one.`,
  ],
};

const ROUNDS = 3;
const hotRound = HOT_KEYS.map(get);

/** The actions that warm the cache with the hot blocks. */
export const WARM: readonly ReadAction[] = [
  { do: 'open', cacheBlocks: 8, bitsPerKey: 10 },
  ...Array.from({ length: ROUNDS }, () => hotRound).flat(),
];

export const blockCache: ReadScenario = {
  ...readPath,
  id: 'block-cache',
  script: [...WARM, SCAN, ...hotRound],
  create: (context) => new ReadWorld(context, OF_BLOCKS),
  opening: ['A store is about to open with a cache that holds a third of its blocks.'],
  buttons: (state) => [
    ...HOT_KEYS.map((key) => button(get(key), state)),
    button(SCAN, state),
    button({ do: 'gets', count: 20, asking: 'there', scanEvery: 0 }, state),
  ],
  caption: cacheCaption,
  poster: (entries) => entries.findIndex(({ event }) => event.type === 'client.scan'),
  posed: () => [
    'Both caches hold every hot block, so every get is a hit. Press “Scan everything” to read the whole database once.',
  ],
};

/** Returns the cursor at the end of the first get that reads a block. */
function afterFirstRead(entries: readonly Recorded<ReadEvent>[]): number {
  const read = entries.findIndex(({ event }) => event.type === 'table.block.read');
  return entries.findIndex(({ event }, at) => at > read && event.type === 'client.read') + 1;
}

function mark({ event }: Recorded<ReadEvent>): Mark | undefined {
  if (event.type === 'client.get') return { kind: 'write', label: `get ${event.key}` };
  if (event.type === 'client.scan') return { kind: 'fork', label: 'a scan begins' };
  if (event.type === 'client.scanned') return { kind: 'sync', label: 'the scan ends' };
  return undefined;
}

function label(action: ReadAction): string {
  switch (action.do) {
    case 'open':
      return `Cache for ${blocks(action.cacheBlocks)}, ${action.bitsPerKey} filter bits`;
    case 'get':
      return `Get ${action.key}`;
    case 'get-hot':
      return 'Get the hot keys';
    case 'scan':
      if (action.key === undefined) return 'Scan everything';
      return `Scan ${action.limit ?? 'all'} from ${action.key}`;
    case 'gets':
      return `${action.count} gets, ${WORDS[action.asking]}`;
  }
}

const WORDS: Readonly<Record<KeyDistribution, string>> = {
  hot: 'mostly hot keys',
  there: 'existing keys',
  missing: 'missing keys',
};

function buttons(state: ReadState): ActionButton<ReadAction>[] {
  const { fresh, deep, missing, rewritten, counter } = KEYS;
  return [
    ...[fresh, deep, missing, rewritten, counter].map((key) => button(get(key), state)),
    button({ do: 'scan', key: deep, limit: 1 }, state),
    button(SCAN, state),
    button({ do: 'gets', count: 20, asking: 'hot', scanEvery: 0 }, state),
  ];
}

function button(action: ReadAction, { floors }: ReadState): ActionButton<ReadAction> {
  return floors.tables.length > 0
    ? { action }
    : { action, unavailable: 'The store is not open yet.' };
}

const KEY = /^[ -~]{0,24}$/;

function parse(given: unknown): ReadAction | undefined {
  const action = given as Record<string, unknown>;
  switch (action['do']) {
    case 'open': {
      const { cacheBlocks, bitsPerKey } = action;
      if (!isCount(cacheBlocks, 0, CACHE_BLOCKS_MAX) || !isCount(bitsPerKey, 1, BITS_MAX))
        return undefined;
      return { do: 'open', cacheBlocks, bitsPerKey };
    }
    case 'get':
      return isKey(action['key']) ? { do: 'get', key: action['key'] } : undefined;
    case 'get-hot':
      return GET_HOT;
    case 'scan':
      return parseScan(action);
    case 'gets':
      return parseGets(action);
    default:
      return undefined;
  }
}

function parseScan({ key, limit }: Record<string, unknown>): ReadAction | undefined {
  if (key === undefined && limit === undefined) return SCAN;
  if (!isKey(key) || !isCount(limit, 1, ORDERS + 1)) return undefined;
  return { do: 'scan', key, limit };
}

function parseGets({ count, asking, scanEvery }: Record<string, unknown>): ReadAction | undefined {
  if (!isCount(count, 1, GETS_MAX) || !isCount(scanEvery, 0, GETS_MAX)) return undefined;
  if (scanEvery > 0 && scanEvery < 10) return undefined; // a scan emits about a hundred events
  return KEY_DISTRIBUTIONS.includes(asking as KeyDistribution)
    ? { do: 'gets', count, asking: asking as KeyDistribution, scanEvery }
    : undefined;
}

function isKey(given: unknown): given is string {
  return typeof given === 'string' && KEY.test(given);
}

function isCount(value: unknown, low: number, high: number): value is number {
  return Number.isInteger(value) && (value as number) >= low && (value as number) <= high;
}
