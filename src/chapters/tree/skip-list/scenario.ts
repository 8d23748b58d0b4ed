// The scenario of the skip list figure: inserts and searches in a list that starts with twelve letters
// or empty, whose node heights the reader controls, and searches in much larger lists.

import { Random } from '../../../kit/engine.ts';
import { anyText, integer, listOf, oneOf } from '../../../kit/play/action-schema.ts';
import { type ActionButton, defineScenario } from '../../../kit/play/scenario.ts';
import { grouped } from '../../../kit/text/format.ts';
import { LARGE_SIZES } from './large.ts';
import { type ListState, NO_LIST, projectList } from './projection.ts';
import { events, narrate } from './story.ts';
import { KEYS, LEVELS, type ListAction, type ListEvent, ListWorld } from './world.ts';

/** The initial heights of the twelve nodes, a typical result of coin flips. */
export const HEIGHTS: readonly number[] = [1, 2, 1, 3, 1, 1, 2, 1, 4, 1, 2, 1];
export const SEARCH_KEY = 'p';
export const SEARCH: ListAction = { do: 'search', key: SEARCH_KEY };

/** The keys that the Key field offers, in turn. */
const NEW_KEYS = [...'uqecsiwagmkoyzhrdnvblxfpjt'];
/** Its search takes a shortcut and meets a link that overshoots. Its coin lands heads twice. */
export const INSERT = { do: 'insert', key: 'u', height: 3 } as const;
export const EMPTY: ListAction = { do: 'build', heights: [] };
export const KEY_LENGTH_MAX = 12;

const isKey = anyText(KEY_LENGTH_MAX);
const isHeight = integer(1, LEVELS);
const isHeights = (value: unknown): value is number[] =>
  listOf(isHeight, KEYS.length)(value) && [0, KEYS.length].includes(value.length);

export const skipList = defineScenario<ListWorld, ListAction, ListState, ListEvent>({
  id: 'skip-list',
  version: 3,
  script: [{ do: 'build', heights: HEIGHTS }, INSERT],
  actions: {
    build: {
      label: ({ heights }) => (heights.length > 0 ? `Heights ${heights.join('')}` : 'Empty list'),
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
  prompt: `Level 0 links all ${KEYS.length} keys in order, and the taller towers add shortcuts. Insert ${INSERT.key}, or your own name, to build a new tower.`,
  narrate,
  events,
  buttons,
});

/** The suggested press moves from the small list to each large list, and then to the next insert. */
function buttons(state: ListState): ActionButton<ListAction>[] {
  const { nodes, target, large } = state;
  const isFirstResult = (target ?? large) !== undefined && nodes.length === KEYS.length + 1;
  const nextSize = LARGE_SIZES.find((keys) => keys > (large?.keys ?? 0));
  return [
    {
      action:
        nodes.length === KEYS.length && nextKey(state) === INSERT.key
          ? INSERT
          : { do: 'insert', key: nextKey(state), height: flipCoins(nodes.length)[0]! },
    },
    {
      action: { do: 'search-large', keys: nextSize ?? LARGE_SIZES[0] },
      isSuggested: nextSize !== undefined && (isFirstResult || large !== undefined),
    },
  ];
}

export function nextKey({ nodes }: ListState): string {
  return NEW_KEYS.find((key) => nodes.every((node) => node.key !== key)) ?? '';
}

/** Returns a random height for each key: one plus the number of consecutive heads. */
export function flipCoins(seed: number): number[] {
  const random = new Random(seed);
  return KEYS.map(() => {
    let height = 1;
    while (height < LEVELS && random.chance(1, 2)) height++;
    return height;
  });
}
