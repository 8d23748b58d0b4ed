// Captions for the events of the read path and block cache figures.

import { type EventOf, type Recorded, text } from '../../../kit/engine.ts';
import type { Caption, CaptionPart } from '../../../kit/play/caption.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import { capitalize, plural } from '../../../kit/ui/format.ts';
import { costOf, type Reading, type ReadState } from './projection.ts';
import type { ReadEvent } from './world.ts';

export const FALSE_POSITIVE: CaptionPart = { concept: 'corrupt', text: 'false positive' };

export const blocks = (count: number) => plural(count, 'block');

export function caption({ event }: Recorded<ReadEvent>, state: ReadState): Caption {
  const block = 'block' in event ? `Block ${event.block} of table ${event.table}` : '';
  switch (event.type) {
    case 'client.open':
      return sentence`The store has two memtables, ${event.floors.tables.length} tables with ${event.bitsPerKey} filter bits per key, and an empty cache that holds about ${blocks(event.cacheBlocks)}.`;
    case 'client.get':
      return sentence`The get of ${code(event.key)} starts with the newest source.`;
    case 'client.read':
      return sentence`${code(event.key)} ${event.value === null ? 'doesn’t exist' : `is “${event.value}”`}. The get ${costText(state.reading)}.`;
    case 'client.scan':
      return sentence`A scan begins at ${event.from === '' ? 'the first key' : code(event.from)}.`;
    case 'client.scanned':
      return [`The scan returned ${plural(event.keys, 'key')}. It ${costText(state.reading)}.`];
    case 'table.bloom':
      return event.verdict === 'no'
        ? sentence`The filter of table ${event.table} rules out ${code(text(event.key))}, so nothing is read.`
        : sentence`The filter of table ${event.table} answers “maybe,” and the index identifies the block to read.`;
    case 'table.block.read':
      return sentence`The store reads a ${event.size}-byte block of table ${event.table} from disk and verifies its checksum.`;
    case 'cache.hit':
      return [`${block} is in the cache, so nothing is read.`];
    case 'cache.admit':
      return event.queue === 'small'
        ? [`${block} enters the small queue, on probation.`]
        : [`${block} is still listed in the ghost queue, so it goes straight to the main queue.`];
    case 'cache.move':
      return event.from === 'small'
        ? [`${block} was reused while in the small queue, so it is promoted to the main queue.`]
        : [`${block} was reused, so it reenters the main queue with a lower counter.`];
    case 'cache.evict':
      return state.cache.ghost.some(({ key }) => key === `${event.table}:${event.block}`)
        ? [`${block} had too few hits, so it is evicted. Its ID moves to the ghost queue.`]
        : [`${block} wasn’t used again, so it is evicted from the main queue.`];
    case 'cache.forget':
      return [`${block} is dropped from the ghost queue.`];
    case 'lookup.ask':
      return asked(event, state);
    default:
      return [event.type];
  }
}

/** Describes the blocks that a read used, as the predicate of a sentence. */
export function costText(reading: Reading | undefined): string {
  const { reads, hits } = costOf(reading);
  const read = `read ${reads === 0 ? 'nothing' : blocks(reads)} from disk`;
  return hits === 0 ? read : `${read}, with ${plural(hits, 'cache hit')}`;
}

function asked({ run, number, answer, ends }: EventOf<'lookup.ask'>, state: ReadState): Caption {
  const isFrozen = run === 'memtable' && number === state.floors.frozen.number;
  const place = `${isFrozen ? 'Frozen memtable' : capitalize(run)} ${number}`;
  if (answer === 'merge')
    return [`${place} has a merge operand, so the lookup continues to the base value.`];
  if (answer !== 'nothing')
    return [`${place} has the key${ends ? ', so the lookup ends here' : ''}.`];
  return state.reading?.asked.at(-1)?.filter === 'maybe'
    ? sentence`${place} doesn’t have the key. The filter gave a ${FALSE_POSITIVE}, which wasted a block access.`
    : [`${place} doesn’t have the key, so the lookup continues.`];
}
