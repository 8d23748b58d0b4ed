// What coordinators, storage servers and clients say to each other, Raft's own messages aside.
//
//     client   begin    -> begun          coordinator     a version to read as of
//              locate   -> located        coordinator     who has a copy of a key
//              read     -> page           storage server  entries of a range, as of a version
//              watch    -> changed        storage server  held until a value is another one
//              hold     -> held           storage server  a version stays readable: client/hold.ts
//              propose  -> decided        coordinator     a record for the log: a commit, say
//     operator coordinate -> decided      coordinator     who shall coordinate from now on
//     storage  pull     -> versions       coordinator     held until there is something new
//     anybody  inspect  -> view           coordinator     how it is: map, members, health
//              measure  -> view           any server      its metrics
//
// Every request has a number of its sender's; its answer has the same. `refused` says nothing about
// the outcome: the same bytes are sent again, to the leader that it names or after a while.

import type { NodeId } from '../env/program.ts';
import type { KeySpan } from '../lsm/key-span.ts';
import type { Decision } from './coordinator/state.ts';
import type { TailEntry } from './coordinator/tail.ts';
import type { ServerId, Version } from './records.ts';

/** A moment to read as of. */
export interface Moment {
  readonly version: Version;
  /** The log's time there: it decides what has expired. */
  readonly timeMs: number;
}

/** A server that has, or had, a copy. */
export interface Place {
  readonly server: ServerId;
  readonly node: NodeId;
  /** False: it is making its copy, or has left it. It may answer for some versions. */
  readonly serves: boolean;
}

export type Refusal =
  | 'not leader'
  /** There is too much under way; come back later. */
  | 'busy'
  /** Too few storage servers have enlisted so far. */
  | 'starting'
  /** It can't be read: no sender of ours makes such a thing. */
  | 'unreadable';

interface Numbered {
  readonly request: number;
}

export type DatabaseMessage =
  | ({ readonly type: 'begin' } & Numbered)
  | ({ readonly type: 'begun' } & Numbered & Moment)
  /** `before`: the range that holds the keys right before it; before undefined there are all. */
  | ({
      readonly type: 'locate';
      readonly key: Uint8Array | undefined;
      readonly before: boolean;
    } & Numbered)
  | ({
      readonly type: 'located';
      readonly start: Uint8Array;
      readonly end: Uint8Array | undefined;
      /** The version that changed the range last. */
      readonly changed: Version;
      readonly places: readonly Place[];
    } & Numbered)
  | ({ readonly type: 'read' } & Numbered & ReadRequest)
  | ({
      readonly type: 'page';
      readonly outcome: 'ok' | 'too old' | 'moved';
      /** There is more of the range. */
      readonly more: boolean;
      /** A batch of puts, in the order of the read. */
      readonly entries: Uint8Array;
    } & Numbered)
  | ({
      readonly type: 'watch';
      readonly key: Uint8Array;
      /** What was seen, as of `version`; undefined: nothing. */
      readonly seen: Uint8Array | undefined;
    } & Numbered &
      Moment)
  | ({ readonly type: 'changed'; readonly outcome: 'changed' | 'moved' } & Numbered)
  /** Asked again and again, for as long as the version is to be readable. */
  | ({
      readonly type: 'hold';
      /** The sender's own number for it. */
      readonly hold: number;
      /** False: it may be forgotten. */
      readonly isWanted: boolean;
    } & Numbered &
      Moment)
  | ({
      readonly type: 'held';
      /** Without another question it is forgotten after so long. */
      readonly lapseMs: number;
      /** What this server answers for as of the version. None: it can't, or no longer. */
      readonly parts: readonly KeySpan[];
    } & Numbered)
  | ({ readonly type: 'propose'; readonly record: Uint8Array } & Numbered)
  | ({ readonly type: 'decided'; readonly decision: Decision } & Numbered)
  | ({
      readonly type: 'pull';
      readonly server: ServerId;
      /** The newest version that it has applied. */
      readonly after: Version;
      /** The newest that is on its disk. */
      readonly durable: Version;
      /** Of each range that it has a copy of, what the controller wants to know; undefined: as before. */
      readonly loads: readonly RangeLoad[] | undefined;
    } & Numbered)
  | ({
      readonly type: 'versions';
      readonly after: Version;
      /** Up to here there is nothing else for it. */
      readonly upTo: Version;
      /** The log's time at `upTo`. */
      readonly timeMs: number;
      readonly entries: readonly TailEntry[];
    } & Numbered)
  /** What comes next for it is gone: it begins again with nothing. */
  | ({
      readonly type: 'trimmed';
      readonly version: Version;
      /** The map counts on a copy that it should have: its disk has forgotten. */
      readonly isMissed: boolean;
    } & Numbered)
  | ({ readonly type: 'refused'; readonly reason: Refusal; readonly leader: NodeId } & Numbered)
  | ({ readonly type: 'inspect' } & Numbered)
  | ({ readonly type: 'measure' } & Numbered)
  | ({ readonly type: 'coordinate'; readonly nodes: readonly NodeId[] } & Numbered)
  /** JSON. */
  | ({ readonly type: 'view'; readonly text: string } & Numbered);

/** Which entries to read. */
export interface ReadRequest extends Moment {
  readonly start: Uint8Array;
  readonly end: Uint8Array | undefined;
  readonly reverse: boolean;
  /** Entries at most. */
  readonly limit: number;
  readonly form: EntryForm;
}

/**
 * What a page holds of an entry: the value; with the time at which it expires, for an export; or all
 * that is stored, merges apart from what they apply to, for another copy.
 */
export type EntryForm = 'value' | 'expiring' | 'stored';

/** How busy a copy is. */
export interface RangeLoad {
  readonly start: Uint8Array;
  /** About how much it holds. */
  readonly bytes: number;
  /** A key with half of that before it; undefined: it can't be cut. */
  readonly middle: Uint8Array | undefined;
  /** Reads and writes a second. */
  readonly perSecond: number;
  /** A key with half of those before it; undefined: it can't be cut. */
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
