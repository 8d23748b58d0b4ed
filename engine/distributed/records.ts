// The records of the coordinators' log: whole transactions, and changes to the range map and roster.
//
//    0       4         5      6     8          16
//    +-------+---------+------+-----+----------+------
//    | magic | version | kind | (0) | time, ms | body, by kind
//    +-------+---------+------+-----+----------+------
//
// The proposer encodes a record once. The same bytes are the body of the request and the data of
// the Raft entry, and the leader only fills in the time. A database version is the index of an
// entry, so a record carries no version of its own.
//
// 1. Expiry times in `writes` are relative to the commit, so the client's clock does not matter.
//    Versionstamps are filled in when the entry is applied.
// 2. The byte arrays of a decoded record are views of the input.

import { copyOf, show, text, utf8 } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
import { layout, magic, reserved, type Span, u8, u16, u32, u64, viewOf } from '../base/layout.ts';
import { putU64, u32At } from '../base/little-endian.ts';
import type { NodeId } from '../env/program.ts';
import { ByteReader, ByteWriter, readMany } from '../wire/byte-cursor.ts';
import { describeCommit } from './describe-commit.ts';
import { isMembership, type Membership } from './identity/roster.ts';

/** An index in the coordinators' log, which identifies a state of the whole database. */
export type Version = number;

/** A storage server's ID: the version of its `enlist` record. A store keeps its ID for life. */
export type ServerId = number;

/** A client session's ID: the version of its `open` record. */
export type SessionId = number;

/** The idle timeout of a session. Coordinators and clients must agree on it. */
export const SESSION_MS = 600_000;

/** A request to commit a transaction. */
export interface CommitRecord {
  readonly type: 'commit';
  readonly session: SessionId;
  /** The commit's sequence number within its session. */
  readonly request: number;
  /** 0 if the transaction read nothing. */
  readonly readVersion: Version;
  /** The ranges that must be unchanged since `readVersion`, as a read set (txn/read-set.ts). */
  readonly reads: Uint8Array;
  /** Extra write conflict ranges, which count as written but are not. Encoded as a read set. */
  readonly touched: Uint8Array;
  /** The offsets of the versionstamps in `writes`. */
  readonly stamps: readonly number[];
  /** The indexes of the entries in `writes` that are range deletes without an upper bound. */
  readonly openEnded: readonly number[];
  /** A batch (lsm/batch.ts). */
  readonly writes: Uint8Array;
}

export type LogRecord =
  /** Opens a client session. */
  | { readonly type: 'open' }
  | CommitRecord
  /**
   * Discards conflict information up to `version`, so transactions with an earlier read version
   * become too old. Also expires the sessions that have been idle for `idleMs`.
   */
  | { readonly type: 'floor'; readonly version: Version; readonly idleMs: number }
  /** Trims the tail, because every listed storage server has persisted `version`. */
  | { readonly type: 'trim'; readonly version: Version }
  /** Advances cluster time, so that values expire even when no client writes. */
  | { readonly type: 'time' }
  /** Registers a storage server with an empty disk. `nonce` deduplicates its retries. */
  | { readonly type: 'enlist'; readonly node: NodeId; readonly nonce: number }
  /** Creates the first range map, which has one empty range on these servers. */
  | { readonly type: 'found'; readonly servers: readonly ServerId[] }
  /** Starts a new replica of the range. `replaces` is the server that it supersedes, or 0. */
  | {
      readonly type: 'join';
      readonly start: Uint8Array;
      readonly basedOn: Version;
      readonly server: ServerId;
      readonly replaces: ServerId;
    }
  /** Reports that the replica started at version `joined` is complete and durable. */
  | {
      readonly type: 'serve';
      readonly start: Uint8Array;
      readonly server: ServerId;
      readonly joined: Version;
    }
  /** Drops a server's replica. */
  | {
      readonly type: 'leave';
      readonly start: Uint8Array;
      readonly basedOn: Version;
      readonly server: ServerId;
    }
  | { readonly type: 'split'; readonly at: Uint8Array; readonly basedOn: Version }
  /** Merges the range that starts at `at` into the preceding range. */
  | {
      readonly type: 'merge';
      readonly at: Uint8Array;
      readonly leftBasedOn: Version;
      readonly rightBasedOn: Version;
    }
  /** Starts or cancels an operator's request to move all replicas off a server. */
  | { readonly type: 'drain'; readonly server: ServerId; readonly isWanted: boolean }
  /** Replaces the roster of the cluster's servers. */
  | { readonly type: 'roster'; readonly membership: Membership };

