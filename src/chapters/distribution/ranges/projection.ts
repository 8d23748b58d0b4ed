// The state of the ranges figures: the range map, client k's cached copy of it, the servers' data,
// and the latest read or write.

import type { Recorded } from '../../../kit/engine.ts';
import { rangeOf } from './keys.ts';
import type { RangesEvent, Stores } from './world.ts';

/** A request by client k to a storage server, or else to the coordinator. */
interface ClientRequest {
  readonly node?: number;
  readonly response?: 'moved' | 'value';
}

export interface RangesState {
  /** The owner of each range in the coordinator's map, and in the cache, which has 0 for none. */
  readonly owners: readonly number[];
  readonly cached: readonly number[];
  /** The server that is copying the range of a key. */
  readonly joining?: { readonly key: string; readonly node: number } | undefined;
  readonly stores: Stores;
  /** The key of the latest read, write or move. */
  readonly key: string;
  /** The requests of the latest read, in order, and its result. */
  readonly requests: readonly ClientRequest[];
  readonly read?: { readonly value: number | null; readonly isOld: boolean } | undefined;
  /** The latest write, and the servers that have received it. */
  readonly write?: { readonly value: number; readonly nodes: readonly number[] } | undefined;
}

/** A read or a write is cleared by the next, so that it is never drawn beside a later value. */
const IDLE = { requests: [], read: undefined, write: undefined } as const;

export function ownerOf({ owners, key: latest }: RangesState, key = latest): number {
  return owners[rangeOf(key)] ?? 0;
}

export function project(state: RangesState, { event }: Recorded<RangesEvent>): RangesState {
  switch (event.type) {
    case 'map.begin':
      return { ...state, owners: event.owners, stores: event.stores };
    case 'map.join':
      return { ...state, ...IDLE, key: event.key, joining: event };
    case 'range.copy':
      return { ...state, stores: event.stores };
    case 'map.switch': {
      const owners = state.owners.with(rangeOf(event.key), event.node);
      return { ...state, ...(state.read && IDLE), owners, joining: undefined, write: undefined };
    }
    case 'client.begin':
      return { ...state, ...IDLE, key: event.key };
    case 'client.ask':
      return { ...state, requests: [...state.requests, { node: event.node }] };
    case 'client.locate':
      return { ...state, requests: [...state.requests, {}] };
    case 'client.moved':
      return respond(state, 'moved');
    case 'client.learn':
      return {
        ...respond(state, 'value'),
        cached: state.cached.with(rangeOf(state.key), event.node),
      };
    case 'client.read': {
      // A client that finds the owner without a lookup has still discarded its cached location.
      const isCached = state.cached[rangeOf(state.key)] === state.requests.at(-1)?.node;
      const cached = isCached ? state.cached : state.cached.with(rangeOf(state.key), 0);
      return { ...respond(state, 'value'), cached, read: event };
    }
    case 'client.write':
      return { ...state, ...IDLE, key: event.key, write: { value: event.value, nodes: [] } };
    case 'range.write':
      return { ...state, stores: event.stores, write: event };
  }
}

function respond(state: RangesState, response: 'moved' | 'value'): RangesState {
  return { ...state, requests: state.requests.with(-1, { ...state.requests.at(-1), response }) };
}
