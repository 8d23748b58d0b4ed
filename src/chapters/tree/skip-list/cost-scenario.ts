// The scenario of the search cost figure and its sweep: three skip lists with the same keys and
// different promotion probabilities.

import type { Recorded } from '../../../kit/engine.ts';
import { actionParser, integer, oneOf } from '../../../kit/play/action-schema.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import type { ActionButton, Mark, Scenario } from '../../../kit/play/scenario.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { grouped } from '../../../kit/ui/format.ts';
import {
  COST_KEYS_MAX,
  type CostAction,
  type CostEvent,
  CostWorld,
  ODDS,
  type Odds,
  SEARCHES,
} from './cost.ts';

export interface CostState {
  readonly keys: number;
  readonly odds: Odds;
  readonly levels: readonly number[];
  /** The key of the current search, and its comparisons on each level. */
  readonly key: string | undefined;
  readonly compared: readonly number[];
  /** The number of searches in this list so far, and their total comparisons. */
  readonly searches: number;
  readonly sum: number;
}

const NO_COST: CostState = {
  keys: 0,
  odds: 2,
  levels: [],
  key: undefined,
  compared: [],
  searches: 0,
  sum: 0,
};

export const withAllOdds = (keys: number): CostAction[] =>
  ODDS.map((odds) => ({ do: 'measure', keys, odds }));

export const cost: Scenario<CostWorld, CostAction, CostState, CostEvent> = {
  id: 'skip-list-cost',
  version: 1,
  seed: 4,
  script: withAllOdds(1024),
  create: (context) => new CostWorld(context),
  apply: (world, action) => world.apply(action),
  initial: NO_COST,
  project,
  opening: ['A large skip list is about to be built and searched.'],
  narrate,
  caption,
  mark,
  label: ({ keys, odds }) => `${grouped(keys)} keys, ${oddsText(odds)}`,
  buttons: ({ keys }): ActionButton<CostAction>[] =>
    ODDS.map((odds) => ({ action: { do: 'measure', keys: keys || 1024, odds } })),
  parse: actionParser<CostAction>({
    measure: { keys: integer(SEARCHES / 2, COST_KEYS_MAX), odds: oneOf(ODDS) },
  }),
  poster: (entries) => entries.findIndex(({ event }) => event.type === 'cost.mean') + 1,
};

export function oddsText(odds: Odds): string {
  if (odds === 1) return 'all heights 1';
  return odds === 2 ? 'probability 1/2' : 'probability 1/4';
}

function project(state: CostState, { event }: Recorded<CostEvent>): CostState {
  switch (event.type) {
    case 'cost.list':
      return { ...NO_COST, keys: event.keys, odds: event.odds, levels: event.levels };
    case 'cost.search': {
      const { key, compared } = event;
      const sum = state.sum + total(compared);
      return { ...state, key, compared, searches: state.searches + 1, sum };
    }
    case 'cost.mean':
      return state;
  }
}

export const total = (counts: readonly number[]) => counts.reduce((sum, count) => sum + count, 0);

function narrate(passage: Passage<CostAction, CostState, CostEvent>): StepDrafts {
  const [built] = passage.entries;
  const mean = passage.find('cost.mean');
  return [
    built && { at: built, focus: 'levels', caption: caption(built, passage.after) },
    mean && { focus: 'average', caption: caption(mean, passage.after) },
  ];
}

function caption({ event }: Recorded<CostEvent>, { levels }: CostState): Caption {
  switch (event.type) {
    case 'cost.list':
      return [
        `With ${grouped(event.keys)} keys and ${oddsText(event.odds)}, the list has height ${event.levels.length}.`,
      ];
    case 'cost.search':
      return [
        'Finding ',
        { code: event.key },
        ` takes ${total(event.compared)} comparisons on ${levels.length} levels.`,
      ];
    case 'cost.mean':
      return [
        `With ${grouped(event.keys)} keys and ${oddsText(event.odds)}, ${SEARCHES} searches take an average of ${event.mean.toFixed(1)} comparisons.`,
      ];
  }
}

function mark({ event }: Recorded<CostEvent>): Mark | undefined {
  if (event.type === 'cost.list') return { kind: 'write', label: oddsText(event.odds) };
  return event.type === 'cost.mean' ? { kind: 'sync', label: 'the average' } : undefined;
}
