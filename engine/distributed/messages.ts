// The messages between coordinators, storage servers and clients, other than Raft's own.
//
//     client   begin    -> begun          coordinator     gets a read version
//              locate   -> located        coordinator     finds the replicas of a key
//              read     -> page           storage server  reads a range at a version
//              watch    -> changed        storage server  waits until a value changes
//              watch range -> changed    storage server  waits until a range may have changed
//              hold     -> held           storage server  keeps a version readable (client/held-version.ts)
//              propose  -> decided        coordinator     appends a record, such as a commit
//     operator coordinate -> decided      coordinator     changes the set of coordinators
//     storage  pull     -> versions       coordinator     waits for new versions
//              pull     -> assigned       coordinator     gets its jobs, once a commit path is set
//              follow   -> feed           any coordinator waits for new versions
//              fetch    -> fetched        log server      gets their values
//     proxy    store    -> stored         log server      makes the values of a batch durable
//              propose  -> batch decided  coordinator     appends a batch of commits
//     any node inspect  -> view           coordinator     gets the range map, members and health
//              measure  -> view           any server      gets the server's metrics
//
// The sender numbers its requests, and a response repeats the number. `refused` implies nothing
// about the outcome: the sender retries the same bytes, either at the named leader or after a
// pause.
//
// To add a message, add an entry with an unused kind to `DATABASE_BODIES` (see wire/fields.ts).

import { text, utf8 } from '../base/bytes.ts';
import { readMany } from '../wire/byte-cursor.ts';
import {
  body,
  bytes,
  converted,
  type Field,
  flag,
  group,
  label,
  list,
  type MessagesOf,
  oneOf,
  optional,
  pair,
  remainingBytes,
  remainingList,
  struct,
  trailingFlag,
  u8,
  u16,
  u32,
  u64,
  type ValueOf,
  valueAt,
} from '../wire/fields.ts';
import type { TailEntry } from './coordinator/tail.ts';
import { batchOutcome, decision, feedEntry, keySpan, tailEntry, tailWrites } from './fields.ts';
import { batchId, describeRecord, type Version } from './records.ts';

/** A point in the database's history at which to read. */
export interface ReadPoint {
  readonly version: Version;
  /** The cluster time at that version, which determines which values have expired. */
  readonly timeMs: number;
}

const request = u64('request ID, counted per sender', 'sequence');
const version = u64('the read version', 'sequence');
const timeMs = u64('cluster time at that version', 'sequence');
const server = u64('ID of the storage server', 'sequence');
const after = u64('its newest applied version', 'sequence');
const term = u64('the term of the assignment', 'sequence');

/** The location of a current or former replica. */
export type ReplicaLocation = ValueOf<typeof replicaLocation>;
const replicaLocation = struct({
  server: u64(),
  node: u16(),
  /** False if the replica is incomplete or has left. It may still serve some versions. */
  serves: flag(),
});

export type Refusal = ValueOf<typeof refusal>;
const refusal = oneOf([
  'not leader',
  // Too many requests are in flight; retry later.
  'busy',
  // Too few storage servers have registered so far.
  'starting',
  // The request is invalid. A correct client never sends one.
  'unreadable',
]);

/**
 * The form of a page's entries. `value` has only the values. `expiring` adds expiry times, for
 * comparing replicas. `stored` also keeps merges separate from an expiring value, for copying data,
 * and is the only form that includes the keys of the change log.
 */
export type EntryForm = (typeof FORMS)[number];
export const FORMS = ['value', 'stored', 'expiring'] as const;

const readFlags = group<{ reverse: boolean; form: EntryForm }>('flags', {
  head: { flags: u8('1: reverse; 2: as stored; 4: with expiry times', 'type') },
  write: (writer, { reverse, form }) => writer.u8((reverse ? 1 : 0) | (FORMS.indexOf(form) << 1)),
  read(reader) {
    const flags = reader.u8();
    return { reverse: (flags & 1) > 0, form: valueAt(FORMS, flags >> 1) };
  },
});

