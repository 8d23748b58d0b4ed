// The steps of the group commit figure: a queue forms, the next sync serves it, and the totals.

import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { plural } from '../../../kit/ui/format.ts';
import { type GroupState, syncsDone, waitingCount } from './projection.ts';
import { msText } from './time.ts';
import type { GroupAction, GroupEvent } from './world.ts';

export function narrate(passage: Passage<GroupAction, GroupState, GroupEvent>): StepDrafts {
  const { action, before, after, end } = passage;
  if (action.do === 'rules') return [passage.stepAt('client.rules', 'syncs')];
  const isShared = after.rules?.groupMax !== 1;
  // The first sync during which a queue forms, and the group that follows it.
  const busy = passage.find(
    'file.durable',
    (entry) => waitingCount(passage.stateBefore(entry)) > 1,
  );
  const group = busy && passage.find('store.write.begin', ({ index }) => index > busy.index);
  const synced = group && passage.find('file.sync', ({ index }) => index > group.index);
  const waits = passage.all('client.answer').map(({ event }) => event.waitedTicks);
  const syncCount = syncsDone(after) - syncsDone(before);
  const saving = isShared && syncCount < waits.length ? ` instead of ${waits.length}` : '';
  const syncs = `${plural(syncCount, 'sync')}${saving}`;
  const longest = msText(Math.max(0, ...waits));
  return [
    busy && {
      caption: 'The clients start to send their writes, one after another.',
      until: busy.index,
      focus: 'queue',
    },
    busy && {
      caption: `While the disk is busy with a sync, ${waitingCount(passage.stateBefore(busy))} more writes wait in a queue.`,
      focus: 'queue',
    },
    synced && {
      caption:
        group.event.count > 1
          ? `When the disk is free, the store commits ${group.event.count} writes as a group, with one sync.`
          : 'When the disk is free, the store commits only one of them.',
      at: synced,
      motionMs: 0,
      focus: 'newest-sync',
    },
    {
      caption: isShared
        ? 'Each sync serves a group of the writes that were waiting for it.'
        : 'Each write needs its own sync, and must wait for all the writes ahead of it.',
      until: end,
      focus: 'syncs',
    },
    {
      caption: `${isShared ? 'With' : 'Without'} group commit, ${plural(waits.length, 'write')} needed ${syncs}, and the longest wait was ${longest}.`,
      focus: 'totals',
    },
  ];
}
