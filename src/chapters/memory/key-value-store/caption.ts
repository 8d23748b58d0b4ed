// Captions for the events of the hash table figure.

import { type EventOf, type Recorded, text } from '../../../kit/engine.ts';
import type { Caption, CaptionPart } from '../../../kit/play/caption.ts';
import { bitsOf, bitText, hashCount } from '../../../kit/worlds/projections/hash.ts';
import type { HashFigureEvent, HashFigureState } from './scenario.ts';

export const OPENING: Caption = [
  'The table is empty and has four buckets. Press Play, or put a key.',
];

const keyPart = (key: Uint8Array): CaptionPart => ({ field: 'key', text: text(key) });

export function caption({ event }: Recorded<HashFigureEvent>, state: HashFigureState): Caption {
  switch (event.type) {
    case 'client.call':
      return ['You call ', { code: event.call }, '.'];
    case 'client.list':
      return listed(event.keys);
    case 'page.reload':
      return reloaded(state);
    case 'hash.pick':
      return picked(event);
    case 'hash.probe':
      return probed(event);
    case 'hash.put':
      return put(event);
    case 'hash.get':
      return got(event, state);
    case 'hash.delete':
      return event.found
        ? [keyPart(event.key), ' is unlinked from its chain.']
        : [keyPart(event.key), ' isn’t in the table, so there is nothing to delete.'];
    case 'hash.grow':
      return [
        `The table is full, so it grows from ${event.from} buckets to ${event.to}. Up to ${entries(event.entries)} may move.`,
      ];
    case 'hash.move':
      return moved(event, state);
    case 'hash.visit':
      return [`Bucket ${event.bucket} holds ${entries(event.entries)}.`];
    default:
      return [event.type];
  }
}

function picked({ key, hash, bucket, buckets }: EventOf<'hash.pick'>): Caption {
  const bits = bitsOf(buckets);
  return [
    'The hash of ',
    keyPart(key),
    ` ends in `,
    { code: bitText(hash, bits) },
    `. With ${buckets} buckets, these ${bits} bits select bucket ${bucket}.`,
  ];
}

function probed({ key, bucket, position, found }: EventOf<'hash.probe'>): Caption {
  const where =
    position === 0 ? `The first key in bucket ${bucket} is ` : 'The next key in the chain is ';
  return [where, keyPart(key), found ? ', which matches.' : ', which doesn’t match.'];
}

function put({ key, value, bucket, isNew }: EventOf<'hash.put'>): Caption {
  const shown: CaptionPart = { field: 'value', text: text(value) };
  if (!isNew) return [keyPart(key), ' already exists, so its value is replaced with ', shown, '.'];
  return [
    keyPart(key),
    ` is appended to bucket ${bucket}. It is `,
    { concept: 'volatile' },
    ', because it exists only in memory.',
  ];
}

function got({ key, value }: EventOf<'hash.get'>, { table }: HashFigureState): Caption {
  const { probes = 0 } = table.look ?? {};
  const cost = `The lookup checked ${probes} of ${entries(hashCount(table))}.`;
  if (value === undefined && hashCount(table) === 0)
    return ['The table is empty, so ', keyPart(key), ' is not found.'];
  if (value === undefined)
    return ['The chain ends without a match, so ', keyPart(key), ` isn’t in the table. ${cost}`];
  return [
    'The value of ',
    keyPart(key),
    ' is ',
    { field: 'value', text: text(value) },
    `. ${cost}`,
  ];
}

function moved({ key, from, to }: EventOf<'hash.move'>, { table }: HashFigureState): Caption {
  const half = table.buckets.length / 2;
  const bits = bitsOf(half);
  const count = `The table now uses ${bits + 1} bits of each hash. The new bit for `;
  const now = ' is ';
  return to === from
    ? [count, keyPart(key), now, { code: '0' }, `, so it stays in bucket ${from}.`]
    : [
        count,
        keyPart(key),
        now,
        { code: '1' },
        `, so it moves to bucket ${to} (${from} + ${half}).`,
      ];
}

function listed(keys: readonly string[]): Caption {
  if (keys.length === 0) return ['There are no keys.'];
  return [
    'The keys are listed in bucket order: ',
    { field: 'key', text: keys.join(' ') },
    '. This order is arbitrary.',
  ];
}

function reloaded({ table }: HashFigureState): Caption {
  const count = hashCount(table);
  return [
    'The page is reloaded and starts with empty memory. ',
    count === 0
      ? 'The table was already empty.'
      : `The table’s ${entries(count)} ${count === 1 ? 'was' : 'were'} `,
    ...(count === 0
      ? []
      : ([
          { concept: 'volatile' },
          ` and ${count === 1 ? 'is' : 'are'} now `,
          { concept: 'lost' },
          '.',
        ] as const)),
  ];
}

function entries(count: number): string {
  return count === 1 ? '1 entry' : `${count} entries`;
}