/** The size and traffic of one replica. */
export type RangeLoad = ValueOf<typeof rangeLoad>;
const rangeLoad = struct({
  start: bytes,
  /** The approximate size. */
  bytes: u64(),
  /** A split key that halves the size, or undefined if there is none. */
  middle: optional(bytes),
  /** Reads and writes per second. */
  perSecond: u32(),
  /** A split key that halves the traffic, or undefined if there is none. */
  busyMiddle: optional(bytes),
});

/** Replaces the count of load reports when the previous reports still apply. */
const UNCHANGED = 0xffffffff;

const loads: Field<readonly RangeLoad[] | undefined> = {
  write(writer, loads) {
    writer.u32(loads?.length ?? UNCHANGED);
    for (const load of loads ?? []) rangeLoad.write(writer, load);
  },
  read(reader) {
    const count = reader.u32();
    return count === UNCHANGED ? undefined : readMany(reader, count, rangeLoad.read);
  },
};

const rangeWatch = {
  request,
  version: u64('report changes after this version', 'sequence'),
  timeMs,
  ...keySpan,
};

/** True while the change log is on. Its keys then wake only the watches that start inside it. */
const retainsChanges = trailingFlag('retainsChanges');

const versionsBody = (kind: number, entry: Field<TailEntry>) =>
  body(
    kind,
    {
      request,
      after: u64('the entries follow this version', 'sequence'),
      upTo: u64('the entries are complete up to this version', 'sequence'),
      timeMs,
      entries: list(entry, u32('number of entries', 'length')),
      ...retainsChanges,
    },
    label('versions', 'value', 'the writes of each version'),
  );

