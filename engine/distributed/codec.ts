// The wire format of the messages in messages.ts: a fixed layout and a variable part for each.

import { text, utf8 } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
import { layout, type Span, u8, u16, u32, u64 } from '../base/layout.ts';
import type { Message } from '../raft/message.ts';
import { describeAppended, RAFT_BODIES } from '../replication/raft-messages.ts';
import { type ByteReader, type ByteWriter, readMany } from '../wire/byte-cursor.ts';
import { EnvelopeHeader } from '../wire/envelope.ts';
import { type Bodies, MessageCodec } from '../wire/message-codec.ts';
import {
  readBytes,
  readDecision,
  readEnd,
  readTailEntry,
  writeBytes,
  writeDecision,
  writeEnd,
  writeTailEntry,
} from './coordinator/snapshot.ts';
import { HOLD_BODIES } from './hold-messages.ts';
import type {
  DatabaseMessage,
  EntryForm,
  MessageOf,
  Place,
  RangeLoad,
  Refusal,
} from './messages.ts';
import { RANGE_WATCH_BODIES } from './range-watch-messages.ts';
import { describeRecord } from './records.ts';

const request = u64('request ID, counted per sender', 'sequence');
const version = u64('the read version', 'sequence');
const timeMs = u64('cluster time at that version', 'sequence');

const REFUSALS: readonly Refusal[] = ['not leader', 'busy', 'starting', 'unreadable'];
const PAGES: readonly MessageOf<'page'>['outcome'][] = ['ok', 'too old', 'moved'];
const FORMS: readonly EntryForm[] = ['value', 'stored', 'expiring'];
const CHANGES: readonly MessageOf<'changed'>['outcome'][] = ['changed', 'moved'];

/** Replaces the count of load reports when the previous reports still apply. */
const AS_BEFORE = 0xffffffff;

