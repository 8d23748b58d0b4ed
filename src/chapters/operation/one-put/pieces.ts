// The ten phases ("pieces") of a put, in order. Each links to the earlier figure that explains it.

import type { PutEvent } from './world.ts';

export const PIECES = [
  { id: 'bytes', label: 'Key to bytes' },
  { id: 'message', label: 'To the leader' },
  { id: 'log', label: 'Log append' },
  { id: 'sync', label: 'Synced' },
  { id: 'majority', label: 'On a majority' },
  { id: 'memtable', label: 'Memtable' },
  { id: 'done', label: 'Client ack' },
  { id: 'group', label: 'Group sync' },
  { id: 'table', label: 'Flushed' },
  { id: 'merge', label: 'Compacted' },
] as const;

export type PieceId = (typeof PIECES)[number]['id'];

/** Returns the phase that the first event of this kind begins. */
export function pieceOf(event: PutEvent): PieceId | undefined {
  switch (event.type) {
    case 'put.begin':
      return 'bytes';
    case 'put.send':
      return event.name === 'propose' ? 'message' : undefined;
    case 'put.write':
      if (event.use === 'raft log') return 'log';
      return event.use === 'table' ? (event.isMerge ? 'merge' : 'table') : undefined;
    case 'put.durable':
      if (event.use === 'raft log') return 'sync';
      return event.use === 'store log' ? 'group' : undefined;
    case 'put.commit':
      return 'majority';
    case 'put.apply':
      return 'memtable';
    case 'put.answer':
      return 'done';
    default:
      return undefined;
  }
}
