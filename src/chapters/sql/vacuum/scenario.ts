// Scenario: updates leave dead versions in a PostgreSQL heap, and VACUUM reclaims them unless an
// older transaction is open. It replays a recording (replay.ts).

import recorded from '../../../../content/recorded/vacuum/updates.json' with { type: 'json' };
import { defineScenario } from '../../../kit/play/scenario.ts';
import type { Passage, StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import { counted, grouped } from '../../../kit/text/format.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import { fileSize } from './format.ts';
import type { Heap } from './heap.ts';
import {
  buttonsOf,
  type HeapState,
  heapAfter,
  type Recording,
  type Replay,
  replaying,
  type StatementEvent,
} from './replay.ts';
import { MANY_UPDATES, UPDATES, type UpdateName } from './scripts.ts';

type Action = { readonly do: UpdateName };
type State = HeapState<UpdateName>;
type Event = StatementEvent<UpdateName>;
type Press = Passage<Action, State, Event>;

const recording = recorded as Recording;
const MANY = grouped(MANY_UPDATES);

/** The table after all of the updates, without an old transaction and with one. */
export const UNHINDERED: Heap = heapAfter(recording, ['update', 'update-many']);
export const BLOATED: Heap = heapAfter(recording, ['update', 'begin', 'update-many']);

export const heapPage = defineScenario<Replay<UpdateName>, Action, State, Event>({
  id: 'heap-page',
  actions: {
    update: `Update ${UPDATES.statements.update.length} times`,
    'update-many': `Update ${MANY} times`,
    begin: 'Open a transaction',
    commit: 'End the transaction',
    vacuum: 'Run VACUUM',
  },
  ...replaying(UPDATES, recording),
  buttons: (state) => {
    const update = state.done.includes('update') ? 'update-many' : 'update';
    const transaction = state.heap.oldXid > 0 ? 'commit' : 'begin';
    return buttonsOf(UPDATES, state.done, [update, 'vacuum', transaction], suggestion(state));
  },
  prompt:
    'This page of a PostgreSQL table holds two rows. Add 1 to Ada’s balance three times, and watch the free space.',
  narrate,
});

/** Leads through a successful VACUUM, and then through one that the old transaction defeats. */
function suggestion({ done, heap }: State): UpdateName | undefined {
  if (done.includes('update-many') && !done.includes('begin')) return 'begin';
  const order: UpdateName[] =
    heap.oldXid > 0 ? ['update', 'update-many', 'vacuum', 'commit'] : ['update', 'vacuum', 'begin'];
  return order.find((name) => !UPDATES.refusal(name, done));
}

function narrate(press: Press): StepDrafts {
  const { action, before, after } = press;
  const refusal = UPDATES.refusal(action.do, before.done);
  if (refusal) return [{ caption: refusal }];
  switch (action.do) {
    case 'update':
      return narrateUpdate(press);
    case 'update-many':
      return narrateMany(press);
    case 'vacuum':
      return [{ ...vacuumResult(before.heap, after.heap), ...vacuumMotion(press) }];
    case 'begin':
      return [
        {
          caption: `Transaction ${after.heap.oldXid} starts and stays open, like that of a forgotten session. Now update the row.`,
          focus: 'old',
        },
      ];
    case 'commit':
      return [
        {
          caption: `Transaction ${before.heap.oldXid} ends. No transaction can read the ${counted(after.heap.counts.dead, 'dead version')} now, so run VACUUM.`,
          focus: 'old',
        },
      ];
  }
}

function narrateUpdate(press: Press): StepDrafts {
  const [first, ...others] = press.entries;
  const added = first?.event.heap.page.versions.at(-1);
  if (!first || !added) return [];
  const { dead, held } = press.after.heap.counts;
  return [
    {
      caption: sentence`${code('UPDATE')} does not overwrite the row. Transaction ${added.xmin} writes a new version, with its own ID as ${code('xmin')}.`,
      ...moving('Update', 'UPDATE adds one version and marks another', [first]),
      focus: `item-${added.item}`,
    },
    {
      caption: sentence`The old version stays. Its ${code('xmax')} becomes ${added.xmin}, and its ${code('ctid')} points to the new version.`,
      name: 'Old version',
      isDetail: true,
      focus: 'item-1',
    },
    {
      caption: `After ${press.entries.length} updates, one row has ${dead + held + 1} versions, because UPDATE never overwrites. New queries see the last one, and the other ${dead + held} are dead.`,
      ...moving('Repeat', 'Each update adds another version', others),
      focus: ['dead', 'held'],
    },
  ];
}

function narrateMany({ after: { heap }, entries }: Press): StepDrafts {
  if (heap.oldXid === 0)
    return [
      {
        caption: `After ${MANY} updates, the table still has ${counted(heap.pages, 'page')}: dead versions were removed whenever the page filled up. Now open a transaction.`,
        ...moving('Updates', 'New versions replace the old ones', entries),
        focus: 'file',
      },
    ];
  return [
    {
      caption: `The page fills up. PostgreSQL keeps every version that was replaced after transaction ${heap.oldXid} started.`,
      ...moving('Updates', 'Each update adds a version', entries, 6000),
      focus: 'versions',
    },
    {
      caption: `The table has grown to ${fileSize(heap.pages)}, because the open transaction keeps every version. Without it, the same updates fit in ${counted(UNHINDERED.pages, 'page')}.`,
      name: 'File',
      focus: 'file',
    },
  ];
}

function vacuumResult(before: Heap, { counts, oldXid, pages, page }: Heap): StepDraft {
  const removed = counted(before.counts.dead - counts.dead, 'dead version');
  if (counts.held > 0)
    return {
      caption: `VACUUM removes ${removed} and has to keep ${grouped(counts.held)}, because they were replaced after the open transaction ${oldXid} started.`,
      focus: ['old', 'file'],
    };
  if (pages > 1)
    return {
      caption: `VACUUM removes ${removed}. The space can be reused, but the file keeps its ${counted(pages, 'page')}, because Ada’s row is on the last one.`,
      focus: 'file',
    };
  return {
    caption: `VACUUM removes ${removed}, and the space is free again. Line pointer 1 now redirects to ${page.pointers[0]}, which is Ada’s live version.`,
    focus: ['free', 'pointer-1'],
  };
}

/** The picture of a single page is still unless a version leaves it. */
function vacuumMotion({ before: { heap }, entries }: Press) {
  const isStill = heap.pages === 1 && heap.counts.dead === 0;
  return isStill ? {} : moving('Vacuum', 'VACUUM looks for versions to remove', entries);
}

function moving(name: string, phrase: string, legs: Press['entries'], legMs = 2400) {
  return { name, phrase, legs, at: legs.at(-1), motionMs: legMs * legs.length };
}
