// The snapshot format of the coordinator's state. It includes the sessions and the written ranges,
// because a replica without them would decide commits differently from its peers.
//
//    | version, time, floor, last expiry, trimmed, hash | sessions | servers | ranges written | map | tail |
//
//    floor           the oldest read version at which a transaction can still commit
//    last expiry     the latest expiry time of any value
//    sessions        each client's last request and its decision, which a retry receives again
//    ranges written  the newest version that wrote each key range since the floor
//    map             the key ranges and the storage servers that replicate them
//    tail            the committed writes and map changes that a storage server may still pull
//    trimmed         the newest version that has been removed from the tail
//
// While changes are retained, a marker and the state of the change log follow. Once a commit path
// has been set, the path and the tail's references to log servers come last.
//
// The tail makes up most of a snapshot, and is encoded in chunks. The state may change between
// chunks, because the objects being encoded are never modified in place.

import { utf8 } from '../../base/bytes.ts';
import { isFerrisError } from '../../base/errors.ts';
import { layout, type Span, shifted, viewOf } from '../../base/layout.ts';
import { ByteReader, ByteWriter } from '../../wire/byte-cursor.ts';
import {
  type Field,
  flag,
  list,
  oneOf,
  optional,
  pair,
  struct,
  u16,
  u64,
} from '../../wire/fields.ts';
import { type RetainedLog, retainedLog } from '../change-log/retained-log.ts';
import { copiedKey, decision, storedWrites, tailEntry } from '../fields.ts';
import { COMMIT_PATHS, decodeMembership, type SessionId, type Version } from '../records.ts';
import { RangeMap } from './range-map.ts';
import { CoordinatorState, type Session } from './state.ts';
import { Tail, type TailEntry } from './tail.ts';
import { WrittenRanges } from './written-ranges.ts';

const CHUNK_BYTES = 1 << 16;
/** The roster is stored as the decision of a session that no client can open and that never expires. */
const ROSTER_SESSION: SessionId = 0;

const StateHead = layout('coordinator state', {
  version: u64('the newest entry that was applied', 'sequence'),
  timeMs: u64('cluster time at that version', 'sequence'),
  floor: u64('the oldest valid read version', 'sequence'),
  expiresMs: u64('the latest expiry time of any value; 0: none', 'sequence'),
  trimmed: u64('the tail starts after this version', 'sequence'),
  stateHash: u64('hash of all applied entries', 'checksum'),
});

const SESSIONS = list(
  pair(u64(), struct({ request: u64(), usedMs: u64(), decision: optional(decision) })),
);
const SERVERS = list(pair(u64(), struct({ node: u16(), nonce: u64(), isDraining: flag() })));
const writtenRange = pair(copiedKey, u64());
const WRITTEN = list(writtenRange);
const RANGES = list(
  struct({
    start: copiedKey,
    end: optional(copiedKey),
    changed: u64(),
    replicas: list(struct({ server: u64(), joined: u64(), replaces: u64(), serves: flag() })),
    former: list(struct({ server: u64(), until: u64() })),
  }),
);
const TAIL = list(tailEntry);
const PATH = struct({ path: oneOf(COMMIT_PATHS), stored: list(pair(u64(), storedWrites)) });
/** Starts the state of the change log. No commit path has this number. */
const CHANGE_LOG_MARKER = 0xff;

/** Encodes the current state as a sequence of chunks. */
export function snapshotOf(
  state: CoordinatorState,
  stateHash: number,
): Iterator<Uint8Array<ArrayBuffer>> {
  const { tail, map, commitPath: path, changeLog } = state;
  const writer = new ByteWriter(CHUNK_BYTES);
  const { version, timeMs, floor, expiresMs } = state;
  for (const number of [version, timeMs, floor, expiresMs, tail.trimmed, stateHash])
    writer.u64(number);
  SESSIONS.write(writer, sessionsOf(state));
  SERVERS.write(writer, [...state.servers]);
  // The written ranges can be numerous, so they are not collected in an array first.
  writer.u32(state.written.count);
  for (const range of state.written) writtenRange.write(writer, range);
  RANGES.write(writer, map.ranges);
  writer.u32(tail.entries.length);
  const stored = tail.stored.map((entry) => [entry.version, entry.stored] as const);
  const ending = new ByteWriter();
  if (changeLog !== undefined) {
    ending.u8(CHANGE_LOG_MARKER);
    retainedLog.write(ending, changeLog);
  }
  if (path !== undefined) PATH.write(ending, { path, stored });
  return chunksOf(writer, [...tail.entries], ending.take());
}

