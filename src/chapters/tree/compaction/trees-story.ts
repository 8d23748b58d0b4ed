// The steps of the figure of two trees, and the descriptions of its client's events.

import type { EventOf, Recorded } from '../../../kit/engine.ts';
import type { Descriptions } from '../../../kit/events/description.ts';
import { TABLE_EVENTS } from '../../../kit/events/store.ts';
import type { Passage, StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import { listText, plural } from '../../../kit/text/format.ts';
import { bytesOf, type TreesState, tablesAt } from './trees-projection.ts';
import {
  type ClientEvent,
  POLICIES,
  type Policy,
  type TreesAction,
  type TreesEvent,
} from './trees-world.ts';

type TreesPassage = Passage<TreesAction, TreesState, TreesEvent>;

/** The durations of a leg in the first compactions, and of all the later ones together. */
const SLOW_LEG_MS = 1400;
const RACE_MS = 4500;

export const kibibytes = (bytes: number): string => `${Math.round(bytes / 1024)} KiB`;

export const TREES_EVENTS: Descriptions<
  ClientEvent | EventOf<'compaction.begin' | 'table.finish' | 'store.stall'>,
  TreesState
> = {
  'compaction.begin'({ inputs, outputLevel }, { state, node }) {
    const policy = POLICIES[node - 1] ?? 'leveled';
    const runs = state[policy].tree.levels.flatMap((tables, level) =>
      tables
        .filter(({ number }) => inputs.includes(number))
        .slice(0, level > 0 ? 1 : undefined)
        .map(() => String(level)),
    );
    const sources = [...new Set(runs)];
    const merged =
      policy === 'tiered' ? `${runs.length} gold runs` : `${inputs.length} gold tables`;
    return `A compaction merges the ${merged}, from ${sources.length > 1 ? 'levels' : 'level'} ${listText(sources)}, into level ${outputLevel}.`;
  },
  'table.finish': (event, context) =>
    context.state[POLICIES[context.node - 1] ?? 'leveled'].tree.compaction
      ? 'The pale outputs are on disk, and the gold inputs stay there until the manifest lists the outputs.'
      : TABLE_EVENTS['table.finish'](event, context),
  'store.stall': ({ verdict, runs }) =>
    `With ${runs} runs waiting for compaction, the store begins a ${verdict}: each write must first ${verdict === 'stop' ? 'compact until there are fewer' : 'do some compaction work'}.`,
  'client.open': ({ tieredRuns, fanout }) =>
    `The leveled store has a fanout of ${fanout}, and the tiered store a run limit of ${tieredRuns}.`,
  'client.batch': ({ puts }) => `The client writes a batch of ${puts} puts.`,
  'client.measure'({ factors }) {
    const [leveled, tiered] = factors.map((factor) => factor.toFixed(1));
    return `Each merge adds to a pile. In all, a byte from the client has caused ${leveled} bytes of writes in the leveled store, and ${tiered} in the tiered store.`;
  },
  'client.get'({ key }, { state }) {
    const [leveled, tiered] = POLICIES.map((one) => {
      const tables = plural(tablesAt(state[one], key).length, 'table');
      return `rewritten ${kibibytes(bytesOf(state[one].outputs))}, and this get may check ${tables}`;
    });
    return `Leveled has ${leveled}. Tiered has ${tiered}.`;
  },
  'client.snapshot': ({ sequence }) =>
    `The client takes a snapshot at sequence number ${sequence}. Compaction must keep the entries that the snapshot sees.`,
};

export function narrateTrees(passage: TreesPassage): StepDrafts {
  const [first] = passage.entries;
  if (!first) return [{ caption: 'Nothing changes.' }];
  if (passage.action.do === 'burst') return narrateWrites(passage);
  return [narrateGet(passage) ?? passage.stepAt(first, POLICIES)];
}

function narrateWrites(passage: TreesPassage): StepDrafts {
  const stall = passage.find('store.stall');
  if (stall) return narrateStalls(passage, stall);
  const opening = passage.before.batches === 0 ? narrateOpening(passage) : [];
  const rest = passage.slice((opening.at(-1)?.at.index ?? passage.first - 1) + 1);
  const last = rest.all('client.measure').at(-1);
  const legs = roundsOf(rest);
  const isMerging = rest.find('compaction.end') !== undefined;
  return [
    ...opening,
    last && {
      caption: passage.describe(last),
      phrase: isMerging
        ? 'Each merge adds to a “rewritten” pile'
        : 'Both stores receive more writes',
      name: 'Race',
      at: last,
      legs,
      motionMs: Math.min((legs.length * SLOW_LEG_MS) / 2, RACE_MS),
      focus: 'rewritten',
    },
    narrateGet(passage),
  ];
}

/** Returns the ends of the flushes and of the compactions, in each batch that has both. */
function roundsOf(passage: TreesPassage): Recorded<TreesEvent>[] {
  const batches = new Set(passage.all('compaction.begin').map(({ timeTicks }) => timeTicks));
  const ends = passage.all('client.measure');
  const flushes = passage.all('store.flush.end').filter(({ node }) => node === POLICIES.length);
  return [...flushes, ...ends].filter((one) => batches.has(one.timeTicks) || one === ends.at(-1));
}

type Draft = StepDraft & { readonly at: Recorded<TreesEvent> };

/** The first flushes, and then each store's first compaction. */
function narrateOpening(passage: TreesPassage): Draft[] {
  const flushes = passage
    .slice(passage.first, passage.find('compaction.begin')?.index)
    .all('store.flush.end')
    .filter(({ node }) => node === POLICIES.length);
  const at = flushes.at(-1);
  if (!at) return [];
  const order = passage.after.setup?.workload === 'sequential' ? 'ascending' : 'random';
  const flush = {
    caption: `Both stores flush the same ${plural(flushes.length, 'table')} of ${order} keys. A table’s width is its key range, and its area is its size.`,
    phrase: 'Both stores flush the same tables',
    name: 'Flush',
    at,
    legs: flushes,
    focus: POLICIES,
  };
  const compactions = POLICIES.flatMap((policy) => narrateFirstCompaction(passage, policy) ?? []);
  return [flush, ...compactions.sort((a, b) => a.at.index - b.at.index)];
}

function narrateFirstCompaction(passage: TreesPassage, policy: Policy): Draft | undefined {
  const begin = passage.find('compaction.begin', ({ node }) => POLICIES[node - 1] === policy);
  const batch = passage.entries.filter(({ timeTicks }) => timeTicks === begin?.timeTicks);
  const ends = batch.filter(({ event }) => /^compaction\.(end|move)$/.test(event.type));
  const end = ends.find(({ node }) => node === begin?.node);
  if (!begin || !end) return undefined;
  const { inputs, outputLevel } = begin.event;
  const bytes = kibibytes(bytesOf(passage.stateAfter(end)[policy].outputs));
  const flush = batch.findLast(({ event }) => event.type === 'store.flush.end');
  const legs = [...new Set([flush, end, ends.at(-1)])];
  const isMove = end.event.type === 'compaction.move';
  const words = {
    leveled: isMove
      ? {
          phrase: 'Leveled moves a table down whole',
          caption: `The oldest table overlaps no other, so the leveled store moves it to level ${outputLevel} without rewriting it.`,
        }
      : {
          phrase: 'Leveled merges tables that overlap',
          caption: `The leveled store merges the ${inputs.length} overlapping tables into level ${outputLevel}, which rewrites ${bytes}. It moves any excess further down.`,
        },
    tiered: {
      phrase: 'Tiered waits, then merges whole runs',
      caption: `As flushes continue, the tiered store waits until it has ${inputs.length} runs, and then merges them all into one, which rewrites ${bytes}.`,
    },
  };
  const name = policy === 'leveled' ? 'Leveled' : 'Tiered';
  return {
    ...words[policy],
    name,
    at: ends.at(-1)!,
    legs,
    motionMs: 2 * SLOW_LEG_MS,
    focus: policy,
  };
}

function narrateGet(passage: TreesPassage): StepDraft | undefined {
  const get = passage.find('client.get');
  return (
    get && {
      caption: passage.describe(get),
      phrase: 'A get falls through the tables',
      name: 'Get',
      legs: [get],
      motionMs: SLOW_LEG_MS,
      focus: 'read',
    }
  );
}

function narrateStalls(passage: TreesPassage, stall: Recorded<TreesEvent>): StepDrafts {
  const legs = passage.all('manifest.edit');
  return [
    {
      caption: 'The client leaves no time for compaction, so tables accumulate in level 0.',
      phrase: 'Tables accumulate in level 0',
      name: 'Load',
      at: stall.index,
      legs,
      focus: POLICIES,
    },
    passage.stepAt(stall, POLICIES[stall.node - 1], 'Stall'),
    {
      caption: `In all, the stores stall the client ${plural(passage.all('store.stall').length, 'time')}, which limits the number of runs.`,
      phrase: 'Stalls let compaction catch up',
      name: 'Catch up',
      at: passage.end,
      legs,
      focus: POLICIES,
    },
  ];
}
