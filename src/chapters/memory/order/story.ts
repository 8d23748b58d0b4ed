// The steps of a request to both structures, and the descriptions of the figure's own events.

import type { EventOf, Recorded } from '../../../kit/engine.ts';
import type { Descriptions } from '../../../kit/events/description.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import type { CaptionPart } from '../../../kit/text/caption.ts';
import { grouped, plural } from '../../../kit/text/format.ts';
import { code, keyCode, sentence } from '../../../kit/text/sentence.ts';
import { paced } from '../../../systems/store/paced.ts';
import { RANGE, type Side } from './keys.ts';
import { checkedIn, type OrderState } from './projection.ts';
import type { ClientEvent, OrderAction, OrderEvent } from './world.ts';

const name = (key: string): CaptionPart => ({ field: 'key', text: key || '""' });
const entries = (count: number) => `${grouped(count)} ${count === 1 ? 'entry' : 'entries'}`;

/** The time in which the probe moves to an entry. */
const CHECK_MS = 400;

type OrderPassage = Passage<OrderAction, OrderState, OrderEvent>;

export function narrate(passage: OrderPassage): StepDrafts {
  const { action, after } = passage;
  if (!('key' in action)) return scanned(passage);
  if (action.do === 'put') return paced([passage.stepAt('memtable.insert', `key-${action.key}`)]);
  const [inHash, inSorted] = [checkedIn(after, 'hash'), checkedIn(after, 'sorted')];
  return [
    {
      name: 'Hash table',
      caption: sentence`The hash of ${name(action.key)} selects one bucket, in which the table checks ${entries(inHash)}.`,
      at: passage.find('client.answer'),
      motionMs: 0,
      focus: 'hash',
      code: 'hash get',
    },
    {
      name: 'Sorted list',
      phrase: 'The list searches for the key',
      legs: passage.all('sorted.compare'),
      motionMs: CHECK_MS * inSorted,
      caption: sentence`The sorted list has to search for ${name(action.key)}, and checks ${entries(inSorted)} ${inSorted === inHash ? 'too' : `instead of ${inHash}`}.`,
      focus: 'sorted',
      code: 'sorted get',
    },
  ];
}

function scanned(passage: OrderPassage): StepDrafts {
  const { action, after, end } = passage;
  const { from, to } = after.range ?? RANGE;
  const isBack = action.do === 'back';
  const [inHash, inSorted] = [checkedIn(after, 'hash'), checkedIn(after, 'sorted')];
  const found = after.large?.matches.hash.length ?? after.costs.hash.answer?.length ?? 0;
  const begin = passage.find('scale.begin');
  const hasRead = begin ?? passage.find('client.look', ({ event }) => event.side === 'sorted');
  const scan = isBack ? 'reverse scan' : 'sorted scan';
  const keys = after.costs.sorted.answer ?? [];
  const result = keys.length > 1 ? ` It returns ${keys[0]} first and ${keys.at(-1)} last.` : '';
  const outlook = begin
    ? `The hash table did ${Math.round(inHash / inSorted)} times the work.`
    : inSorted < inHash
      ? 'The difference grows with the table.'
      : 'For this range of so small a table, order saves nothing.';
  const looksIn = (side: Side) =>
    passage.all('client.look').filter(({ event }) => event.side === side);
  const sortedLegs = [...passage.all('sorted.compare'), ...looksIn('sorted')];
  return [
    begin && {
      name: 'Fill',
      caption: `Each strip stands for ${grouped(begin.event.scan.size)} keys, and is shaded where a key is checked. The range still holds the same ${found}.`,
      at: begin,
      motionMs: 0,
      focus: ['hash', 'sorted'],
    },
    {
      name: 'Hash table',
      phrase: 'The hash table checks every entry',
      legs: looksIn('hash'),
      motionMs: CHECK_MS * looksIn('hash').length || 3000,
      caption: 'A hash table scatters adjacent keys, so the scan has to check every bucket.',
      at:
        passage.find('client.answer') ??
        passage.all('scale.progress').findLast(({ event }) => event.side === 'hash'),
      focus: 'hash',
      code: 'hash scan',
    },
    {
      name: 'Sorted list',
      phrase: sentence`The list seeks ${name(isBack ? to : from)}, then reads ${isBack ? 'backward' : 'forward'}`,
      legs: sortedLegs,
      motionMs: CHECK_MS * sortedLegs.length || 2000,
      caption: sentence`The sorted list ${begin ? 'takes shortcuts to' : 'searches for'} ${name(isBack ? to : from)}, and then reads ${isBack ? 'backward' : 'adjacent keys'} until it leaves the range.${result}`,
      at: end,
      focus: 'sorted',
      code: hasRead ? scan : 'empty scan',
    },
    {
      name: 'Cost',
      caption: `To find ${plural(found, 'key')}, the list checked ${entries(inSorted)} and the hash table all ${grouped(inHash)}. ${outlook}`,
      focus: ['hash-count', 'sorted-count'],
      code: 'summary',
    },
  ];
}

export const events: Descriptions<ClientEvent | EventOf<'memtable.insert'>> = {
  // The book has not introduced the term “memtable” yet.
  'memtable.insert': ({ key }) =>
    sentence`${keyCode(key)} is inserted at its position in key order.`,
  'client.call': ({ call, range }) =>
    range
      ? sentence`The client requests every key from ${name(range.from)} up to ${name(range.to)}, in order: ${code(call)}.`
      : sentence`The client calls ${code(call)} on both structures.`,
  'sorted.compare': ({ key, order }) =>
    order === 'at'
      ? sentence`${name(key)} matches the search key.`
      : sentence`${name(key)} sorts ${order} the search key, so the search continues ${order === 'before' ? 'after' : 'before'} it.`,
  'client.look': ({ side, key, taken }) =>
    taken
      ? sentence`${name(key)} is in the range.`
      : sentence`${name(key)} is outside the range${side === 'sorted' ? ', so the scan stops' : ''}.`,
  'client.sort': ({ keys }) => `The client sorts ${plural(keys.length, 'match', 'matches')}.`,
  'client.answer': ({ keys }) =>
    keys.length === 0 ? 'No keys match.' : sentence`The result is ${name(keys.join(' '))}.`,
  'scale.begin': ({ scan }) => `Each structure holds ${grouped(scan.size)} keys.`,
  'scale.progress': ({ checked }) => `The scan has checked ${entries(checked)} so far.`,
};

export function systemOf({ event }: Recorded<OrderEvent>): string | undefined {
  if (event.type === 'client.call' || event.type === 'scale.begin') return undefined;
  const isHash =
    'side' in event
      ? event.side === 'hash'
      : event.type === 'client.sort' || event.type.startsWith('hash.');
  return isHash ? 'hash table' : 'sorted list';
}
