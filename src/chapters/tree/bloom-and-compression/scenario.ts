// The scenario of the Bloom filter figure. Its script builds a filter small enough to inspect bit
// by bit, and the sweeps use it with large filters.

import type { Recorded } from '../../../kit/engine.ts';
import { actionParser, boolean, integer, matching } from '../../../kit/play/action-schema.ts';
import type { ActionButton, Mark, Scenario } from '../../../kit/play/scenario.ts';
import { grouped } from '../../../kit/ui/format.ts';
import { type FilterAction, type FilterEvent, FilterWorld } from './filter.ts';
import { type FilterState, NO_FILTER, projectFilter } from './projection.ts';
import { caption, isFalsePositive, narrate, percentText } from './story.ts';

export type FilterScenario = Scenario<FilterWorld, FilterAction, FilterState, FilterEvent>;

const KEYS_MAX = 4096;
const BITS_MAX = 32;
const ASKED_MAX = 10_000;
export const KEY_CHARACTERS_MAX = 40;

const ASK_ONE: FilterAction = { do: 'ask-many', there: false, count: 1 };

/** Returns the actions that build a filter and look up `count` missing keys. */
export function filterAsked(keys: number, bitsPerKey: number, count: number): FilterAction[] {
  return [
    { do: 'build', keys, bitsPerKey },
    { do: 'ask-many', there: false, count },
  ];
}

export const bloom: FilterScenario = {
  id: 'bloom',
  version: 1,
  seed: 1,
  script: [{ do: 'build', keys: 15, bitsPerKey: 8 }, ASK_ONE],
  create: (context) => new FilterWorld(context),
  apply: (world, action) => world.apply(action),
  initial: NO_FILTER,
  project: projectFilter,
  opening: ['Fifteen keys are about to be added to a filter of a few bytes.'],
  narrate,
  caption,
  mark,
  label,
  buttons,
  parse: actionParser<FilterAction>({
    build: { keys: integer(1, KEYS_MAX), bitsPerKey: integer(1, BITS_MAX) },
    ask: { key: matching(new RegExp(`^.{0,${KEY_CHARACTERS_MAX}}$`, 's')) },
    'ask-many': { there: boolean, count: integer(1, ASKED_MAX) },
  }),
  poster: (entries) => entries.findLastIndex(({ event }) => event.type === 'filter.add') + 1,
  prompt: ({ keys, probes }) => [
    `Each of the table’s ${keys} keys has set ${probes} of these bits to 1, like the key shown. Press “Query a missing key”.`,
  ],
};

/** The exercise's scenario: 1,000 keys in a filter that is too small for them. */
export const reachOnePercent: FilterScenario = {
  ...bloom,
  id: 'reach-one-percent',
  script: filterAsked(1000, 4, ASKED_MAX),
  opening: ['A thousand keys are about to be added to a filter.'],
  poster: ({ length }) => length, // shows the false positive rate that the reader must reduce
  prompt: ({ bitsPerKey, falsePositives, missingAsked }) => [
    `At ${bitsPerKey} bits per key, the false positive rate is ${percentText(falsePositives, missingAsked)}. Choose another number of bits per key.`,
  ],
};

function mark(entry: Recorded<FilterEvent>): Mark | undefined {
  const { event } = entry;
  if (event.type === 'filter.build') return { kind: 'write', label: 'a filter is built' };
  const isOne = event.type === 'filter.ask' && !event.many;
  if (isOne && isFalsePositive(entry)) return { kind: 'error', label: 'a false positive' };
  return undefined;
}

function label(action: FilterAction): string {
  switch (action.do) {
    case 'build':
      return `${action.keys} keys, ${action.bitsPerKey} bits each`;
    case 'ask':
      return `Query ${action.key}`;
    case 'ask-many':
      if (action.count === 1) return `Query a ${action.there ? 'stored' : 'missing'} key`;
      return `Query ${grouped(action.count)} ${action.there ? 'stored' : 'missing'} keys`;
  }
}

function buttons({ keys }: FilterState): ActionButton<FilterAction>[] {
  const unavailable = keys === 0 ? 'There is no filter yet.' : undefined;
  return [
    { action: ASK_ONE, unavailable },
    { action: { do: 'ask-many', there: false, count: ASKED_MAX }, unavailable },
  ];
}
