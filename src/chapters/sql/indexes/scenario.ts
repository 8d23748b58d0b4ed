// Scenario: the key ranges that a query reads, for a choice of condition and index.

import type { Recorded } from '../../../kit/engine.ts';
import { oneOf, optional } from '../../../kit/play/action-schema.ts';
import { type Context, defineScenario } from '../../../kit/play/scenario.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import type { Caption } from '../../../kit/text/caption.ts';
import { grouped } from '../../../kit/text/format.ts';
import { SQL_EVENTS } from '../../../systems/sql/descriptions.ts';
import { keysRead, readsIn } from '../../../systems/sql/events.ts';
import {
  CONDITIONS,
  INDEXES,
  type IndexesEvent,
  type IndexesState,
  indexName,
  LARGE_SIZES,
  type QueryAction,
  runQuery,
  VARIANTS,
  WHERES,
} from './world.ts';

const FIRST_QUERY: QueryAction = { do: 'query', where: 'day', index: 'none' };
const NOT_RUN = { reads: [], returned: undefined, rowCount: 0 };

export const indexes = defineScenario<
  Context<IndexesEvent>,
  QueryAction,
  IndexesState,
  IndexesEvent
>({
  id: 'indexes',
  script: [FIRST_QUERY],
  actions: {
    query: {
      label: ({ where, index }) => `WHERE ${CONDITIONS[where]}; index: ${index}`,
      fields: {
        where: oneOf(WHERES),
        index: oneOf(INDEXES),
        orders: optional(oneOf(LARGE_SIZES)),
        variant: optional(oneOf(VARIANTS)),
      },
    },
  },
  create: (context) => context,
  apply: ({ trace }, query) => runQuery(query, trace),
  initial: { query: FIRST_QUERY, plan: undefined, rows: [], entries: [], ...NOT_RUN },
  project,
  opening: 'The query has not been planned yet.',
  prompt: ({ reads, rowCount }) =>
    `Without an index, the query reads all ${keysRead(reads)} rows to find ${rowCount}. Choose the index that starts with day.`,
  narrate,
  events: {
    ...SQL_EVENTS,
    'shop.plan': () => 'The planner compares the condition with the columns of each index.',
  },
});

function project(state: IndexesState, { event }: Recorded<IndexesEvent>): IndexesState {
  switch (event.type) {
    case 'shop.plan': {
      const { query, plan, rows, entries } = event;
      return { query, plan, rows, entries, ...NOT_RUN };
    }
    case 'sql.read':
      return { ...state, reads: [...state.reads, event] };
    case 'sql.result':
      return {
        ...state,
        returned: event.rows.map(([id]) => id as string),
        rowCount: event.rowCount,
      };
  }
}

function narrate(passage: Passage<QueryAction, IndexesState, IndexesEvent>): StepDrafts {
  const { action, after } = passage;
  const reads = passage.all('sql.read');
  const scan = reads.find(({ event }) => event.source.kind === 'index');
  const result = { caption: resultCaption(after), focus: 'tally' };
  if (scan === undefined)
    return [
      { caption: whyUnused(action), at: passage.find('shop.plan'), focus: 'index' },
      {
        caption: 'The query scans the whole table, and tests every row.',
        at: reads.at(-1),
        focus: 'table',
      },
      result,
    ];
  const [first, second] = action.index.split(', ');
  const isExact = keysRead(readsIn(after.reads, 'orders', indexName(action))) === after.rowCount;
  const range = isExact
    ? 'the matching entries are adjacent. The query scans only that range.'
    : `the query scans one range, which includes entries with the wrong ${second}.`;
  const search = {
    caption: `The index is sorted by ${first} first, so ${range}`,
    at: scan,
    focus: 'index',
  };
  if (action.variant === 'covered') return [search, result];
  return [
    search,
    {
      caption: 'Each entry ends with an order’s ID, so the query looks up only those rows.',
      at: reads.at(-1),
      focus: 'table',
    },
    result,
  ];
}

function whyUnused({ where, index }: QueryAction): string {
  const [first, second] = index.split(', ');
  if (index === 'none') return 'There is no index, and the table is sorted only by ID.';
  return where === 'lower(status)'
    ? 'The index is sorted by the stored values, not by lower(status), so it has no range to scan.'
    : `The index is sorted by ${first} first, so entries with the same ${second} are scattered.`;
}

function resultCaption({ query, reads, rows, rowCount }: IndexesState): Caption {
  const [keyCount, total] = [keysRead(reads), grouped(rows.length)];
  if (reads.every(({ source }) => source.kind === 'table')) {
    const cause = query.index === 'none' ? 'Without an index,' : 'The index is ignored, so';
    const reason = query.index === 'none' ? '' : ` The index does not start with ${query.where}.`;
    return [`${cause} the query reads all ${total} rows to find ${grouped(rowCount)}.${reason}`];
  }
  const cost = `With the index, the query reads ${grouped(keyCount)} keys instead of ${total}`;
  if (query.variant === 'covered')
    return [`${cost}. It looks up no rows, because the entries contain id and day.`];
  if (keyCount > 2 * rowCount)
    return [`${cost}, for ${grouped(rowCount)} rows. The other column order reads fewer.`];
  const verb = query.variant === 'limit' ? 'It needs no sort, and stops after' : 'These are';
  return [`${cost}. ${verb} ${grouped(rowCount)} entries and their rows.`];
}
