// The narration of the B-tree figures.

import type { Recorded } from '../../../kit/engine.ts';
import type { Descriptions } from '../../../kit/events/description.ts';
import type { Passage, StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import { grouped, listText, plural } from '../../../kit/text/format.ts';
import {
  type Action,
  type Insertion,
  LEAF_ROWS,
  type PagesEvent,
  type PagesState,
  readCountOf,
  SAMPLE_LOOKUPS,
  type Visit,
} from './state.ts';

type Press = Passage<Action, PagesState, PagesEvent>;

/** The time in which a key reaches a page, or rows reach their new pages. */
const TRAVEL_MS = 1800;

export const events: Descriptions<PagesEvent, PagesState> = {
  'pages.open': ({ rowCount, levels }) =>
    `This table has ${grouped(rowCount)} rows, in a tree of ${plural(levels.length, 'level')}.`,
  'pages.request': ({ request }) =>
    `The client ${request.do === 'find' ? 'looks up' : 'inserts'} key ${grouped(request.key)}.`,
  'pages.visit': (visit, { state }) => visitText(visit, state),
  'pages.result': ({ isFound }, { state }) => {
    const key = grouped(state.request?.key ?? 0);
    if (state.request?.do === 'insert') return `Key ${key} already exists, so nothing is inserted.`;
    const result = isFound
      ? `Key ${key} is there.`
      : `Key ${key} is not there, so it does not exist.`;
    return `${result} The lookup visited ${plural(state.visits.length, 'page')}, and read ${readCountOf(state) || 'none'} from disk.`;
  },
  'pages.insert': ({ written }) =>
    `SQLite inserts the row, and writes ${plural(written.length, 'page')} of the tree.`,
  'pages.sample': ({ readsByLevel }) => {
    const upper = readsByLevel.slice(0, -1).reduce((sum, count) => sum + count, 0);
    return `${grouped(SAMPLE_LOOKUPS)} random lookups read ${plural(readsByLevel.at(-1)!, 'leaf', 'leaves')} from disk, but ${upper > 0 ? `only ${plural(upper, 'page')}` : 'no page'} of the upper levels.`;
  },
};

function visitText({ page, isRead, next }: Visit, { visits, request, levels }: PagesState): string {
  const key = grouped(request?.key ?? 0);
  const name = visits.length === 1 ? 'the root' : `page ${page}`;
  const source = isRead ? `SQLite reads ${name} from disk.` : `SQLite finds ${name} in memory.`;
  if (next) {
    const { low, high, child } = next;
    const bounds = [low && `above ${grouped(low)}`, high && `at most ${grouped(high)}`];
    return `${source} Key ${key} is ${bounds.filter(Boolean).join(' and ')}, so it follows the pointer to page ${child}.`;
  }
  const isFull = levels.at(-1)?.pages.find(({ number }) => number === page)?.count === LEAF_ROWS;
  if (request?.do === 'insert' && isFull)
    return `${source} Key ${key} belongs in this leaf, which is full.`;
  return `${source} It is the only leaf that can hold key ${key}.`;
}

function boundsText({ low, high }: NonNullable<Visit['next']>): string {
  if (low && high) return `between ${grouped(low)} and ${grouped(high)}`;
  return low ? `above ${grouped(low)}` : `at most ${grouped(high ?? 0)}`;
}

export function narrate(press: Press): StepDrafts {
  const { request, visits, isFound } = press.after;
  const key = grouped(request?.key ?? 0);
  const result = press.find('pages.result');
  const inserted = press.find('pages.insert');
  return [
    press.stepAt('pages.open', 'level-0', 'Open'),
    press.stepAt('pages.sample', 'memory', 'Sample'),
    ...press.all('pages.visit').map((entry, depth) => {
      const { page, next } = entry.event;
      const parts = next ? [`bound-${next.low}`, `bound-${next.high}`] : [`page-${page}`];
      const name = depth === 0 ? 'Root' : next ? 'Branch' : 'Leaf';
      const phrase = next
        ? `Key ${key} is ${boundsText(next)}`
        : `Only page ${page} can hold key ${key}`;
      const step = press.stepAt(entry, [...parts, `cached-${page}`], name)!;
      return { ...step, phrase, from: entry, legs: [entry], motionMs: TRAVEL_MS };
    }),
    result && {
      ...press.stepAt(result, isFound ? `key-${request?.key}` : `page-${visits.at(-1)?.page}`)!,
      name: 'Search',
      ...(isFound && {
        phrase: 'The search ends in this leaf',
        legs: [result],
        motionMs: TRAVEL_MS,
      }),
    },
    ...(inserted ? narrateInsertion(press, inserted) : []),
  ];
}

function narrateInsertion({ before, after }: Press, at: Recorded<Insertion>): StepDraft[] {
  const { written, newLeaves, moved } = at.event;
  const { levels, request } = after;
  const cost = `The insert wrote ${plural(written.length, 'page')} of the tree.`;
  const motion = { name: 'Insert', at, legs: [at], motionMs: TRAVEL_MS };
  if (written.length === 1) {
    const caption = `The leaf has room, so no other page changes. ${cost}`;
    return [{ ...motion, phrase: 'The leaf has room', caption, focus: `key-${request?.key}` }];
  }
  const focus =
    newLeaves.length > 0
      ? newLeaves.map((page) => `page-${page}`)
      : [request?.key, ...moved].map((key) => `key-${key}`);
  const caption = leavesText(at.event, before.levels.length === 1);
  const phrase =
    newLeaves.length > 0 ? 'The leaf is full, so it splits' : 'The full leaf’s sibling has room';
  const leaves = { ...motion, phrase, caption, focus };
  if (levels.length > before.levels.length) {
    const cause =
      levels.length > 2
        ? 'The root is full too, so its pointers move to two new branches.'
        : 'The root now holds one key and two pointers.';
    return [
      leaves,
      {
        caption: `${cause} The tree has grown at the top, to ${levels.length} levels.`,
        focus: 'level-0',
        name: 'Parent',
      },
    ];
  }
  const change =
    newLeaves.length > 0
      ? 'gains a key and a pointer for the new leaf'
      : 'records the new boundaries between its leaves';
  const rewritten = `SQLite wrote ${written.length} pages, including every sibling that it examined.`;
  return [
    leaves,
    {
      caption: `The parent ${change}. ${moved.length > 0 ? rewritten : cost}`,
      focus: written.map((page) => `page-${page}`),
      name: 'Parent',
    },
  ];
}

function leavesText({ newLeaves, moved }: Insertion, wasRoot: boolean): string {
  if (wasRoot)
    return `SQLite splits the rows between two new leaves, pages ${listText(newLeaves)}.`;
  if (newLeaves.length === 0)
    return moved.length === 0
      ? 'A sibling has room, so SQLite puts the new row there instead of splitting the leaf.'
      : `A sibling has room, so SQLite moves ${moved.length === 1 ? 'key' : 'keys'} ${listText(moved.toSorted((a, b) => a - b))} over instead of splitting the leaf.`;
  if (moved.length === 0)
    return `The key is the largest in the table, so SQLite starts a new leaf for it, page ${newLeaves[0]}, and moves no rows.`;
  return `Its nearest siblings are full too, so SQLite splits: it adds page ${newLeaves[0]}, and redistributes the rows.`;
}
