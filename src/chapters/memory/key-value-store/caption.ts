// The steps of a call on the hash table, and the captions of its events.

import { type EventOf, type Recorded, text } from '../../../kit/engine.ts';
import type { Caption, CaptionPart } from '../../../kit/play/caption.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { plural } from '../../../kit/ui/format.ts';
import { bitsOf, bitText, hashCount } from '../../../kit/worlds/projections/hash.ts';
import type { HashAction, HashFigureEvent, HashFigureState } from './scenario.ts';

const keyPart = (key: Uint8Array): CaptionPart => ({ field: 'key', text: text(key) });

const entries = (count: number) => plural(count, 'entry', 'entries');

/** A restart may interrupt a call after any event, so every step depends on its own event. */
export function narrate(
  passage: Passage<HashAction, HashFigureState, HashFigureEvent>,
): StepDrafts {
  const { action } = passage;
  const stepAt = (at: Recorded<HashFigureEvent>, ...focus: string[]) => ({
    caption: caption(at, passage.stateAfter(at)),
    at,
    focus,
  });
  const last = passage.entries.at(-1);
  if (!last) return [];
  if (!('key' in action)) return [stepAt(last, 'buckets')];
  const pick = passage.find('hash.pick');
  if (!pick || pick === last) return [stepAt(last, 'client')];
  const { bucket, buckets, key } = pick.event;
  const probe = passage.all('hash.probe').at(-1);
  const grow = passage.find('hash.grow');
  const move = passage.all('hash.move').at(-1);
  return [
    stepAt(pick, 'hash', `bucket-${bucket}`),
    action.do !== 'put' &&
      probe && {
        caption: [
          'The table compares ',
          keyPart(key),
          ` with the keys in that bucket, and skips the other ${buckets - 1} buckets.`,
        ],
        until: probe,
        focus: `bucket-${bucket}`,
      },
    grow && grow !== last && stepAt(grow, 'buckets'),
    move && {
      caption:
        'The table uses one more bit of each hash. An entry whose new bit is 1 moves to a new bucket.',
      until: move,
      focus: 'buckets',
    },
    stepAt(last, 'client', `key-${action.key}`),
  ];
}

export function caption({ event }: Recorded<HashFigureEvent>, state: HashFigureState): Caption {
  switch (event.type) {
    case 'client.call':
      return ['You call ', { code: event.call }, '.'];
    case 'client.list':
      return [
        `The table lists ${plural(event.keys.length, 'key')} in bucket order. This order is arbitrary.`,
      ];
    case 'page.reload':
      return restarted(state);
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

function picked({ key, hash, buckets }: EventOf<'hash.pick'>): Caption {
  const bits = bitsOf(buckets);
  return sentence`The hash of ${keyPart(key)} ends in ${code(bitText(hash, bits))}. These ${bits} bits select one of the ${buckets} buckets.`;
}

function probed({ key, bucket, position, found }: EventOf<'hash.probe'>): Caption {
  const where =
    position === 0 ? `The first key in bucket ${bucket} is ` : 'The next key in the chain is ';
  return [where, keyPart(key), found ? ', which matches.' : ', which doesn’t match.'];
}

function put({ key, value, isNew }: EventOf<'hash.put'>): Caption {
  const shown: CaptionPart = { field: 'value', text: text(value) };
  if (!isNew) return [keyPart(key), ' already exists, so its value is replaced with ', shown, '.'];
  return sentence`${keyPart(key)} is added to its bucket. It is ${{ concept: 'volatile' }}, because it exists only in memory.`;
}

function got({ key, value }: EventOf<'hash.get'>, { table }: HashFigureState): Caption {
  const { probes = 0 } = table.look ?? {};
  const cost = `The lookup checked ${probes} of ${entries(hashCount(table))}.`;
  if (value === undefined && hashCount(table) === 0)
    return ['The table is empty, so ', keyPart(key), ' is not found.'];
  if (value === undefined)
    return ['The bucket has no match, so ', keyPart(key), ` isn’t in the table. ${cost}`];
  return sentence`The value of ${keyPart(key)} is ${{ field: 'value', text: text(value) }}. ${cost}`;
}

function moved({ key, from, to }: EventOf<'hash.move'>, { table }: HashFigureState): Caption {
  const half = table.buckets.length / 2;
  const bit = to === from ? 0 : 1;
  const outcome = bit ? `moves to bucket ${to} (${from} + ${half})` : `stays in bucket ${from}`;
  return ['The new bit for ', keyPart(key), ` is ${bit}, so it ${outcome}.`];
}

function restarted({ table }: HashFigureState): Caption {
  const count = hashCount(table);
  if (count === 0) return ['The program restarts. Its table was already empty.'];
  const [was, is] = count === 1 ? ['was', 'is'] : ['were', 'are'];
  return sentence`The program restarts with empty memory. The table’s ${entries(count)} ${was} ${{ concept: 'volatile' }} and ${is} now ${{ concept: 'lost' }}.`;
}
