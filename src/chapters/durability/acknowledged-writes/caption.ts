// Captions for the events of the acknowledged-writes figure.

import type { EventOf, Recorded } from '../../../kit/engine.ts';
import type { Caption, CaptionPart } from '../../../kit/play/caption.ts';
import type { StoreState, WriteState } from '../../../kit/worlds/projections/store.ts';
import type { StoreFigureEvent } from '../../../kit/worlds/store/world.ts';
import {
  clientWrites,
  type DiskEvent,
  type PromiseEvent,
  type PromiseState,
  verdictOf,
  writesWithVerdict,
} from './projection.ts';

const DURABLE = { concept: 'durable' } as const;
const VOLATILE = { concept: 'volatile' } as const;

export const OPENING: Caption = [
  'The store is open and its log is ',
  DURABLE,
  '. A client is about to write orders.',
];

export function caption({ event }: Recorded<PromiseEvent>, state: PromiseState): Caption {
  switch (event.type) {
    case 'disk.habit':
    case 'disk.plan':
      return ofDisk(event);
    case 'store.open.end':
      return afterRestart(state.store);
    case 'client.write':
    case 'client.refused':
    case 'store.write.begin':
    case 'store.write.acknowledge':
    case 'store.open.begin':
      return ofStore(event);
    case 'wal.create':
    case 'wal.append':
    case 'wal.sync':
    case 'wal.replay.begin':
    case 'wal.replay.record':
    case 'wal.replay.bad':
    case 'wal.replay.end':
    case 'memtable.insert':
      return ofLog(event, state);
    default:
      return ofFile(event, state);
  }
}

function ofDisk(event: DiskEvent): Caption {
  if (event.type === 'disk.plan') return ['The next sync will fail with a disk error.'];
  return event.lies
    ? ['The disk now lies: it reports data as ', DURABLE, ' without writing it.']
    : ['The disk is now honest: it writes data before reporting it as ', DURABLE, '.'];
}

type StoreSays = Extract<
  PromiseEvent,
  {
    type:
      | 'client.write'
      | 'client.refused'
      | 'store.write.begin'
      | 'store.write.acknowledge'
      | 'store.open.begin';
  }
>;

function ofStore(event: StoreSays): Caption {
  switch (event.type) {
    case 'client.write':
      return [
        `The client writes order ${event.write} with sync `,
        { code: event.sync },
        ' and waits for a response.',
      ];
    case 'client.refused':
      return ['The store rejects the write with ', { code: event.code }, `: ${plain(event)}.`];
    case 'store.write.begin':
      return [`The store assigns sequence number ${event.firstSequence} to the write.`];
    case 'store.write.acknowledge':
      return event.durable
        ? ['The store acknowledges the order as ', DURABLE, ', so it must survive a crash.']
        : ['The store acknowledges the order as written, but it is still ', VOLATILE, '.'];
    case 'store.open.begin':
      return ['The store reopens with empty memory and must recover from its files.'];
  }
}

/** Strips the error code from the message, because the caption shows it separately. */
function plain({ code, message }: { readonly code: string; readonly message: string }): string {
  return message.replace(`${code}: `, '');
}

type LogSays = EventOf<
  | 'wal.create'
  | 'wal.append'
  | 'wal.sync'
  | 'wal.replay.begin'
  | 'wal.replay.record'
  | 'wal.replay.bad'
  | 'wal.replay.end'
  | 'memtable.insert'
>;

function ofLog(event: LogSays, { store }: PromiseState): Caption {
  switch (event.type) {
    case 'wal.create':
      return ['The new log is ready for writes.'];
    case 'wal.append':
      return [
        `The ${event.size}-byte record at offset ${event.offset} notes that the log was `,
        DURABLE,
        ` up to byte ${event.durableBytes} when it was written.`,
      ];
    case 'wal.sync':
      return [`The store now knows that ${event.size} bytes of its log are durable.`];
    case 'wal.replay.begin':
      return [`Recovery reads the ${event.size} surviving bytes of log ${event.log}.`];
    case 'wal.replay.record':
      return [`The record at offset ${event.offset} is complete and its checksum matches.`];
    case 'wal.replay.bad':
      return [`The record at offset ${event.offset} is invalid (${event.reason}).`];
    case 'wal.replay.end':
      return verdictOnLog(event);
    case 'memtable.insert':
      return store.phase === 'recovering'
        ? ['Recovery restores the record’s order to memory.']
        : ['The store adds the order to memory, where readers can see it.'];
  }
}

