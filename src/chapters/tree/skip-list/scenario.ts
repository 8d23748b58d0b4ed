// The scenario of the skip list figure: searches in a list of twelve letters, whose node heights
// the reader controls.

import { Random, type Recorded } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import type { Mark, Scenario } from '../../../kit/play/scenario.ts';
import { comparisons, type ListState, NO_LIST, projectList } from './projection.ts';
import { KEYS, LEVELS, type ListAction, type ListEvent, ListWorld } from './world.ts';

/** The initial heights of the twelve nodes, a typical result of coin flips. */
export const HEIGHTS: readonly number[] = [1, 2, 1, 3, 1, 1, 2, 1, 4, 1, 2, 1];
export const SOUGHT = 'p';

export const skipList: Scenario<ListWorld, ListAction, ListState, ListEvent> = {
  id: 'skip-list',
  version: 1,
  seed: 1,
  script: [
    { do: 'build', heights: HEIGHTS },
    { do: 'search', key: SOUGHT },
  ],
  create: (context) => new ListWorld(context),
  apply: (world, action) => world.apply(action),
  initial: NO_LIST,
  project: projectList,
  opening: ['Twelve keys will be inserted in sorted order, with heights chosen by coin flips.'],
  caption,
  mark,
  label,
  buttons: () => [],
  posed: () => [
    'The search for ',
    { code: SOUGHT },
    ' moves right along the highest link that doesn’t overshoot, and skips the keys below it. Try other heights.',
  ],
  parse,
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

function caption({ event }: Recorded<ListEvent>, state: ListState): Caption {
  switch (event.type) {
    case 'list.build':
      return buildCaption(state);
    case 'search.begin':
      return event.height === undefined
        ? [
            'The search for ',
            { code: event.key },
            ' starts at the head of the list, on the top level.',
          ]
        : [
            'To insert ',
            { code: event.key },
            ` with height ${event.height}, the list first searches for its position.`,
          ];
    case 'search.compare':
      return compareCaption(event);
    case 'search.end':
      return endCaption(event, state);
    case 'list.link':
      return [
        `Level ${event.level}: `,
        { code: event.from },
        ' now points to ',
        { code: event.key },
        ', which points to ',
        { code: event.to },
        '.',
      ];
    case 'list.grown':
      return [
        { code: event.node.key },
        ` is inserted on ${levelsText(event.node.height)}. No other links changed.`,
      ];
  }
}

function buildCaption({ nodes }: ListState): Caption {
  const links = nodes.reduce((sum, { height }) => sum + height, 0);
  return [
    `The list has ${nodes.length} nodes and ${links} links, an average of ${(links / nodes.length).toFixed(1)} per node.`,
  ];
}

const levelsText = (count: number) => `${count} ${count === 1 ? 'level' : 'levels'}`;

type Of<T extends ListEvent['type']> = Extract<ListEvent, { type: T }>;

function compareCaption({ level, from, to, order }: Of<'search.compare'>): Caption {
  const down = level > 0 ? 'The search drops one level.' : 'This is the bottom level.';
  const where = `Level ${level}: `;
  if (order === 'end') return [where, { code: from }, ` has no successor. ${down}`];
  const read: Caption = [where, { code: from }, ' points to ', { code: to }];
  if (order === 'before') return [...read, ', which is smaller, so the search advances.'];
  if (order === 'after') return [...read, `, which is larger. ${down}`];
  return [
    ...read,
    level > 0
      ? `, which matches, but a newer version could precede it. ${down}`
      : ', which matches.',
  ];
}

function endCaption({ key, found }: Of<'search.end'>, state: ListState): Caption {
  const count = comparisons(state);
  const what = `The search made ${count} ${count === 1 ? 'comparison' : 'comparisons'} in a list of ${state.nodes.length} keys.`;
  return [{ code: key }, found ? ' is found. ' : ' is not in the list. ', what];
}

function label(action: ListAction): string {
  switch (action.do) {
    case 'build':
      return `Heights ${action.heights.join('')}`;
    case 'search':
      return `Search ${action.key}`;
    case 'insert':
      return `Insert ${action.key}, height ${action.height}`;
  }
}

function parse(given: unknown): ListAction | undefined {
  const { do: what, key, height, heights } = given as Record<string, unknown>;
  if (what === 'build') return isHeights(heights) ? { do: 'build', heights } : undefined;
  if (!isKey(key)) return undefined;
  if (what === 'search') return { do: 'search', key };
  return what === 'insert' && isHeight(height) ? { do: 'insert', key, height } : undefined;
}

function isHeights(given: unknown): given is number[] {
  return Array.isArray(given) && given.length === KEYS.length && given.every(isHeight);
}

function isHeight(given: unknown): given is number {
  return Number.isInteger(given) && (given as number) >= 1 && (given as number) <= LEVELS;
}

export function isKey(given: unknown): given is string {
  return typeof given === 'string' && /^[a-z]$/.test(given);
}
