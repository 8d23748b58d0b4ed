// Scenario: the key ranges that a query reads, for a choice of condition and index.

import type { Recorded } from '../../../kit/engine.ts';
import { oneOf, optional } from '../../../kit/play/action-schema.ts';
import { type Context, defineScenario } from '../../../kit/play/scenario.ts';
import { SQL_EVENTS } from '../../../kit/worlds/sql/descriptions.ts';
import { keysRead } from '../../../kit/worlds/sql/events.ts';
import { narrate } from './story.ts';
import {
  CONDITIONS,
  INDEXES,
  type IndexesEvent,
  type IndexesState,
  LARGE_SIZES,
  type QueryAction,
  runQuery,
} from './world.ts';

const FIRST_QUERY: QueryAction = { do: 'query', where: 'status', index: 'day, status' };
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
        where: oneOf(Object.keys(CONDITIONS) as QueryAction['where'][]),
        index: oneOf(INDEXES),
        orders: optional(oneOf(LARGE_SIZES)),
      },
    },
  },
  create: (context) => context,
  apply: ({ trace }, query) => runQuery(query, trace),
  initial: { query: FIRST_QUERY, plan: undefined, rows: [], entries: [], ...NOT_RUN },
  project,
  opening: 'The query has not been planned yet.',
  prompt: ({ reads, rowCount }) =>
    `The index contains the status, but the query ignores it, and reads all ${keysRead(reads)} rows to find ${rowCount}. Swap the columns of the index.`,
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
