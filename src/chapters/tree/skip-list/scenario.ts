// The scenario of the skip list figure: searches in a list of twelve letters, whose node heights
// the reader controls, and in much larger lists.

import { Random, type Recorded } from '../../../kit/engine.ts';
import { actionParser, integer, listOf, matching, oneOf } from '../../../kit/play/action-schema.ts';
import type { Mark, Scenario } from '../../../kit/play/scenario.ts';
import { grouped } from '../../../kit/ui/format.ts';
import { LARGE_SIZES } from './large.ts';
import { type ListState, NO_LIST, projectList } from './projection.ts';
import { caption, narrate } from './story.ts';
import { KEYS, LEVELS, type ListAction, type ListEvent, ListWorld } from './world.ts';

/** The initial heights of the twelve nodes, a typical result of coin flips. */
export const HEIGHTS: readonly number[] = [1, 2, 1, 3, 1, 1, 2, 1, 4, 1, 2, 1];
export const SOUGHT = 'p';
export const SEARCH: ListAction = { do: 'search', key: SOUGHT };

const isKey = matching(/^[a-z]$/);
const isHeight = integer(1, LEVELS);
const isHeights = (value: unknown): value is number[] =>
  listOf(isHeight, KEYS.length)(value) && value.length === KEYS.length;

export const skipList: Scenario<ListWorld, ListAction, ListState, ListEvent> = {
  id: 'skip-list',
  version: 1,
  seed: 1,
  script: [{ do: 'build', heights: HEIGHTS }, SEARCH],
  create: (context) => new ListWorld(context),
  apply: (world, action) => world.apply(action),
  initial: NO_LIST,
  project: projectList,
  opening: ['Twelve keys will be inserted in sorted order, with heights chosen by coin flips.'],
  narrate,
  caption,
  mark,
  label,
  buttons: ({ large }) => [
    large
      ? { action: { do: 'search-large', keys: large.keys }, label: 'Search again' }
      : { action: SEARCH },
  ],
  poster: () => 1,
  prompt: () => [
    `The bottom level links all ${KEYS.length} keys in order, and the levels above are shortcuts. Press “Search for ${SOUGHT}” to use them.`,
  ],
  parse: actionParser<ListAction>({
    build: { heights: isHeights },
    search: { key: isKey },
    insert: { key: isKey, height: isHeight },
    'search-large': { keys: oneOf(LARGE_SIZES) },
  }),
};

/** Returns a random height for each key: one plus the number of consecutive heads. */
export function flipCoins(seed: number): number[] {
  const random = new Random(seed);
  return KEYS.map(() => {
    let height = 1;
    while (height < LEVELS && random.chance(1, 2)) height++;
    return height;
  });
}

function mark({ event }: Recorded<ListEvent>): Mark | undefined {
  if (event.type === 'list.build') return { kind: 'write', label: 'list built' };
  if (event.type === 'search.end') return { kind: 'sync', label: `search for ${event.key}` };
  if (event.type === 'list.grown') return { kind: 'write', label: `${event.node.key} inserted` };
  return undefined;
}

function label(action: ListAction): string {
  switch (action.do) {
    case 'build':
      return `Heights ${action.heights.join('')}`;
    case 'search':
      return `Search for ${action.key}`;
    case 'search-large':
      return `Search ${grouped(action.keys)} keys`;
    case 'insert':
      return `Insert ${action.key}, height ${action.height}`;
  }
}
