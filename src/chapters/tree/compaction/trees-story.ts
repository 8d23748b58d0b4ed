// The steps of the figure of two trees, and the descriptions of its client's events.

import type { EventOf } from '../../../kit/engine.ts';
import type { Descriptions } from '../../../kit/events/description.ts';
import { FILE_EVENTS } from '../../../kit/events/files.ts';
import { TABLE_EVENTS } from '../../../kit/events/store.ts';
import type { CaptionPart } from '../../../kit/play/caption.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { grouped, listText, plural, sizeText } from '../../../kit/ui/format.ts';
import { type Costs, costsOf, factor, type TreesState } from './trees-projection.ts';
import { type ClientEvent, POLICIES, type TreesAction, type TreesEvent } from './trees-world.ts';

type TreesPassage = Passage<TreesAction, TreesState, TreesEvent>;

const BATCH_MS = 400;
const BURST_MS_MAX = 4000;

export const TREES_EVENTS: Descriptions<
  ClientEvent | EventOf<'power.cut' | 'compaction.begin' | 'table.finish' | 'store.stall'>,
  TreesState
> = {
  // The node identifies a store here, so it must not be named as a server.
  'power.cut': (event, context) => FILE_EVENTS['power.cut'](event, { ...context, node: 0 }),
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
      policy === 'tiered' ? `${runs.length} hatched runs` : `${inputs.length} hatched tables`;
    return `A compaction merges the ${merged}, from ${sources.length > 1 ? 'levels' : 'level'} ${listText(sources)}, into level ${outputLevel}.`;
  },
  'table.finish': (event, context) =>
    context.state[POLICIES[context.node - 1] ?? 'leveled'].tree.compaction
      ? 'The dashed outputs are on disk, and the hatched inputs stay there until the compaction ends.'
      : TABLE_EVENTS['table.finish'](event, context),
  'store.stall': ({ verdict, runs }) =>
    `With ${runs} runs waiting for compaction, the store begins a ${verdict}: each write must first ${verdict === 'stop' ? 'compact until there are fewer' : 'do some compaction work'}.`,
  'client.open': ({ runs, tieredRuns = runs, levelBytes, fanout, tableBytes }) =>
    `Compaction starts at ${runs} runs (leveled) or ${tieredRuns} (tiered), level 1 holds ${sizeText(levelBytes)}, the fanout is ${fanout}, and tables hold ${sizeText(tableBytes)}.`,
  'client.batch': ({ range, puts, deletes }) =>
    range
      ? 'The client deletes the middle half of the keys with one range delete.'
      : `The client writes a batch of ${puts} puts${deletes > 0 ? ` and ${deletes} deletes` : ''}.`,
  'client.measure': (_, { state: { batches, points } }) =>
    `After batch ${batches}, write amplification is ${factor(points.at(-1)?.leveled.write)} for the leveled store and ${factor(points.at(-1)?.tiered.write)} for the tiered store.`,
  'client.snapshot': ({ sequence }) =>
    `The client takes a snapshot at sequence number ${sequence}. Compaction must keep the entries that the snapshot sees.`,
  'client.release': () =>
    'The snapshot is released, so compaction can drop the entries that only it needed.',
  'client.verify': ({ keys, wrong }) => [`The client reads all ${keys} keys. `, lossOf(wrong)],
};

function lossOf(wrongKeys: number): CaptionPart {
  return wrongKeys === 0
    ? { concept: 'durable', text: 'Nothing is lost.' }
    : { concept: 'lost', text: `${wrongKeys} are wrong.` };
}

export function narrateTrees(passage: TreesPassage): StepDrafts {
  const { action, entries } = passage;
  const [first] = entries;
  if (!first) return [{ caption: 'Nothing changes.' }];
  switch (action.do) {
    case 'cut':
      return [
        {
          caption: 'The power fails. Both stores keep the tables that their manifests list.',
          focus: POLICIES,
        },
      ];
    case 'restart':
      return narrateRestart(passage);
    case 'open':
    case 'snapshot':
    case 'release':
      return [{ caption: passage.describe(first), focus: POLICIES }];
    default:
      return narrateWrites(passage);
  }
}

function narrateRestart(passage: TreesPassage): StepDrafts {
  const checks = passage.all('client.verify').map(({ event }) => event);
  const wrong = checks.reduce((sum, check) => sum + check.wrong, 0);
  return [
    {
      caption: 'Each store reads its manifest, and ignores any table that is not listed there.',
      phrase: 'Each store reads its manifest',
      name: 'Recover',
      until: passage.end,
      focus: POLICIES,
    },
    checks.length === POLICIES.length && {
      caption: [`The client reads all ${checks[0]?.keys} keys from both stores. `, lossOf(wrong)],
      name: 'Verify',
      focus: POLICIES,
    },
  ];
}

function narrateWrites(passage: TreesPassage): StepDrafts {
  const batches = passage.all('client.batch').map(({ event }) => event);
  const writes = batches.reduce((sum, { puts, deletes }) => sum + puts + deletes, 0);
  const stall = passage.find('store.stall');
  const isSequential = passage.after.setup?.workload === 'sequential';
  const sent = batches[0]?.range
    ? 'one range delete for half of the keys'
    : `the same ${grouped(writes)} writes to ${isSequential ? 'sequential' : 'random'} keys`;
  return [
    {
      caption: `Both stores receive ${sent}, and flush and compact as needed.`,
      phrase: 'Both stores receive the same writes',
      name: 'Load',
      until: stall?.index ?? passage.end,
      motionMs: Math.min(batches.length * BATCH_MS, BURST_MS_MAX),
      focus: POLICIES,
    },
    ...(stall ? narrateStalls(passage, stall.node) : narrateCosts(passage)),
  ];
}

function narrateStalls(passage: TreesPassage, node: number): StepDrafts {
  const stalls = plural(passage.all('store.stall').length, 'time');
  return [
    passage.stepAt('store.stall', POLICIES[node - 1], 'Stall'),
    {
      caption: `In all, the stores stall the client ${stalls}, which limits the number of runs.`,
      phrase: 'Stalls let compaction catch up',
      name: 'Catch up',
      until: passage.end,
      focus: POLICIES,
    },
  ];
}

/** The costs are narrated once, after the last writes of the run. */
function narrateCosts(passage: TreesPassage): StepDrafts {
  if (!passage.find('client.measure')) return [];
  const factors = (cost: keyof Costs): string[] =>
    POLICIES.map((one) => factor(costsOf(passage.after, one)?.[cost]));
  const [space, read, write] = [factors('space'), factors('read'), factors('write')];
  const both = ([leveled, tiered]: string[], unit: string): string =>
    `${leveled} ${unit} in the leveled store, and ${tiered} in the tiered store`;
  return [
    {
      name: 'Space',
      focus: 'space',
      phrase: `Peak space: ${space[0]}× leveled, ${space[1]}× tiered`,
      caption: `At the peak, each byte of live data occupied ${both(space, 'bytes')}.`,
    },
    {
      name: 'Reads',
      focus: 'read',
      phrase: `Tables per get: ${read[0]} leveled, ${read[1]} tiered`,
      caption: `An average get may check ${both(read, 'tables')}.`,
    },
    {
      name: 'Writes',
      focus: 'write',
      caption: `Each byte from the client has caused ${both(write, 'bytes of writes')}.`,
    },
  ].map((step) => ({ ...step, isFiller: true }));
}
