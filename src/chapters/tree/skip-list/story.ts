// The steps and event descriptions of the skip list figure.

import { utf8 } from '../../../kit/engine.ts';
import type { Descriptions } from '../../../kit/events/description.ts';
import { fullCaption } from '../../../kit/play/full.ts';
import {
  endOfDraft,
  type Passage,
  type StepDraft,
  type StepDrafts,
} from '../../../kit/play/steps.ts';
import type { Caption, CaptionSource } from '../../../kit/text/caption.ts';
import { GLANCE_MS } from '../../../kit/text/caption.ts';
import { capitalize, grouped, plural } from '../../../kit/text/format.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import type { LargeSearch } from './large.ts';
import {
  comparisons,
  flipsOf,
  type ListState,
  levelsOf,
  linksFollowed,
  listComparisons,
} from './projection.ts';
import { END, HEAD, keyOfName, type ListAction, type ListEvent } from './world.ts';

type ListPassage = Passage<ListAction, ListState, ListEvent>;

const SEARCH_MS = 3500;
const WALK_MS = 4500;
/** The time for one comparison, coin flip or link. */
const BEAT_MS = 650;
const BEATS_MAX = 8;
const NO_SKIPS = 'A plain list cannot skip keys';
/** The finished tower settles into the list under the last sentence. */
const SETTLING = { isContinuous: true, motionMs: GLANCE_MS };
/** The name of the step in which the coins are flipped. */
export const COINS = 'Coins';

/** Returns the fields of a step that moves for a number of beats. */
const moving = (beats: number) => ({
  isContinuous: true,
  motionMs: Math.min(beats, BEATS_MAX) * BEAT_MS,
});

export function narrate(passage: ListPassage): StepDrafts {
  const { action, after } = passage;
  if (action.do === 'build') return [passage.stepAt('list.build', 'list')];
  if (after.large) return searchedLarge(passage, after.large);
  const steps = action.do === 'insert' ? inserted(passage) : concluded(passage);
  return withComparisons(passage, [searched(passage), ...steps.filter((step) => !!step)]);
}

const partOf = (name: string, level: number) =>
  name === HEAD ? name : `${encodeURI(name)}:${level}`;

/** Adds a detail for the start of the search, and for each comparison. */
function withComparisons(passage: ListPassage, steps: readonly StepDraft[]): StepDraft[] {
  const details = [
    {
      ...passage.stepAt('search.begin', 'head')!,
      code: { name: 'start', at: passage.find('search.end') },
    },
    ...passage.all('search.compare').map((entry) => {
      const { from, to, level } = entry.event;
      return { ...passage.stepAt(entry, partOf(to === END ? from : to, level))!, ...moving(1) };
    }),
  ].map((step) => ({ ...step, isDetail: true }));
  const endOf = (step: StepDraft) => endOfDraft(step) ?? passage.end;
  return [...details, ...steps].sort((a, b) => endOf(a) - endOf(b));
}

const firstByte = (key: string) => code(`0x${utf8(key).subarray(0, 1).toHex()}`);

function searched(passage: ListPassage): StepDraft {
  const { target = '', steps } = passage.after;
  const [key, name] = [keyOfName(target), code(target)];
  const isByBytes = /^[^a-z]/.test(key);
  const rule = isByBytes ? 'Keys sort by their bytes' : 'Move right until too far, then down';
  return {
    ...moving(steps.length + 2),
    at: passage.all('search.compare').at(-1),
    focus: 'key',
    code: 'search.end',
    name: 'Search',
    phrase: levelsOf(passage.before) === 1 && !passage.after.fresh ? NO_SKIPS : rule,
    caption: isByBytes
      ? sentence`The search finds the position of ${name}. Keys sort by bytes: this key starts with ${firstByte(key)}, and ${code('b')} is ${firstByte('b')}.`
      : sentence`The search for ${name} moves right past smaller keys, and otherwise drops a level. Its position is after ${code(steps.at(-1)!.from)}.`,
  };
}

/** Returns the step in which a plain list makes the same search. */
const walked = (passage: ListPassage) => ({
  ...moving(2.5),
  at: passage.find('search.end'),
  name: 'Plain list',
  phrase: NO_SKIPS,
});

