// The state of the ranges figures: the range map, the client's cached copy of it, and its last read.

import type { Recorded } from '../../../kit/engine.ts';
import { type KeyRange, rangeAt } from '../../../kit/worlds/database/key-range.ts';
import { KEY, type RangesEvent } from './world.ts';

/** A request by the reading client, and its response. */
export interface ClientRequest {
  /** The recipient. Undefined for the coordinator. */
  readonly node: number | undefined;
  readonly response: 'moved' | 'value' | 'map' | undefined;
}

export interface RangesState {
  readonly ranges: readonly KeyRange[];
  /** The reading client's cached range map. */
  readonly cached: readonly KeyRange[];
  /** The key of its last read. */
  readonly key: string;
  /** The requests of its last read, in order. */
  readonly requests: readonly ClientRequest[];
  /** The result of its last read. */
  readonly read: { readonly value: number | null; readonly isOld: boolean } | undefined;
  /** The most recently written value. */
  readonly value: number;
}

/** Returns the server that serves the key, or 0 if there is no map yet. */
export function holderIn(ranges: readonly KeyRange[], key = KEY): number {
  return rangeAt(ranges, key)?.copies.find(({ serves }) => serves)?.node ?? 0;
}

/** Returns the server that is copying the key's range, if there is one. */
export function joiningIn(ranges: readonly KeyRange[]): number | undefined {
  return rangeAt(ranges, KEY)?.copies.find(({ serves }) => !serves)?.node;
}

/** A read is cleared by the next change, so that it is never drawn next to a later map or value. */
const NO_READ = { key: KEY, requests: [], read: undefined } as const;

export function project(state: RangesState, { event }: Recorded<RangesEvent>): RangesState {
  switch (event.type) {
    case 'map.begin':
      return { ...state, ranges: event.ranges, value: event.value };
    case 'map.change':
      return { ...state, ...NO_READ, ranges: event.ranges };
    case 'client.begin':
      return { ...state, ...NO_READ, key: event.key ?? KEY };
    case 'client.ask':
      return { ...state, requests: [...state.requests, { node: event.node, response: undefined }] };
    case 'client.moved':
      return withResponse(state, 'moved');
    case 'client.learn':
      return {
        ...state,
        cached: event.known,
        requests: [...state.requests, { node: undefined, response: 'map' }],
      };
    case 'client.read':
      return { ...withResponse(state, 'value'), read: { value: event.value, isOld: event.isOld } };
    case 'client.write':
      return { ...state, ...NO_READ, value: event.value };
  }
}

function withResponse(state: RangesState, response: ClientRequest['response']): RangesState {
  const requests = state.requests.map((one, i) =>
    i === state.requests.length - 1 ? { ...one, response } : one,
  );
  return { ...state, requests };
}
