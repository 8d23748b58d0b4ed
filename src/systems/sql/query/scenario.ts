// Builds the scenario of a query figure, which has a button for each of a few fixed queries.

import { oneOf } from '../../../kit/play/action-schema.ts';
import { defineScenario, type Scenario } from '../../../kit/play/scenario.ts';
import { initialState, project, type QueryState } from './projection.ts';
import type { QueryName } from './queries.ts';
import { narrate, QUERY_EVENTS } from './story.ts';
import { type QueryEvent, QueryWorld, type RunAction } from './world.ts';

export type QueryScenario = Scenario<QueryWorld, RunAction, QueryState, QueryEvent>;

interface Options {
  readonly id: string;
  /** The label of each query's button, in the order of the story. */
  readonly labels: Partial<Record<QueryName, string>>;
  readonly prompt: string;
}

export const run = (query: QueryName): RunAction => ({ do: 'run', query });

export function queryScenario({ id, labels, prompt }: Options): QueryScenario {
  const names = Object.keys(labels) as QueryName[];
  const first = names[0]!;
  return defineScenario<QueryWorld, RunAction, QueryState, QueryEvent>({
    id,
    actions: { run: { label: ({ query }) => labels[query]!, fields: { query: oneOf(names) } } },
    create: ({ trace }) => new QueryWorld(trace, first),
    initial: initialState(first),
    project,
    buttons: ({ finished }) =>
      names.map((query) => ({ action: run(query), isSuggested: !finished[query] })),
    opening: prompt,
    prompt,
    narrate,
    events: QUERY_EVENTS,
  });
}
