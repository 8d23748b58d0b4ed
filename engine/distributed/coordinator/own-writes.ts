// Selects the part of a commit that one storage server needs.
//
// The tail stores each commit once, and a coordinator filters it when a server pulls. The filter
// must use the range map of the commit's version: a server that has since left a range still serves
// reads at earlier versions. Old maps are not stored, but the tail contains every later change:
//
//     the server's next change for the key is "leaves"    the server held the key
//     the next change is "joins"                          it did not
//     there is no later change                            the current map decides

import { compareBytes } from '../../base/bytes.ts';
import { putU32 } from '../../base/little-endian.ts';
import type { Meter } from '../../env/program.ts';
import { BatchHeader, entryCountOf, walkBatch } from '../../lsm/batch.ts';
import { KIND_DELETE_RANGE } from '../../lsm/entry.ts';
import { isBefore, type KeySpan } from '../../lsm/key-span.ts';
import type { ServerId, Version } from '../records.ts';
import { hasReplica } from './range-map.ts';
import type { CoordinatorState } from './state.ts';
import type { TailEntry, TailWrites } from './tail.ts';

/** Storage servers don't need an entry's other recipients. */
const NO_RECIPIENTS: readonly ServerId[] = [];

/** Reduces consecutive tail entries to the writes and role changes of one server. */
export function ownEntries(
  state: CoordinatorState,
  server: ServerId,
  entries: readonly TailEntry[],
): TailEntry[] {
  if (entries[0] === undefined) return [];
  const ownership = new Ownership(state, server, entries[0].version);
  return entries.map(({ version, writes, stored, roles }) => ({
    version,
    writes: writes && selectWrites(writes, ownership, version, state.meter),
    stored,
    servers: NO_RECIPIENTS,
    roles: roles.length === 0 ? roles : roles.filter((role) => role.server === server),
  }));
}

/** The keys that a storage server needs. */
export type KeyFilter = Pick<Ownership, 'isTotal' | 'hasKey' | 'hasPartOf'>;

export function selectWrites(
  writes: TailWrites,
  filter: KeyFilter,
  version: Version,
  meter: Meter | undefined,
): TailWrites {
  const selected = filter.isTotal ? writes : filterWrites(writes, filter, version);
  meter?.('filter', filter.isTotal ? 0 : entryCountOf(writes.batch));
  meter?.('feed', entryCountOf(selected.batch));
  return selected;
}

/** The keys that one server held at each version from `since` on. */
class Ownership {
  /** The server held every key throughout, as in a cluster of three. */
  readonly isTotal: boolean;
  readonly #map: CoordinatorState['map'];
  readonly #server: ServerId;
  readonly #moves: (KeySpan & { readonly version: Version; readonly isLeave: boolean })[] = [];

  constructor({ map, tail }: CoordinatorState, server: ServerId, since: Version) {
    this.#map = map;
    this.#server = server;
    for (const { version, roles } of tail.mapChanges)
      for (const { server: moved, role, start, end } of roles)
        if (version > since && moved === server && (role === 'joins' || role === 'leaves'))
          this.#moves.push({ start, end, version, isLeave: role === 'leaves' });
    this.isTotal = this.#moves.length === 0 && map.ranges.every((r) => hasReplica(r, server));
  }

  hasKey(key: Uint8Array, version: Version): boolean {
    const next = this.#moves.find((move) => move.version > version && contains(move, key));
    if (next !== undefined) return next.isLeave;
    const range = this.#map.at(key);
    return range !== undefined && hasReplica(range, this.#server);
  }

  /** Ownership changes only at the boundary of a range or a move, so only those keys are tested. */
  hasPartOf(span: KeySpan, version: Version): boolean {
    const has = (key: Uint8Array | undefined): boolean =>
      key !== undefined && contains(span, key) && this.hasKey(key, version);
    return (
      has(span.start) ||
      this.#map.ranges.some(({ start }) => has(start)) ||
      this.#moves.some(({ start, end }) => has(start) || has(end))
    );
  }
}

/** A range delete is kept whole, because the storage server clips it to its own ranges. */
function filterWrites(writes: TailWrites, ownership: KeyFilter, version: Version): TailWrites {
  const { batch } = writes;
  const kept = new Uint8Array(batch.length);
  const openEnded: number[] = [];
  let [index, keptCount] = [0, 0];
  let [entryAt, keptBytes] = [BatchHeader.size, BatchHeader.size];
  walkBatch(batch, (kind, keyAt, keyEnd, valueAt, valueEnd) => {
    const start = batch.subarray(keyAt, keyEnd);
    const isOpen = writes.openEnded.includes(index++);
    const end = isOpen ? undefined : batch.subarray(valueAt, valueEnd);
    const isOwn =
      kind === KIND_DELETE_RANGE
        ? ownership.hasPartOf({ start, end }, version)
        : ownership.hasKey(start, version);
    if (isOwn) {
      if (isOpen) openEnded.push(keptCount);
      kept.set(batch.subarray(entryAt, valueEnd), keptBytes);
      keptBytes += valueEnd - entryAt;
      keptCount++;
    }
    entryAt = valueEnd;
  });
  putU32(kept, BatchHeader.at.count, keptCount);
  return { batch: kept.subarray(0, keptBytes), openEnded };
}

function contains({ start, end }: KeySpan, key: Uint8Array): boolean {
  return compareBytes(start, key) <= 0 && isBefore(key, end);
}
