// The steps and event descriptions of the skip list figure.

import { hex, utf8 } from '../../../kit/engine.ts';
import type { Descriptions } from '../../../kit/events/description.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import { fullCaption } from '../../../kit/play/full.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import {
  endOfDraft,
  type Passage,
  type StepDraft,
  type StepDrafts,
} from '../../../kit/play/steps.ts';
import { grouped, listText, plural } from '../../../kit/ui/format.ts';
import type { LargeSearch } from './large.ts';
import {
  comparisons,
  type ListState,
  levelsOf,
  linksFollowed,
  listComparisons,
} from './projection.ts';
import {
  END,
  HEAD,
  LEVELS,
  type ListAction,
  type ListEvent,
  NODES_MAX,
  nameOfKey,
  SCROLLING_NODES_MAX,
} from './world.ts';

type ListPassage = Passage<ListAction, ListState, ListEvent>;

/** The number of long keys that fit in a caption. */
const STOPS_MAX = 4;
const SEARCH_MS = 3500;
const WALK_MS = 4500;

export function narrate(passage: ListPassage): StepDrafts {
  const { action, after } = passage;
  if (action.do === 'build') return [passage.stepAt('list.build', 'list')];
  if (after.large) return searchedLarge(passage, after.large);
  const steps = action.do === 'insert' ? inserted(passage, action.key) : searched(passage);
  return withComparisons(
    passage,
    steps.filter((step) => !!step),
  );
}

/** Adds a detail for the start of the search, and for each comparison that has no step. */
function withComparisons(passage: ListPassage, steps: readonly StepDraft[]): StepDraft[] {
  const details = [
    {
      ...passage.stepAt('search.begin', 'head')!,
      code: { name: 'start', at: passage.find('search.end') },
    },
    ...passage
      .all('search.compare')
      .filter((entry) => steps.every(({ at }) => at !== entry))
      .map((entry) => {
        const { from, to, level } = entry.event;
        const name = to === END ? from : to;
        return passage.stepAt(entry, name === HEAD ? name : `${encodeURI(name)}:${level}`)!;
      }),
  ].map((step) => ({ ...step, isDetail: true }));
  const endOf = (step: StepDraft) => endOfDraft(step) ?? passage.end;
  return [...details, ...steps].sort((a, b) => endOf(a) - endOf(b));
}

function searched(passage: ListPassage): StepDrafts {
  const { target = '', found, nodes } = passage.after;
  const shortcuts = passage.all('search.compare').filter(({ event }) => event.level > 0);
  const [first] = shortcuts;
  const stops = shortcuts.flatMap(({ event }) => (event.order === 'before' ? [event.to] : []));
  const skipped = nodes.findIndex(({ key }) => key === stops.at(-1)) + 1 - stops.length;
  const count = comparisons(passage.after);
  const plain = listComparisons(passage.after);
  const result = found ? 'is found in' : 'is shown to be missing in';
  const cost = sentence`The search follows ${plural(linksFollowed(passage.after), 'link')}, and ${code(target)} ${result} ${plural(count, 'comparison')}.`;
  if (nodes.length === 0)
    return [
      {
        focus: 'list',
        code: 'search.end',
        caption: sentence`The list is empty, so ${code(target)} is missing.`,
      },
    ];
  if (levelsOf(passage.after) === 1)
    return [
      {
        until: passage.all('search.compare').at(-1),
        focus: 'linked-list',
        code: 'walk',
        motionMs: SEARCH_MS,
        name: 'Walk',
        caption: 'A plain linked list has no shortcuts, so the search visits every key on the way.',
      },
      { focus: 'linked-list', code: 'search.end', name: 'Result', caption: cost },
    ];
  return [
    first?.event.order === 'after' && {
      at: first,
      code: 'drop',
      focus: `${encodeURI(first.event.to)}:${first.event.level}`,
      name: 'Top level',
      caption: sentence`The search starts on the top level. The link to ${code(first.event.to)} overshoots ${code(target)}, so the search drops a level.`,
    },
    {
      at: shortcuts.at(-1),
      code: stops.length > 0 ? 'shortcut' : 'drop',
      focus: stops.length > 0 ? stops.map(encodeURI) : 'head',
      name: 'Skip',
      caption:
        stops.length > 0
          ? `The upper levels carry the search to ${listText(stops.slice(-STOPS_MAX))}, which skips ${plural(skipped, 'key')}.`
          : sentence`No shortcut leads closer to ${code(target)}, so the search drops to the bottom level.`,
    },
    {
      focus: ['skip-list', 'linked-list'],
      code: 'search.end',
      name: 'Result',
      caption: sentence`${cost} A plain linked list needs ${plain}.`,
    },
  ];
}