function* chunksOf(writer: ByteWriter, entries: readonly TailEntry[], ending: Uint8Array) {
  for (const entry of entries) {
    tailEntry.write(writer, entry);
    if (writer.size < CHUNK_BYTES) continue;
    yield writer.take();
    writer.clear();
  }
  writer.raw(ending);
  yield writer.take();
}

/** Decodes the output of `snapshotOf`. @throws FERRIS_CORRUPTION */
export function stateFrom(bytes: Uint8Array): { state: CoordinatorState; stateHash: number } {
  const reader = new ByteReader(bytes);
  const state = new CoordinatorState();
  state.version = reader.u64();
  state.timeMs = reader.u64();
  state.floor = reader.u64();
  state.expiresMs = reader.u64();
  const trimmed: Version = reader.u64();
  const stateHash = reader.u64();
  for (const [id, session] of SESSIONS.read(reader))
    if (id !== ROSTER_SESSION) state.sessions.set(id, session);
    else if (session.decision !== undefined)
      state.roster = {
        ...decodeMembership(session.decision.key),
        version: session.decision.version,
      };
  for (const [id, server] of SERVERS.read(reader)) state.servers.set(id, server);
  state.written = WrittenRanges.from(WRITTEN.read(reader));
  state.map = new RangeMap(RANGES.read(reader));
  const entries = TAIL.read(reader);
  state.changeLog = readChangeLog(bytes, reader);
  const ending = reader.left > 0 ? PATH.read(reader) : undefined;
  const references = new Map(ending?.stored);
  state.commitPath = ending?.path;
  state.tail = new Tail([], trimmed);
  for (const entry of entries) {
    const stored = references.get(entry.version);
    state.tail.add(stored === undefined ? entry : { ...entry, stored });
  }
  reader.finish();
  return { state, stateHash };
}

function readChangeLog(bytes: Uint8Array, reader: ByteReader): RetainedLog | undefined {
  if (bytes[bytes.length - reader.left] !== CHANGE_LOG_MARKER) return undefined;
  reader.u8();
  return retainedLog.read(reader);
}

/** The lists that follow the header, in order. */
const LISTS: readonly (readonly [name: string, doc: string, field: Field<readonly unknown[]>])[] = [
  ['sessions', 'of clients, each with its last request and decision', SESSIONS],
  ['servers', 'storage servers that have registered', SERVERS],
  ['ranges written', 'since the floor, each with its newest version', WRITTEN],
  ['map', 'the ranges and their replicas', RANGES],
  ['tail', 'versions that some server may still need', TAIL],
];

/** Labels a snapshot's bytes from `offset` on. Damage becomes one span of kind 'corrupt'. */
export function describeState(bytes: Uint8Array, offset: number): Span[] {
  if (bytes.length < StateHead.size) return [damagedState(offset, bytes.length)];
  const spans = StateHead.spans(viewOf(bytes), 0);
  const reader = new ByteReader(bytes, StateHead.size);
  let at = StateHead.size;
  const labelRead = (name: string, value: number | string, doc: string): void => {
    const end = bytes.length - reader.left;
    spans.push({ name, kind: 'value', offset: at, size: end - at, value, doc });
    at = end;
  };
  try {
    for (const [name, doc, field] of LISTS) labelRead(name, field.read(reader).length, doc);
    const log = readChangeLog(bytes, reader);
    if (log !== undefined) labelRead('change log', log.bytes, 'bytes of retained commits');
    const doc = 'and the log servers of the entries in the tail';
    if (reader.left > 0) labelRead('commit path', PATH.read(reader).path, doc);
  } catch (error) {
    if (!isFerrisError(error, 'FERRIS_CORRUPTION')) throw error;
  }
  if (at < bytes.length) spans.push(damagedState(at, bytes.length - at));
  return spans.map((span) => shifted(span, offset));
}

function damagedState(offset: number, size: number): Span {
  return { name: 'rest', kind: 'corrupt', offset, size, doc: 'invalid or truncated' };
}

/** Returns the sessions to store, including the one that holds the roster. */
function sessionsOf({ sessions, roster }: CoordinatorState): [SessionId, Session][] {
  const all = [...sessions];
  if (roster !== undefined) {
    const { version, ...membership } = roster;
    const decision = { outcome: 'done', version, key: utf8(JSON.stringify(membership)) } as const;
    all.push([ROSTER_SESSION, { request: 0, decision, usedMs: Number.MAX_SAFE_INTEGER }]);
  }
  return all;
}
