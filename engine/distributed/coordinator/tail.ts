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

import type { NodeId } from '../../env/program.ts';
import type { ServerId, StoredBatch, Version } from '../records.ts';
import type { RoleChange } from './range-map.ts';

/** The part of one version that storage servers need. */
export interface TailEntry {
  readonly version: Version;
  /** Undefined if the entry only changes the range map, or if its writes are on log servers. */
  readonly writes: TailWrites | undefined;
  readonly stored?: StoredWrites | undefined;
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

/** A batch on log servers, with the outcome that determines its writes. */
export interface StoredWrites extends StoredBatch {
  /** The cluster time of the commits, from which their TTLs run. */
  readonly timeMs: number;
  /** The positions of the commits that aborted or were duplicates. */
  readonly skipped: readonly number[];
  /** True if the commits also write themselves to the change log. */
  readonly isLogged?: boolean;
}

export interface StoredEntry extends TailEntry {
  readonly stored: StoredWrites;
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
  #stored: StoredEntry[] = [];
  #bytes = 0;
  #storedBytes = 0;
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

  /** The entries whose writes are on log servers, oldest first. */
  get stored(): readonly StoredEntry[] {
    return this.#stored;
  }

  /** Includes `storedBytes`. */
  get bytes(): number {
    return this.#bytes;
  }

  /** The size of the writes that are on log servers. */
  get storedBytes(): number {
    return this.#storedBytes;
  }

  /** A batch with a lower basis is not in the tail, and can no longer enter it. */
  get sealed(): Version {
    return this.#stored.reduce(
      (oldest, { stored }) => Math.min(oldest, stored.basis),
      this.trimmed,
    );
  }

  /** The nodes that hold the writes of some entry. */
  get logServers(): ReadonlySet<NodeId> {
    const nodes = new Set<NodeId>();
    for (const { stored } of this.#stored) for (const node of stored.logServers) nodes.add(node);
    return nodes;
  }

  /** Returns the newest entry if it has this version. */
  newestAt(version: Version): TailEntry | undefined {
    const newest = this.#entries.at(-1);
    return newest?.version === version ? newest : undefined;
  }

  /** Returns the writes of the newest entry if that entry has this version. */
  writesAt(version: Version): TailWrites | undefined {
    return this.newestAt(version)?.writes;
  }

  add(entry: TailEntry): void {
    this.#entries.push(entry);
    if (entry.roles.length > 0) this.#mapChanges.push(entry);
    if (entry.stored !== undefined) this.#stored.push(entry as StoredEntry);
    this.#bytes += bytesOf(entry);
    this.#storedBytes += entry.stored?.sizeBytes ?? 0;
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
    this.#stored = this.#stored.filter((entry) => entry.version > version);
    for (const entry of this.#entries.splice(0, this.#indexAfter(version))) {
      this.#bytes -= bytesOf(entry);
      this.#storedBytes -= entry.stored?.sizeBytes ?? 0;
    }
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

function bytesOf({ writes, stored }: TailEntry): number {
  return ENTRY_BYTES + (writes?.batch.length ?? stored?.sizeBytes ?? 0);
}