function verdictOnLog({ records, endBytes, verdict }: EventOf<'wal.replay.end'>): Caption {
  const found = `${records} ${records === 1 ? 'record' : 'records'}`;
  if (verdict === 'corrupt')
    return [
      'A later record shows that the damaged bytes were already ',
      DURABLE,
      ', so the log is corrupt.',
    ];
  if (verdict === 'torn tail')
    return [`The log ends at byte ${endBytes}, after ${found}. The rest is a torn tail.`];
  return [`The log is intact: ${found}, ${endBytes} bytes.`];
}

type FileSays = Exclude<StoreFigureEvent, StoreSays | LogSays | EventOf<'store.open.end'>>;

function ofFile(event: FileSays, { store, lies }: PromiseState): Caption {
  switch (event.type) {
    case 'file.create':
      return [
        'The store creates a new log, ',
        { code: event.file },
        '. Its name is ',
        VOLATILE,
        ' until the directory is synced.',
      ];
    case 'file.append':
      return [`${event.bytes.length} bytes are in the page cache, where they are `, VOLATILE, '.'];
    case 'file.sync':
      return [`The store syncs the first ${event.size} bytes of the log and waits for the disk.`];
    case 'file.durable':
      return [
        `The disk reports that ${event.durableBytes} bytes are `,
        DURABLE,
        lies ? ', but it hasn’t written the new ones.' : '.',
      ];
    case 'directory.sync':
      return ['The store syncs the directory, which holds the names of its files.'];
    case 'directory.durable':
      return ['The disk reports that the file names are ', DURABLE, '.'];
    case 'disk.error':
      return [
        'The ',
        { code: event.call },
        ' call fails, so the store can’t know what reached the disk.',
      ];
    case 'power.cut':
      return ['The power fails, and everything in memory is lost.'];
    case 'power.file':
      return afterPowerCut(event);
    case 'power.restored':
      return ['Power is restored. Only the data that reached the disk remains.'];
    default:
      return [`${event.type}, ${store.phase}.`];
  }
}

function afterPowerCut({ sectors, outcome }: EventOf<'power.file'>): Caption {
  if (outcome === 'vanished')
    return ['The log’s file name is ', { concept: 'lost' }, ', and its contents with it.'];
  const count = (fate: string) => sectors.filter((sector) => sector.fate === fate).length;
  return [
    `${sectors.length} ${sectors.length === 1 ? 'sector was' : 'sectors were'} unsynced: `,
    `${count('kept')} kept, ${count('lost')} `,
    { concept: 'lost' },
    `, ${count('torn')} `,
    { concept: 'corrupt', text: 'torn' },
    '.',
  ];
}

/** Compares the recovered writes with the acknowledgments that the client received. */
function afterRestart(store: StoreState): Caption {
  const writes = clientWrites(store);
  const kept = writes.filter((write) => verdictOf(write, store) === 'kept').length;
  const parts: CaptionPart[] = [`After the restart, ${kept} of ${writes.length} orders survived. `];
  const broken = writesWithVerdict(store, 'broken');
  const lost = writesWithVerdict(store, 'lost');
  const gone = writesWithVerdict(store, 'gone');
  if (broken.length > 0)
    parts.push(`${subjectOf(broken)} acknowledged as `, DURABLE, ' and then lost. ');
  if (lost.length > 0)
    parts.push(
      `${subjectOf(lost)} acknowledged before a sync, and then `,
      { concept: 'lost' },
      '. ',
    );
  if (broken.length + lost.length === 0) parts.push('No acknowledged order is missing. ');
  if (gone.length > 0) parts.push(`${subjectOf(gone)} never acknowledged.`);
  return parts;
}

/** Starts a sentence about some orders: `Order 3 was` or `Orders 3 and 4 were`. */
function subjectOf(writes: readonly WriteState[]): string {
  const ids = writes.map(({ id }) => id);
  const last = ids.pop();
  return ids.length === 0 ? `Order ${last} was` : `Orders ${ids.join(', ')} and ${last} were`;
}
