// What stands in the coordinator's log: every transaction whole, and every change of the map.
//
//    0       4         5      6     8          16
//    +-------+---------+------+-----+----------+------
//    | magic | version | kind | (0) | time, ms | what the kind says
//    +-------+---------+------+-----+----------+------
//
// Whoever wants a record in the log makes these bytes once. They are the body of the request and
// the data of the entry; the leader only puts in the time. A version of the database is the index
// of an entry, so a record has no number of its own.
//
// 1. Times in `writes` that say when something expires count from the commit: nobody else's clock
//    matters. Places for versionstamps are filled in when the entry is applied.
// 2. Bytes of a decoded record are views.

import { copyOf, show } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
import { layout, magic, reserved, type Span, u8, u16, u32, u64, viewOf } from '../base/layout.ts';
import { putU64, u32At } from '../base/little-endian.ts';
import type { NodeId } from '../env/program.ts';
import { ByteReader, ByteWriter, readMany } from '../wire/byte-cursor.ts';
import { describeCommit } from './describe-commit.ts';

/** A place in the coordinator's log, and with it a moment of the whole database. */
export type Version = number;

/** A storage server: the version of the entry that enlisted it. Its disk has one for ever. */
export type ServerId = number;

/** A client's session: the version of the entry that opened it. */
export type SessionId = number;

/** How long a session lives that isn't used; coordinators and clients agree on it. */
export const SESSION_MS = 600_000;

/** A transaction that asks to be committed. */
export interface CommitRecord {
  readonly type: 'commit';
  readonly session: SessionId;
  /** Counts the commits of its session. */
  readonly request: number;
  /** What it read as of; 0: it read nothing. */
  readonly readVersion: Version;
  /** What must not have been written since: a read set (txn/read-set.ts). */
  readonly reads: Uint8Array;
  /** Ranges that others are to find written, though nothing in them was: a read set. */
  readonly touched: Uint8Array;
  /** Where in `writes` versionstamps belong. */
  readonly stamps: readonly number[];
  /** Which entries of `writes` are range deletes without an upper end. */
  readonly openEnded: readonly number[];
  /** A batch (lsm/batch.ts). */
  readonly writes: Uint8Array;
}

export type LogRecord =
  /** A client begins a session. */
  | { readonly type: 'open' }
  | CommitRecord
  /**
   * What was written up to `version` is forgotten: transactions that read before it are too old. So
   * are sessions that were not used for `idleMs`.
   */
  | { readonly type: 'floor'; readonly version: Version; readonly idleMs: number }
  /** Every server has the versions up to here on its disk. */
  | { readonly type: 'trim'; readonly version: Version }
  /** Nobody writes, and something is about to expire: it only brings the time that it is stamped with. */
  | { readonly type: 'time' }
  /** A storage server with an empty disk; `nonce` tells its requests from those of others. */
  | { readonly type: 'enlist'; readonly node: NodeId; readonly nonce: number }
  /** The first map: one range, empty, on these servers. */
  | { readonly type: 'found'; readonly servers: readonly ServerId[] }
  /** A server begins to copy the range, perhaps to take another one's place; 0: nobody's. */
  | {
      readonly type: 'join';
      readonly start: Uint8Array;
      readonly basedOn: Version;
      readonly server: ServerId;
      readonly replaces: ServerId;
    }
  /** It has a whole copy on its disk. `joined`: the version at which it began. */
  | {
      readonly type: 'serve';
      readonly start: Uint8Array;
      readonly server: ServerId;
      readonly joined: Version;
    }
  /** A server gives up its copy. */
  | {
      readonly type: 'leave';
      readonly start: Uint8Array;
      readonly basedOn: Version;
      readonly server: ServerId;
    }
  | { readonly type: 'split'; readonly at: Uint8Array; readonly basedOn: Version }
  /** The range that begins at `at` becomes part of the one before it. */
  | {
      readonly type: 'merge';
      readonly at: Uint8Array;
      readonly leftBasedOn: Version;
      readonly rightBasedOn: Version;
    }
  /** An operator wants it empty, or no longer does. */
  | { readonly type: 'drain'; readonly server: ServerId; readonly isWanted: boolean };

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
 * What a commit reads and writes. A value of the largest size fits, with its key; and two such
 * commits fit into what the coordinators allow to be under way.
 */
export const COMMIT_BYTES_MAX = 16 << 20;

