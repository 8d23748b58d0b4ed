// The scenario of the table lookup figure, which follows a lookup through one table.

import type { Recorded } from '../../../kit/engine.ts';
import { actionParser, matching, oneOf, optional } from '../../../kit/play/action-schema.ts';
import type { ActionButton, Mark, Scenario } from '../../../kit/play/scenario.ts';
import { LARGE_SIZES, type LargeSize, storedKeyOf } from './large.ts';
import { NOT_OPEN, projectTable, type TableState } from './projection.ts';
import { caption, narrate } from './story.ts';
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

/** Returns the lookup of a stored key, in a large table or by default in the small one. */
export function getStored(entries?: LargeSize): TableAction {
  return entries
    ? { do: 'get', key: storedKeyOf(entries), entries }
    : { do: 'get', key: FIRST_KEY };
}

export const tableLookup: Scenario<TableWorld, TableAction, TableState, TableFigureEvent> = {
  id: 'table-lookup',
  version: 1,
  seed: 1,
  script: [{ do: 'open' }, getStored()],

  create: (context) => new TableWorld(context),

  apply(world, action) {
    if (action.do === 'open') world.open();
    else if (action.entries) world.getLarge(action.key, action.entries);
    else world.get(action.key);
  },

  initial: NOT_OPEN,
  project: projectTable,

  opening: [
    `This table file holds ${STOCK.length} entries in ${STOCK_SHAPE.blocks.length} blocks and ${STOCK_SHAPE.bytes.length} bytes. None of it has been read yet.`,
  ],
  narrate,
  caption,
  mark,
  label: (action) => (action.do === 'open' ? 'Open the table' : `Get ${action.key}`),
  buttons,
  parse: actionParser<TableAction>({
    open: {},
    get: {
      key: matching(new RegExp(`^[ -~]{1,${KEY_CHARACTERS_MAX}}$`)),
      entries: optional(oneOf(LARGE_SIZES)),
    },
  }),
  poster: (entries) => entries.findIndex(({ event }) => event.type === 'table.open') + 1,
  prompt: () => [
    `The table’s keys are on disk, and only its filter and index are in memory. Press “Get ${FIRST_KEY}”, or select any key.`,
  ],
};

function mark({ event }: Recorded<TableFigureEvent>): Mark | undefined {
  if (event.type === 'lookup.begin') return { kind: 'write', label: `look up ${event.key}` };
  if (event.type === 'table.block.read') return { kind: 'sync', label: 'a block is read' };
  return undefined;
}

function buttons({ isOpen, large }: TableState): ActionButton<TableAction>[] {
  const missing = {
    do: 'get',
    key: MISSING_KEY,
    ...(large && { entries: large.entries }),
  } as const;
  return [
    { action: isOpen ? getStored(large?.entries) : { do: 'open' } },
    {
      action: missing,
      label: 'Get a missing key',
      unavailable: isOpen ? undefined : 'The table is not open yet.',
    },
  ];
}