function concluded(passage: ListPassage): StepDrafts {
  const caption = costOf(passage.after);
  const result = { focus: 'cost', code: 'search.end', name: 'Result', caption };
  return [levelsOf(passage.after) > 1 ? { ...result, ...walked(passage) } : result];
}

/** Describes the result of a search. */
export function costOf(state: ListState): CaptionSource {
  const name = code(state.target!);
  if (state.nodes.length === 0) return sentence`The list is empty, so ${name} is missing.`;
  const result = state.found ? 'is found in' : 'is shown to be missing in';
  const cost = sentence`The search follows ${plural(linksFollowed(state), 'link')}, and ${name} ${result} ${plural(comparisons(state), 'comparison')}.`;
  return levelsOf(state) > 1
    ? sentence`${cost} A plain linked list needs ${listComparisons(state)}.`
    : cost;
}

function searchedLarge(passage: ListPassage, large: LargeSearch): StepDrafts {
  return [
    { ...passage.stepAt('large.build', 'list', 'Build')!, phrase: 'Each level omits most keys' },
    {
      at: passage.all('large.level').at(-1),
      motionMs: SEARCH_MS,
      focus: 'skip-list',
      code: 'jump',
      name: 'Skip list',
      phrase: 'Long jumps first, then shorter ones',
      caption: `The search for key ${grouped(large.target)} starts with long jumps, and takes shorter ones on each lower level.`,
    },
    {
      at: passage.all('large.walk').at(-1),
      motionMs: WALK_MS,
      focus: 'linked-list',
      code: 'linked list',
      name: 'Plain list',
      phrase: NO_SKIPS,
      caption:
        'A plain linked list has no shortcuts, so the same search visits every key on the way.',
    },
    passage.stepAt('large.end', ['skip-list', 'linked-list'], 'Result'),
  ];
}

function inserted(passage: ListPassage): StepDrafts {
  const { target = '', found, nodes, fresh } = passage.after;
  const name = code(target);
  if (!fresh)
    return [
      {
        focus: 'list',
        code: found ? 'search.end' : 'full',
        name: 'Result',
        caption: found
          ? sentence`${name} is not inserted, because it is already in the list.`
          : fullCaption(`${nodes.length} keys`),
      },
    ];
  const links = passage.all('list.link');
  const flips = flipsOf(fresh.height);
  const plain = listComparisons(passage.after);
  return [
    plain > 0 && {
      ...walked(passage),
      focus: 'walker',
      code: 'linked list',
      caption: `A plain linked list has no shortcuts, so it compares every key on the way. It needs ${plural(plain, 'comparison')}, and the skip list needs ${comparisons(passage.after)}.`,
    },
    {
      ...moving(flips.length + 1),
      at: passage.find('search.end'),
      focus: 'flips',
      code: { name: 'coins', at: links[0] },
      name: COINS,
      phrase: 'Each heads adds a level',
      caption: sentence`Every key joins level 0, and each heads adds a level, until tails or the top. ${capitalize(flips.join(', '))}: ${name} gets ${plural(fresh.height, 'level')}.`,
    },
    ...links.map((link, level) => ({
      ...passage.stepAt(link, partOf(target, level))!,
      ...moving(1),
      isDetail: true,
    })),
    {
      ...moving(links.length + 0.5),
      at: links.at(-1),
      focus: links.map(({ event: { from, level } }) => partOf(from, level)),
      code: links.at(-1),
      name: 'Link',
      phrase: sentence`One link per level swings to ${name}`,
      caption: sentence`On each of its levels, from the bottom up, ${name} points to its successor before the old link changes, so the list is never broken.`,
    },
    { ...passage.stepAt('list.grown', 'cost', 'Result')!, ...SETTLING },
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
    sentence`Level ${level}: ${code(key)} points to ${code(to)}, and then the link from ${code(from)} swings to ${code(key)}.`,
  'list.grown'({ node: { key, height } }, { state }) {
    const [count, plain] = [comparisons(state), listComparisons(state)];
    const cost =
      /^[A-Z]/.test(key) && plain < count
        ? `Capitals sort first, so a plain list wins, with ${plural(plain, 'comparison')} against ${count}`
        : `Its search took ${plural(count, 'comparison')}, and a plain list needs ${plain}`;
    return sentence`The key ${code(key)} is inserted by changing ${plural(height, 'existing link')}. ${cost}.`;
  },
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