/** The node ID in a removal marker. No real node has this ID. */
export const REMOVAL_NODE: NodeId = 0;

/**
 * Returns the record that marks a storage server as removed. The marker is an `enlist` record, so
 * coordinators that predate removal apply it identically and keep it in their snapshots.
 */
export function removalOf(server: ServerId): LogRecord {
  return { type: 'enlist', node: REMOVAL_NODE, nonce: server };
}

export type RecordType = LogRecord['type'];
type OfType<T extends RecordType> = Extract<LogRecord, { type: T }>;

/**
 * The limit on a commit's reads and writes. It fits a value of the maximum size with its key, and
 * two such commits fit within the coordinators' in-flight limit.
 */
export const COMMIT_BYTES_MAX = 16 << 20;

/** The header of every record. */
const RecordHead = layout('log record', {
  magic: magic('FDBR', 'a record of the coordinator'),
  version: u8('version of the format', 'version'),
  kind: u8('record type', 'type'),
  reserved: reserved(2),
  timeMs: u64('cluster time when the leader accepted it', 'sequence'),
});

const MAGIC = 0x52424446;
const VERSION = 1;

/** How one kind of record is written, read and described. */
interface RecordBody<R extends LogRecord> {
  readonly kind: number;
  readonly fixed: { readonly size: number; spans(view: DataView, offset: number): Span[] };
  write(writer: ByteWriter, record: R): void;
  read(reader: ByteReader): R;
}

const server = u64('a storage server', 'sequence');
const basedOn = u64('does nothing if the range has changed since', 'sequence');
const version = u64('a version', 'sequence');

const CommitBody = layout('commit', {
  session: u64('the client’s session', 'sequence'),
  request: u64('sequence number within the session', 'sequence'),
  readVersion: u64('the read version; 0: it read nothing', 'sequence'),
  readsBytes: u32('bytes of the ranges that it read', 'length'),
  touchedBytes: u32('bytes of the ranges that count as written', 'length'),
  stamps: u32('number of versionstamp offsets', 'length'),
  openEnded: u32('number of unbounded range deletes', 'length'),
});

