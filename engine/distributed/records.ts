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
import { layout, magic, reserved, type Span, shifted, viewOf } from '../base/layout.ts';
import { putU64, u32At } from '../base/little-endian.ts';
import type { NodeId } from '../env/program.ts';
import { ByteReader, ByteWriter, readMany } from '../wire/byte-cursor.ts';
import {
  type Body,
  body,
  type Field,
  flag,
  group,
  label,
  list,
  type MessagesOf,
  oneOf,
  optional,
  remainingBytes,
  remainingList,
  shortBytes,
  struct,
  u8,
  u16,
  u32,
  u64,
  type ValueOf,
  varint,
} from '../wire/fields.ts';
import { type CommitSizes, describeCommit } from './describe-commit.ts';
import { isMembership, type Membership } from './identity/roster.ts';

/** An index in the coordinators' log, which identifies a state of the whole database. */
export type Version = number;

// Traces, dumps and `decodeRecord` expose the names of record types, so these two keep their values.
/** The type of the record that registers a storage server. */
export const REGISTER = 'enlist';
/** The type of the record that creates the first range map. */
export const BOOTSTRAP = 'found';

/** A storage server's ID: the version of its `REGISTER` record. A store keeps its ID for life. */
export type ServerId = number;

/** A client session's ID: the version of its `open` record. */
export type SessionId = number;

/** The idle timeout of a session. Coordinators and clients must agree on it. */
export const SESSION_MS = 600_000;

/** The node ID in a removal marker. No real node has this ID. */
export const REMOVAL_NODE: NodeId = 0;

/** Returns the record that marks a storage server as removed, which is encoded as a `REGISTER`. */
export function removalOf(server: ServerId): LogRecord {
  return { type: REGISTER, node: REMOVAL_NODE, nonce: server };
}

/**
 * The limit on a commit's reads and writes. It fits a value of the maximum size with its key, and
 * two such commits fit within the coordinators' in-flight limit.
 */
export const COMMIT_BYTES_MAX = 16 << 20;

/** Decodes a commit's position in its batch from the key of its decision (`committedAt`). */
export function positionIn(key: Uint8Array): number {
  return ((key[0] ?? 0) << 8) | (key[1] ?? 0);
}

/** The routes that commits can take. Each takes one more job from the leader (PROTOCOL.md). */
export const COMMIT_PATHS = ['direct', 'followers', 'proxies', 'log-servers'] as const;

/** The route that a cluster's commits take. */
export type CommitPath = (typeof COMMIT_PATHS)[number];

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

const server = u64('a storage server', 'sequence');
const basedOn = u64('does nothing if the range has changed since', 'sequence');
const version = u64('a version', 'sequence');

