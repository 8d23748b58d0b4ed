// The JSON form of a client's requests, with bytes in hexadecimal.
//
//     { type: 'hold', hold: 1, span: { start: utf8('a'), end: undefined } }
//     { ask: 'hold', hold: 1, start: '61', end: null }
//
// The simulator takes requests in this form so that it can record and replay them. Share links
// contain it, so its field names cannot change. `connect` and `joinCluster` do not use it.

import type { Position } from '../../lsm/change-log.ts';
import type { KeySpan } from '../../lsm/key-span.ts';
import type { EntryForm, ReadPoint } from '../messages.ts';
import type { AdminCall } from './admin.ts';
import type { ClientRequest } from './requests.ts';

interface JsonSpan {
  readonly start: string;
  readonly end: string | null;
}

/** See `ClientRequest` for the meaning of each request. `moment` is its `readPoint`. */
export type JsonRequest =
  | { readonly ask: 'begin' }
  | (JsonSpan & {
      readonly ask: 'read';
      readonly reverse: boolean;
      readonly limit: number;
      readonly moment: ReadPoint;
      readonly form?: EntryForm;
      readonly hold?: number;
    })
  | {
      readonly ask: 'commit';
      readonly readVersion: number;
      readonly stamps: readonly number[];
      readonly openEnded: readonly number[];
      readonly reads: string;
      readonly touched: string;
      readonly writes: string;
    }
  | {
      readonly ask: 'watch';
      readonly key: string;
      readonly seen: string | null;
      readonly moment: ReadPoint;
    }
  | (JsonSpan & { readonly ask: 'watch range' | 'watch writes'; readonly moment: ReadPoint })
  | (JsonSpan & { readonly ask: 'hold'; readonly hold: number })
  | (JsonSpan & { readonly ask: 'hold later'; readonly hold: number; readonly moment: ReadPoint })
  | { readonly ask: 'hold now' | 'release'; readonly hold: number }
  | { readonly ask: 'change log' }
  | { readonly ask: 'position'; readonly moment: ReadPoint; readonly hold?: number }
  | { readonly ask: 'changes'; readonly after: Position; readonly waitMs: number }
  | { readonly ask: 'compare'; readonly start: string }
  | { readonly ask: 'inspect' }
  | { readonly ask: 'probe'; readonly node: number }
  | { readonly ask: 'administer'; readonly call: AdminCall };

export function toJsonRequest(request: ClientRequest): JsonRequest {
  switch (request.type) {
    case 'begin':
    case 'inspect':
    case 'change log':
      return { ask: request.type };
    case 'read': {
      const { span, reverse, limit, readPoint, form, hold } = request;
      const read = { ask: 'read', ...toJsonSpan(span), reverse, limit, moment: readPoint } as const;
      return { ...read, ...(form && { form }), ...(hold && { hold }) };
    }
    case 'commit': {
      const { readVersion, stamps, openEnded, reads, touched, writes } = request.body;
      return {
        ask: 'commit',
        readVersion,
        stamps,
        openEnded,
        reads: reads.toHex(),
        touched: touched.toHex(),
        writes: writes.toHex(),
      };
    }
    case 'watch': {
      if ('span' in request) {
        const ask = request.ignoresExpiry ? 'watch writes' : 'watch range';
        return { ask, ...toJsonSpan(request.span), moment: request.readPoint };
      }
      const { key, seen, readPoint } = request;
      return { ask: 'watch', key: key.toHex(), seen: toOptionalHex(seen), moment: readPoint };
    }
    case 'hold':
      return { ask: 'hold', hold: request.hold, ...toJsonSpan(request.span) };
    case 'hold later': {
      const { hold, readPoint, span } = request;
      return { ask: 'hold later', hold, moment: readPoint, ...toJsonSpan(span) };
    }
    case 'hold now':
    case 'release':
      return { ask: request.type, hold: request.hold };
    case 'position': {
      const { readPoint, hold } = request;
      return { ask: 'position', moment: readPoint, ...(hold && { hold }) };
    }
    case 'changes':
      return { ask: 'changes', after: request.after, waitMs: request.waitMs };
    case 'compare':
      return { ask: 'compare', start: request.start.toHex() };
    case 'probe':
      return { ask: 'probe', node: request.node };
    case 'administer':
      return { ask: 'administer', call: request.call };
  }
}

/** Returns undefined for an unknown type of request. */
export function fromJsonRequest(json: JsonRequest): ClientRequest | undefined {
  switch (json.ask) {
    case 'begin':
    case 'inspect':
    case 'change log':
      return { type: json.ask };
    case 'read': {
      const { reverse, limit, moment: readPoint, form, hold } = json;
      return { type: 'read', span: fromJsonSpan(json), reverse, limit, readPoint, form, hold };
    }
    case 'commit': {
      const body = {
        readVersion: json.readVersion,
        stamps: json.stamps,
        openEnded: json.openEnded,
        reads: Uint8Array.fromHex(json.reads),
        touched: Uint8Array.fromHex(json.touched),
        writes: Uint8Array.fromHex(json.writes),
      };
      return { type: 'commit', body };
    }
    case 'watch': {
      const { key, seen, moment: readPoint } = json;
      return {
        type: 'watch',
        key: Uint8Array.fromHex(key),
        seen: fromOptionalHex(seen),
        readPoint,
      };
    }
    case 'watch writes':
      return {
        type: 'watch',
        span: fromJsonSpan(json),
        readPoint: json.moment,
        ignoresExpiry: true,
      };
    case 'watch range':
      return { type: 'watch', span: fromJsonSpan(json), readPoint: json.moment };
    case 'hold':
      return { type: 'hold', hold: json.hold, span: fromJsonSpan(json) };
    case 'hold later':
      return {
        type: 'hold later',
        hold: json.hold,
        span: fromJsonSpan(json),
        readPoint: json.moment,
      };
    case 'hold now':
    case 'release':
      return { type: json.ask, hold: json.hold };
    case 'position':
      return { type: 'position', readPoint: json.moment, hold: json.hold };
    case 'changes':
      return { type: 'changes', after: json.after, waitMs: json.waitMs };
    case 'compare':
      return { type: 'compare', start: Uint8Array.fromHex(json.start) };
    case 'probe':
      return { type: 'probe', node: json.node };
    case 'administer':
      return { type: 'administer', call: json.call };
    default:
      return undefined;
  }
}

function toJsonSpan({ start, end }: KeySpan): JsonSpan {
  return { start: start.toHex(), end: toOptionalHex(end) };
}

function fromJsonSpan({ start, end }: JsonSpan): KeySpan {
  return { start: Uint8Array.fromHex(start), end: fromOptionalHex(end) };
}

function toOptionalHex(bytes: Uint8Array | undefined): string | null {
  return bytes === undefined ? null : bytes.toHex();
}

function fromOptionalHex(digits: string | null): Uint8Array | undefined {
  return digits === null ? undefined : Uint8Array.fromHex(digits);
}
