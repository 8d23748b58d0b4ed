// The state of a whole store, as the places that hold its entries, and questions about that state.

import { compareBytes, utf8 } from '../../../kit/engine.ts';
import type { Row } from '../tables.ts';
import type { LsmAction } from './world.ts';

/** One copy of a write. Its sequence number identifies the write in every place. */
export interface Entry extends Row {
  /** The height of its skip list node, in a memtable. */
  readonly height?: number;
  /** The state of its record, in a log. */
  readonly record?: 'volatile' | 'durable' | 'lost';
}

export interface Place {
  readonly kind: 'memtable' | 'log' | 'table';
  readonly number: number;
  readonly entries: readonly Entry[];
}

export interface TablePlace extends Place {
  readonly level: number;
  /** A new table is `unsynced`, then `synced`, and `live` while the manifest lists it. */
  readonly status: 'unsynced' | 'synced' | 'live' | 'obsolete';
}

export interface Write extends Row {
  readonly isAcknowledged: boolean;
}

/** The result of a get in one place. `range` and `filter` rule a table out without reading it. */
export type Verdict = 'range' | 'filter' | 'absent' | 'value' | 'tombstone';

export interface LsmState {
  readonly phase: 'running' | 'off' | 'recovering';
  readonly isSyncing: boolean;
  readonly memtable: Place;
  readonly frozen: Place | undefined;
  /** The logs and tables on disk, in order of creation. */
  readonly logs: readonly Place[];
  readonly tables: readonly TablePlace[];
  readonly manifest: {
    readonly number: number;
    /** The oldest log that recovery needs. */
    readonly firstLog: number;
    /** The first and last keys of every table that this manifest has ever listed. */
    readonly keys: readonly string[];
    readonly isSynced: boolean;
    /** Set from the sync of an edit until the store applies it. */
    readonly hasNewEdit?: boolean;
  };
  /** The number of bytes of each file that are on the disk, by name. */
  readonly durableBytes: Readonly<Record<string, number>>;
  /** The total size of the client's keys and values, and of all appends to files. */
  readonly putBytes: number;
  readonly writtenBytes: number;
  /** The key of the reader's latest delete. */
  readonly deletedKey: string | undefined;
  /** The level to which the running flush or compaction writes. */
  readonly outputLevel: number;
  readonly lastSequence: number;
  /** The writes that are in no live table yet, and so depend on the log. */
  readonly unflushed: readonly Write[];

  /** The latest request. The members below it describe its outcome so far. */
  readonly request: LsmAction | undefined;
  readonly write: Write | undefined;
  readonly returned: readonly Row[];
  /** Keyed by `partOf`. */
  readonly verdicts: Readonly<Record<string, Verdict>>;
  readonly lost: readonly Write[];
}

/** Returns the `data-part` name of a place, or of an entry in it. */
export function partOf({ kind, number }: Pick<Place, 'kind' | 'number'>, entry?: Row): string {
  return entry ? `${kind}-${number}-${entry.sequence}` : `${kind}-${number}`;
}

/** Reports whether an entry of a file has reached only the page cache, and not the disk. */
export function isUnsynced(file: Place | TablePlace, { record }: Entry): boolean {
  return 'status' in file ? file.status === 'unsynced' : record !== 'durable';
}

export function nameOf({ kind, number }: Place): string {
  return `${kind} ${number}`;
}

/** Compares keys by their bytes, as the store does. */
export function compareKeys(a: string, b: string): number {
  return compareBytes(utf8(a), utf8(b));
}

/** Returns the live tables in the order of a read: level 0 from newest to oldest, and so on down. */
export function liveTables({ tables }: LsmState): TablePlace[] {
  return tables
    .filter(({ status }) => status === 'live')
    .sort((a, b) => a.level - b.level || b.number - a.number);
}

/** Returns the numbers of the other live tables whose key ranges overlap that of a table. */
export function overlapping(state: LsmState, table: Place): number[] {
  const precedes = (a: Place, b: Place) =>
    compareKeys(a.entries.at(-1)!.key, b.entries[0]!.key) < 0;
  return liveTables(state)
    .filter((other) => other !== table && !precedes(other, table) && !precedes(table, other))
    .map(({ number }) => number);
}

/** Returns the bytes written to files for each byte of the client's keys and values. */
export function writeAmplification({ writtenBytes, putBytes }: LsmState): string {
  return (writtenBytes / Math.max(putBytes, 1)).toFixed(1);
}

/** Returns the places that a read uses, newest first. */
export function readPlaces(state: LsmState): Place[] {
  return [state.memtable, state.frozen ?? [], liveTables(state)].flat();
}

export function allPlaces({ memtable, frozen, logs, tables }: LsmState): Place[] {
  return [memtable, frozen ?? [], logs, tables].flat();
}

export interface Copy {
  readonly place: Place;
  readonly entry: Entry;
}

/** Returns every version and tombstone of a key in these places, newest first. */
export function copiesOf(places: readonly Place[], key: string): Copy[] {
  return places
    .flatMap((place) =>
      place.entries
        .filter((entry) => entry.key === key && entry.record !== 'lost')
        .map((entry) => ({ place, entry })),
    )
    .sort((a, b) => b.entry.sequence - a.entry.sequence);
}

/** Returns the newest sequence number of each key. Any other version of the key is hidden. */
export function newestSequences(state: LsmState): Map<string, number> {
  const newest = new Map<string, number>();
  for (const { entries } of readPlaces(state))
    for (const { key, sequence } of entries) if (!newest.has(key)) newest.set(key, sequence);
  return newest;
}
