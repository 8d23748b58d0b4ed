// The steps of the figure that compares an LSM tree and a B-tree, and the descriptions of its
// client's events.

import type { Descriptions } from '../../../kit/events/description.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { plural } from '../../../kit/text/format.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import { paced } from '../../../systems/store/paced.ts';
import { type BothState, costOf, heightOf, measureOf } from './projection.ts';
import type { Kind, Load } from './workload.ts';
import type { BothAction, BothEvent, ClientEvent } from './world.ts';

type BothPassage = Passage<BothAction, BothState, BothEvent>;

const LOAD_MS = 3000;
const EVENT_MS = 100;
/** The time in which a batch's keys or pages travel, one after another. */
const TRAVEL_MS = 2400;
/** Keys in order reach at most this many leaves, through splits of the last one. */
const ADJACENT_LEAVES_MAX = 3;

const KIND_NAMES: Readonly<Record<Kind, string>> = {
  inserts: 'random insert',
  'in order': 'sequential insert',
  overwrites: 'overwrite',
  reads: 'lookup',
  scans: 'scan',
  mixed: 'operation',
};

export const BOTH_EVENTS: Descriptions<ClientEvent, BothState> = {
  'client.open': ({ memoryBytes, pageBytes }) =>
    `Both trees start empty, with ${memoryBytes / 1024} KiB of memory each. The B-tree uses ${pageBytes}-byte pages.`,
  'client.load': (load) => `The client runs ${loadText(load)} on both trees.`,
  'client.write': ({ keys }) =>
    `The client writes a batch of ${plural(keys, 'key')}, which both trees must make durable.`,
  'client.get': ({ key }) => sentence`The client reads ${code(key)}.`,
  'client.scan': ({ from, limit }) =>
    sentence`The client scans ${limit} keys, starting at ${code(from)}.`,
  'client.measure': (_, { state }) => costText(state),
};

export function loadText({ kind, operations, batch, reads }: Load): string {
  const name = plural(operations, KIND_NAMES[kind]);
  if (kind === 'mixed') return `${name} (${reads}% lookups)`;
  const isBatched = kind !== 'reads' && kind !== 'scans' && operations > batch;
  return isBatched ? `${name} in batches of ${batch}` : name;
}

function costText(state: BothState): string {
  if (!state.load) return 'The trees are empty.';
  const [lsm, btree] = [costOf(state, 'lsm'), costOf(state, 'btree')];
  const [more, less] = lsm > btree ? ['LSM tree', 'B-tree'] : ['B-tree', 'LSM tree'];
  const ratio = Math.max(lsm, btree) / Math.min(lsm, btree);
  if (!Number.isFinite(ratio)) return `The ${less} found everything in memory.`;
  const times = ratio.toFixed(ratio < 10 ? 1 : 0);
  const isBatch = !state.tablesRead && state.load.operations <= state.load.batch;
  return `${isBatch ? 'For this batch' : 'In total'}, the ${more} has ${measureOf(state)} ${times} times as many bytes as the ${less}.`;
}

export function narrateBoth(passage: BothPassage): StepDrafts {
  const { action, entries, after, end } = passage;
  if (!entries[0]) return [{ caption: 'Nothing changes.', code: 'nothing' }];
  if (action.do === 'open') return paced([passage.stepAt('client.open', 'disk')]);
  if (passage.all('client.write').length === 1 && action.kind !== 'mixed')
    return narrateBatch(passage, action.operations);
  const read = passage.find('btree.page.read') ? 'read' : 'cached';
  return [
    {
      caption: passage.describe(entries[0]),
      phrase: 'Both trees receive the same requests',
      name: 'Load',
      at: end,
      motionMs: Math.min(LOAD_MS, entries.length * EVENT_MS),
      focus: 'disk',
      code: passage.find('btree.commit') ? 'lastCommit' : read,
    },
    { caption: costText(after), name: 'Total', focus: 'totals', code: 'summary' },
  ];
}

function narrateBatch(passage: BothPassage, keys: number): StepDrafts {
  const commit = passage.find('btree.commit');
  const pages = passage.all('btree.page.write').filter(({ index }) => index < (commit?.index ?? 0));
  const leaves = pages.filter(({ event }) => event.level === 0).length;
  const branches = pages.length - leaves;
  const vacuum = passage.find('btree.vacuum');
  const flush = passage.find('store.flush.end');
  const spread = leaves > ADJACENT_LEAVES_MAX ? 'The keys are scattered, so the' : 'The';
  const splits = passage.all('btree.split').filter(({ event }) => event.level === 0).length;
  const added = splits > 0 ? ` (${splits} added by splitting)` : '';
  const above = branches > 0 ? ` and ${plural(branches, 'branch page')}` : '';
  const height = heightOf(passage.before.tree);
  const isTaller = height > 0 && pages.some(({ event }) => event.level > height);
  const logged = passage.entries.findLast(({ node }) => node === 1) ?? passage.find('client.write');
  const counting = { at: passage.end, legs: [passage.entries.at(-1)], motionMs: TRAVEL_MS };
  return [
    {
      caption: flush
        ? `The LSM tree flushes its full memtable to a table, and logs the ${plural(keys, 'new key')}.`
        : `The LSM tree appends the ${plural(keys, 'key')} to its log as one record.`,
      from: passage.find('client.write'),
      phrase: 'The LSM tree appends one record',
      name: 'Log',
      at: logged && logged.index + 1,
      legs: [logged],
      motionMs: TRAVEL_MS,
      focus: 'log',
      code: flush ?? 'append',
    },
    {
      caption: 'The B-tree has to rewrite every leaf page that receives a key.',
      phrase: 'The B-tree finds each key’s leaf',
      name: 'Leaves',
      at: commit,
      legs: [commit],
      motionMs: TRAVEL_MS,
      code: 'insert',
      focus: 'pages',
    },
    {
      caption: isTaller
        ? `The root was full, so it split under a new root. The B-tree wrote ${plural(leaves, 'leaf page')}${above}.`
        : `${spread} B-tree wrote ${plural(leaves, 'leaf page')}${added}${above}.`,
      ...(!vacuum && {
        ...counting,
        phrase: `The B-tree writes ${plural(pages.length, 'whole page')}`,
      }),
      name: 'Pages',
      code: isTaller ? 'rootSplit' : 'pages',
      focus: 'pages',
    },
    vacuum && {
      caption: 'Most of the file is garbage by now, so a vacuum copies the tree to a new file.',
      ...counting,
      phrase: 'A vacuum copies the whole tree',
      name: 'Vacuum',
      code: vacuum,
      focus: 'pages',
    },
    {
      caption: costText(passage.after),
      name: 'Total',
      focus: 'totals',
      code: vacuum || flush ? 'summary' : 'commit',
    },
  ];
}
