// The snapshot format of the coordinator's state. It includes the sessions and the written ranges,
// because a replica without them would decide commits differently from its peers.
//
//    | version, time, floor, last expiry, trimmed, hash | sessions | servers | ranges written | map | tail |
//
// The tail makes up most of a snapshot, and is encoded in chunks. The state may change between
// chunks, because the objects being encoded are never modified in place.

import { copyOf, EMPTY_BYTES, utf8 } from '../../base/bytes.ts';
import { FerrisError, isFerrisError } from '../../base/errors.ts';
import { layout, type Span, u64, viewOf } from '../../base/layout.ts';
import { ByteReader, ByteWriter, readMany } from '../../wire/byte-cursor.ts';
import { decodeMembership, type SessionId, type Version } from '../records.ts';
import { type Range, RangeMap, type RoleChange } from './range-map.ts';
import { CoordinatorState, type Decision, type Session } from './state.ts';
import { Tail, type TailEntry } from './tail.ts';
import { WrittenRanges } from './written-ranges.ts';

const CHUNK_BYTES = 1 << 16;
/**
 * Version 0.1.0 rejects a snapshot with an additional list, so the roster is stored as the decision
 * of a session that no client can open and that never expires.
 */
const ROSTER_SESSION: SessionId = 0;

const StateHead = layout('coordinator state', {
  version: u64('the newest entry that was applied', 'sequence'),
  timeMs: u64('cluster time at that version', 'sequence'),
  floor: u64('the oldest valid read version', 'sequence'),
  expiresMs: u64('the latest expiry time of any value; 0: none', 'sequence'),
  trimmed: u64('the tail starts after this version', 'sequence'),
  stateHash: u64('hash of all applied entries', 'checksum'),
});

const OUTCOMES: readonly Decision['outcome'][] = [
  'done',
  'no effect',
  'conflict',
  'too old',
  'session expired',
];
const ROLES: readonly RoleChange['role'][] = [
  'founds',
  'joins',
  'serves',
  'leaves',
  'splits',
  'merges',
];

/** Encodes the current state as a sequence of chunks. */
export function snapshotOf(
  state: CoordinatorState,
  stateHash: number,
): Iterator<Uint8Array<ArrayBuffer>> {
  const { tail, map } = state;
  const writer = new ByteWriter(CHUNK_BYTES);
  const { version, timeMs, floor, expiresMs } = state;
  for (const number of [version, timeMs, floor, expiresMs, tail.trimmed, stateHash])
    writer.u64(number);
  writeSessions(writer, state);
  writeServers(writer, state);
  writeWritten(writer, state);
  writer.u32(map.ranges.length);
  for (const range of map.ranges) writeRange(writer, range);
  writer.u32(tail.entries.length);
  return chunksOf(writer, [...tail.entries]);
}

function* chunksOf(writer: ByteWriter, entries: readonly TailEntry[]) {
  for (const entry of entries) {
    writeTailEntry(writer, entry);
    if (writer.size < CHUNK_BYTES) continue;
    yield writer.take();
    writer.clear();
  }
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
  for (const [id, session] of list(reader, readSession))
    if (id !== ROSTER_SESSION) state.sessions.set(id, session);
    else if (session.decision !== undefined)
      state.roster = {
        ...decodeMembership(session.decision.key),
        version: session.decision.version,
      };
  for (const [id, server] of list(reader, readServer)) state.servers.set(id, server);
  state.written = WrittenRanges.from(list(reader, readWritten));
  state.map = new RangeMap(list(reader, readRange));
  state.tail = new Tail(list(reader, readTailEntry), trimmed);
  reader.finish();
  return { state, stateHash };
}

/** The lists that follow the header, in order. */
const LISTS: readonly (readonly [
  name: string,
  doc: string,
  read: (reader: ByteReader) => unknown,
])[] = [
  ['sessions', 'of clients, each with its last request and decision', readSession],
  ['servers', 'storage servers that have enlisted', readServer],
  ['ranges written', 'since the floor, each with its newest version', readWritten],
  ['map', 'the ranges and their replicas', readRange],
  ['tail', 'versions that some server may still need', readTailEntry],
];

/** Labels a snapshot's bytes from `offset` on. Damage becomes one span of kind 'corrupt'. */
export function describeState(bytes: Uint8Array, offset: number): Span[] {
  if (bytes.length < StateHead.size) return [damagedState(offset, bytes.length)];
  const spans = StateHead.spans(viewOf(bytes), 0);
  const reader = new ByteReader(bytes, StateHead.size);
  let at = StateHead.size;
  try {
    for (const [name, doc, read] of LISTS) {
      const value = list(reader, read).length;
      const end = bytes.length - reader.left;
      spans.push({ name, kind: 'value', offset: at, size: end - at, value, doc });
      at = end;
    }
  } catch (error) {
    if (!isFerrisError(error, 'FERRIS_CORRUPTION')) throw error;
  }
  if (at < bytes.length) spans.push(damagedState(at, bytes.length - at));
  return spans.map((span) => ({ ...span, offset: span.offset + offset }));
}

function damagedState(offset: number, size: number): Span {
  return { name: 'rest', kind: 'corrupt', offset, size, doc: 'invalid or truncated' };
}

function list<T>(reader: ByteReader, read: (reader: ByteReader) => T): readonly T[] {
  return readMany(reader, reader.u32(), read);
}

export function writeBytes(writer: ByteWriter, bytes: Uint8Array): void {
  writer.u32(bytes.length);
  writer.raw(bytes);
}

export function readBytes(reader: ByteReader): Uint8Array {
  return reader.raw(reader.u32());
}

