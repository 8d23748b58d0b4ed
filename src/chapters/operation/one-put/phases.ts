// The events that concern one put, and the ten phases into which they divide its life.

export const PHASES = [
  'bytes',
  'message',
  'log',
  'sync',
  'majority',
  'memtable',
  'done',
  'group',
  'table',
  'merge',
] as const;

export type Phase = (typeof PHASES)[number];

/** The purpose of a file, derived from its suffix. */
export type FileUse = 'raft log' | 'store log' | 'table' | 'other';

export interface Place {
  readonly file: string;
  readonly use: FileUse;
}

export type PutEvent =
  | { readonly type: 'put.begin'; readonly key: string }
  | {
      readonly type: 'put.send';
      readonly name: string;
      readonly from: number;
      readonly to: number;
      readonly sizeBytes: number;
    }
  /** Bytes that contain the put were appended to a file. */
  | ({ readonly type: 'put.write'; readonly sizeBytes: number; readonly isMerge: boolean } & Place)
  | ({ readonly type: 'put.durable' } & Place)
  /** The file was deleted, because another file now contains the put. */
  | ({ readonly type: 'put.delete' } & Place)
  | { readonly type: 'put.commit'; readonly version: number }
  | { readonly type: 'put.answer'; readonly version: number }
  /** A storage server has applied the put to its memtable and serves it to readers. */
  | { readonly type: 'put.apply'; readonly version: number }
  /** The number of files on all disks that contain the put. */
  | { readonly type: 'put.count'; readonly files: number }
  /** The write is acknowledged at the point that the reader chose. */
  | { readonly type: 'flag.answer'; readonly piece: Phase }
  /** The leader is destroyed with its disk, and all other nodes lose power. */
  | { readonly type: 'flag.disaster'; readonly leader: number }
  /** The value that another client reads afterward. */
  | { readonly type: 'flag.read'; readonly value: string };

/** Returns the phase that the first event of this kind begins. */
export function phaseOf(event: PutEvent): Phase | undefined {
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