const BODIES: Bodies<DatabaseMessage> = {
  begin: {
    kind: 64,
    fixed: layout('begin', { request }),
    write: (w, m) => w.u64(m.request),
    read: (r) => ({ type: 'begin', request: r.u64() }),
  },
  begun: {
    kind: 65,
    fixed: layout('begun', { request, version, timeMs }),
    write(w, m) {
      w.u64(m.request);
      w.u64(m.version);
      w.u64(m.timeMs);
    },
    read: (r) => ({ type: 'begun', request: r.u64(), version: r.u64(), timeMs: r.u64() }),
  },
  locate: {
    kind: 66,
    fixed: layout('locate', { request, before: u8('1: locate the keys just before it', 'type') }),
    write(w, m) {
      w.u64(m.request);
      w.u8(m.before ? 1 : 0);
      writeEnd(w, m.key);
    },
    read(r) {
      const request = r.u64();
      const before = r.u8() === 1;
      return { type: 'locate', request, before, key: readEnd(r) };
    },
    describeRest: rest('key', 'key', 'the key to locate'),
  },
  located: {
    kind: 67,
    fixed: layout('located', { request }),
    write(w, m) {
      w.u64(m.request);
      writeBytes(w, m.start);
      writeEnd(w, m.end);
      w.u64(m.changed);
      w.u16(m.places.length);
      for (const { server, node, serves } of m.places) {
        w.u64(server);
        w.u16(node);
        w.u8(serves ? 1 : 0);
      }
    },
    read(r) {
      const request = r.u64();
      const start = readBytes(r);
      const end = readEnd(r);
      const changed = r.u64();
      const places = readMany(r, r.u16(), readPlace);
      return { type: 'located', request, start, end, changed, places };
    },
    describeRest: rest('range', 'value', 'its bounds and replicas'),
  },
  read: {
    kind: 68,
    fixed: layout('read', {
      request,
      version,
      timeMs,
      limit: u32('maximum number of entries', 'length'),
      flags: u8('1: reverse; 2: as stored; 4: with expiry times', 'type'),
    }),
    write(w, m) {
      w.u64(m.request);
      w.u64(m.version);
      w.u64(m.timeMs);
      w.u32(m.limit);
      w.u8((m.reverse ? 1 : 0) | (FORMS.indexOf(m.form) << 1));
      writeBytes(w, m.start);
      writeEnd(w, m.end);
    },
    read(r) {
      const request = r.u64();
      const version = r.u64();
      const timeMs = r.u64();
      const limit = r.u32();
      const flags = r.u8();
      const reverse = (flags & 1) > 0;
      const form = known(FORMS[flags >> 1]);
      const start = readBytes(r);
      const end = readEnd(r);
      return { type: 'read', request, version, timeMs, limit, reverse, form, start, end };
    },
    describeRest: rest('range', 'key', 'the keys to read'),
  },
  page: {
    kind: 69,
    fixed: layout('page', {
      request,
      outcome: u8('1 ok, 2 too old, 3 moved', 'type'),
      more: u8('1: more entries remain', 'type'),
    }),
    write(w, m) {
      w.u64(m.request);
      w.u8(PAGES.indexOf(m.outcome) + 1);
      w.u8(m.more ? 1 : 0);
      w.raw(m.entries);
    },
    read(r) {
      const request = r.u64();
      const outcome = known(PAGES[r.u8() - 1]);
      return { type: 'page', request, outcome, more: r.u8() === 1, entries: r.rest() };
    },
    describeRest: rest('entries', 'value', 'a batch of puts'),
  },
  watch: {
    kind: 70,
    fixed: layout('watch', { request, version, timeMs }),
    write(w, m) {
      w.u64(m.request);
      w.u64(m.version);
      w.u64(m.timeMs);
      writeBytes(w, m.key);
      writeEnd(w, m.seen);
    },
    read(r) {
      const request = r.u64();
      const version = r.u64();
      const timeMs = r.u64();
      return { type: 'watch', request, version, timeMs, key: readBytes(r), seen: readEnd(r) };
    },
    describeRest: rest('key', 'key', 'the watched key and its last seen value'),
  },
  changed: {
    kind: 71,
    fixed: layout('changed', { request, outcome: u8('1 changed, 2 moved', 'type') }),
    write(w, m) {
      w.u64(m.request);
      w.u8(CHANGES.indexOf(m.outcome) + 1);
    },
    read: (r) => ({ type: 'changed', request: r.u64(), outcome: known(CHANGES[r.u8() - 1]) }),
  },
  propose: {
    kind: 72,
    fixed: layout('propose', { request }),
    write(w, m) {
      w.u64(m.request);
      w.raw(m.record);
    },
    read: (r) => ({ type: 'propose', request: r.u64(), record: r.rest() }),
    describeRest: (bytes, offset) => describeRecord(bytes.subarray(offset), offset),
  },
  decided: {
    kind: 73,
    fixed: layout('decided', { request }),
    write(w, m) {
      w.u64(m.request);
      writeDecision(w, m.decision);
    },
    read: (r) => ({ type: 'decided', request: r.u64(), decision: readDecision(r) }),
    describeRest: rest('decision', 'value', 'the outcome of the proposal'),
  },
  pull: {
    kind: 74,
    fixed: layout('pull', {
      request,
      server: u64('ID of the storage server', 'sequence'),
      after: u64('its newest applied version', 'sequence'),
      durable: u64('its newest durable version', 'sequence'),
    }),
    write(w, m) {
      w.u64(m.request);
      w.u64(m.server);
      w.u64(m.after);
      w.u64(m.durable);
      w.u32(m.loads?.length ?? AS_BEFORE);
      for (const load of m.loads ?? []) writeLoad(w, load);
    },
    read(r) {
      const request = r.u64();
      const server = r.u64();
      const after = r.u64();
      const durable = r.u64();
      const count = r.u32();
      const loads = count === AS_BEFORE ? undefined : readMany(r, count, readLoad);
      return { type: 'pull', request, server, after, durable, loads };
    },
    describeRest: rest('loads', 'value', 'the load of each of its replicas'),
  },
  versions: {
    kind: 75,
    fixed: layout('versions', {
      request,
      after: u64('the entries follow this version', 'sequence'),
      upTo: u64('the entries are complete up to this version', 'sequence'),
      timeMs,
      count: u32('number of entries', 'length'),
    }),
    write(w, m) {
      w.u64(m.request);
      w.u64(m.after);
      w.u64(m.upTo);
      w.u64(m.timeMs);
      w.u32(m.entries.length);
      for (const entry of m.entries) writeTailEntry(w, entry);
    },
    read(r) {
      const request = r.u64();
      const after = r.u64();
      const upTo = r.u64();
      const timeMs = r.u64();
      const entries = readMany(r, r.u32(), readTailEntry);
      return { type: 'versions', request, after, upTo, timeMs, entries };
    },
    describeRest: rest('versions', 'value', 'the writes of each version'),
  },
  trimmed: {
    kind: 76,
    fixed: layout('trimmed', {
      request,
      version: u64('the retained log starts after this version', 'sequence'),
      isMissed: u8('1: the range map still lists a replica on the server', 'type'),
    }),
    write(w, m) {
      w.u64(m.request);
      w.u64(m.version);
      w.u8(m.isMissed ? 1 : 0);
    },
    read: (r) => ({
      type: 'trimmed',
      request: r.u64(),
      version: r.u64(),
      isMissed: r.u8() === 1,
    }),
  },
  refused: {
    kind: 77,
    fixed: layout('refused', {
      request,
      reason: u8('1 not leader, 2 busy, 3 starting, 4 unreadable', 'type'),
      leader: u16('the leader known to the sender; 0: none'),
    }),
    write(w, m) {
      w.u64(m.request);
      w.u8(REFUSALS.indexOf(m.reason) + 1);
      w.u16(m.leader);
    },
    read(r) {
      const request = r.u64();
      const reason = known(REFUSALS[r.u8() - 1]);
      return { type: 'refused', request, reason, leader: r.u16() };
    },
  },
  inspect: {
    kind: 78,
    fixed: layout('inspect', { request }),
    write: (w, m) => w.u64(m.request),
    read: (r) => ({ type: 'inspect', request: r.u64() }),
  },
  view: {
    kind: 79,
    fixed: layout('view', { request }),
    write(w, m) {
      w.u64(m.request);
      w.raw(utf8(m.text));
    },
    read: (r) => ({ type: 'view', request: r.u64(), text: text(r.rest()) }),
    describeRest: rest('text', 'value', 'JSON'),
  },
  measure: {
    kind: 80,
    fixed: layout('measure', { request }),
    write: (w, m) => w.u64(m.request),
    read: (r) => ({ type: 'measure', request: r.u64() }),
  },
  coordinate: {
    kind: 81,
    fixed: layout('coordinate', { request }),
    write(w, m) {
      w.u64(m.request);
      for (const node of m.nodes) w.u16(node);
    },
    read(r) {
      const request = r.u64();
      return {
        type: 'coordinate',
        request,
        nodes: Array.from({ length: r.left / 2 }, () => r.u16()),
      };
    },
    describeRest: rest('nodes', 'key', 'u16 each'),
  },
  ...HOLD_BODIES,
  ...RANGE_WATCH_BODIES,
};

