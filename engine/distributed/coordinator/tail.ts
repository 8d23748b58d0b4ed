// The tail: the newest part of the log, as storage servers read it.
//
//     version    41        42            43       44        45
//                a=1       (a floor)     c=3      2 joins   b=2, c=4
//     for        1, 2                    2, 3     2         1, 2, 3
//                ^ trimmed, when all three have it on their disks
//
// For whom a version is was decided when it was applied, by the map of that moment. What a server
// isn't concerned by is passed over, but it learns how far the log has come: a reader may ask it
// for any version.

import type { ServerId, Version } from '../records.ts';
import type { RoleChange } from './range-map.ts';

/** One version, as far as it matters to storage servers. */
export interface TailEntry {
  readonly version: Version;
  /** Undefined: it changes the map alone. */
  readonly writes: TailWrites | undefined;
  readonly roles: readonly RoleChange[];
  /** Ascending. */
  readonly servers: readonly ServerId[];
}

export interface TailWrites {
  /** A batch: what was committed. */
  readonly batch: Uint8Array;
  /** Which of its entries are range deletes without an upper end. */
  readonly openEnded: readonly number[];
}

/** What a server gets at once. */
export interface TailPart {
  readonly entries: readonly TailEntry[];
  /** Up to here there is nothing more for it. */
  readonly upTo: Version;
}

/** About what an entry costs beside its bytes. */
const ENTRY_BYTES = 64;

export class Tail {
  readonly #entries: TailEntry[] = [];
  #mapChanges: TailEntry[] = [];
  #bytes = 0;
  /** Versions up to this one are gone. */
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

  /** What the newest entry has written, if it is that of this version. */
  writesAt(version: Version): TailWrites | undefined {
    const newest = this.#entries.at(-1);
    return newest?.version === version ? newest.writes : undefined;
  }

  add(entry: TailEntry): void {
    this.#entries.push(entry);
    if (entry.roles.length > 0) this.#mapChanges.push(entry);
    this.#bytes += bytesOf(entry);
  }

  /** What is for this server after a version, up to about `bytesMax`. `last`: the newest version applied. */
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

  /** Every server has what is up to here on its disk. */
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
