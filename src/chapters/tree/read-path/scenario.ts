// The scenarios of the read path figure, which follows single gets, and of the block cache figure.

import type { Recorded } from '../../../kit/engine.ts';
import {
  actionParser,
  integer,
  matching,
  oneOf,
  optional,
} from '../../../kit/play/action-schema.ts';
import type { ActionButton, Mark, Scenario } from '../../../kit/play/scenario.ts';
import { narrateCaches } from './cache-story.ts';
import { blocks, caption } from './caption.ts';
import { NOTHING_READ, projectReads, type ReadState } from './projection.ts';
import { narrate } from './story.ts';
import {
  COUNTER,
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

const CACHE_BLOCKS_MAX = 32;
const BITS_MAX = 20;
const GETS_MAX = 400;
/** A scan emits about a hundred events, so a run can't afford one after every few gets. */
const SCAN_EVERY_MIN = 10;
export const KEY_CHARACTERS_MAX = 24;

/** Keys that the page refers to. */
export const KEYS = {
  /** Present only in level 2. */
  deep: orderKey(44),
  missing: orderKey(83),
  fresh: orderKey(54),
  /** Present in level 0, with older versions below. */
  rewritten: orderKey(60),
  /** Has merge operands in two levels and its base value in a third. */
  counter: COUNTER,
} as const;

export const get = (key: string): ReadAction => ({ do: 'get', key });
export const SCAN: ReadAction = { do: 'scan' };
export const GET_HOT: ReadAction = { do: 'get-hot' };

const OPEN: ReadAction = { do: 'open', cacheBlocks: 8, bitsPerKey: 10 };

export const readPath: ReadScenario = {
  id: 'read-path',
  version: 1,
  seed: 1,
  script: [OPEN, get(KEYS.deep)],
  create: (context) => new ReadWorld(context),
  apply: (world, action) => world.apply(action),
  initial: NOTHING_READ,
  project: projectReads,
  opening: ['A store with data on every level is about to open.'],
  narrate,
  caption,
  mark,
  label,
  buttons,
  parse,
  poster: () => 1,
  prompt: ({ floors }) => [
    `A key could be in either memtable or in any of ${floors.tables.length} tables. Each box on disk is one block. Press “Get an old key”.`,
  ],
};

/** The actions that warm the cache with the hot blocks. */
export const WARM: readonly ReadAction[] = [OPEN, GET_HOT, GET_HOT, GET_HOT];

export const blockCache: ReadScenario = {
  ...readPath,
  id: 'block-cache',
  script: [...WARM, SCAN, GET_HOT],
  create: (context) => new ReadWorld(context, OF_BLOCKS),
  opening: ['A store is about to open with a cache that holds a third of its blocks.'],
  narrate: narrateCaches,
  buttons: (state) =>
    whenOpen(state, [
      { action: SCAN },
      { action: GET_HOT, isSuggested: state.reading?.keys !== undefined },
      {
        action: { do: 'gets', count: 20, asking: 'there', scanEvery: 0 },
        label: 'Get 20 random keys',
      },
    ]),
  poster: (entries) => entries.findIndex(({ event }) => event.type === 'client.scan'),
  prompt: () => [
    'Both caches hold every hot block, so every get is a hit. Press “Scan everything” to read the whole database once.',
  ],
};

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

/** The opening stage shows the first three buttons, and the Details tab shows all of them. */
function buttons(state: ReadState): ActionButton<ReadAction>[] {
  return whenOpen(state, [
    { action: get(KEYS.deep), label: 'Get an old key' },
    { action: get(KEYS.fresh), label: 'Get a recent key' },
    { action: get(KEYS.missing), label: 'Get a missing key' },
    { action: get(KEYS.rewritten) },
    { action: get(KEYS.counter) },
    { action: { do: 'scan', key: KEYS.deep, limit: 1 } },
    { action: SCAN },
    { action: { do: 'gets', count: 20, asking: 'hot', scanEvery: 0 } },
  ]);
}

function whenOpen(
  { floors }: ReadState,
  all: ActionButton<ReadAction>[],
): ActionButton<ReadAction>[] {
  const unavailable = floors.tables.length > 0 ? undefined : 'The store is not open yet.';
  return all.map((button) => ({ ...button, unavailable }));
}

const isKey = matching(new RegExp(`^[ -~]{0,${KEY_CHARACTERS_MAX}}$`));
const parseFields = actionParser<ReadAction>({
  open: { cacheBlocks: integer(0, CACHE_BLOCKS_MAX), bitsPerKey: integer(1, BITS_MAX) },
  get: { key: isKey },
  'get-hot': {},
  scan: { key: optional(isKey), limit: optional(integer(1, ORDERS + 1)) },
  gets: {
    count: integer(1, GETS_MAX),
    asking: oneOf(KEY_DISTRIBUTIONS),
    scanEvery: (value): value is number => value === 0 || integer(SCAN_EVERY_MIN, GETS_MAX)(value),
  },
});

/** A scan has both a start key and a limit, or neither. */
function parse(given: unknown): ReadAction | undefined {
  const action = parseFields(given);
  return action?.do === 'scan' && 'key' in action !== 'limit' in action ? undefined : action;
}
