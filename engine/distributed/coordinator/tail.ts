// The tail: the newest part of the log, in the form in which storage servers pull it.
//
//     version    41        42            43       44        45
//                a=1       (a floor)     c=3      2 joins   b=2, c=4
//     for        1, 2                    2, 3     2         1, 2, 3
//                ^ trimmed once all three servers have persisted it
//
// An entry's recipients are determined when it is applied, from the range map at that version. A
// server skips the entries for other servers, but still learns how far the log has advanced,
// because a client may read at any version.

import type { ServerId, Version } from '../records.ts';
import type { RoleChange } from './range-map.ts';

/** The part of one version that storage servers need. */
export interface TailEntry {
  readonly version: Version;
  /** Undefined if the entry only changes the range map. */
  readonly writes: TailWrites | undefined;
  readonly roles: readonly RoleChange[];
  /** The recipients, in ascending order. */
  readonly servers: readonly ServerId[];
}

export interface TailWrites {
  /** The committed writes, as a batch. */
  readonly batch: Uint8Array;
  /** The indexes of the batch entries that are range deletes without an upper bound. */
  readonly openEnded: readonly number[];
}

/** The contents of one response to a pull. */
export interface TailPart {
  readonly entries: readonly TailEntry[];
  /** `entries` contains everything for the server up to this version. */
  readonly upTo: Version;
}

/** The approximate memory overhead of an entry. */
const ENTRY_BYTES = 64;

export class Tail {
  readonly #entries: TailEntry[] = [];
  #mapChanges: TailEntry[] = [];
  #bytes = 0;
  /** Versions up to and including this one have been trimmed. */
  trimmed: Version;

  constructor(entries: readonly TailEntry[] = [], trimmed: Version = 0) {
    this.trimmed = trimmed;
    for (const entry of entries) this.add(entry);
  }

  get entries(): readonly TailEntry[] {
    return this.#entries;
  }

  /** The entries that change the range map, oldest first. */
  get mapChanges(): readonly TailEntry[] {
    return this.#mapChanges;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** Returns the writes of the newest entry if that entry has this version. */
  writesAt(version: Version): TailWrites | undefined {
    const newest = this.#entries.at(-1);
    return newest?.version === version ? newest.writes : undefined;
  }

  add(entry: TailEntry): void {
    this.#entries.push(entry);
    if (entry.roles.length > 0) this.#mapChanges.push(entry);
    this.#bytes += bytesOf(entry);
  }

  /**
   * Returns about `bytesMax` of a server's entries after `version`.
   * @param last the newest applied version
   */
  after(version: Version, server: ServerId, last: Version, bytesMax: number): TailPart {
    const entries: TailEntry[] = [];
    let bytes = 0;
    for (let i = this.#indexAfter(version); i < this.#entries.length; i++) {
      const entry = this.#entries[i] as TailEntry;
      if (!entry.servers.includes(server)) continue;
      if (bytes >= bytesMax) return { entries, upTo: (entries.at(-1) as TailEntry).version };
      bytes += bytesOf(entry);
      entries.push(entry);
    }
    return { entries, upTo: last };
  }

  /** Drops the entries up to `version`, which every listed server has persisted. */
  trim(version: Version): void {
    if (version <= this.trimmed) return;
    this.trimmed = version;
    this.#mapChanges = this.#mapChanges.filter((entry) => entry.version > version);
    for (const entry of this.#entries.splice(0, this.#indexAfter(version)))
      this.#bytes -= bytesOf(entry);
  }

  #indexAfter(version: Version): number {
    let low = 0;
    let high = this.#entries.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#entries[middle] as TailEntry).version <= version) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

function bytesOf({ writes }: TailEntry): number {
  return ENTRY_BYTES + (writes?.batch.length ?? 0);
}
