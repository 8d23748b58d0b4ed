// The scenario of the Bloom filter figure. Its script builds a filter small enough to inspect bit
// by bit, and the sweep uses it with large filters.

import { boolean, integer, matching } from '../../../kit/play/action-schema.ts';
import { type ActionButton, defineScenario } from '../../../kit/play/scenario.ts';
import { grouped } from '../../../kit/text/format.ts';
import { type FilterState, NO_FILTER, projectFilter } from './projection.ts';
import { events, narrate, percentText } from './story.ts';
import { ASKED_MAX, type FilterAction, type FilterEvent, FilterWorld, keyOf } from './world.ts';

const KEYS_MAX = 4096;
const BITS_MAX = 32;
export const KEY_CHARACTERS_MAX = 40;

const isKey = matching(new RegExp(`^.{0,${KEY_CHARACTERS_MAX}}$`, 's'));

const ASK_ONE: FilterAction = { do: 'ask-many', there: false, count: 1 };
export const ASK_MANY: FilterAction = { do: 'ask-many', there: false, count: ASKED_MAX };
export const FIND: FilterAction = { do: 'find' };

/** Returns the actions that build a filter and look up `count` missing keys. */
export function filterAsked(keys: number, bitsPerKey: number, count: number): FilterAction[] {
  return [
    { do: 'build', keys, bitsPerKey },
    { do: 'ask-many', there: false, count },
  ];
}

export const bloom = defineScenario<FilterWorld, FilterAction, FilterState, FilterEvent>({
  id: 'bloom',
  script: [{ do: 'build', keys: 15, bitsPerKey: 8 }, ASK_ONE],
  actions: {
    build: {
      label: ({ keys, bitsPerKey }) => `${keys} keys, ${bitsPerKey} bits each`,
      fields: { keys: integer(1, KEYS_MAX), bitsPerKey: integer(1, BITS_MAX) },
    },
    ask: { label: ({ key }) => `Query ${key}`, fields: { key: isKey } },
    add: { label: ({ key }) => `Add ${key}`, fields: { key: isKey } },
    find: 'Find a false positive',
    'ask-many': {
      label({ there, count }) {
        const kind = there ? 'stored' : 'missing';
        return count === 1 ? `Query a ${kind} key` : `Query ${grouped(count)} ${kind} keys`;
      },
      fields: { there: boolean, count: integer(1, ASKED_MAX) },
    },
  },

  create: (context) => new FilterWorld(context),
  initial: NO_FILTER,
  project: projectFilter,

  opening: 'Fifteen keys are about to be added to a filter of a few bytes.',
  poster: (entries) => entries.findLastIndex(({ event }) => event.type === 'filter.add') + 1,
  prompt: ({ keys, probes }) =>
    `Each of the table’s ${keys} keys has set ${probes} of these bits to 1, like the key shown. Query a missing key, or add your own.`,
  narrate,
  events,
  buttons,
});

/** The exercise's scenario: 1,000 keys in a filter that is too small for them. */
export const reachOnePercent: typeof bloom = {
  ...bloom,
  id: 'reach-one-percent',
  script: filterAsked(1000, 4, ASKED_MAX),
  opening: 'A thousand keys are about to be added to a filter.',
  poster: ({ length }) => length, // shows the false positive rate that the reader must reduce
  prompt: ({ bitsPerKey, falsePositives, missingAsked }) =>
    `At ${bitsPerKey} bits per key, the false positive rate is ${percentText(falsePositives, missingAsked)}. Choose another number of bits per key.`,
};

/** Suggests one query at a time: a missing key, a stored key, and then many missing keys. */
function buttons({ keys, ownKeys, shown }: FilterState): ActionButton<FilterAction>[] {
  if (keys === 0) return [{ action: ASK_ONE, unavailable: 'There is no filter yet.' }];
  if (shown?.verdict === 'added' && ownKeys > 0)
    return [{ action: { do: 'ask', key: shown.key }, label: 'Query the added key' }];
  if (!shown || shown.verdict === 'added') return [{ action: ASK_ONE }];
  if (shown.there) return [{ action: ASK_MANY, label: `Query ${grouped(ASKED_MAX)} keys` }];
  return [{ action: { do: 'ask', key: keyOf(1) }, label: 'Query a stored key' }];
}
