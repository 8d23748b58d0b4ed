// State of the hash table figure: the table's buckets, and the client's latest call.

import { type Recorded, text } from '../../../kit/engine.ts';
import {
  emptyHash,
  type HashEntryState,
  type HashState,
  isHashEvent,
  projectHash,
} from '../../../systems/store/projections/hash.ts';
import { BUCKETS, type HashFigureEvent, requestOf } from './world.ts';

/** Where a call's key is waiting. */
export type KeyPlace = 'client' | 'hash' | 'bucket';

export interface HashFigureState {
  readonly table: HashState;
  /** The hash of each key, which the event of a move does not repeat. */
  readonly hashes: ReadonlyMap<string, number>;
  /** The latest call and, once it has completed, its result. */
  readonly call?: string;
  readonly result?: string | undefined;
  /** The arguments of the call. */
  readonly request?: ReturnType<typeof requestOf>;
  /** Undefined once a put has stored the key. */
  readonly keyAt?: KeyPlace | undefined;
  /** The entry that a get has returned. */
  readonly found?: HashEntryState | undefined;
  /** True right after a restart, when `table` holds the contents that were lost. */
  readonly isLost: boolean;
  /** The key of the latest get. */
  readonly lastGet?: string;
}

export const EMPTY: HashFigureState = {
  table: emptyHash(BUCKETS),
  hashes: new Map(),
  isLost: false,
};

/** The key waits with the client during a resize, after which the table hashes it again. */
const KEY_PLACES: Readonly<Record<string, KeyPlace>> = {
  'hash.pick': 'hash',
  'hash.probe': 'bucket',
  'hash.get': 'bucket',
  'hash.delete': 'bucket',
  'hash.grow': 'client',
  'hash.move': 'client',
};

export function project(state: HashFigureState, entry: Recorded<HashFigureEvent>): HashFigureState {
  const { event } = entry;
  if (event.type === 'client.call') return called(state, event.call);
  if (event.type === 'client.list') return { ...state, result: `[${event.keys.join(', ')}]` };
  if (event.type === 'page.reload') return { ...EMPTY, table: state.table, isLost: true };
  if (!isHashEvent(event)) return state;
  const next = { ...state, table: projectHash(state.table, event), keyAt: KEY_PLACES[event.type] };
  if (event.type === 'hash.pick')
    return { ...next, hashes: new Map(state.hashes).set(text(event.key), event.hash) };
  if (event.type === 'hash.move') {
    const key = text(event.key);
    const lookup = { key, hash: state.hashes.get(key) ?? event.to, bucket: event.to };
    return { ...next, table: { ...next.table, lookup } };
  }
  if (event.type === 'hash.put') return { ...next, result: event.isNew ? 'added' : 'replaced' };
  if (event.type === 'hash.get') {
    const found = event.value && { key: text(event.key), value: text(event.value) };
    return { ...next, result: found?.value ?? 'undefined', found, lastGet: text(event.key) };
  }
  if (event.type === 'hash.delete')
    return { ...next, result: event.found ? 'deleted' : 'not found' };
  return next;
}

function called(state: HashFigureState, call: string): HashFigureState {
  const kept = state.isLost ? EMPTY : { ...state, result: undefined, found: undefined };
  const table = { ...kept.table, lookup: undefined, at: undefined };
  return { ...kept, table, call, request: requestOf(call), keyAt: 'client' };
}
