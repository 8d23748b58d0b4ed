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
//     any node inspect  -> view           coordinator     gets the range map, members and health
//              measure  -> view           any server      gets the server's metrics
//
// The sender numbers its requests, and a response repeats the number. `refused` implies nothing
// about the outcome: the sender retries the same bytes, either at the named leader or after a
// pause.

import type { NodeId } from '../env/program.ts';
import type { KeySpan } from '../lsm/key-span.ts';
import type { Decision } from './coordinator/state.ts';
import type { TailEntry } from './coordinator/tail.ts';
import type { ServerId, Version } from './records.ts';

/** A point in the database's history at which to read. */
export interface Moment {
  readonly version: Version;
  /** The cluster time at that version, which determines which values have expired. */
  readonly timeMs: number;
}

/** The location of a current or former replica. */
export interface Place {
  readonly server: ServerId;
  readonly node: NodeId;
  /** False if the replica is incomplete or has left. It may still serve some versions. */
  readonly serves: boolean;
}

export type Refusal =
  | 'not leader'
  /** Too many requests are in flight; retry later. */
  | 'busy'
  /** Too few storage servers have enlisted so far. */
  | 'starting'
  /** The request is invalid. A correct client never sends one. */
  | 'unreadable';

interface Numbered {
  readonly request: number;
}

export type DatabaseMessage =
  | ({ readonly type: 'begin' } & Numbered)
  | ({ readonly type: 'begun' } & Numbered & Moment)
  /**
   * With `before`, locates the range just before `key`, or the last range if `key` is undefined.
   */
  | ({
      readonly type: 'locate';
      readonly key: Uint8Array | undefined;
      readonly before: boolean;
    } & Numbered)
  | ({
      readonly type: 'located';
      readonly start: Uint8Array;
      readonly end: Uint8Array | undefined;
      /** The version at which the range last changed. */
      readonly changed: Version;
      readonly places: readonly Place[];
    } & Numbered)
  | ({ readonly type: 'read' } & Numbered & ReadRequest)
  | ({
      readonly type: 'page';
      readonly outcome: 'ok' | 'too old' | 'moved';
      /** True if the rest of the range needs another request. */
      readonly more: boolean;
      /** A batch of puts, in the order of the read. */
      readonly entries: Uint8Array;
    } & Numbered)
  | ({
      readonly type: 'watch';
      readonly key: Uint8Array;
      /** The value that the client saw at `version`; undefined if the key was absent. */
      readonly seen: Uint8Array | undefined;
    } & Numbered &
      Moment)
  | ({ readonly type: 'changed'; readonly outcome: 'changed' | 'moved' } & Numbered)
  /** Requests `changed` once the range may differ from what it was at `version`. */
  | ({ readonly type: 'watch range' } & Numbered & Moment & KeySpan)
  /** A `watch range` that ignores expiry. The server does not scan the range, so it can be large. */
  | ({ readonly type: 'watch writes' } & Numbered & Moment & KeySpan)
  /**
   * Acknowledges a request whose response follows later: a `watch range` that has not fired, or a
   * `propose` that waits for replication over a slow link.
   */
  | ({ readonly type: 'watching' } & Numbered)
  /** Cancels the `watch range` with this request ID. It has no response. */
  | ({ readonly type: 'unwatch' } & Numbered)
  /** The client renews a hold periodically for as long as it needs the version. */
  | ({
      readonly type: 'hold';
      /** The hold's ID, chosen by the sender. */
      readonly hold: number;
      /** False releases the hold. */
      readonly isWanted: boolean;
    } & Numbered &
      Moment)
  | ({
      readonly type: 'held';
      /** The hold expires after this long unless it is renewed. */
      readonly lapseMs: number;
      /** The ranges that this server can serve at the version. Empty if it has no hold. */
      readonly parts: readonly KeySpan[];
    } & Numbered)
  | ({ readonly type: 'propose'; readonly record: Uint8Array } & Numbered)
  | ({ readonly type: 'decided'; readonly decision: Decision } & Numbered)
  | ({
      readonly type: 'pull';
      readonly server: ServerId;
      /** The newest version that the server has applied. */
      readonly after: Version;
      /** The newest version that the server has persisted. */
      readonly durable: Version;
      /** The load of each replica, for the controller. Undefined if there is no new report. */
      readonly loads: readonly RangeLoad[] | undefined;
    } & Numbered)
  | ({
      readonly type: 'versions';
      readonly after: Version;
      /** `entries` contains everything for this server up to this version. */
      readonly upTo: Version;
      /** The cluster time at `upTo`. */
      readonly timeMs: number;
      readonly entries: readonly TailEntry[];
    } & Numbered)
  /** The log no longer has the server's next version, so the server must restart empty. */
  | ({
      readonly type: 'trimmed';
      readonly version: Version;
      /** True if the range map still lists a replica on the server, whose disk has lost writes. */
      readonly isMissed: boolean;
    } & Numbered)
  | ({ readonly type: 'refused'; readonly reason: Refusal; readonly leader: NodeId } & Numbered)
  | ({ readonly type: 'inspect' } & Numbered)
  | ({ readonly type: 'measure' } & Numbered)
  | ({ readonly type: 'coordinate'; readonly nodes: readonly NodeId[] } & Numbered)
  /** JSON. */
  | ({ readonly type: 'view'; readonly text: string } & Numbered);

/** A range read at one version. */
export interface ReadRequest extends Moment {
  readonly start: Uint8Array;
  readonly end: Uint8Array | undefined;
  readonly reverse: boolean;
  /** The maximum number of entries. */
  readonly limit: number;
  readonly form: EntryForm;
}

/**
 * The form of a page's entries. `value` has only the values. `expiring` adds expiry times, for an
 * export. `stored` also keeps merges separate from their base values, for copying a replica.
 */
export type EntryForm = 'value' | 'expiring' | 'stored';

/** The size and traffic of one replica. */
export interface RangeLoad {
  readonly start: Uint8Array;
  /** The approximate size. */
  readonly bytes: number;
  /** A split key that halves the size, or undefined if there is none. */
  readonly middle: Uint8Array | undefined;
  /** Reads and writes per second. */
  readonly perSecond: number;
  /** A split key that halves the traffic, or undefined if there is none. */
  readonly busyMiddle: Uint8Array | undefined;
}

export type MessageOf<T extends DatabaseMessage['type']> = Extract<DatabaseMessage, { type: T }>;

/**
 * Reports whether a commit was refused because storage servers are too far behind. The leader marks
 * this case by naming itself in a `busy` refusal; older clients could not decode a new reason.
 */
export function isBackPressure({ reason, leader }: MessageOf<'refused'>): boolean {
  return reason === 'busy' && leader !== 0;
}