function searchedLarge(passage: ListPassage, large: LargeSearch): StepDrafts {
  return [
    passage.stepAt('large.build', 'list', 'Build'),
    {
      until: passage.all('large.level').at(-1),
      motionMs: SEARCH_MS,
      focus: 'skip-list',
      code: 'jump',
      name: 'Skip list',
      caption: `The search for key ${grouped(large.target)} starts with long jumps, and takes shorter ones on each lower level.`,
    },
    {
      until: passage.all('large.walk').at(-1),
      motionMs: WALK_MS,
      focus: 'linked-list',
      code: 'linked list',
      name: 'Plain list',
      caption:
        'A plain linked list has no shortcuts, so the same search visits every key on the way.',
    },
    passage.stepAt('large.end', ['skip-list', 'linked-list'], 'Result'),
  ];
}

const firstByte = (key: string) => code(`0x${hex(utf8(key).subarray(0, 1))}`);

function inserted(passage: ListPassage, key: string): StepDrafts {
  const name = code(nameOfKey(key));
  const part = encodeURI(nameOfKey(key));
  const grown = passage.find('list.grown');
  if (!grown) {
    const { found, nodes } = passage.after;
    return [
      {
        focus: 'list',
        code: found ? 'search.end' : 'full',
        caption: found
          ? sentence`${name} is not inserted, because it is already in the list.`
          : nodes.length < SCROLLING_NODES_MAX
            ? sentence`${name} is not inserted, because this action has a limit of ${NODES_MAX} keys. The Insert button can add more.`
            : fullCaption(`${nodes.length} keys`),
      },
    ];
  }
  const links = passage.all('list.link');
  return [
    {
      until: passage.find('search.end'),
      motionMs: SEARCH_MS,
      focus: part,
      code: 'search.end',
      name: 'Search',
      caption: /^[^a-z]/.test(key)
        ? sentence`The insert searches for the position of ${name}. Keys sort by bytes: this key starts with ${firstByte(key)}, and ${code('b')} is ${firstByte('b')}.`
        : sentence`The insert searches for the position of ${name}: right past smaller keys, and down at a larger one. It belongs after ${code(links[0]?.event.from ?? HEAD)}.`,
    },
    // The highest possible tower ends without another flip, so Play shows its last link in the last step.
    ...links.map((link, level) => ({
      ...passage.stepAt(link, `${part}:${level}`, `Level ${level}`)!,
      isDetail: level === LEVELS - 1,
    })),
    passage.stepAt(grown, links.length < LEVELS ? 'tails' : `${part}:${LEVELS - 1}`, 'Result'),
  ];
}

export const events: Descriptions<ListEvent, ListState> = {
  'list.build'({ nodes }) {
    if (nodes.length === 0)
      return 'The list is empty, so each level leads from the head to the end. Insert any key.';
    const links = nodes.reduce((sum, { height }) => sum + height, 0);
    return `The list has ${nodes.length} nodes and ${links} links, an average of ${(links / nodes.length).toFixed(1)} per node.`;
  },
  'search.begin': ({ key }) =>
    sentence`The search for ${code(key)} starts at the head of the list, on the top level.`,
  'search.compare': compared,
  'search.end': ({ key, found }, { state }) =>
    sentence`${code(key)} is ${found ? 'found' : 'not in the list'}. The search made ${plural(comparisons(state), 'comparison')}.`,
  'list.link': ({ level, from, key, to }) =>
    level === 0
      ? sentence`Every key joins level 0, so ${code(from)} now links to ${code(key)}, and ${code(key)} links to ${code(to)}.`
      : sentence`The coin lands heads${level > 1 ? ' again' : ''}, so the tower grows: ${code(key)} is spliced into level ${level}, between ${code(from)} and ${code(to)}.`,
  'list.grown': ({ node: { key, height } }) =>
    sentence`${height < LEVELS ? 'Tails ends the tower' : 'The tower has reached the top level'}. ${code(key)} is inserted by changing ${plural(height, 'existing link')}, and no other key moves in memory.`,
  'large.build': ({ search }) =>
    `This list has ${grouped(search.keys)} keys. Its coin lands heads one time in four, so each level has about a quarter of the nodes below it.`,
  'large.walk': ({ compared: count }) =>
    `The search of the linked list has compared ${grouped(count)} keys.`,
  'large.level': ({ level, compared: count }) =>
    `Level ${level}: the search makes ${plural(count, 'comparison')}.`,
  'large.end'(_, { state }) {
    const [count, plain] = [comparisons(state), listComparisons(state)];
    return `The skip list needs ${count} comparisons. The linked list needs ${grouped(plain)}, or ${grouped(Math.round(plain / count))} times as many.`;
  },
};

function compared(event: Extract<ListEvent, { type: 'search.compare' }>): Caption {
  const { level, from, to, order } = event;
  const down = level > 0 ? 'The search drops one level.' : 'This is the bottom level.';
  if (order === 'end') return sentence`Level ${level}: ${code(from)} has no successor. ${down}`;
  const outcome = {
    before: 'is smaller, so the search advances.',
    after: `is larger. ${down}`,
    at: level > 0 ? `matches, but a newer version could precede it. ${down}` : 'matches.',
  }[order];
  return sentence`Level ${level}: ${code(from)} points to ${code(to)}, which ${outcome}`;
}