const RECORDS: { readonly [T in RecordType]: RecordBody<OfType<T>> } = {
  open: { kind: 1, fixed: layout('open', {}), write() {}, read: () => ({ type: 'open' }) },
  commit: {
    kind: 2,
    fixed: CommitBody,
    write(w, r) {
      w.u64(r.session);
      w.u64(r.request);
      w.u64(r.readVersion);
      for (const { length } of [r.reads, r.touched, r.stamps, r.openEnded]) w.u32(length);
      w.raw(r.reads);
      w.raw(r.touched);
      for (const place of [...r.stamps, ...r.openEnded]) w.u32(place);
      w.raw(r.writes);
    },
    read(r) {
      const session = r.u64();
      const request = r.u64();
      const readVersion = r.u64();
      const readsBytes = r.u32();
      const touchedBytes = r.u32();
      const stamps = r.u32();
      const openEnded = r.u32();
      const reads = r.raw(readsBytes);
      const touched = r.raw(touchedBytes);
      return {
        type: 'commit',
        session,
        request,
        readVersion,
        reads,
        touched,
        stamps: readPlaces(r, stamps),
        openEnded: readPlaces(r, openEnded),
        writes: r.rest(),
      };
    },
  },
  floor: {
    kind: 3,
    fixed: layout('floor', { version, idleMs: u64('sessions idle for this long expire') }),
    write(w, r) {
      w.u64(r.version);
      w.u64(r.idleMs);
    },
    read: (r) => ({ type: 'floor', version: r.u64(), idleMs: r.u64() }),
  },
  trim: {
    kind: 4,
    fixed: layout('trim', { version }),
    write: (w, r) => w.u64(r.version),
    read: (r) => ({ type: 'trim', version: r.u64() }),
  },
  enlist: {
    kind: 5,
    fixed: layout('enlist', { node: u16('the server’s node ID'), nonce: u64('a random number') }),
    write(w, r) {
      w.u16(r.node);
      w.u64(r.nonce);
    },
    read: (r) => ({ type: 'enlist', node: r.u16(), nonce: r.u64() }),
  },
  found: {
    kind: 6,
    fixed: layout('found', {}),
    write(w, r) {
      for (const id of r.servers) w.u64(id);
    },
    read: (r) => ({ type: 'found', servers: Array.from({ length: r.left / 8 }, () => r.u64()) }),
  },
  join: {
    kind: 7,
    fixed: layout('join', { basedOn, server, replaces: u64('the server it replaces; 0: none') }),
    write(w, r) {
      w.u64(r.basedOn);
      w.u64(r.server);
      w.u64(r.replaces);
      w.raw(r.start);
    },
    read(r) {
      const basedOn = r.u64();
      const server = r.u64();
      const replaces = r.u64();
      return { type: 'join', basedOn, server, replaces, start: r.rest() };
    },
  },
  serve: {
    kind: 8,
    fixed: layout('serve', { server, joined: u64('the version of its join', 'sequence') }),
    write(w, r) {
      w.u64(r.server);
      w.u64(r.joined);
      w.raw(r.start);
    },
    read: (r) => ({ type: 'serve', server: r.u64(), joined: r.u64(), start: r.rest() }),
  },
  leave: {
    kind: 9,
    fixed: layout('leave', { basedOn, server }),
    write(w, r) {
      w.u64(r.basedOn);
      w.u64(r.server);
      w.raw(r.start);
    },
    read: (r) => ({ type: 'leave', basedOn: r.u64(), server: r.u64(), start: r.rest() }),
  },
  split: {
    kind: 10,
    fixed: layout('split', { basedOn }),
    write(w, r) {
      w.u64(r.basedOn);
      w.raw(r.at);
    },
    read: (r) => ({ type: 'split', basedOn: r.u64(), at: r.rest() }),
  },
  merge: {
    kind: 11,
    fixed: layout('merge', { leftBasedOn: basedOn, rightBasedOn: basedOn }),
    write(w, r) {
      w.u64(r.leftBasedOn);
      w.u64(r.rightBasedOn);
      w.raw(r.at);
    },
    read: (r) => ({ type: 'merge', leftBasedOn: r.u64(), rightBasedOn: r.u64(), at: r.rest() }),
  },
  drain: {
    kind: 12,
    fixed: layout('drain', { server, isWanted: u8('1: drain; 0: cancel the drain', 'type') }),
    write(w, r) {
      w.u64(r.server);
      w.u8(r.isWanted ? 1 : 0);
    },
    read: (r) => ({ type: 'drain', server: r.u64(), isWanted: r.u8() === 1 }),
  },
  // A coordinator of version 0.1.0 would stop at an unknown kind. A roster is therefore a `leave` of
  // server 0, which has no effect there.
  roster: {
    kind: 9,
    fixed: layout('roster', { reserved: reserved(16) }),
    write(w, r) {
      w.u64(0);
      w.u64(0);
      w.raw(utf8(JSON.stringify(r.membership)));
    },
    read(r) {
      r.raw(16);
      return { type: 'roster', membership: decodeMembership(r.rest()) };
    },
  },
  time: { kind: 13, fixed: layout('time', {}), write() {}, read: () => ({ type: 'time' }) },
};

const TYPES: RecordType[] = [];
for (const [type, { kind }] of Object.entries(RECORDS)) TYPES[kind] ??= type as RecordType;

/** Returns undefined for an unknown kind. */
function typeOf(bytes: Uint8Array): RecordType | undefined {
  const type = TYPES[bytes[RecordHead.at.kind] as number];
  if (type !== 'leave') return type;
  const fixed = bytes.subarray(RecordHead.size, RecordHead.size + RECORDS.leave.fixed.size);
  return fixed.every((byte) => byte === 0) ? 'roster' : type;
}

