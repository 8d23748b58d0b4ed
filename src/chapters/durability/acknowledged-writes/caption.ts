// Captions for the single events of the acknowledged-writes figure.

import type { Recorded } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import { DURABLE, LOST, VOLATILE } from '../../../kit/play/concepts.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import { plural } from '../../../kit/ui/format.ts';
import {
  clientWrites,
  type PromiseEvent,
  type PromiseState,
  writesWithVerdict,
} from './projection.ts';

export const OPENING: Caption = ['The store is open. A client is about to write orders.'];
export const POWER_CUT: Caption = ['The power fails. Restart to see which orders survive.'];

export function caption({ event }: Recorded<PromiseEvent>, state: PromiseState): Caption {
  switch (event.type) {
    case 'client.write':
      return sentence`A client writes order ${event.write} with sync ${code(event.sync)}.`;
    case 'client.refused':
      return sentence`The store returns the error ${code(event.code)}.`;
    case 'store.write.begin':
      return [`The store assigns sequence number ${event.firstSequence} to the write.`];
    case 'store.write.acknowledge':
      return event.durable
        ? sentence`The store acknowledges the order as ${DURABLE}, so it must survive a crash.`
        : sentence`The store acknowledges the order as written, but it is still ${VOLATILE}.`;
    case 'store.open.begin':
      return ['The store reopens with empty memory and must recover from its files.'];
    case 'store.open.end': {
      const kept = writesWithVerdict(state.store, 'kept').length;
      return [`The store is open, with ${kept} of ${clientWrites(state.store).length} orders.`];
    }
    case 'wal.create':
      return ['The new log is ready for writes.'];
    case 'wal.append':
      return [
        `The record at offset ${event.offset} notes that ${event.durableBytes} bytes of the log were durable when it was written.`,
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
      return [`The log ends after ${plural(event.records, 'record')}. Verdict: ${event.verdict}.`];
    case 'memtable.insert':
      return ['The store adds the order to memory, where readers can see it.'];
    default:
      return ofDisk(event, state);
  }
}

function ofDisk(event: PromiseEvent, { lies }: PromiseState): Caption {
  switch (event.type) {
    case 'disk.habit':
      return lies
        ? sentence`The disk now lies: it reports data as ${DURABLE} without writing it.`
        : sentence`The disk is now honest: it writes data before reporting it as ${DURABLE}.`;
    case 'disk.plan':
      return ['The next sync will fail with a disk error.'];
    case 'disk.error':
      return [`The ${event.call} call fails, so the store can’t know what reached the disk.`];
    case 'file.create':
      return sentence`The store creates a new log, ${code(event.file)}.`;
    case 'file.append':
      return sentence`${event.bytes.length} bytes are in the page cache, where they are ${VOLATILE}.`;
    case 'file.sync':
      return [`The store syncs the first ${event.size} bytes of the log and waits for the disk.`];
    case 'file.durable':
      return sentence`The disk ${lies ? 'falsely ' : ''}reports ${event.durableBytes} bytes as ${DURABLE}.`;
    case 'directory.sync':
      return ['The store syncs the directory, which holds the names of its files.'];
    case 'directory.durable':
      return sentence`The disk reports that the file names are ${DURABLE}.`;
    case 'power.cut':
      return POWER_CUT;
    case 'power.file':
      return event.outcome === 'vanished'
        ? sentence`The log’s file name is ${LOST}, and its contents with it.`
        : [
            `The unsynced sectors are, in order: ${event.sectors.map(({ fate }) => fate).join(', ') || 'none'}.`,
          ];
    case 'power.restored':
      return ['Power is restored. Only the data that reached the disk remains.'];
    default:
      return [event.type];
  }
}
