// The scenario of the table lookup figure, which follows a lookup through one table.

import { matching, oneOf, optional } from '../../../kit/play/action-schema.ts';
import { type ActionButton, defineScenario } from '../../../kit/play/scenario.ts';
import { LARGE_SIZES, type LargeSize, storedKeyOf } from './large.ts';
import { NOT_OPEN, projectTable, type TableState } from './projection.ts';
import { events, narrate } from './story.ts';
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
export function getStored(entries?: LargeSize): Extract<TableAction, { do: 'get' }> {
  return entries
    ? { do: 'get', key: storedKeyOf(entries), entries }
    : { do: 'get', key: FIRST_KEY };
}

export const tableLookup = defineScenario<TableWorld, TableAction, TableState, TableFigureEvent>({
  id: 'table-lookup',
  script: [{ do: 'open' }, getStored()],
  actions: {
    open: 'Open the table',
    get: {
      label: ({ key }) => `Get ${key}`,
      fields: {
        key: matching(new RegExp(`^[ -~]{1,${KEY_CHARACTERS_MAX}}$`)),
        entries: optional(oneOf(LARGE_SIZES)),
      },
    },
  },

  create: (context) => new TableWorld(context),
  initial: NOT_OPEN,
  project: projectTable,

  opening: `This table file holds ${STOCK.length} entries in ${STOCK_SHAPE.blocks.length} blocks and ${STOCK_SHAPE.bytes.length} bytes. None of it has been read yet.`,
  poster: (entries) => entries.findIndex(({ event }) => event.type === 'table.open') + 1,
  prompt: `The table’s keys are on disk, and only its filter and index are in memory. Press “Get ${FIRST_KEY}”, or select or type any key.`,
  narrate,
  events,
  buttons,
});

/** Suggests one lookup at a time: a stored key, and then a missing one. */
function buttons({ isOpen, large, answer }: TableState): ActionButton<TableAction>[] {
  if (!isOpen) return [{ action: { do: 'open' } }];
  const stored = getStored(large?.entries);
  if (answer?.value === undefined) return [{ action: stored }];
  return [{ action: { ...stored, key: MISSING_KEY }, label: 'Get a missing key' }];
}
