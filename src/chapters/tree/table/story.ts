// The steps and event descriptions of the table lookup figure.

import type { Descriptions } from '../../../kit/events/description.ts';
import type { Passage, StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import type { Caption, CaptionPart } from '../../../kit/text/caption.ts';
import { grouped, sizeText } from '../../../kit/text/format.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import { paced } from '../../../systems/store/paced.ts';
import { sizeOf, type TableState } from './projection.ts';
import type { Order } from './search.ts';
import type { LookupEvent, TableAction, TableFigureEvent } from './world.ts';

const CHECKSUM: CaptionPart = { field: 'checksum', text: 'checksum' };

/** Returns the members of a step in which an object travels after each of these events. */
function motionOf(...legs: NonNullable<StepDraft['legs']>) {
  return { from: legs[0], at: legs.at(-1), legs, motionMs: 1700 };
}

export function narrate(passage: Passage<TableAction, TableState, TableFigureEvent>): StepDrafts {
  const { action, after } = passage;
  if (passage.entries.length === 0)
    return [{ caption: `The table is ${after.isOpen ? 'already' : 'not'} open.`, code: 'nothing' }];
  if (action.do === 'open')
    return paced([
      {
        at: passage.all('file.read')[1],
        focus: 'stored:footer',
        name: 'Footer',
        code: 'footer',
        caption:
          'The store reads the footer at the end of the file, which locates the filter and the index.',
      },
      {
        focus: ['stored:filter', 'stored:index', 'memory'],
        name: 'Metadata',
        code: 'metadata',
        caption:
          'The store then reads the filter and the index, which stay in memory while the table is open.',
      },
    ]);
  const key = code(after.key ?? '');
  const read = passage.find('table.block.read');
  const filter = {
    ...motionOf(passage.find('table.bloom')),
    name: 'Filter',
    focus: 'filter',
    phrase: 'The lookup checks the filter first',
    caption: sentence`The filter, which is in memory, says that ${key} ${read ? 'may be' : 'is not'} in this table.`,
  };
  const result = {
    name: 'Result',
    focus: 'card',
    code: read ? 'result' : 'ruledOut',
    caption: ended(after),
  };
  if (!read) return [filter, result];
  const scanned = passage.all('lookup.entry');
  const keys = scanned.map(({ event }) => event.key);
  return [
    filter,
    {
      ...motionOf(passage.all('lookup.separator').at(-1) ?? passage.find('large.index')),
      focus: after.large ? 'index' : `separator:${after.block}`,
      name: 'Index',
      code: 'index',
      phrase: 'The index selects one block',
      caption: `The index, also in memory, shows that only block ${after.block} can hold the key.`,
    },
    {
      ...motionOf(read),
      name: 'Read',
      focus: `block:${after.block}`,
      phrase: 'Only that block is read into memory',
      caption: sentence`The lookup reads that block from disk into memory, and verifies its ${CHECKSUM}.`,
    },
    keys.length > 0 && {
      ...motionOf(...scanned),
      focus: `key:${keys.at(-1)}`,
      name: 'Search',
      code: 'search',
      phrase: 'The search ends in memory',
      caption: sentence`Within the block, a binary search leads to ${code(keys[0] ?? '')}, and a scan from there stops at ${code(keys.at(-1) ?? '')}.`,
    },
    result,
  ];
}

const ORDERS: Readonly<Record<Order, string>> = {
  before: 'before',
  here: 'equal to',
  after: 'after',
};

const RESTARTS: Readonly<Record<Order, string>> = {
  before: ', so the scan starts here or later.',
  here: '. Newer versions could precede it, so the scan starts earlier.',
  after: ', so the scan starts earlier.',
};

const soughtKey = ({ key = '' }: TableState): CaptionPart => code(key);

export const events: Descriptions<LookupEvent, TableState> = {
  'lookup.begin': ({ key }) =>
    sentence`The lookup of ${code(key)} starts. The table is open, but no data block has been read.`,
  'lookup.separator'({ block, separator, order }, { state }) {
    const place = order === 'after' ? 'an earlier block' : `block ${block} or later`;
    return sentence`In the index, the separator for block ${block} is ${code(separator)}, which is ${ORDERS[order]} ${soughtKey(state)}, so the key belongs in ${place}.`;
  },
  'large.index': ({ block }) => `A binary search of the index selects block ${block}.`,
  'lookup.restart': ({ restart, key, order }, { state }) =>
    sentence`Restart point ${restart} stores a full key. ${code(key)} is ${ORDERS[order]} ${soughtKey(state)}${RESTARTS[order]}`,
  'lookup.entry': ({ key, order }, { state }) =>
    order === 'here'
      ? sentence`This entry is ${code(key)}, which matches.`
      : sentence`${code(key)} is ${order} ${soughtKey(state)}, so ${order === 'before' ? 'the scan continues' : 'no later entry can match'}.`,
  'lookup.end': (_, { state }) => ended(state),
};

function ended(state: TableState): Caption {
  const { key = '', answer, readBytes } = state;
  const { blocks, fileBytes } = sizeOf(state);
  const percent = Number(((100 * readBytes) / fileBytes).toPrecision(2));
  const value: CaptionPart =
    answer?.value === undefined ? 'not in this table' : { field: 'value', text: answer.value };
  const cost =
    readBytes === 0
      ? 'The filter ruled it out, so the lookup read nothing from disk.'
      : `Guided by the index, the lookup read 1 of ${grouped(blocks)} blocks: ${sizeText(readBytes)}, or ${percent}% of the file.`;
  return sentence`${code(key)} is ${value}. ${cost}`;
}