/** @throws FERRIS_CORRUPTION */
export function decodeMembership(bytes: Uint8Array): Membership {
  try {
    const membership: unknown = JSON.parse(text(bytes));
    if (isMembership(membership)) return membership;
  } catch {
    // Reported below.
  }
  throw new FerrisError('FERRIS_CORRUPTION', 'the coordinator’s log has an invalid roster');
}

const scratch = new ByteWriter(1 << 10);

/** Encodes a record, leaving its time at zero. */
export function encodeRecord(record: LogRecord): Uint8Array<ArrayBuffer> {
  const body = RECORDS[record.type] as RecordBody<LogRecord>;
  scratch.clear();
  scratch.u32(MAGIC);
  scratch.u32(VERSION | (body.kind << 8));
  scratch.u64(0);
  body.write(scratch, record);
  return scratch.take();
}

/** Returns a copy of the record with the leader's timestamp. */
export function stampRecord(bytes: Uint8Array, timeMs: number): Uint8Array<ArrayBuffer> {
  const stamped = copyOf(bytes);
  putU64(stamped, RecordHead.at.timeMs, timeMs);
  return stamped;
}

/** Decodes a record. @throws FERRIS_CORRUPTION if it is invalid or in another format version */
export function decodeRecord(bytes: Uint8Array): { record: LogRecord; timeMs: number } {
  const reader = new ByteReader(bytes);
  const isOurs = reader.u32() === MAGIC && reader.u8() === VERSION;
  const type = typeOf(bytes);
  if (!isOurs || type === undefined)
    throw new FerrisError(
      'FERRIS_CORRUPTION',
      'the coordinator’s log has a record of an unknown kind',
    );
  reader.raw(3);
  const timeMs = reader.u64();
  const record = RECORDS[type].read(reader);
  reader.finish();
  return { record, timeMs };
}

/** Reports whether the bytes start with a record header. */
export function isRecord(bytes: Uint8Array): boolean {
  return bytes.length >= RecordHead.size && u32At(bytes, 0) === MAGIC;
}

/** True for the record of a transaction. */
export function isCommit(bytes: Uint8Array): boolean {
  return bytes[RecordHead.at.kind] === RECORDS.commit.kind;
}

/** Labels the bytes of a record. Offsets start at `offset`. */
export function describeRecord(bytes: Uint8Array, offset: number): Span[] {
  const view = viewOf(bytes);
  const type = typeOf(bytes);
  const body = type && RECORDS[type];
  const restAt = RecordHead.size + (body?.fixed.size ?? 0);
  const spans = RecordHead.spans(view, 0);
  if (body !== undefined && restAt <= bytes.length)
    spans.push(...body.fixed.spans(view, RecordHead.size));
  const named = spans.map((span) => ({ ...span, offset: span.offset + offset }));
  if (body !== undefined && restAt < bytes.length)
    return [...named, ...describeRest(type, bytes, restAt, offset)];
  if (body !== undefined && restAt === bytes.length) return named;
  const size = bytes.length - RecordHead.size;
  const doc = 'unknown kind, or truncated';
  const rest: Span = { name: 'rest', kind: 'corrupt', offset: offset + RecordHead.size, size, doc };
  return size > 0 ? [...named, rest] : named;
}

/** Labels the variable part, which starts at `at`. */
function describeRest(
  type: RecordType | undefined,
  bytes: Uint8Array,
  at: number,
  offset: number,
): Span[] {
  const rest = bytes.subarray(at);
  const place = { offset: offset + at, size: rest.length };
  if (type === 'commit')
    return describeCommit(rest, place.offset, CommitBody.read(viewOf(bytes), RecordHead.size));
  if (type === 'roster')
    return [{ ...place, name: 'members', kind: 'value', doc: 'the roster, as JSON' }];
  if (type === 'found')
    return [{ ...place, name: 'servers', kind: 'value', doc: 'the first replicas, 8 bytes each' }];
  const doc = 'the start of the range';
  return [{ ...place, name: 'key', kind: 'key', value: show(rest), doc }];
}

const readU32 = (reader: ByteReader): number => reader.u32();

function readPlaces(reader: ByteReader, count: number): readonly number[] {
  if (count * 4 > reader.left) throw new FerrisError('FERRIS_CORRUPTION', 'a commit is truncated');
  return readMany(reader, count, readU32);
}