/** Copies the bytes, because a long-lived view would keep the whole snapshot in memory. */
function readKey(reader: ByteReader): Uint8Array {
  const key = readBytes(reader);
  return key.length === 0 ? EMPTY_BYTES : copyOf(key);
}

/** Writes an optional upper bound. */
export function writeEnd(writer: ByteWriter, end: Uint8Array | undefined): void {
  writer.u8(end === undefined ? 0 : 1);
  if (end !== undefined) writeBytes(writer, end);
}

export function readEnd(reader: ByteReader): Uint8Array | undefined {
  return reader.u8() === 0 ? undefined : readBytes(reader);
}

export function writeDecision(writer: ByteWriter, { outcome, version, key }: Decision): void {
  writer.u8(OUTCOMES.indexOf(outcome) + 1);
  writer.u64(version);
  writeBytes(writer, key);
}

/** @throws FERRIS_CORRUPTION */
export function readDecision(reader: ByteReader): Decision {
  const outcome = known(OUTCOMES[reader.u8() - 1], 'outcome');
  return { outcome, version: reader.u64(), key: readKey(reader) };
}

function writeSessions(writer: ByteWriter, { sessions, roster }: CoordinatorState): void {
  const all = [...sessions];
  if (roster !== undefined) {
    const { version, ...membership } = roster;
    const decision = { outcome: 'done', version, key: utf8(JSON.stringify(membership)) } as const;
    all.push([ROSTER_SESSION, { request: 0, decision, usedMs: Number.MAX_SAFE_INTEGER }]);
  }
  writer.u32(all.length);
  for (const [id, { request, decision, usedMs }] of all) {
    for (const number of [id, request, usedMs]) writer.u64(number);
    writer.u8(decision === undefined ? 0 : 1);
    if (decision !== undefined) writeDecision(writer, decision);
  }
}

function readSession(reader: ByteReader): [number, Session] {
  const id = reader.u64();
  const request = reader.u64();
  const usedMs = reader.u64();
  const decision = reader.u8() === 0 ? undefined : readDecision(reader);
  return [id, { request, decision, usedMs }];
}

function writeServers(writer: ByteWriter, { servers }: CoordinatorState): void {
  writer.u32(servers.size);
  for (const [id, { node, nonce, isDraining }] of servers) {
    writer.u64(id);
    writer.u16(node);
    writer.u64(nonce);
    writer.u8(isDraining ? 1 : 0);
  }
}

function readServer(reader: ByteReader) {
  const id = reader.u64();
  const node = reader.u16();
  const nonce = reader.u64();
  return [id, { node, nonce, isDraining: reader.u8() === 1 }] as const;
}

function writeWritten(writer: ByteWriter, { written }: CoordinatorState): void {
  writer.u32(written.count);
  for (const [start, version] of written) {
    writeBytes(writer, start);
    writer.u64(version);
  }
}

function readWritten(reader: ByteReader): [start: Uint8Array, version: Version] {
  return [readKey(reader), reader.u64()];
}

function writeRange(writer: ByteWriter, range: Range): void {
  writeBytes(writer, range.start);
  writeEnd(writer, range.end);
  writer.u64(range.changed);
  writer.u32(range.copies.length);
  for (const { server, serves, joined, replaces } of range.copies) {
    for (const number of [server, joined, replaces]) writer.u64(number);
    writer.u8(serves ? 1 : 0);
  }
  writer.u32(range.former.length);
  for (const { server, until } of range.former) {
    writer.u64(server);
    writer.u64(until);
  }
}

/** @throws FERRIS_CORRUPTION */
function readRange(reader: ByteReader): Range {
  const start = readKey(reader);
  const end = readEnd(reader);
  const changed = reader.u64();
  const copies = list(reader, () => {
    const server = reader.u64();
    const joined = reader.u64();
    const replaces = reader.u64();
    return { server, joined, replaces, serves: reader.u8() === 1 };
  });
  const former = list(reader, () => ({ server: reader.u64(), until: reader.u64() }));
  return { start, end: end && copyOf(end), changed, copies, former };
}

export function writeTailEntry(writer: ByteWriter, entry: TailEntry): void {
  const { version, writes, roles, servers } = entry;
  writer.u64(version);
  writer.u32(servers.length);
  for (const server of servers) writer.u64(server);
  writer.u32(roles.length);
  for (const { server, role, start, end } of roles) {
    writer.u64(server);
    writer.u8(ROLES.indexOf(role) + 1);
    writeBytes(writer, start);
    writeEnd(writer, end);
  }
  writer.u32(writes?.openEnded.length ?? 0);
  for (const index of writes?.openEnded ?? []) writer.u32(index);
  writeBytes(writer, writes?.batch ?? EMPTY_BYTES);
}

/** @throws FERRIS_CORRUPTION */
export function readTailEntry(reader: ByteReader): TailEntry {
  const version = reader.u64();
  const servers = list(reader, () => reader.u64());
  const roles = list(reader, () => {
    const server = reader.u64();
    const role = known(ROLES[reader.u8() - 1], 'role');
    return { server, role, start: readBytes(reader), end: readEnd(reader) };
  });
  const openEnded = list(reader, () => reader.u32());
  const batch = readBytes(reader);
  const writes = batch.length === 0 ? undefined : { batch, openEnded };
  return { version, writes, roles, servers };
}

function known<T>(value: T | undefined, what: string): T {
  if (value !== undefined) return value;
  throw new FerrisError('FERRIS_CORRUPTION', `the coordinator’s state has an unknown ${what}`);
}
