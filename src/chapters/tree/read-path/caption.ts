// Captions for the events of the read path and block cache figures.

import { type EventOf, type Recorded, text } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import { costOf, type ReadState } from './projection.ts';
import type { ReadEvent } from './world.ts';

type Says = {
  readonly [T in ReadEvent['type']]?: (
    event: Extract<ReadEvent, { type: T }>,
    state: ReadState,
  ) => Caption;
};

export const blocks = (count: number) => `${count} ${count === 1 ? 'block' : 'blocks'}`;

const SENTENCES: Says = {
  'client.open': ({ floors, cacheBlocks, bitsPerKey }) => [
    `The store has two memtables, ${floors.tables.length} tables with ${bitsPerKey} filter bits per key, and an empty cache that holds about ${blocks(cacheBlocks)}.`,
  ],
  'client.get': ({ key }) => ['The get of ', { code: key }, ' starts with the newest source.'],
  'client.read': ({ key, value }, state) => [
    { code: key },
    value === null ? ' doesn’t exist. ' : ` is “${value}”. `,
    cost(state),
  ],
  'client.scan': ({ from }) =>
    from === ''
      ? ['A report scans everything, from the first key to the last.']
      : ['A scan begins at ', { code: from }, '.'],
  'client.scanned': ({ keys }, state) => [
    `The scan returned ${keys} ${keys === 1 ? 'key' : 'keys'}. ${cost(state)}`,
  ],
  'table.bloom': ({ table, key, verdict }) =>
    verdict === 'no'
      ? [`The filter of table ${table} rules out `, { code: text(key) }, ', so nothing is read.']
      : [
          `The filter of table ${table} answers “maybe,” and the index identifies the block to read.`,
        ],
  'table.block.read': ({ table, size }) => [
    `The store reads a ${size}-byte block of table ${table} from disk and verifies its checksum.`,
  ],
  'cache.hit': ({ table, block }) => [
    `Block ${block} of table ${table} is in the cache, so nothing is read.`,
  ],
  'cache.admit': ({ table, block, queue }) =>
    queue === 'small'
      ? [`The cache admits block ${block} of table ${table} to the small queue, on probation.`]
      : [
          `Block ${block} of table ${table} is still listed in the ghost queue, so it goes straight to the main queue.`,
        ],
  'cache.move': ({ table, block, from }) =>
    from === 'small'
      ? [
          `Block ${block} of table ${table} was reused while in the small queue, so it is promoted to the main queue.`,
        ]
      : [
          `Block ${block} of table ${table} was reused, so it is reinserted into the main queue and its counter is decremented.`,
        ],
  'cache.evict': ofEvict,
  'cache.forget': ({ table, block }) => [
    `The ghost queue drops the ID of block ${block} of table ${table}.`,
  ],
  'lookup.ask': ofAsk,
};

export function caption({ event }: Recorded<ReadEvent>, state: ReadState): Caption {
  const says = SENTENCES[event.type] as
    | ((event: ReadEvent, state: ReadState) => Caption)
    | undefined;
  return says?.(event, state) ?? [event.type];
}

function cost({ reading }: ReadState): string {
  const { reads, hits } = costOf(reading);
  if (reads + hits === 0) return 'No block was needed.';
  const read =
    reads === 0 ? 'No block was read' : `${blocks(reads)} ${reads === 1 ? 'was' : 'were'} read`;
  return hits === 0 ? `${read}.` : `${read}, and ${hits} came from the cache.`;
}

function ofEvict({ table, block }: EventOf<'cache.evict'>, { cache }: ReadState): Caption {
  const isGhost = cache.ghost.some((one) => one.key === `${table}:${block}`);
  return isGhost
    ? [
        `Block ${block} of table ${table} had too few hits, so it is evicted. Its ID moves to the ghost queue.`,
      ]
    : [`Block ${block} of table ${table} wasn’t used again, so it is evicted from the main queue.`];
}

const NAMES = { memtable: 'Memtable', table: 'Table' } as const;

function ofAsk({ run, number, answer, ends }: EventOf<'lookup.ask'>, state: ReadState): Caption {
  const isFrozen = run === 'memtable' && number === state.floors.frozen.number;
  const place = `${isFrozen ? 'Frozen memtable' : NAMES[run]} ${number}`;
  const last = state.reading?.asked.at(-1);
  if (answer === 'nothing' && last?.filter === 'maybe')
    return [
      `${place} doesn’t have the key. The filter gave a `,
      { concept: 'corrupt', text: 'false positive' },
      ', which wasted a block access.',
    ];
  if (answer === 'nothing') return [`${place} doesn’t have the key, so the lookup continues.`];
  if (answer === 'merge')
    return [
      `${place} has a merge operand for the key, so the lookup continues until it finds the base value.`,
    ];
  return [`${place} has the key${ends ? ', so the lookup ends here.' : '.'}`];
}
