// The scenario of the skip list figure: searches in a list of twelve letters, whose node heights
// the reader controls, and in much larger lists.

import { Random } from '../../../kit/engine.ts';
import { integer, listOf, matching, oneOf } from '../../../kit/play/action-schema.ts';
import { defineScenario } from '../../../kit/play/scenario.ts';
import { grouped } from '../../../kit/ui/format.ts';
import { LARGE_SIZES } from './large.ts';
import { type ListState, NO_LIST, projectList } from './projection.ts';
import { events, narrate } from './story.ts';
import { KEYS, LEVELS, type ListAction, type ListEvent, ListWorld } from './world.ts';

/** The initial heights of the twelve nodes, a typical result of coin flips. */
export const HEIGHTS: readonly number[] = [1, 2, 1, 3, 1, 1, 2, 1, 4, 1, 2, 1];
export const SEARCH_KEY = 'p';
export const SEARCH: ListAction = { do: 'search', key: SEARCH_KEY };

const isKey = matching(/^[a-z]$/);
const isHeight = integer(1, LEVELS);
const isHeights = (value: unknown): value is number[] =>
  listOf(isHeight, KEYS.length)(value) && value.length === KEYS.length;

export const skipList = defineScenario<ListWorld, ListAction, ListState, ListEvent>({
  id: 'skip-list',
  script: [{ do: 'build', heights: HEIGHTS }, SEARCH],
  actions: {
    build: {
      label: ({ heights }) => `Heights ${heights.join('')}`,
      fields: { heights: isHeights },
    },
    search: { label: ({ key }) => `Search for ${key}`, fields: { key: isKey } },
    insert: {
      label: ({ key, height }) => `Insert ${key}, height ${height}`,
      fields: { key: isKey, height: isHeight },
    },
    'search-large': {
      label: ({ keys }) => `Search ${grouped(keys)} keys`,
      fields: { keys: oneOf(LARGE_SIZES) },
    },
  },

  create: (context) => new ListWorld(context),
  initial: NO_LIST,
  project: projectList,

  opening: 'Twelve keys will be inserted in sorted order, with heights chosen by coin flips.',
  poster: () => 1,
  prompt: `The bottom level links all ${KEYS.length} keys in order, and the levels above are shortcuts. Press “Search for ${SEARCH_KEY}” to use them.`,
  narrate,
  events,

  buttons: ({ large }) => [
    large
      ? { action: { do: 'search-large', keys: large.keys }, label: 'Search again' }
      : { action: SEARCH },
  ],
});

/** Returns a random height for each key: one plus the number of consecutive heads. */
export function flipCoins(seed: number): number[] {
  const random = new Random(seed);
  return KEYS.map(() => {
    let height = 1;
    while (height < LEVELS && random.chance(1, 2)) height++;
    return height;
  });
}
