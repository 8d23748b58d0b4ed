// The sentences of the log rotation figure: the steps of each action, and a caption for each event.

import type { EventOf, Recorded } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import { DURABLE } from '../../../kit/play/concepts.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { plural } from '../../../kit/ui/format.ts';
import type { StoreState } from '../../../kit/worlds/projections/store.ts';
import type { StoreFigureEvent } from '../../../kit/worlds/store/world.ts';
import type { RotationAction } from './rotation-scenario.ts';

export function narrate(
  passage: Passage<RotationAction, StoreState, StoreFigureEvent>,
): StepDrafts {
  const rotated = passage.find('wal.create', ({ event }) => event.previousLog > 0);
  const link = rotated && {
    at: rotated,
    caption: created(rotated.event),
    focus: `header-${rotated.event.log}`,
  };
  if (passage.action.do === 'flush') {
    const table = passage.find('store.flush.end');
    const deleted = plural(passage.all('file.delete').length, 'log');
    if (!table)
      return [{ caption: 'Nothing is in memory, so there is nothing to flush.', focus: 'rest' }];
    return [
      link,
      {
        caption: `The store writes the orders in memory to table ${table.event.table}.`,
        at: table,
        focus: 'rest',
      },
      {
        caption: `The table holds all of their orders, so the store deletes ${deleted}.`,
        focus: 'logs',
      },
    ];
  }
  const log = passage.find('wal.append')?.event.log;
  const full = rotated?.event;
  return [
    full && {
      caption: `Log ${full.previousLog} is full at ${full.previousEndBytes} bytes, so the store must start a new one.`,
      focus: `log-${full.previousLog}`,
    },
    link,
    {
      caption: `The store appends order ${passage.after.writes.at(-1)?.id} to log ${log} and syncs it.`,
      focus: `log-${log}`,
    },
  ];
}

export function caption({ event }: Recorded<StoreFigureEvent>, state: StoreState): Caption {
  switch (event.type) {
    case 'client.write':
      return [`The client writes order ${event.write}.`];
    case 'store.write.begin':
      return [`The store assigns sequence number ${event.firstSequence} to the write.`];
    case 'store.write.acknowledge':
      return sentence`The store acknowledges the write as ${DURABLE}.`;
    case 'memtable.insert':
      return ['The write is in the memtable, where readers can see it.'];
    case 'wal.create':
      return created(event);
    case 'wal.append':
      return [`The write is record ${recordCount(state, event.log)} of log ${event.log}.`];
    case 'wal.sync':
      return [`Log ${event.log} is synced up to byte ${event.size}.`];
    default:
      return fileCaption(event, state);
  }
}

function created({ log, previousLog, previousEndBytes }: EventOf<'wal.create'>): Caption {
  if (previousLog === 0) return [`Log ${log} is the store’s first log.`];
  return [
    `The header of log ${log} records that the previous log, ${previousLog}, ended at byte ${previousEndBytes}.`,
  ];
}

function recordCount({ logs }: StoreState, log: number): number {
  return logs.find(({ number }) => number === log)?.records.length ?? 0;
}

function fileCaption(event: StoreFigureEvent, state: StoreState): Caption {
  switch (event.type) {
    case 'file.create':
      return sentence`The store creates ${code(event.file)}.`;
    case 'file.append':
      return [
        event.offset === 0
          ? `The store writes a header of ${event.bytes.length} bytes to `
          : `The store appends ${event.bytes.length} bytes to `,
        { code: event.file },
        '.',
      ];
    case 'file.sync':
      return sentence`The store syncs ${code(event.file)}.`;
    case 'file.durable':
      return sentence`${event.durableBytes} bytes of ${code(event.file)} are ${DURABLE}.`;
    case 'file.delete':
      return sentence`${code(event.file)} is deleted.`;
    case 'store.obsolete':
      return sentence`${code(event.file)} is obsolete, because its writes are now in a table.`;
    default:
      return flushCaption(event, state);
  }
}

function flushCaption(event: StoreFigureEvent, { memtable, frozen }: StoreState): Caption {
  switch (event.type) {
    case 'memtable.freeze':
      return [
        `The memtable is frozen with ${event.entries} entries, and a new one accepts writes.`,
      ];
    case 'store.flush.begin':
      return [`The ${frozen.length} entries in memory are written to table ${event.table}.`];
    case 'table.finish':
      return [`Table ${event.table} is written: ${event.entries} entries, ${event.size} bytes.`];
    case 'manifest.edit':
      return [
        `One manifest record adds table ${event.added.join(', ')} and marks logs before ${event.logNumber} as obsolete.`,
      ];
    case 'store.flush.end':
      return [`The flush is complete, and ${memtable.length} entries remain in memory.`];
    case 'client.refused':
      return [event.message];
    default:
      return [event.type];
  }
}
