// The steps of a call on the hash table, and the descriptions of the figure's own events.

import { type Recorded, text } from '../../../kit/engine.ts';
import type { Descriptions } from '../../../kit/events/description.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import type { Caption, CaptionPart } from '../../../kit/text/caption.ts';
import { LOST, VOLATILE } from '../../../kit/text/concepts.ts';
import { plural } from '../../../kit/text/format.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import { visible } from '../../../systems/store/lsm/words.ts';
import { paced } from '../../../systems/store/paced.ts';
import { bitsOf, bitText, hashCount } from '../../../systems/store/projections/hash.ts';
import type { HashFigureState } from './projection.ts';
import type { ClientEvent, HashAction, HashFigureEvent } from './world.ts';

type HashPassage = Passage<HashAction, HashFigureState, HashFigureEvent>;

const keyPart = (key: Uint8Array): CaptionPart => ({ field: 'key', text: visible(text(key)) });
const valuePart = (value: Uint8Array): CaptionPart => ({
  field: 'value',
  text: visible(text(value)),
});
const entries = (count: number): string => plural(count, 'entry', 'entries');

/** A restart may interrupt a call after any event, so every step depends on its own event. */
export function narrate(passage: HashPassage): StepDrafts {
  const { action } = passage;
  const last = passage.entries.at(-1);
  if (!last || !('key' in action))
    return paced([passage.stepAt(last, 'memory', action.do === 'cut' ? 'Restart' : 'List')]);
  const pick = passage.find('hash.pick');
  if (!pick || pick === last) return [passage.stepAt(last, 'client')];
  const { bucket, buckets, hash, key } = pick.event;
  const bits = bitsOf(buckets);
  const probes = passage.all('hash.probe');
  const grow = passage.find('hash.grow');
  const moves = passage.all('hash.move').filter(({ event }) => event.from !== event.to);
  const moved = moves.at(-1);
  const phrase = phraseOf(passage);
  return [
    {
      name: 'Hash',
      phrase: sentence`The hash of ${keyPart(key)} selects a bucket`,
      caption: sentence`The hash of ${keyPart(key)} ends in ${code(bitText(hash, bits))}. These ${bits} bits select one of the ${buckets} buckets.`,
      from: pick,
      at: pick,
      legs: [pick],
      motionMs: 3200,
      focus: 'hash',
    },
    !grow &&
      probes.length > 0 && {
        name: 'Compare',
        phrase: 'Only that bucket’s keys are compared',
        caption: sentence`The table compares ${keyPart(key)} with the keys in that bucket, and skips the other ${buckets - 1} buckets.`,
        at: probes.at(-1),
        legs: probes,
        motionMs: Math.min(1000 + 900 * probes.length, 5000),
        focus: `bucket-${bucket}`,
      },
    grow &&
      grow !== last && {
        name: 'Grow',
        phrase: 'The full table doubles its buckets',
        caption: `The table would have more entries than buckets, so it grows from ${grow.event.from} buckets to ${grow.event.to}.`,
        at: grow,
        legs: [grow],
        focus: 'buckets',
      },
    moved && {
      name: 'Split',
      phrase: 'One more bit splits each chain',
      caption: sentence`The table uses one more bit of each hash. That bit is 1 for ${keyPart(moved.event.key)}, which moves to bucket ${code(bitText(moved.event.to, bits + 1))}.`,
      at: moved,
      legs: moves,
      motionMs: 800 * moves.length,
      focus: 'current',
    },
    {
      name: action.do === 'put' ? 'Store' : 'Return',
      caption: resultOf(passage, last),
      at: last,
      focus: action.do === 'put' ? ['client', 'current'] : 'client',
      phrase,
      legs: phrase ? [passage.all('hash.pick')[1], last] : [],
      motionMs: phrase ? (grow ? 3600 : 1800) : 0,
    },
  ];
}

/** Returns undefined if nothing travels in the last step. */
function phraseOf(passage: HashPassage): string | undefined {
  if (passage.find('hash.put')) return 'The entry goes into its bucket';
  if (passage.after.found) return 'The value returns to the client';
  return passage.find('hash.probe') ? undefined : 'The key reaches an empty bucket';
}

function resultOf(passage: HashPassage, last: Recorded<HashFigureEvent>): Caption {
  const { event } = last;
  if (event.type === 'hash.put')
    return event.isNew
      ? sentence`${keyPart(event.key)} is a new key, so the table adds an entry to its bucket.`
      : sentence`${keyPart(event.key)} already exists, so its value is replaced with ${valuePart(event.value)}.`;
  if (event.type === 'hash.delete')
    return sentence`${keyPart(event.key)} is ${event.found ? 'removed from' : 'not in'} its bucket.`;
  if (event.type !== 'hash.get') return passage.describe(last);
  const key = keyPart(event.key);
  const count = hashCount(passage.after.table);
  if (count === 0)
    return sentence`The table is empty, so ${key} is not found. The get reports no error.`;
  const cost = `The lookup checked ${passage.all('hash.probe').length} of ${entries(count)}.`;
  return event.value === undefined
    ? sentence`The bucket has no match, so ${key} isn’t in the table. ${cost}`
    : sentence`The value of ${key} is ${valuePart(event.value)}. ${cost}`;
}

export const events: Descriptions<ClientEvent, HashFigureState> = {
  'client.call': ({ call }) => sentence`You call ${code(call)}.`,
  'client.list': ({ keys }) =>
    `The table lists ${plural(keys.length, 'key')} in bucket order. This order is arbitrary.`,
  'page.reload'(_, { state }) {
    const count = hashCount(state.table);
    if (count === 0) return 'The program restarts. Its table was already empty.';
    const [was, is] = count === 1 ? ['was', 'is'] : ['were', 'are'];
    return sentence`The program restarts with empty memory. The table’s ${entries(count)} ${was} ${VOLATILE} and ${is} now ${LOST}.`;
  },
};
