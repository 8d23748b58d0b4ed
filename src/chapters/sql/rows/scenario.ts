// Scenario: an INSERT becomes keys and then one log record, which a power cut keeps or loses whole.

import { integer } from '../../../kit/play/action-schema.ts';
import { type ActionButton, defineScenario } from '../../../kit/play/scenario.ts';
import { plural } from '../../../kit/ui/format.ts';
import { INITIAL, project, type RowsState, survivors } from './projection.ts';
import { narrate, ROWS_EVENTS } from './story.ts';
import { INDEXED_COLUMNS, ORDERS, type RowsAction, type RowsEvent, RowsWorld } from './world.ts';

const INTERRUPT_LABEL = 'Crash mid-INSERT';

export const rows = defineScenario<RowsWorld, RowsAction, RowsState, RowsEvent>({
  id: 'rows',
  script: firstInsert(INDEXED_COLUMNS.length),
  actions: {
    create: {
      label: ({ indexCount }) => plural(indexCount, 'index', 'indexes'),
      fields: { indexCount: integer(0, INDEXED_COLUMNS.length) },
    },
    insert: 'Insert an order',
    interrupt: INTERRUPT_LABEL,
    restart: 'Restart',
    cut: 'Cut the power',
  },
  create: (context) => new RowsWorld(context),
  cutPower: (world) => world.cutPower(),
  initial: INITIAL,
  project,
  opening: 'The database is empty.',
  prompt:
    'The table has two indexes, whose entries point to its rows. Insert an order, and count the keys that it writes.',
  narrate,
  events: ROWS_EVENTS,
  buttons,
  poster: () => 1,
});

export function firstInsert(indexCount: number): RowsAction[] {
  return [{ do: 'create', indexCount }, { do: 'insert' }];
}

function buttons(state: RowsState): ActionButton<RowsAction>[] {
  const insert = { action: { do: 'insert' } } as const;
  if (state.isOff)
    return [{ ...insert, unavailable: 'The power is off.' }, { action: { do: 'restart' } }];
  const isFull = survivors(state).filter(({ column }) => !column).length >= ORDERS.length;
  // An INSERT that is in progress is cut at the current event. Otherwise, the button starts one.
  const crash = { do: state.isInserting || isFull ? 'cut' : 'interrupt' } as const;
  return [
    { ...insert, unavailable: isFull ? 'The figure is full.' : undefined },
    {
      action: crash,
      label: state.isInserting ? INTERRUPT_LABEL : undefined,
      kind: 'fault',
      isSuggested: state.fate === 'durable' && !state.isInserting,
    },
  ];
}
