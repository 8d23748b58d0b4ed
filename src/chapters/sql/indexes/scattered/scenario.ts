// Scenario: an index gathers the rows that are scattered through a table.

import type { Recorded } from '../../../../kit/engine.ts';
import { integer } from '../../../../kit/play/action-schema.ts';
import { defineScenario } from '../../../../kit/play/scenario.ts';
import type { Passage, StepDrafts } from '../../../../kit/play/steps.ts';
import { plural } from '../../../../kit/text/format.ts';
import { code, sentence } from '../../../../kit/text/sentence.ts';
import {
  FIRST_CUSTOMER,
  queryOf,
  type ScatteredAction,
  type ScatteredEvent,
  ScatteredWorld,
  SIZE,
} from './world.ts';

export interface ScatteredState {
  readonly customer: number;
  /** The position of each order's index entry, by order ID. */
  readonly entries: Readonly<Record<number, number>>;
  /** The orders whose rows and whose index entries the latest query has read. */
  readonly read: Readonly<Record<'table' | 'index', readonly number[]>>;
  /** The keys that the latest query of each kind has read. */
  readonly costs: { readonly scan?: number; readonly indexed?: number };
}

const UNREAD = { table: [], index: [] };
/** The time in which a step visits the whole table. */
const EVERY_ROW_MS = 4000;

const hasIndex = ({ entries }: ScatteredState): boolean => Object.keys(entries).length > 0;

export const scatteredRows = defineScenario<
  ScatteredWorld,
  ScatteredAction,
  ScatteredState,
  ScatteredEvent
>({
  id: 'scattered-rows',
  actions: {
    query: 'Run query',
    index: 'Add an index',
    next: 'Next customer',
    choose: {
      label: ({ customer }) => `Customer ${customer}`,
      fields: { customer: integer(1, SIZE.customers) },
    },
  },
  create: (context) => new ScatteredWorld(context),
  initial: { customer: FIRST_CUSTOMER, entries: {}, read: UNREAD, costs: {} },
  project,
  buttons: (state) => [
    { action: { do: 'query' }, isSuggested: state.costs.scan === undefined && !hasIndex(state) },
    {
      action: { do: 'index' },
      isSuggested: true,
      unavailable: hasIndex(state) ? 'The index already exists.' : undefined,
    },
    { action: { do: 'next' }, isSuggested: true },
  ],
  opening: `Each cell is an order. The orders of customer ${FIRST_CUSTOMER} are scattered. Run the query to find them, or press a cell to query its customer.`,
  narrate,
  events: {
    'orders.query': ({ customer }) => sentence`The query is ${code(queryOf(customer))}.`,
    'orders.entry': ({ id }) => `The index gets an entry for order ${id}.`,
    'orders.read': ({ id, source }) =>
      `The query reads the ${source === 'index' ? 'index entry' : 'row'} of order ${id}.`,
    'orders.result': ({ rowCount }) => `The query returns ${plural(rowCount, 'row')}.`,
  },
});

function project(state: ScatteredState, { event }: Recorded<ScatteredEvent>): ScatteredState {
  switch (event.type) {
    case 'orders.query':
      return { ...state, customer: event.customer, read: UNREAD };
    case 'orders.entry':
      return { ...state, read: UNREAD, entries: { ...state.entries, [event.id]: event.position } };
    case 'orders.read': {
      const read = { ...state.read, [event.source]: [...state.read[event.source], event.id] };
      const kind = read.index.length > 0 ? 'indexed' : 'scan';
      const costs = { ...state.costs, [kind]: read.table.length + read.index.length };
      return { ...state, read, costs };
    }
    case 'orders.result':
      return state;
  }
}

function narrate(passage: Passage<ScatteredAction, ScatteredState, ScatteredEvent>): StepDrafts {
  const { customer, read, costs } = passage.after;
  const rowCount = passage.find('orders.result')?.event.rowCount;
  if (read.index.length === 0)
    return [
      {
        name: 'Scan',
        phrase: 'The query tests every row',
        caption: 'The table is sorted by order ID, not by customer, so the query tests every row.',
        at: passage.end,
        motionMs: EVERY_ROW_MS,
        focus: 'table',
        code: 'choice',
      },
      {
        name: 'Cost',
        caption: `The table is not sorted by customer, so the query read all ${costs.scan} rows to find ${rowCount}. Add an index, and compare.`,
        focus: 'scan',
        code: 'discard',
      },
    ];
  const built = passage.all('orders.entry').at(-1);
  return [
    built && {
      name: 'Build',
      phrase: sentence`The index sorts copies of ${code('customer_id')}`,
      caption: sentence`The index copies the ${code('customer_id')} of every row, and keeps the copies in sorted order.`,
      at: built,
      motionMs: EVERY_ROW_MS,
      focus: 'index',
      code: 'build',
    },
    {
      name: 'Range',
      phrase: 'The query reads one range of entries',
      caption: `In the index, the ${rowCount} entries of customer ${customer} are adjacent, so the query reads only that range.`,
      at: passage.all('orders.read').findLast(({ event }) => event.source === 'index'),
      focus: 'range',
      code: 'range',
    },
    {
      name: 'Lookups',
      phrase: 'Each entry leads to its row',
      caption: 'Each entry points to its row, so the query looks up only those rows.',
      at: passage.end,
      focus: 'found',
      code: 'sql.fetch',
    },
    {
      name: 'Cost',
      caption: `The customer’s entries are adjacent, so the query read ${costs.indexed} keys instead of ${SIZE.orders}: ${read.index.length} index entries and ${read.table.length} rows.`,
      focus: 'indexed',
      code: 'summary',
    },
  ];
}
