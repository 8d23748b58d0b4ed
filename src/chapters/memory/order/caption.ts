// Captions for the events of the order figure.

import { type Recorded, text } from '../../../kit/engine.ts';
import type { Caption, CaptionPart } from '../../../kit/play/caption.ts';
import { hashCount } from '../../../kit/worlds/projections/hash.ts';
import type { OrderState } from './projection.ts';
import type { OrderEvent, Side } from './world.ts';

export const OPENING: Caption = ['Both structures start empty and receive the same requests.'];

const HASH = 'Hash table: ';
const SORTED = 'Sorted list: ';
const name = (key: string): CaptionPart => ({ field: 'key', text: key });
const keyOf = (key: Uint8Array) => name(text(key));

export function caption({ event }: Recorded<OrderEvent>, state: OrderState): Caption {
  switch (event.type) {
    case 'client.call':
      return event.range
        ? [
            'The client requests every key from ',
            name(event.range.from),
            ' up to ',
            name(event.range.to),
            ', in order: ',
            { code: event.call },
            '.',
          ]
        : ['The client calls ', { code: event.call }, ' on both structures.'];
    case 'hash.pick':
      return [HASH, 'the hash of ', keyOf(event.key), ` selects bucket ${event.bucket}.`];
    case 'hash.probe':
      return [
        HASH,
        'the chain contains ',
        keyOf(event.key),
        event.found ? ', which matches.' : ', which doesn’t match.',
      ];
    case 'hash.put':
      return [
        HASH,
        keyOf(event.key),
        ` goes into bucket ${event.bucket}, regardless of its sort order.`,
      ];
    case 'hash.get':
      return [
        HASH,
        keyOf(event.key),
        event.value ? ' is found.' : ' is not in its bucket, so it isn’t in the table.',
      ];
    case 'hash.visit':
      return [
        HASH,
        `bucket ${event.bucket} has ${entries(event.entries)}. Any bucket could hold keys in the range.`,
      ];
    case 'sorted.compare':
      return compared(event);
    case 'memtable.insert':
      return [SORTED, keyOf(event.key), ' is inserted between its neighbors.'];
    case 'client.look':
      return looked(event);
    case 'client.sort':
      return [
        HASH,
        `all ${hashCount(state.hash)} entries were checked. The client now sorts the matches (${event.keys.length}).`,
      ];
    case 'client.answer':
      return [...answered(event), ...compareCosts(event.side, state)];
    default:
      return [event.type];
  }
}

function compared({ key, order }: { key: string; order: string }): Caption {
  if (order === 'at') return [SORTED, name(key), ' matches the search key.'];
  const where =
    order === 'before'
      ? ' sorts before the search key, so the search continues after it.'
      : ' sorts after the search key, so the search continues before it.';
  return [SORTED, name(key), where];
}

function looked({ side, key, taken }: { side: string; key: string; taken: boolean }): Caption {
  if (side === 'hash')
    return [HASH, name(key), taken ? ' is in the range.' : ' is not in the range.'];
  return [
    SORTED,
    name(key),
    taken ? ' is the next key in the range.' : ' is outside the range, so the scan stops.',
  ];
}

function answered({ side, keys }: { side: string; keys: readonly string[] }): Caption {
  const who = side === 'hash' ? HASH : SORTED;
  if (keys.length === 0) return [who, 'no keys match.'];
  return [who, 'the result is ', name(keys.join(' ')), '.'];
}

/** Compares the two structures once the second of them has returned. */
function compareCosts(side: Side, { efforts }: OrderState): Caption {
  if (side === 'hash') return [];
  const { hash, sorted } = efforts;
  return [
    ` It checked ${entries(sorted.tones.size)}, and the hash table checked ${hash.tones.size}.`,
  ];
}

function entries(count: number): string {
  if (count === 0) return 'no entries';
  return count === 1 ? '1 entry' : `${count} entries`;
}
