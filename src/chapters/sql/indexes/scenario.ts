// Scenario: the key ranges that a query reads, for a choice of condition and index.

import type { Recorded } from '../../../kit/engine.ts';
import { actionParser, oneOf, optional } from '../../../kit/play/action-schema.ts';
import type { Scenario } from '../../../kit/play/scenario.ts';
import { keysRead, type ReadEvent } from '../../../kit/worlds/sql/events.ts';
import { caption, narrate } from './story.ts';
import {
  CONDITIONS,
  INDEXES,
  type IndexesEvent,
  LARGE_SIZES,
  type PlanEvent,
  type QueryAction,
  runQuery,
} from './world.ts';

export interface IndexesState extends Omit<PlanEvent, 'type' | 'plan'> {
  readonly plan: PlanEvent['plan'] | undefined;
  readonly reads: readonly ReadEvent[];
  /** The IDs of the first rows that the query returned, once it has finished. */
  readonly returned: readonly string[] | undefined;
  readonly rowCount: number;
}

type Trace = (event: IndexesEvent) => void;
export type IndexesScenario = Scenario<Trace, QueryAction, IndexesState, IndexesEvent>;

const SCRIPT: QueryAction = { do: 'query', where: 'day', index: 'none' };
const NOT_RUN = { reads: [], returned: undefined, rowCount: 0 };

export const indexes: IndexesScenario = {
  id: 'indexes',
  version: 1,
  seed: 1,
  script: [SCRIPT],
  create: ({ trace }) => trace,
  apply: (trace, query) => runQuery(query, trace),
  initial: { query: SCRIPT, plan: undefined, rows: [], entries: [], ...NOT_RUN },
  project,
  opening: ['The query has not been planned yet.'],
  prompt: ({ reads, rowCount }) => [
    `Without an index, the query reads all ${keysRead(reads)} rows to find ${rowCount}. Add an index, and compare.`,
  ],
  narrate,
  caption,
  label: ({ where, index }) => `WHERE ${CONDITIONS[where]}; index: ${index}`,
  // The figure supplies the controls, because they replace the whole run.
  buttons: () => [],
  parse: actionParser<QueryAction>({
    query: {
      where: oneOf(Object.keys(CONDITIONS) as QueryAction['where'][]),
      index: oneOf(INDEXES),
      orders: optional(oneOf(LARGE_SIZES)),
    },
  }),
};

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
