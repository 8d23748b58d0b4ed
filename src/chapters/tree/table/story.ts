// The steps and event captions of the table lookup figure.

import type { Recorded } from '../../../kit/engine.ts';
import type { Caption, CaptionPart } from '../../../kit/play/caption.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { grouped, sizeText } from '../../../kit/ui/format.ts';
import { sizeOf, type TableState } from './projection.ts';
import type { Order } from './search.ts';
import type { TableAction, TableFigureEvent } from './world.ts';

const CHECKSUM: CaptionPart = { field: 'checksum', text: 'checksum' };

export function narrate(passage: Passage<TableAction, TableState, TableFigureEvent>): StepDrafts {
  const { action, after } = passage;
  if (action.do === 'open') return [{ focus: 'memory', caption: opened(after) }];
  if (!after.answer) return [{ caption: 'The table is not open, so no lookup is possible.' }];
  const key = code(after.key ?? '');
  const filter = passage.find('table.bloom');
  const read = passage.find('table.block.read');
  const block = `block:${after.block}`;
  if (!read)
    return [
      {
        at: filter,
        focus: 'filter',
        caption: sentence`The filter, which is in memory, rules out ${key}.`,
      },
      { focus: 'disk', caption: ended(after) },
    ];
  return [
    {
      at: filter,
      focus: 'filter',
      caption: sentence`The filter, which is in memory, says that ${key} may be in this table.`,
    },
    {
      at: passage.all('lookup.separator').at(-1) ?? passage.find('large.index'),
      focus: after.large ? 'index' : `separator:${after.block}`,
      caption: `The index, also in memory, shows that only block ${after.block} can hold the key.`,
    },
    {
      at: read,
      focus: block,
      caption: sentence`The lookup reads that block from disk, and verifies its ${CHECKSUM}.`,
    },
    { focus: block, caption: ended(after) },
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

export function caption({ event }: Recorded<TableFigureEvent>, state: TableState): Caption {
  const key = code(state.key ?? '');
  switch (event.type) {
    case 'file.read':
      return [`${readText(event.offset, state)}: ${event.size} bytes at offset ${event.offset}.`];
    case 'table.open':
      return opened(state);
    case 'lookup.begin':
      return sentence`The lookup of ${key} starts. The table is open, but no data block has been read.`;
    case 'table.bloom':
      return event.verdict === 'no'
        ? sentence`The filter rules out ${key}, so the lookup reads nothing.`
        : ['The filter answers “maybe,” so the lookup continues.'];
    case 'lookup.separator': {
      const place = event.order === 'after' ? 'an earlier block' : `block ${event.block} or later`;
      return sentence`In the index, the separator for block ${event.block} is ${code(event.separator)}, which is ${ORDERS[event.order]} ${key}, so the key belongs in ${place}.`;
    }
    case 'large.index':
      return [`A binary search of the index selects block ${event.block}.`];
    case 'table.block.read':
      return sentence`The block’s ${CHECKSUM} matches for this file and offset, so these ${event.size} bytes are intact and in the right place.`;
    case 'lookup.restart':
      return sentence`Restart point ${event.restart} stores a full key. ${code(event.key)} is ${ORDERS[event.order]} ${key}${RESTARTS[event.order]}`;
    case 'lookup.entry':
      if (event.order === 'here') return sentence`This entry is ${key}, which matches.`;
      return sentence`${code(event.key)} is ${event.order} ${key}, so ${event.order === 'before' ? 'the scan continues' : 'no later entry can match'}.`;
    case 'lookup.end':
      return ended(state);
    default:
      return [event.type];
  }
}

function opened({ openBytes }: TableState): Caption {
  return sentence`Opening the table reads ${openBytes} bytes, once. Its filter and its index then stay in memory.`;
}

function readText(offset: number, { isOpen, current }: TableState): string {
  if (isOpen) return 'The lookup reads one block from the file';
  if (offset === 0) return 'To open the table, the store reads its header';
  return current === 'footer'
    ? 'The store reads the footer, which locates everything else'
    : 'One more read loads everything between the data blocks and the footer';
}

function ended(state: TableState): Caption {
  const { key = '', answer, reads, readBytes } = state;
  const { blocks, fileBytes } = sizeOf(state);
  const percent = Number(((100 * readBytes) / fileBytes).toPrecision(2));
  const value: CaptionPart =
    answer?.value === undefined ? 'not in this table' : { field: 'value', text: answer.value };
  const cost =
    reads === 0
      ? 'The filter ruled it out, so the lookup read nothing from disk.'
      : `Guided by the index, the lookup read 1 of ${grouped(blocks)} blocks: ${sizeText(readBytes)}, or ${percent}% of the file.`;
  return sentence`${code(key)} is ${value}. ${cost}`;
}
