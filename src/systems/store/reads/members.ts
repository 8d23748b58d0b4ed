// The members that all scenarios of the store in world.ts share.

import type { Descriptions } from '../../../kit/events/description.ts';
import {
  type ActionSet,
  actionSetOf,
  boolean,
  integer,
  matching,
  oneOf,
  optional,
} from '../../../kit/play/action-schema.ts';
import type { ActionButton } from '../../../kit/play/scenario.ts';
import { plural } from '../../../kit/text/format.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import { costOf, NOTHING_READ, projectReads, type Reading, type ReadState } from './projection.ts';
import {
  KEY_DISTRIBUTIONS,
  type KeyDistribution,
  ORDERS,
  type ReadAction,
  type ReaderEvent,
} from './world.ts';

export const KEY_CHARACTERS_MAX = 24;
const CACHE_BLOCKS_MAX = 32;
const BITS_MAX = 20;
const GETS_MAX = 400;
/** A scan emits about a hundred events, so a run can't afford one after every few gets. */
const SCAN_EVERY_MIN = 10;

const DISTRIBUTION_NAMES: Readonly<Record<KeyDistribution, string>> = {
  hot: 'mostly hot keys',
  there: 'existing keys',
  missing: 'missing keys',
};

export const OPEN: ReadAction = { do: 'open', cacheBlocks: 8, bitsPerKey: 10 };

export const blocksText = (count: number): string => plural(count, 'block');

/** Describes the blocks that a read used, as the predicate of a sentence. */
export function costText(reading: Reading | undefined): string {
  const { reads, hits } = costOf(reading);
  const read = `read ${reads === 0 ? 'nothing' : blocksText(reads)} from disk`;
  return hits === 0 ? read : `${read}, with ${plural(hits, 'cache hit')}`;
}

/** Disables the buttons until the store is open. */
export function whenOpen(
  { layout }: ReadState,
  buttons: readonly ActionButton<ReadAction>[],
): ActionButton<ReadAction>[] {
  const unavailable = layout.tables.length > 0 ? undefined : 'The store is not open yet.';
  return buttons.map((button) => ({ ...button, unavailable }));
}

const isKey = matching(new RegExp(`^[ -~]{0,${KEY_CHARACTERS_MAX}}$`));
const { parse, label } = actionSetOf<ReadAction>({
  open: {
    label: ({ cacheBlocks, bitsPerKey }) =>
      `Open with ${cacheBlocks} cache blocks, ${bitsPerKey} filter bits`,
    fields: {
      cacheBlocks: integer(0, CACHE_BLOCKS_MAX),
      bitsPerKey: integer(1, BITS_MAX),
      rewritten: optional(integer(0, ORDERS - 1)),
      isFlushed: optional(boolean),
    },
  },
  get: { label: ({ key }) => `Get ${key}`, fields: { key: isKey } },
  delete: { label: ({ key }) => `Delete ${key}`, fields: { key: isKey } },
  'get-hot': 'Get the hot keys',
  scan: {
    label: ({ key, limit }) =>
      key === undefined ? 'Scan everything' : `Scan ${limit} from ${key}`,
    fields: { key: optional(isKey), limit: optional(integer(1, ORDERS + 1)) },
  },
  gets: {
    label: ({ count, asking }) => `${count} gets, ${DISTRIBUTION_NAMES[asking]}`,
    fields: {
      count: integer(1, GETS_MAX),
      asking: oneOf(KEY_DISTRIBUTIONS),
      scanEvery: (value): value is number =>
        value === 0 || integer(SCAN_EVERY_MIN, GETS_MAX)(value),
    },
  },
});

const actions: ActionSet<ReadAction> = {
  label,
  /** A scan has both a start key and a limit, or neither. */
  parse(given) {
    const action = parse(given);
    return action?.do === 'scan' && 'key' in action !== 'limit' in action ? undefined : action;
  },
};

const events: Descriptions<ReaderEvent, ReadState> = {
  'client.open': ({ floors, bitsPerKey, cacheBlocks }) =>
    `The store has ${floors.frozen.keys.length > 0 ? 'two memtables' : 'one memtable'}, ${floors.tables.length} tables with ${plural(bitsPerKey, 'filter bit')} per key, and an empty cache that holds about ${blocksText(cacheBlocks)}.`,
  'client.get': ({ key }) => sentence`The get of ${code(key)} starts with the newest source.`,
  'client.read': ({ key, value }, { state }) =>
    sentence`${code(key)} ${value === null ? 'doesn’t exist' : `is “${value}”`}. The get ${costText(state.reading)}.`,
  'client.deleted': ({ key }) =>
    sentence`The delete adds a tombstone for ${code(key)} to the memtable. It reads nothing, and changes no table.`,
  'client.scan': ({ from }) =>
    sentence`A scan begins at ${from === '' ? 'the first key' : code(from)}.`,
  'client.scanned': ({ keys }, { state }) =>
    `The scan returned ${plural(keys, 'key')}. It ${costText(state.reading)}.`,
};

export const READ_MEMBERS = { actions, events, initial: NOTHING_READ, project: projectReads };
