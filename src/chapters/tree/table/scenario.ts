// The scenario of the table lookup figure, which steps through each probe of a lookup in one table.

import type { Recorded } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import type { ActionButton, Mark, Scenario } from '../../../kit/play/scenario.ts';
import { NOT_OPEN, projectTable, type TableState } from './projection.ts';
import type { Order } from './search.ts';
import {
  KEY_CHARACTERS_MAX,
  STOCK,
  STOCK_SHAPE,
  type TableAction,
  type TableFigureEvent,
  TableWorld,
} from './world.ts';

/** The key that the script looks up. */
export const FIRST_KEY = 'lobster:spiny';
/** A key that is not in the table, and that the filter rules out. */
export const MISSING_KEY = 'eel:garden';
/** The keys on the buttons: three that are present and one that is missing. */
export const OFFERED: readonly string[] = [FIRST_KEY, 'crab:hermit', 'squid:giant', MISSING_KEY];

export const tableLookup: Scenario<TableWorld, TableAction, TableState, TableFigureEvent> = {
  id: 'table-lookup',
  version: 1,
  seed: 1,
  script: [{ do: 'open' }, { do: 'get', key: FIRST_KEY }],

  create: (context) => new TableWorld(context),

  apply(world, action) {
    if (action.do === 'open') world.open();
    else world.get(action.key);
  },

  initial: NOT_OPEN,
  project: projectTable,

  opening: [
    `This table file holds ${STOCK.length} entries in ${STOCK_SHAPE.blocks.length} blocks and ${STOCK_SHAPE.bytes.length} bytes. None of it has been read yet.`,
  ],
  caption,
  mark,
  label: (action) => (action.do === 'open' ? 'Open the table' : `Look up ${action.key}`),
  buttons,
  parse,
  poster: (entries) => entries.findLastIndex(({ event }) => event.type === 'lookup.separator') + 1,
  posed: ({ key = '' }) => [
    'The index shows where ',
    { code: key },
    ' must be, before any disk read. Press Play to finish the lookup, or select another key.',
  ],
};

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

function caption({ event }: Recorded<TableFigureEvent>, state: TableState): Caption {
  const key = { code: state.key ?? '' };
  switch (event.type) {
    case 'file.read':
      return read(event.offset, event.size, state);
    case 'table.open':
      return [
        `The table is open, at a one-time cost of ${state.openBytes} bytes read. Its filter, index and properties stay in memory.`,
      ];
    case 'lookup.begin':
      return [
        'The lookup of ',
        key,
        ' starts. The table is open, but no data block has been read.',
      ];
    case 'table.bloom':
      return event.verdict === 'no'
        ? ['The filter rules out ', key, ', so the lookup reads nothing.']
        : ['The filter answers “maybe,” so the lookup continues.'];
    case 'lookup.separator':
      return separator(event.separator, event.block, event.order, key);
    case 'table.block.read':
      return [
        'The block’s ',
        { field: 'checksum', text: 'checksum' },
        ` matches for this file and offset, so these ${event.size} bytes are intact and in the right place.`,
      ];
    case 'lookup.restart':
      return [
        `Restart point ${event.restart} stores a full key. `,
        { code: event.key },
        ` is ${ORDERS[event.order]} `,
        key,
        RESTARTS[event.order],
      ];
    case 'lookup.entry':
      return entry(event.key, event.order, key);
    case 'lookup.end':
      return end(event.value, state);
    default:
      return [event.type];
  }
}

function read(offset: number, size: number, state: TableState): Caption {
  const where = `${size} bytes at offset ${offset}`;
  if (state.isOpen) return [`The lookup reads one block from the file: ${where}.`];
  if (offset === 0) return [`To open the table, the store reads its header: ${where}.`];
  if (state.current === 'footer')
    return [`The store reads the footer, which locates everything else: ${where}.`];
  return [`One more read loads everything between the data blocks and the footer: ${where}.`];
}

function separator(there: string, block: number, order: Order, key: { code: string }): Caption {
  const next =
    order === 'after'
      ? 'the key belongs in an earlier block'
      : `the key belongs in block ${block} or later`;
  return [
    'In the index, the separator for block ',
    `${block} is `,
    { code: there },
    `, which is ${ORDERS[order]} `,
    key,
    `, so ${next}.`,
  ];
}

function entry(there: string, order: Order, key: { code: string }): Caption {
  if (order === 'here') return ['This entry is ', { code: there }, ', which matches.'];
  if (order === 'before')
    return ['', { code: there }, ' is before ', key, ', so the scan continues.'];
  return ['', { code: there }, ' is after ', key, ', so no later entry can match.'];
}

function end(value: string | undefined, { key = '', reads, readBytes }: TableState): Caption {
  const cost =
    reads === 0
      ? 'The filter ruled it out, so the lookup read nothing from disk.'
      : `The lookup read one block of ${readBytes} bytes and skipped the other ${STOCK_SHAPE.blocks.length - 1}.`;
  if (value === undefined) return ['', { code: key }, ` is not in this table. ${cost}`];
  return ['', { code: key }, ' is ', { field: 'value', text: value }, `. ${cost}`];
}

function mark({ event }: Recorded<TableFigureEvent>): Mark | undefined {
  if (event.type === 'lookup.begin') return { kind: 'write', label: `look up ${event.key}` };
  if (event.type === 'table.block.read') return { kind: 'sync', label: 'a block is read' };
  return undefined;
}

function buttons({ isOpen }: TableState): ActionButton<TableAction>[] {
  const closed = isOpen ? {} : { unavailable: 'The table is not open yet.' };
  return [
    { action: { do: 'open' }, ...(isOpen && { unavailable: 'The table is open.' }) },
    ...OFFERED.map((key): ActionButton<TableAction> => ({ action: { do: 'get', key }, ...closed })),
  ];
}

const KEY = new RegExp(`^[ -~]{1,${KEY_CHARACTERS_MAX}}$`);

function parse(action: unknown): TableAction | undefined {
  const { do: name, key } = action as Record<string, unknown>;
  if (name === 'open') return { do: 'open' };
  return name === 'get' && typeof key === 'string' && KEY.test(key)
    ? { do: 'get', key }
    : undefined;
}
