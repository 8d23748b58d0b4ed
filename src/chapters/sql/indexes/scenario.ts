// Scenario: the key ranges that a query reads, for a choice of condition and index.

import type { Recorded } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import type { Scenario } from '../../../kit/play/scenario.ts';
import { plural } from '../../../kit/ui/format.ts';
import { keysRead, type ReadEvent } from '../../../kit/worlds/sql/events.ts';
import {
  CONDITIONS,
  INDEXES,
  type IndexesEvent,
  type PlanEvent,
  type QueryAction,
  runQuery,
} from './world.ts';

export interface IndexesState extends Omit<PlanEvent, 'type' | 'plan'> {
  readonly plan: PlanEvent['plan'] | undefined;
  readonly reads: readonly ReadEvent[];
  /** The IDs of the rows that the query returned, once it has finished. */
  readonly returned: readonly string[] | undefined;
}

type Trace = (event: IndexesEvent) => void;
export type IndexesScenario = Scenario<Trace, QueryAction, IndexesState, IndexesEvent>;

const SCRIPT: QueryAction = { do: 'query', where: 'status', index: 'status, day' };
const NOT_RUN = { reads: [], returned: undefined };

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
  caption,
  label: ({ where, index }) => `WHERE ${CONDITIONS[where]}; index: ${index}`,
  // The controls are on the stage, because they replace the whole run.
  buttons: () => [],
  parse,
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
      return { ...state, returned: event.rows.map(([id]) => id as string) };
  }
}

function caption({ event }: Recorded<IndexesEvent>, state: IndexesState): Caption {
  switch (event.type) {
    case 'shop.plan':
      return ['The planner compares the condition with the columns of each index.'];
    case 'sql.read': {
      const count = event.keyCount;
      if (event.source.kind === 'index')
        return [
          `The query scans one range of the index and finds ${plural(count, 'entry', 'entries')}.`,
        ];
      return event.kind === 'get'
        ? [
            `Each entry ends with an order’s ID, so the query looks up ${plural(count, 'row')} directly.`,
          ]
        : [`The query scans ${plural(count, 'row')} and tests each one.`];
    }
    case 'sql.result':
      return explanation(state, event.rowCount);
  }
}

function explanation({ query, reads }: IndexesState, rowCount: number): Caption {
  const [first, second] = query.index.split(', ') as [string, string];
  const indexReads = reads.filter(({ source }) => source.kind === 'index');
  if (query.index === 'none')
    return ['The table is sorted only by ', { code: 'id' }, ', so the query must read every row.'];
  if (indexReads.length === 0) {
    return query.where === 'lower(status)'
      ? ['The index is ignored, because it is not sorted by ', { code: query.where }, '.']
      : [
          'The index is ignored. It is sorted by ',
          { code: first },
          ' first, so entries with the same ',
          { code: second },
          ' are scattered.',
        ];
  }
  const extraCount = keysRead(indexReads) - rowCount;
  if (extraCount === 0)
    return ['The matching entries are adjacent, so the query reads only those and their rows.'];
  return [
    'The range on ',
    { code: first },
    ` also contains ${plural(extraCount, 'entry', 'entries')} with the wrong `,
    { code: second },
    '. Try the other column order.',
  ];
}

function parse(given: unknown): QueryAction | undefined {
  if (typeof given !== 'object' || given === null) return undefined;
  const action = given as Record<string, unknown>;
  const where = Object.keys(CONDITIONS).find((name) => name === action['where']);
  const index = INDEXES.find((columns) => columns === action['index']);
  if (action['do'] !== 'query' || where === undefined || index === undefined) return undefined;
  return { do: 'query', where: where as QueryAction['where'], index };
}
