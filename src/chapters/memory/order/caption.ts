// The steps of a request to both structures, and the captions of its events.

import { type Recorded, text } from '../../../kit/engine.ts';
import type { Caption, CaptionPart } from '../../../kit/play/caption.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { grouped, plural } from '../../../kit/ui/format.ts';
import { RANGE } from './keys.ts';
import { checkedIn, type OrderState } from './projection.ts';
import type { OrderAction, OrderEvent } from './world.ts';

const HASH = 'Hash table: ';
const SORTED = 'Sorted list: ';
const name = (key: string): CaptionPart => ({ field: 'key', text: key });
const keyOf = (key: Uint8Array) => name(text(key));
const entries = (count: number) => `${grouped(count)} ${count === 1 ? 'entry' : 'entries'}`;

export function narrate(passage: Passage<OrderAction, OrderState, OrderEvent>): StepDrafts {
  const { action, after, end } = passage;
  const [inHash, inSorted] = [checkedIn(after, 'hash'), checkedIn(after, 'sorted')];
  const hashDone =
    passage.find('client.answer') ??
    passage.all('scale.progress').findLast(({ event }) => event.side === 'hash');
  const counts = ['hash-count', 'sorted-count'];
  if ('key' in action) {
    const key = name(action.key);
    if (action.do === 'put')
      return [
        {
          caption: sentence`The hash table stores ${key} by its hash, and the sorted list between its neighbors.`,
          focus: `key-${action.key}`,
        },
      ];
    return [
      {
        caption: [
          'The hash of ',
          key,
          ` selects one bucket, in which the table checks ${entries(inHash)}.`,
        ],
        at: hashDone,
        focus: 'hash',
      },
      {
        caption: ['The sorted list has to search for ', key, `, and checks ${entries(inSorted)}.`],
        focus: 'sorted',
      },
    ];
  }
  const { from, to } = action.do === 'scale' ? RANGE : action;
  const found = after.large?.matches.hash.length ?? after.efforts.hash.answer?.length ?? 0;
  const begin = passage.find('scale.begin');
  const outlook = begin
    ? `The hash table did ${Math.round(inHash / inSorted)} times the work.`
    : 'Add more keys to see the difference grow.';
  return [
    begin && {
      caption: `Each strip stands for ${grouped(begin.event.scan.size)} keys. Squares mark the range, which still holds the same ${found}.`,
      at: begin,
      focus: ['hash', 'sorted'],
    },
    {
      caption: 'A hash table scatters adjacent keys, so the scan has to check every bucket.',
      until: hashDone,
      focus: 'hash',
    },
    {
      caption: sentence`The sorted list searches for ${name(action.do === 'back' ? to : from)}, and then reads adjacent keys until it leaves the range.`,
      until: end,
      focus: 'sorted',
    },
    {
      caption: `To find ${plural(found, 'key')}, the list checked ${entries(inSorted)} and the hash table all ${grouped(inHash)}. ${outlook}`,
      focus: counts,
    },
  ];
}

export function caption({ event }: Recorded<OrderEvent>): Caption {
  switch (event.type) {
    case 'client.call':
      return event.range
        ? sentence`The client requests every key from ${name(event.range.from)} up to ${name(event.range.to)}, in order: ${code(event.call)}.`
        : ['The client calls ', { code: event.call }, ' on both structures.'];
    case 'hash.pick':
      return [HASH, 'the hash of ', keyOf(event.key), ` selects bucket ${event.bucket}.`];
    case 'hash.probe':
      return [HASH, keyOf(event.key), event.found ? ' matches.' : ' doesn’t match.'];
    case 'hash.put':
      return [HASH, keyOf(event.key), ` goes into bucket ${event.bucket}.`];
    case 'hash.get':
      return [HASH, keyOf(event.key), event.value ? ' is found.' : ' is not in its bucket.'];
    case 'hash.visit':
      return [HASH, `bucket ${event.bucket} has ${entries(event.entries)}.`];
    case 'sorted.compare':
      return compared(event);
    case 'memtable.insert':
      return [SORTED, keyOf(event.key), ' is inserted between its neighbors.'];
    case 'client.look':
      return looked(event);
    case 'client.sort':
      return [HASH, `the client sorts the matches (${event.keys.length}).`];
    case 'client.answer':
      return answered(event);
    case 'scale.begin':
      return [`Each structure holds ${grouped(event.scan.size)} keys.`];
    case 'scale.progress':
      return [event.side === 'hash' ? HASH : SORTED, `${entries(event.checked)} checked so far.`];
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
