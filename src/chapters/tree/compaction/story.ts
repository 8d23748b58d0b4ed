// The steps of the main compaction figure, and the descriptions of its client's events.

import type { EventOf } from '../../../kit/engine.ts';
import type { Descriptions } from '../../../kit/events/description.ts';
import { FILE_EVENTS } from '../../../kit/events/files.ts';
import type { CaptionPart } from '../../../kit/play/caption.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { grouped, plural, sizeText } from '../../../kit/ui/format.ts';
import { factor, type TreesState } from './projection.ts';
import { type ClientEvent, POLICIES, type TreesAction, type TreesEvent } from './world.ts';

type TreesPassage = Passage<TreesAction, TreesState, TreesEvent>;

const BATCH_MS = 400;
const BURST_MS_MAX = 8000;

export const TREES_EVENTS: Descriptions<ClientEvent | EventOf<'power.cut'>, TreesState> = {
  // The node identifies a store here, so it must not be named as a server.
  'power.cut': (event, context) => FILE_EVENTS['power.cut'](event, { ...context, node: 0 }),
  'client.open': ({ runs, levelBytes, fanout, tableBytes }) =>
    `Compaction starts at ${runs} runs, level 1 holds ${sizeText(levelBytes)}, the fanout is ${fanout}, and tables hold ${sizeText(tableBytes)}.`,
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
      return [{ caption: passage.describe(first), focus: action.do }];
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
      caption: [`The client reads all ${checks[0]?.keys} keys from both stores. `, lossOf(wrong)],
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
