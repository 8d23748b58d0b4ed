// Scenario: an import makes the statistics stale, so the planner keeps choosing the wrong index.

import type { Recorded } from '../../../kit/engine.ts';
import { defineScenario } from '../../../kit/play/scenario.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { grouped } from '../../../kit/text/format.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import {
  type Counts,
  CUSTOMER,
  IMPORTED,
  type IndexName,
  type StaleAction,
  type StaleEvent,
  StaleWorld,
} from './world.ts';

export type Phase = 'before' | 'stale' | 'analyzed';

export interface StaleState {
  readonly phase: Phase;
  readonly estimated: Counts;
  readonly actual: Counts;
  /** The index that the latest query used, and the entries that it has read from it. */
  readonly scan?: { readonly index: IndexName; readonly entries: number } | undefined;
  /** The keys that the latest query of each phase has read. */
  readonly costs: Readonly<Partial<Record<Phase, number>>>;
}

const NONE: Counts = { by_customer: 0, by_status: 0 };

export const entriesText = (count: number): string =>
  `${grouped(count)} ${count === 1 ? 'entry' : 'entries'}`;

export const staleStatistics = defineScenario<StaleWorld, StaleAction, StaleState, StaleEvent>({
  id: 'stale-statistics',
  actions: {
    query: 'Run query',
    import: `Import ${grouped(IMPORTED)} orders`,
    analyze: 'Run ANALYZE',
  },
  create: (context) => new StaleWorld(context),
  initial: { phase: 'before', estimated: NONE, actual: NONE, costs: {} },
  project,
  buttons: ({ phase, costs }) => [
    { action: { do: 'query' }, isSuggested: phase === 'before' && costs.before === undefined },
    {
      action: { do: 'import' },
      isSuggested: true,
      unavailable: phase === 'before' ? undefined : 'The orders have been imported.',
    },
    {
      action: { do: 'analyze' },
      isSuggested: true,
      unavailable: phase === 'stale' ? undefined : 'The statistics are up to date.',
    },
  ],
  opening: 'The table is empty.',
  prompt: `Either index can find the new orders of customer ${CUSTOMER}. Each cell is a matching index entry. Run the query to see which is used.`,
  narrate,
  events: {
    'orders.insert': ({ actual }) =>
      `Orders are inserted. New orders: ${grouped(actual.by_status)}.`,
    'orders.analyze': () => sentence`${code('ANALYZE')} stores the statistics of the table.`,
    'orders.plan': ({ index }) => sentence`The planner chooses ${code(index)}.`,
    'orders.read': ({ entries, keys }) =>
      `The query reads ${grouped(keys)} of the keys of the ${entries > 0 ? 'index' : 'table'}.`,
  },
});

function project(state: StaleState, { event }: Recorded<StaleEvent>): StaleState {
  const { phase, scan, costs } = state;
  switch (event.type) {
    case 'orders.insert': {
      const next = state.estimated.by_customer > 0 ? 'stale' : phase;
      return { ...state, actual: event.actual, scan: undefined, phase: next };
    }
    case 'orders.analyze': {
      const next = phase === 'stale' ? 'analyzed' : phase;
      return { ...state, estimated: event.estimated, scan: undefined, phase: next };
    }
    case 'orders.plan':
      return {
        ...state,
        scan: { index: event.index, entries: 0 },
        costs: { ...costs, [phase]: 0 },
      };
    case 'orders.read':
      return {
        ...state,
        scan: scan && { ...scan, entries: scan.entries + event.entries },
        costs: { ...costs, [phase]: (costs[phase] ?? 0) + event.keys },
      };
  }
}

function narrate(passage: Passage<StaleAction, StaleState, StaleEvent>): StepDrafts {
  const { phase, estimated, actual, costs } = passage.after;
  const plan = passage.find('orders.plan');
  if (plan === undefined) return [];
  const { index } = plan.event;
  const other = index === 'by_status' ? 'by_customer' : 'by_status';
  const imported = passage.all('orders.insert').at(-1);
  const analyzed = passage.find('orders.analyze');
  const keys = `${grouped(costs[phase] ?? 0)} keys`;
  const results = {
    before: `The planner chose the lower estimate, which was right. The query read ${keys}: an entry and its row. Now import some orders.`,
    stale: `The query read ${keys}, because the planner expected ${entriesText(estimated[index])} where there are ${grouped(actual[index])}. Run ANALYZE.`,
    analyzed: `The same query on the same rows read ${keys} instead of ${grouped(costs.stale ?? 0)}. Only the statistics have changed.`,
  };
  const reads = passage.all('orders.read');
  const reading = moving('Read', 'The query reads entries and their rows', reads);
  return [
    imported && {
      caption:
        'The import adds new orders of other customers. It updates the indexes, but not the statistics.',
      ...moving('Import', 'New orders add entries to the index', [imported]),
      focus: 'actual-by_status',
      code: 'import',
    },
    analyzed && {
      caption: sentence`${code('ANALYZE')} reads the table and replaces the statistics. The planner now expects ${grouped(estimated.by_status)} new orders.`,
      ...moving('Analyze', 'ANALYZE reads the table', [analyzed]),
      focus: 'estimated-by_status',
    },
    {
      caption: sentence`From its statistics, the planner ${phase === 'stale' ? 'still ' : ''}expects ${entriesText(estimated[index])} in ${code(index)} and ${grouped(estimated[other])} in ${code(other)}, so it chooses ${code(index)}.`,
      ...moving('Plan', 'The planner compares its two estimates', [plan]),
      focus: 'planner',
    },
    phase === 'stale' && {
      caption:
        'The query reads the entry and the row of every new order, and discards those of other customers.',
      ...reading,
      focus: `actual-${index}`,
      code: 'discard',
    },
    {
      ...(phase === 'stale' ? { name: 'Cost' } : reading),
      caption: results[phase],
      focus: phase,
      code: phase === 'before' ? 'estimate' : phase,
    },
  ];
}

function moving(name: string, phrase: string, legs: readonly Recorded<StaleEvent>[]) {
  return { name, phrase, legs, at: legs.at(-1), motionMs: 1600 + 900 * legs.length };
}
