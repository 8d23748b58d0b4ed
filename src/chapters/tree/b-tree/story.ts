// The steps of the figure that compares an LSM tree and a B-tree, and the descriptions of its
// client's events.

import { shortBytes } from '../../../kit/draw/level-tree.ts';
import type { Descriptions } from '../../../kit/events/description.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { grouped, plural } from '../../../kit/ui/format.ts';
import type { BothState } from './projection.ts';
import type { Kind } from './workload.ts';
import type { BothAction, BothEvent, ClientEvent } from './world.ts';
import { writtenBy } from './written.ts';

type BothPassage = Passage<BothAction, BothState, BothEvent>;

const LOAD_MS = 5000;
/** Keys in order reach at most this many leaves, through splits of the last one. */
const ADJACENT_LEAVES_MAX = 3;

export const KIND_NAMES: Readonly<Record<Kind, string>> = {
  inserts: 'random inserts',
  'in order': 'sequential inserts',
  overwrites: 'overwrites',
  reads: 'reads',
  scans: 'scans',
  mixed: 'mixed reads and overwrites',
};

export const BOTH_EVENTS: Descriptions<ClientEvent, BothState> = {
  'client.open': ({ memoryBytes, pageBytes }) =>
    `Both trees start empty, with ${memoryBytes / 1024} KiB of memory each. The B-tree uses ${pageBytes}-byte pages.`,
  'client.load': ({ operations, kind }) =>
    `The client starts ${operations} ${KIND_NAMES[kind]} on both trees.`,
  'client.write': ({ keys }) =>
    `The client writes a batch of ${plural(keys, 'key')}, which both trees must make durable.`,
  'client.get': ({ key }) => sentence`The client reads ${code(key)}.`,
  'client.scan': ({ from, limit }) =>
    sentence`The client scans ${limit} keys, starting at ${code(from)}.`,
  'client.measure': (_, { state }) => totalsText(state),
};

function totalsText({ points }: BothState): string {
  const last = points.at(-1);
  if (last === undefined || last.operations === 0) return 'Nothing has been written or read yet.';
  const { lsm, btree } = last;
  const isMore = btree.writtenBytes > lsm.writtenBytes;
  const reason = isMore ? ', because it rewrites a whole page to change one key' : '';
  return `After ${last.operations} operations, the LSM tree has written ${shortBytes(lsm.writtenBytes)} and the B-tree ${shortBytes(btree.writtenBytes)}${reason}.`;
}

export function narrateBoth(passage: BothPassage): StepDrafts {
  const { action, entries, before, after, end } = passage;
  if (!entries[0]) return [{ caption: 'Nothing changes.' }];
  if (action.do === 'open') return [passage.stepAt('client.open', 'disk')];
  const batches = passage.all('client.write');
  if (batches.length === 1 && action.kind !== 'mixed')
    return narrateBatch(passage, action.operations);
  const [from, to] = [before.points.at(-1), after.points.at(-1)];
  const read = (side: 'lsm' | 'btree') =>
    shortBytes((to?.[side].readBytes ?? 0) - (from?.[side].readBytes ?? 0));
  return [
    {
      caption: `The client runs the same ${grouped(action.operations)} ${KIND_NAMES[action.kind]} on both trees.`,
      until: end,
      motionMs: LOAD_MS,
      focus: 'disk',
    },
    {
      caption:
        batches.length > 0
          ? totalsText(after)
          : `For these ${action.operations} operations, the LSM tree read ${read('lsm')} from disk and the B-tree ${read('btree')}.`,
      focus: batches.length > 0 ? ['totals', 'disk'] : 'disk',
    },
  ];
}

function narrateBatch(passage: BothPassage, keys: number): StepDrafts {
  const { after } = passage;
  const commit = passage.find('btree.commit');
  const pages = passage.all('btree.page.write').filter(({ index }) => index < (commit?.index ?? 0));
  const leaves = pages.filter(({ event }) => event.level === 0).length;
  const branches = pages.length - leaves;
  const [lsm, btree] = [writtenBy(after, 'lsm'), writtenBy(after, 'btree')];
  const flush = passage.find('store.flush.end') ? ', and flushes its full memtable' : '';
  const spread = leaves > ADJACENT_LEAVES_MAX ? 'The keys are scattered, so the' : 'The';
  const splits = passage.all('btree.split').filter(({ event }) => event.level === 0).length;
  const added = splits > 0 ? ` (${splits} added by splitting)` : '';
  const above = branches > 0 ? ` and ${plural(branches, 'parent page')}` : '';
  return [
    {
      caption: `The LSM tree appends the ${plural(keys, 'key')} to its log as one record${flush}.`,
      from: passage.find('client.write'),
      at: passage.entries.find(({ node }) => node === 2)?.index,
      focus: 'log',
    },
    {
      caption: 'The B-tree has to rewrite every leaf page that receives a key.',
      until: commit,
      focus: 'pages',
    },
    {
      caption: `${spread} B-tree wrote ${plural(leaves, 'leaf page')}${added}${above}.`,
      focus: 'pages',
    },
    passage.find('btree.vacuum') && {
      caption: 'Most of the file is garbage by now, so a vacuum copies the tree to a new file.',
      at: passage.find('btree.vacuum'),
      focus: 'pages',
    },
    {
      caption: `For this batch, the B-tree wrote ${ratioText(btree.batchBytes, lsm.batchBytes)} times as many bytes, because it writes whole pages. Over all ${grouped(after.keys)} keys, the ratio is ${ratioText(btree.totalBytes, lsm.totalBytes)}.`,
      focus: 'totals',
    },
  ];
}

function ratioText(bytes: number, otherBytes: number): string {
  const ratio = bytes / Math.max(otherBytes, 1);
  return ratio.toFixed(ratio < 10 ? 1 : 0);
}
