// The steps of the main compaction figure.

import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { grouped, plural } from '../../../kit/ui/format.ts';
import { captionOfTrees, factor, lossOf } from './caption.ts';
import type { TreesState } from './projection.ts';
import { POLICIES, type TreesAction, type TreesEvent } from './world.ts';

export type TreesPassage = Passage<TreesAction, TreesState, TreesEvent>;

const BATCH_MS = 400;
const BURST_MS_MAX = 8000;

export function narrateTrees(passage: TreesPassage): StepDrafts {
  const { action, entries, after } = passage;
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
      return [{ caption: captionOfTrees(first, after), focus: action.do }];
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
      until: passage.end,
      focus: POLICIES,
    },
    checks.length === POLICIES.length && {
      caption: [
        `The client reads all ${checks[0]?.keys} keys from both stores. `,
        ...lossOf(wrong),
      ],
      focus: 'entries',
    },
  ];
}

function narrateWrites(passage: TreesPassage): StepDrafts {
  const batches = passage.all('client.batch').map(({ event }) => event);
  const writes = batches.reduce((sum, { puts, deletes }) => sum + puts + deletes, 0);
  const stalls = passage.all('store.stall').length;
  const point = passage.find('client.measure') && passage.after.points.at(-1);
  const sent = batches[0]?.range
    ? 'one range delete for half of the keys'
    : `the same ${grouped(writes)} writes`;
  return [
    {
      caption: `Both stores receive ${sent}, and flush and compact as needed.`,
      until: passage.end,
      motionMs: Math.min(batches.length * BATCH_MS, BURST_MS_MAX),
      focus: POLICIES,
    },
    stalls > 0 && {
      caption: `Compaction fell behind, so the stores stalled the client ${plural(stalls, 'time')}.`,
      focus: POLICIES,
    },
    point && {
      caption: `A get may check ${plural(point.leveled.read, 'run')} in the leveled store, and ${point.tiered.read} in the tiered store.`,
      focus: 'read',
    },
    point && {
      caption: `For each byte from the client, the leveled store has written ${factor(point.leveled.write)} bytes and the tiered store ${factor(point.tiered.write)}.`,
      focus: 'write',
    },
  ];
}