/** The variable-length parts of a commit record. */
interface CommitParts {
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

/** All lengths precede the data, so that they are in the fixed part. */
const commitParts = group<CommitParts>('parts', {
  head: {
    readsBytes: u32('bytes of the ranges that it read', 'length'),
    touchedBytes: u32('bytes of the ranges that count as written', 'length'),
    stamps: u32('number of versionstamp offsets', 'length'),
    openEnded: u32('number of unbounded range deletes', 'length'),
  },
  write(writer, { reads, touched, stamps, openEnded, writes }) {
    for (const { length } of [reads, touched, stamps, openEnded]) writer.u32(length);
    writer.raw(reads);
    writer.raw(touched);
    for (const position of [...stamps, ...openEnded]) writer.u32(position);
    writer.raw(writes);
  },
  read(reader) {
    const readsBytes = reader.u32();
    const touchedBytes = reader.u32();
    const stampCount = reader.u32();
    const openEndedCount = reader.u32();
    return {
      reads: reader.raw(readsBytes),
      touched: reader.raw(touchedBytes),
      stamps: readPositions(reader, stampCount),
      openEnded: readPositions(reader, openEndedCount),
      writes: reader.rest(),
    };
  },
});

/** The request to commit one transaction. Every coordinator handles it, so its encoding is short. */
export type Commit = ValueOf<typeof batchedCommit>;
const batchedCommit = struct({
  session: varint,
  request: varint,
  readVersion: varint,
  reads: shortBytes,
  touched: shortBytes,
  stamps: list(varint, varint),
  openEnded: list(varint, varint),
  writes: shortBytes,
});

/** `epoch` is the version of an `open` record that the proxy has proposed since it started. */
export type BatchId = ValueOf<typeof batchId>;
export const batchId = struct({ epoch: u64(), number: u64() });

export const storedBatchFields = {
  id: batchId,
  /** A version that the proxy had seen. It determines when the log servers delete the batch. */
  basis: u64(),
  logServers: list(u16(), u8()),
  sizeBytes: u32(),
};

/** The location of a batch's values. */
export type StoredBatch = ValueOf<typeof storedBatch>;
const storedBatch = struct(storedBatchFields);

/** The limits of a change log. */
export const retention = struct({ bytesMax: u64(), ageMsMax: u64() });

const membership: Field<Membership> = {
  head: { reserved: reserved(16) },
  write(writer, membership) {
    writer.raw(new Uint8Array(16));
    writer.raw(utf8(JSON.stringify(membership)));
  },
  read(reader) {
    reader.raw(16);
    return decodeMembership(reader.rest());
  },
};

const RECORDS = {
  /** Opens a client session. */
  open: body(1, {}),
  /** Requests the commit of a transaction. */
  commit: body(2, {
    session: u64('the client’s session', 'sequence'),
    request: u64('sequence number within the session', 'sequence'),
    readVersion: u64('the read version; 0: it read nothing', 'sequence'),
    ...commitParts,
  }),
  /**
   * Discards conflict information up to `version`, so transactions with an earlier read version
   * become too old. Also expires the sessions that have been idle for `idleMs`.
   */
  floor: body(3, { version, idleMs: u64('sessions idle for this long expire') }),
  /** Trims the tail, because every listed storage server has persisted `version`. */
  trim: body(4, { version }),
  /** Registers a storage server with an empty disk. `nonce` deduplicates its retries. */
  enlist: body(5, { node: u16('the server’s node ID'), nonce: u64('a random number') }),
  /** Creates the first range map, which has one empty range on these servers. */
  found: body(
    6,
    { servers: remainingList(server) },
    label('servers', 'value', 'the first replicas, 8 bytes each'),
  ),
  /** Starts a new replica of the range. */
  join: body(7, {
    basedOn,
    server,
    replaces: u64('the server it replaces; 0: none'),
    start: remainingBytes,
  }),
  /** Reports that the replica started at version `joined` is complete and durable. */
  serve: body(8, {
    server,
    joined: u64('the version of its join', 'sequence'),
    start: remainingBytes,
  }),
  /** Drops a server's replica. */
  leave: body(9, { basedOn, server, start: remainingBytes }),
  split: body(10, { basedOn, at: remainingBytes }),
  /** Merges the range that starts at `at` into the preceding range. */
  merge: body(11, { leftBasedOn: basedOn, rightBasedOn: basedOn, at: remainingBytes }),
  /** Starts or cancels an operator's request to move all replicas off a server. */
  drain: body(12, { server, isWanted: flag('1: drain; 0: cancel the drain') }),
  /** Advances cluster time, so that values expire even when no client writes. */
  time: body(13, {}),
  /** Sets the commit path. */
  path: body(14, { path: oneOf(COMMIT_PATHS) }),
  /** Requests several commits at one version. With `stored`, their values are omitted. */
  batch: body(
    15,
    {
      commits: list(batchedCommit, u16('number of commits', 'length')),
      stored: optional(storedBatch),
    },
    label('commits', 'value', 'the commits, then the log servers that have their values'),
  ),
  /** Starts the change log, sets its limits or discards it. */
  retain: body(
    16,
    {
      basedOn: u64('does nothing if the limits have changed since', 'sequence'),
      log: u32('the ID of the log, if this record starts it'),
      retention: optional(retention),
    },
    label('retention', 'value', 'the limits on size and age; none: discard the log'),
  ),
  /** Replaces the roster of the cluster's servers. It is encoded as a `leave` of server 0. */
  roster: body(9, { membership }, label('members', 'value', 'the roster, as JSON')),
};

export type LogRecord = MessagesOf<typeof RECORDS>;
export type RecordType = LogRecord['type'];
export type CommitRecord = Extract<LogRecord, { type: 'commit' }>;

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
  const { kind, write }: Body = RECORDS[record.type];
  scratch.clear();
  scratch.u32(MAGIC);
  scratch.u32(VERSION | (kind << 8));
  scratch.u64(0);
  write(scratch, record);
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
  const record = RECORDS[type].read(reader, type) as LogRecord;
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

/** True for a batch of transactions. */
export function isBatch(bytes: Uint8Array): boolean {
  return bytes[RecordHead.at.kind] === RECORDS.batch.kind;
}

/** Labels the bytes of a record. Offsets start at `offset`. */
export function describeRecord(bytes: Uint8Array, offset: number): Span[] {
  const view = viewOf(bytes);
  const type = typeOf(bytes);
  const hasHead = bytes.length >= RecordHead.size;
  const spans = hasHead ? RecordHead.spans(view, 0) : [];
  if (type === undefined || bytes.length < RecordHead.size + RECORDS[type].fixed.size) {
    spans.push(...describeInvalid(bytes, hasHead ? RecordHead.size : 0));
  } else {
    const { fixed, describeRest = describeKey } = RECORDS[type];
    // Chosen here so that a bundle that only decodes records omits the description of batches.
    const describe = type === 'commit' ? describeCommitParts : describeRest;
    const restAt = RecordHead.size + fixed.size;
    spans.push(...fixed.spans(view, RecordHead.size));
    if (restAt < bytes.length) spans.push(...describe(bytes, restAt));
  }
  return spans.filter(({ size }) => size > 0).map((span) => shifted(span, offset));
}

const describeInvalid = label('rest', 'corrupt', 'unknown kind, or truncated');

/** Labels the key that ends a record, unless the record's declaration has another label. */
function describeKey(bytes: Uint8Array, offset: number): Span[] {
  const key = bytes.subarray(offset);
  const doc = 'the start of the range';
  return [{ offset, size: key.length, name: 'key', kind: 'key', value: show(key), doc }];
}

function describeCommitParts(bytes: Uint8Array, offset: number): Span[] {
  const sizes: object = RECORDS.commit.fixed.read(viewOf(bytes), RecordHead.size);
  return describeCommit(bytes.subarray(offset), offset, sizes as CommitSizes);
}

const readU32 = (reader: ByteReader): number => reader.u32();

function readPositions(reader: ByteReader, count: number): readonly number[] {
  if (count * 4 > reader.left) throw new FerrisError('FERRIS_CORRUPTION', 'a commit is truncated');
  return readMany(reader, count, readU32);
}
