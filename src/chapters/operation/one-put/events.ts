// The events that concern one put, and the phases into which they divide its life.

import { FIRST_CLIENT } from '../../../kit/engine.ts';

export const WRITER = FIRST_CLIENT;
export const COORDINATORS = [1, 2, 3];
export const STORAGE = [11, 12, 13];
export const SERVERS = [...COORDINATORS, ...STORAGE];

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

/** The kind of a file. A running storage server's memtable has the same writes as its log. */
export type Layer = 'Raft log' | 'log' | 'table' | 'merged table';

/** The put in one file. A crash makes a volatile copy `lost`, and the engine `deleted` the others. */
export interface Copy {
  readonly file: string;
  readonly layer: Layer;
  readonly status: 'volatile' | 'durable' | 'lost' | 'deleted';
}

/** The messages that are drawn. Those from `request` to `value` contain the put. */
export type Cargo =
  | 'request'
  | 'entry'
  | 'committed'
  | 'value'
  | 'synced'
  | 'OK'
  | 'refused'
  | 'vote?'
  | 'yes'
  | 'read'
  | 'nothing';

export interface Message {
  readonly message: number;
  readonly cargo: Cargo;
  readonly to: number;
  readonly arrivesAtTicks: number;
}

export interface Timer {
  readonly deadlineTicks: number;
  readonly timeoutTicks: number;
}

/** The effect that a power cut of all machines would have on the put. */
export type Fate = 'is lost' | 'may be lost' | 'survives';

export type PutEvent =
  | { readonly type: 'put.begin'; readonly key: string }
  | ({ readonly type: 'put.send' } & Message)
  | { readonly type: 'put.arrive'; readonly message: number; readonly isLost: boolean }
  | ({ readonly type: 'put.copy' } & Copy)
  | { readonly type: 'put.commit'; readonly version: number }
  | { readonly type: 'put.answer'; readonly isOk: boolean }
  | { readonly type: 'put.forecast'; readonly fate: Fate }
  | { readonly type: 'put.power'; readonly isOn: boolean }
  | { readonly type: 'put.role'; readonly role: string }
  /** An election timer, which is reported only while there is no leader. */
  | ({ readonly type: 'put.timer' } & Timer)
  | { readonly type: 'put.get' }
  | { readonly type: 'put.read'; readonly isFound: boolean }
  /** The action ends, although the servers that are running have not finished their work. */
  | { readonly type: 'put.blocked' }
  /** The write is acknowledged at the point that the reader chose. */
  | { readonly type: 'flag.answer'; readonly piece: Phase }
  /** The leader is destroyed with its disk, and all other nodes lose power. */
  | { readonly type: 'flag.disaster'; readonly leader: number };

const COPY_PHASES: Readonly<Record<Layer, Partial<Record<Copy['status'], Phase>>>> = {
  'Raft log': { volatile: 'log', durable: 'sync' },
  log: { volatile: 'memtable', durable: 'group' },
  table: { volatile: 'table' },
  'merged table': { volatile: 'merge' },
};

/** Returns the phase that the first event of this kind begins. */
export function phaseOf(event: PutEvent): Phase | undefined {
  if (event.type === 'put.begin') return 'bytes';
  if (event.type === 'put.send' && event.cargo === 'request') return 'message';
  if (event.type === 'put.copy') return COPY_PHASES[event.layer][event.status];
  if (event.type === 'put.commit') return 'majority';
  return event.type === 'put.answer' && event.isOk ? 'done' : undefined;
}
