// State of the hash table figure: the table's buckets, and the client's recent calls.

import { type Recorded, text } from '../../../kit/engine.ts';
import {
  emptyHash,
  type HashState,
  isHashEvent,
  projectHash,
} from '../../../kit/worlds/projections/hash.ts';
import { BUCKETS, type HashFigureEvent } from './world.ts';

/** The number of recent calls that the console shows. */
const CALLS_MAX = 5;

/** A call and, once it has completed, its result. */
export interface Call {
  readonly id: number;
  readonly call: string;
  readonly answer: string | undefined;
}

export interface HashFigureState {
  readonly table: HashState;
  /** Recent calls, oldest first. */
  readonly calls: readonly Call[];
  /** True right after a restart, when `table` holds the contents that were lost. */
  readonly isLost: boolean;
  /** The key of the latest get. */
  readonly lastGet?: string;
}

export const EMPTY: HashFigureState = { table: emptyHash(BUCKETS), calls: [], isLost: false };

export function project(state: HashFigureState, entry: Recorded<HashFigureEvent>): HashFigureState {
  const { event, index } = entry;
  if (event.type === 'client.call') return called(state, event.call, index);
  if (event.type === 'client.list') return answered(state, `[${event.keys.join(', ')}]`);
  if (event.type === 'page.reload') return { ...state, calls: [], isLost: true };
  if (!isHashEvent(event)) return state;
  const next = { ...state, table: projectHash(state.table, event) };
  if (event.type === 'hash.put') return answered(next, event.isNew ? 'new' : 'replaced');
  if (event.type === 'hash.get') {
    const answer = event.value ? JSON.stringify(text(event.value)) : 'undefined';
    return answered({ ...next, lastGet: text(event.key) }, answer);
  }
  if (event.type === 'hash.delete') return answered(next, String(event.found));
  return next;
}

function called(state: HashFigureState, call: string, id: number): HashFigureState {
  const calls = [...state.calls, { id, call, answer: undefined }].slice(-CALLS_MAX);
  const table = state.isLost
    ? emptyHash(BUCKETS)
    : { ...state.table, lookup: undefined, at: undefined };
  return { ...state, table, calls, isLost: false };
}

function answered(state: HashFigureState, answer: string): HashFigureState {
  const last = state.calls.at(-1);
  if (last === undefined) return state;
  return { ...state, calls: [...state.calls.slice(0, -1), { ...last, answer }] };
}