/** The codec for all messages between the nodes of the distributed database. */
export const DATABASE_CODEC = new MessageCodec<Message | DatabaseMessage>({
  ...RAFT_BODIES,
  append: {
    ...RAFT_BODIES.append,
    describeRest: (bytes, offset) => describeAppended(bytes, offset, describeRecord),
  },
  ...BODIES,
});

/** Labels the bytes of a message. */
export const describeDatabaseMessage = (bytes: Uint8Array): Span => DATABASE_CODEC.describe(bytes);

/** Reports whether the bytes are a Raft message. Raft's message kinds have the lowest numbers. */
export function isOfRaft(bytes: Uint8Array): boolean {
  return (bytes[EnvelopeHeader.at.kind] as number) < BODIES.begin.kind;
}

/** Reports whether a decoded message belongs to the database rather than to Raft. */
export function isDatabaseMessage(message: Message | DatabaseMessage): message is DatabaseMessage {
  return Object.hasOwn(BODIES, message.type);
}

function readPlace(reader: ByteReader): Place {
  return { server: reader.u64(), node: reader.u16(), serves: reader.u8() === 1 };
}

function writeLoad(writer: ByteWriter, load: RangeLoad): void {
  writeBytes(writer, load.start);
  writer.u64(load.bytes);
  writeEnd(writer, load.middle);
  writer.u32(load.perSecond);
  writeEnd(writer, load.busyMiddle);
}

function readLoad(reader: ByteReader): RangeLoad {
  const start = readBytes(reader);
  const bytes = reader.u64();
  const middle = readEnd(reader);
  return { start, bytes, middle, perSecond: reader.u32(), busyMiddle: readEnd(reader) };
}

function known<T>(value: T | undefined): T {
  if (value !== undefined) return value;
  throw new FerrisError('FERRIS_CORRUPTION', 'a message field has an unknown value');
}

function rest(name: string, kind: Span['kind'], doc: string) {
  return ({ length }: Uint8Array, offset: number): Span[] => {
    return [{ name, kind, offset, size: length - offset, doc }];
  };
}