/** What stands before every record. */
const RecordHead = layout('log record', {
  magic: magic('FDBR', 'a record of the coordinator'),
  version: u8('version of the format', 'version'),
  kind: u8('what it is about', 'type'),
  reserved: reserved(2),
  timeMs: u64('the leader’s clock when it took it', 'sequence'),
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
  session: u64('whose commit this is', 'sequence'),
  request: u64('counts the commits of the session', 'sequence'),
  readVersion: u64('what it read as of; 0: it read nothing', 'sequence'),
  readsBytes: u32('bytes of the ranges that it read', 'length'),
  touchedBytes: u32('bytes of the ranges that count as written', 'length'),
  stamps: u32('how many places for versionstamps follow', 'length'),
  openEnded: u32('how many range deletes have no upper end', 'length'),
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
    fixed: layout('floor', { version, idleMs: u64('sessions unused for so long end') }),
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
    fixed: layout('enlist', { node: u16('where it answers'), nonce: u64('drawn by it') }),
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
    fixed: layout('join', { basedOn, server, replaces: u64('whose place it takes; 0: nobody’s') }),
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
    fixed: layout('serve', { server, joined: u64('when it began to copy', 'sequence') }),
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
    fixed: layout('drain', { server, isWanted: u8('1: move all away; 0: use it again', 'type') }),
    write(w, r) {
      w.u64(r.server);
      w.u8(r.isWanted ? 1 : 0);
    },
    read: (r) => ({ type: 'drain', server: r.u64(), isWanted: r.u8() === 1 }),
  },
  time: { kind: 13, fixed: layout('time', {}), write() {}, read: () => ({ type: 'time' }) },
};

const BY_KIND: (RecordBody<LogRecord> | undefined)[] = [];
const NAMES: string[] = [];
for (const [type, body] of Object.entries(RECORDS)) {
  BY_KIND[body.kind] = body as RecordBody<LogRecord>;
  NAMES[body.kind] = type;
}

const scratch = new ByteWriter(1 << 10);

/** The bytes of a record, without a time. */
export function encodeRecord(record: LogRecord): Uint8Array<ArrayBuffer> {
  const body = RECORDS[record.type] as RecordBody<LogRecord>;
  scratch.clear();
  scratch.u32(MAGIC);
  scratch.u32(VERSION | (body.kind << 8));
  scratch.u64(0);
  body.write(scratch, record);
  return scratch.take();
}

/** A copy that says when the leader took it. */
export function stampRecord(bytes: Uint8Array, timeMs: number): Uint8Array<ArrayBuffer> {
  const stamped = copyOf(bytes);
  putU64(stamped, RecordHead.at.timeMs, timeMs);
  return stamped;
}

/** A record and its time. @throws FERRIS_CORRUPTION when the bytes are none of this version */
export function decodeRecord(bytes: Uint8Array): { record: LogRecord; timeMs: number } {
  const reader = new ByteReader(bytes);
  const isOurs = reader.u32() === MAGIC && reader.u8() === VERSION;
  const body = BY_KIND[reader.u8()];
  if (!isOurs || body === undefined)
    throw new FerrisError(
      'FERRIS_CORRUPTION',
      'the coordinator’s log has a record of no known kind',
    );
  reader.u16();
  const timeMs = reader.u64();
  const record = body.read(reader);
  reader.finish();
  return { record, timeMs };
}

/** True for what begins like a record of the coordinators' log. */
export function isRecord(bytes: Uint8Array): boolean {
  return bytes.length >= RecordHead.size && u32At(bytes, 0) === MAGIC;
}

/** True for the record of a transaction. */
export function isCommit(bytes: Uint8Array): boolean {
  return bytes[RecordHead.at.kind] === RECORDS.commit.kind;
}

/** The bytes of a record, named; offsets begin at `offset`. */
export function describeRecord(bytes: Uint8Array, offset: number): Span[] {
  const view = viewOf(bytes);
  const kind = bytes[RecordHead.at.kind] as number;
  const body = BY_KIND[kind];
  const restAt = RecordHead.size + (body?.fixed.size ?? 0);
  const spans = RecordHead.spans(view, 0);
  if (body !== undefined && restAt <= bytes.length)
    spans.push(...body.fixed.spans(view, RecordHead.size));
  const named = spans.map((span) => ({ ...span, offset: span.offset + offset }));
  if (body !== undefined && restAt < bytes.length)
    return [...named, ...describeRest(kind, bytes, restAt, offset)];
  if (body !== undefined && restAt === bytes.length) return named;
  const size = bytes.length - RecordHead.size;
  const doc = 'of no known kind, or cut short';
  const rest: Span = { name: 'rest', kind: 'corrupt', offset: offset + RecordHead.size, size, doc };
  return size > 0 ? [...named, rest] : named;
}

/** What follows the fixed part, which ends at `at`. */
function describeRest(kind: number, bytes: Uint8Array, at: number, offset: number): Span[] {
  const rest = bytes.subarray(at);
  const place = { offset: offset + at, size: rest.length };
  if (NAMES[kind] === 'commit')
    return describeCommit(rest, place.offset, CommitBody.read(viewOf(bytes), RecordHead.size));
  if (NAMES[kind] === 'found')
    return [{ ...place, name: 'servers', kind: 'value', doc: 'who gets a copy, 8 bytes each' }];
  const doc = 'where the range begins';
  return [{ ...place, name: 'key', kind: 'key', value: show(rest), doc }];
}

const readU32 = (reader: ByteReader): number => reader.u32();

function readPlaces(reader: ByteReader, count: number): readonly number[] {
  if (count * 4 > reader.left) throw new FerrisError('FERRIS_CORRUPTION', 'a commit is cut short');
  return readMany(reader, count, readU32);
}
