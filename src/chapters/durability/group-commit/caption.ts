// Captions and time formatting for the group commit figure.

import type { Recorded } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import { DURABLE, VOLATILE } from '../../../kit/play/concepts.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import { plural } from '../../../kit/ui/format.ts';
import { type GroupEvent, TICKS_PER_MS } from './machine.ts';
import { type GroupState, type SyncState, waitingCount } from './projection.ts';

/** Formats ticks as milliseconds: `2.4 ms`. */
export function msText(ticks: number): string {
  return `${(ticks / TICKS_PER_MS).toFixed(1)} ms`;
}

export const OPENING: Caption = [
  'The store is open and the disk is idle. Clients are about to arrive.',
];

const membersOf = ({ clients }: GroupState, group: number) =>
  clients.filter((client) => client.group === group).length;

export function caption({ event }: Recorded<GroupEvent>, state: GroupState): Caption {
  switch (event.type) {
    case 'client.rules':
      return [
        `A sync on this disk takes ${msText(event.syncTicks)}. `,
        event.groupMax === 1
          ? 'Each write gets its own sync'
          : `Up to ${plural(event.groupMax, 'write')} share a sync`,
        event.waitTicks > 0 ? `, with a commit delay of ${msText(event.waitTicks)}.` : '.',
      ];
    case 'client.arrive':
      return arrival(event.client, state);
    case 'client.answer':
      return sentence`The store acknowledges client ${event.client}’s write as ${DURABLE} after ${msText(event.waitedTicks)}.`;
    case 'store.write.begin':
      return [
        `The store commits a group of ${plural(event.count, 'write')} with one append and one sync.`,
        waitingCount(state) > event.count
          ? ` The queue still holds ${waitingCount(state) - event.count}.`
          : '',
      ];
    case 'wal.append':
      return sentence`Client ${state.records.at(-1)?.client ?? '?'}’s write is in log ${event.log}, but still ${VOLATILE}.`;
    case 'memtable.insert':
      return ['The write is now in the memtable and visible to readers, but not yet acknowledged.'];
    default:
      return diskCaption(event, state);
  }
}

function arrival(client: number, state: GroupState): Caption {
  const busy = state.syncs.at(-1)?.doneTicks === -1;
  const ahead = waitingCount(state) - 1;
  if (busy)
    return [
      `Client ${client} arrives while the disk is busy`,
      ahead > 0
        ? ` and queues behind ${ahead === 1 ? 'one other client' : `${ahead} others`}.`
        : ' and waits for the sync to finish.',
    ];
  return [`Client ${client} arrives while the disk is idle.`];
}

function diskCaption(event: GroupEvent, state: GroupState): Caption {
  switch (event.type) {
    case 'file.create':
      return sentence`The log is full, so the store creates ${code(event.file)}.`;
    case 'file.append':
      return sentence`The store writes ${event.bytes.length} bytes to ${code(event.file)} in one append.`;
    case 'file.sync':
      return syncAsked(state.syncs.at(-1), { code: event.file }, state);
    case 'directory.sync':
      return ['The new log’s name must also be durable, which takes one more sync.'];
    case 'wal.create':
      return [
        `The header of log ${event.log} records that log ${event.previousLog} ended at byte ${event.previousEndBytes}.`,
      ];
    case 'wal.sync':
      return [`The store waits for the disk to confirm ${event.size} bytes of log ${event.log}.`];
    case 'file.durable':
      return sentence`The sync completes: ${event.durableBytes} bytes of ${code(event.file)} are ${DURABLE}.`;
    case 'directory.durable':
      return sentence`The sync completes: the new log’s name is ${DURABLE}.`;
    case 'store.write.acknowledge':
      return sentence`The store is now ${DURABLE} up to write ${event.lastSequence}.`;
    default:
      return [event.type];
  }
}

function syncAsked(
  sync: SyncState | undefined,
  file: { readonly code: string },
  state: GroupState,
): Caption {
  if (sync?.kind === 'header') return ['The store syncs the header of ', file, '.'];
  const count = membersOf(state, state.groups - 1);
  return [`One sync covers ${count === 1 ? 'this write' : `all ${count} writes`} in `, file, '.'];
}