export const DATABASE_BODIES = {
  begin: body(64, { request }),
  begun: body(65, { request, version, timeMs }),
  /** With `before`, locates the range just before `key`, or the last one if `key` is undefined. */
  locate: body(
    66,
    { request, before: flag('1: locate the keys just before it'), key: optional(bytes) },
    label('key', 'key', 'the key to locate'),
  ),
  located: body(
    67,
    {
      request,
      ...keySpan,
      changed: u64('the version at which the range last changed'),
      places: list(replicaLocation, u16()),
    },
    label('range', 'value', 'its bounds and replicas'),
  ),
  read: body(
    68,
    {
      request,
      version,
      timeMs,
      limit: u32('maximum number of entries', 'length'),
      ...readFlags,
      ...keySpan,
    },
    label('range', 'key', 'the keys to read'),
  ),
  page: body(
    69,
    {
      request,
      outcome: oneOf(['ok', 'too old', 'moved']),
      more: flag('1: more entries remain'),
      /** A batch of puts, in the order of the read. */
      entries: remainingBytes,
    },
    label('entries', 'value', 'a batch of puts'),
  ),
  /** `seen` is the value that the client saw at `version`, or undefined if the key was absent. */
  watch: body(
    70,
    { request, version, timeMs, key: bytes, seen: optional(bytes) },
    label('key', 'key', 'the watched key and its last seen value'),
  ),
  changed: body(71, { request, outcome: oneOf(['changed', 'moved']) }),
  propose: body(72, { request, record: remainingBytes }, (message, offset) =>
    describeRecord(message.subarray(offset), offset),
  ),
  decided: body(
    73,
    { request, decision },
    label('decision', 'value', 'the outcome of the proposal'),
  ),
  pull: body(
    74,
    {
      request,
      server,
      after,
      durable: u64('its newest durable version', 'sequence'),
      /** The load of each replica, for the controller. Undefined if there is no new report. */
      loads,
    },
    label('loads', 'value', 'the load of each of its replicas'),
  ),
  versions: versionsBody(75, tailEntry),
  /** The log no longer has the server's next version, so the server must restart empty. */
  trimmed: body(76, {
    request,
    version: u64('the retained log starts after this version', 'sequence'),
    /** If true, the server's disk has lost writes. */
    isMissed: flag('1: the range map still lists a replica on the server'),
  }),
  refused: body(77, {
    request,
    reason: refusal,
    leader: u16('the leader known to the sender; 0: none'),
  }),
  inspect: body(78, { request }),
  view: body(
    79,
    { request, text: converted(remainingBytes, utf8, text) },
    label('text', 'value', 'JSON'),
  ),
  measure: body(80, { request }),
  coordinate: body(81, { request, nodes: remainingList(u16()) }, label('nodes', 'key', 'u16 each')),
  /** The client renews a hold periodically for as long as it needs the version. */
  hold: body(82, {
    request,
    version: u64('the version to hold', 'sequence'),
    timeMs,
    hold: u32('hold ID, chosen by the sender'),
    isWanted: flag('0: release the hold'),
  }),
  held: body(
    83,
    {
      request,
      lapseMs: u32('the hold expires after this long unless renewed'),
      /** The ranges that this server can serve at the version. Empty if it has no hold. */
      parts: list(struct(keySpan), u32('number of ranges', 'length')),
    },
    label('ranges', 'key', 'held by this server'),
  ),
  /** Requests `changed` once the range may differ from what it was at `version`. */
  'watch range': body(84, rangeWatch, label('range', 'key', 'the watched keys')),
  /**
   * Acknowledges a request whose response follows later: a `watch range` that has not fired, or a
   * `propose` that waits for replication over a slow link.
   */
  watching: body(85, { request }),
  /** Cancels the `watch range` with this request ID. It has no response. */
  unwatch: body(86, { request }),
  /** A `watch range` that ignores expiry. The server does not scan the range, so it can be large. */
  'watch writes': body(87, rangeWatch, label('range', 'key', 'the watched keys')),

  // Commit paths.

  /** A `measure`. With the flag, it is dropped by the first build of 0.2.0, which has no change log. */
  probe: body(88, { request, ...retainsChanges }, label('flag', 'type', '1: retains changes')),
  assigned: body(
    89,
    {
      request,
      term,
      version: u64('the newest version of the leader', 'sequence'),
      sealed: u64('batches with a lower basis can be deleted', 'sequence'),
      feeder: u16('the coordinator to follow'),
      proxies: list(u16(), u16('number of commit proxies', 'length')),
      /** The servers that store this proxy's batches. If empty, values go into the log. */
      logServers: list(u16(), u8()),
      ...retainsChanges,
    },
    label('nodes', 'key', 'the commit proxies, then the log servers'),
  ),
  follow: body(90, { request, server, after, term }),
  feed: versionsBody(91, feedEntry),
  /** Tells the leader that a large part of the log is arriving. It has no response. */
  receiving: body(92, { request, server }),
  /** Sent to a client unasked, with request ID 0. */
  'use proxy': body(93, { request, node: u16('the commit proxy; 0: use the leader') }),
  /** Lists the commits that wrote nothing, by position. The others committed at `version`. */
  'batch decided': body(
    94,
    {
      request,
      version: u64('the version of the batch', 'sequence'),
      skipped: list(pair(u16(), optional(decision)), u16('number of commits', 'length')),
    },
    label('decisions', 'value', 'of the aborted and duplicate commits'),
  ),
  store: body(
    95,
    { request, basis: u64('a recent version', 'sequence'), id: batchId, contents: remainingBytes },
    label('batch', 'value', 'its ID and the writes of its commits'),
  ),
  stored: body(96, { request }),
  fetch: body(
    97,
    {
      request,
      batches: list(
        struct({ id: batchId, version, ...batchOutcome }),
        u32('number of batches', 'length'),
      ),
      /** Identifies `spans`, which are omitted if this log server has already received them. */
      spansId: u64(),
      spans: optional(list(struct(keySpan))),
    },
    label('batches', 'key', 'the batches, then the wanted ranges'),
  ),
  /** The writes of a batch are undefined if the log server does not have it. */
  fetched: body(
    98,
    { request, writes: list(optional(tailWrites), u32('number of batches', 'length')) },
    label('writes', 'value', 'the writes of each batch'),
  ),
};

export type DatabaseMessage = MessagesOf<typeof DATABASE_BODIES>;
export type MessageOf<T extends DatabaseMessage['type']> = Extract<DatabaseMessage, { type: T }>;

/** A range read at one version. */
export type ReadRequest = Omit<MessageOf<'read'>, 'type' | 'request'>;

/**
 * Reports whether a commit was refused because storage servers are too far behind. The leader marks
 * this case by naming itself in a `busy` refusal.
 */
export function isBackPressure({ reason, leader }: MessageOf<'refused'>): boolean {
  return reason === 'busy' && leader !== 0;
}
