// The range replicas on a storage server, and the versions at which each can serve reads.
//
//     range a..g    joined at 1     complete     from 120, the version at startup
//     range g..p    joined at 340   copied to k  not yet
//     range p..     joined at 1     complete     from 120 until 351, when it left
//
// The replicas track the range map, because the log delivers every change that affects this server.
// Each descriptor is written in the same batch as the data change that it describes, so a crash
// leaves both or neither.

import { compareBytes, concatBytes, copyOf, equalBytes } from '../../base/bytes.ts';
import type { Batch } from '../../lsm/batch.ts';
import { isBefore, type KeySpan } from '../../lsm/key-span.ts';
import type { Store } from '../../lsm/store.ts';
import { ByteReader, ByteWriter } from '../../wire/byte-cursor.ts';
import { bytes, converted, type Field, flag, optional, struct, u64 } from '../../wire/fields.ts';
import { BOOTSTRAPS, type RoleChange } from '../coordinator/range-map.ts';
import { keySpan } from '../fields.ts';
import type { Version } from '../records.ts';
import { COPY_PREFIX, userSpan } from './keys.ts';

export interface StoredReplica extends KeySpan {
  /** The version of the join, which distinguishes this replica from earlier ones of the range. */
  readonly joined: Version;
  /** The keys before this one have been copied. Undefined if the replica is complete. */
  readonly copiedTo: Uint8Array | undefined;
  /** The oldest version at which the replica can serve reads. */
  readonly from: Version;
  /** The version at which the replica left the range map, or Infinity if it is still listed. */
  readonly until: Version;
  /** True once the range map counts the replica as complete. It may then be the only one. */
  readonly serves: boolean;
}

const STILL_LISTED = Number.POSITIVE_INFINITY;

export class RangeReplicas {
  /** Disjoint, and sorted by start key. */
  #replicas: readonly StoredReplica[] = [];
  /** The spans that receive new writes: the copied parts of the listed replicas. */
  writableSpans: readonly KeySpan[] = [];
  /** The keys of the listed replicas, whether copied or not. */
  listedSpans: readonly KeySpan[] = [];
  /** The next replica that needs to be fetched. */
  incomplete: StoredReplica | undefined;
  /** The first complete replica that the range map does not yet count as complete. */
  unclaimed: StoredReplica | undefined;
  readonly #checksMap: boolean;

  /** @param checksMap if false, replicas keep serving after they leave (see `StorageOptions`) */
  constructor(checksMap = true) {
    this.#checksMap = checksMap;
  }

  get all(): readonly StoredReplica[] {
    return this.#replicas;
  }

  /** Loads the descriptors from the store. Complete replicas can serve from `version` on. */
  recover(store: Store, version: Version): void {
    const scan = store.scan({ prefix: COPY_PREFIX });
    const found: StoredReplica[] = [];
    while (scan.next()) found.push(decodeReplica(scan.value));
    scan.close();
    found.sort((a, b) => compareBytes(a.start, b.start));
    this.#set(
      found.map((replica) => (isComplete(replica) ? { ...replica, from: version } : replica)),
    );
  }

  /** Returns the replica that can serve all of `span` at `version`, or the reason that none can. */
  findServing(span: KeySpan, version: Version): StoredReplica | 'too old' | 'moved' {
    let isTooOld = false;
    for (const replica of this.#replicas) {
      if (!isComplete(replica) || this.#wasRemoved(replica, version) || !contains(replica, span))
        continue;
      if (replica.from <= version) return replica;
      isTooOld = true;
    }
    return isTooOld ? 'too old' : 'moved';
  }

  /** Returns the spans that can be served at `version`, merging adjacent ones. */
  spansAt(version: Version): readonly KeySpan[] {
    const canServe = (replica: StoredReplica): boolean =>
      isComplete(replica) && !this.#wasRemoved(replica, version) && replica.from <= version;
    return joinAdjacent(this.#replicas.filter(canServe));
  }

  #wasRemoved({ until }: StoredReplica, version: Version): boolean {
    return until <= version && this.#checksMap;
  }

  /**
   * Applies a range map change, adding the descriptors and any deletes to `batch`. Returns
   * 'forgotten' if the server once reported a replica as complete but does not have it, which means
   * that its disk was restored from an older copy.
   */
  change(
    { role, start, end }: RoleChange,
    version: Version,
    batch: Batch,
  ): 'forgotten' | undefined {
    const here = this.#replicas.find(
      (replica) => replica.until === STILL_LISTED && contains(replica, { start, end }),
    );
    switch (role) {
      case BOOTSTRAPS:
        this.#put(
          { ...newReplica({ start, end }, version), copiedTo: undefined, serves: true },
          batch,
        );
        break;
      case 'joins':
        this.#forget({ start, end }, batch);
        this.#put(newReplica({ start, end }, version), batch);
        break;
      case 'leaves':
        if (here !== undefined) this.#leave(here, version, batch);
        break;
      case 'splits':
        if (here === undefined) break;
        this.#put({ ...here, end: start }, batch);
        this.#put({ ...here, start: copyOf(start) }, batch);
        break;
      case 'merges':
        this.#merge(start, batch);
        break;
      case 'serves':
        if (here === undefined || !isComplete(here)) return 'forgotten';
        this.#put({ ...here, serves: true }, batch);
        break;
    }
    return undefined;
  }

  /** Records that the replica has been fetched up to `copiedTo`. */
  advance(
    replica: StoredReplica,
    copiedTo: Uint8Array | undefined,
    from: Version,
    batch: Batch,
  ): void {
    this.#put({ ...replica, copiedTo, from }, batch);
  }

  /** Deletes the replicas that no reader can see because they left at or before `oldest`. */
  dropBefore(oldest: Version, batch: Batch): void {
    for (const replica of this.#replicas) {
      if (replica.until > oldest) continue;
      this.#remove(replica, batch);
      deleteUserRange(replica, batch);
    }
  }

  /** Deletes all replicas and their data, after the log has been trimmed past this server. */
  clear(batch: Batch): void {
    for (const replica of this.#replicas) {
      this.#remove(replica, batch);
      deleteUserRange(replica, batch);
    }
  }

  /** Removes whatever earlier replicas have left in `span`, because that data is outdated. */
  #forget(span: KeySpan, batch: Batch): void {
    for (const replica of this.#replicas) {
      if (intersect(replica, span) === undefined) continue;
      this.#remove(replica, batch);
      if (compareBytes(replica.start, span.start) < 0)
        this.#put({ ...replica, end: span.start }, batch);
      if (span.end !== undefined && isBefore(span.end, replica.end))
        this.#put({ ...replica, start: span.end }, batch);
    }
    deleteUserRange(span, batch);
  }

  #leave(replica: StoredReplica, version: Version, batch: Batch): void {
    if (isComplete(replica)) this.#put({ ...replica, until: version }, batch);
    else {
      this.#remove(replica, batch);
      deleteUserRange(replica, batch);
    }
  }

  #merge(start: Uint8Array, batch: Batch): void {
    const right = this.#replicas.find(
      (replica) => replica.until === STILL_LISTED && equalBytes(replica.start, start),
    );
    const left = this.#replicas.find(
      (replica) =>
        replica.until === STILL_LISTED &&
        replica.end !== undefined &&
        equalBytes(replica.end, start),
    );
    if (left === undefined || right === undefined) return;
    this.#remove(right, batch);
    this.#put({ ...left, end: right.end, from: Math.max(left.from, right.from) }, batch);
  }

  #put(replica: StoredReplica, batch: Batch): void {
    const others = this.#replicas.filter((other) => !isSame(other, replica));
    this.#set([...others, replica].sort((a, b) => compareBytes(a.start, b.start)));
    batch.put(keyOf(replica), encodeReplica(replica));
  }

  #remove(replica: StoredReplica, batch: Batch): void {
    this.#set(this.#replicas.filter((other) => other !== replica));
    batch.delete(keyOf(replica));
  }

  /** Precomputes the derived fields, which are read in every step but rarely change. */
  #set(replicas: readonly StoredReplica[]): void {
    this.#replicas = replicas;
    const listed = replicas.filter(({ until }) => until === STILL_LISTED);
    this.listedSpans = joinAdjacent(listed);
    this.writableSpans = listed.map(({ start, end, copiedTo }) => ({
      start,
      end: copiedTo ?? end,
    }));
    this.incomplete = listed.find((replica) => !isComplete(replica));
    this.unclaimed = listed.find((replica) => isComplete(replica) && !replica.serves);
  }
}

function joinAdjacent(spans: readonly KeySpan[]): KeySpan[] {
  const parts: KeySpan[] = [];
  for (const { start, end } of spans) {
    const before = parts.at(-1);
    if (before?.end === undefined || !equalBytes(before.end, start)) parts.push({ start, end });
    else parts[parts.length - 1] = { start: before.start, end };
  }
  return parts;
}

function isComplete({ copiedTo }: StoredReplica): boolean {
  return copiedTo === undefined;
}

/** Returns the intersection of two spans, or undefined if it is empty. */
export function intersect(a: KeySpan, b: KeySpan): KeySpan | undefined {
  const start = compareBytes(a.start, b.start) < 0 ? b.start : a.start;
  const end =
    a.end === undefined || (b.end !== undefined && isBefore(b.end, a.end)) ? b.end : a.end;
  return isBefore(start, end) ? { start, end } : undefined;
}

/** Reports whether `outer` contains the whole span. */
export function contains(outer: KeySpan, { start, end }: KeySpan): boolean {
  if (compareBytes(outer.start, start) > 0) return false;
  return outer.end === undefined || (end !== undefined && compareBytes(end, outer.end) <= 0);
}

function newReplica(span: KeySpan, joined: Version): StoredReplica {
  const { start } = span;
  return { ...span, joined, copiedTo: start, from: joined, until: STILL_LISTED, serves: false };
}

function isSame(a: StoredReplica, b: StoredReplica): boolean {
  return a.joined === b.joined && equalBytes(a.start, b.start);
}

function deleteUserRange(span: KeySpan, batch: Batch): void {
  const { start, end } = userSpan(span);
  batch.deleteRange(start, end);
}

const scratch = new ByteWriter(256);

function keyOf({ joined, start }: StoredReplica): Uint8Array {
  scratch.clear();
  scratch.u64(joined);
  return concatBytes(COPY_PREFIX, scratch.written, start);
}

const descriptor: Field<StoredReplica> = struct({
  serves: flag(),
  ...keySpan,
  copiedTo: optional(bytes),
  joined: u64(),
  from: u64(),
  until: converted(
    u64(),
    (until: Version) => (until === STILL_LISTED ? 0 : until),
    (until) => (until === 0 ? STILL_LISTED : until),
  ),
});

function encodeReplica(replica: StoredReplica): Uint8Array {
  scratch.clear();
  descriptor.write(scratch, replica);
  return scratch.take();
}

function decodeReplica(value: Uint8Array): StoredReplica {
  return descriptor.read(new ByteReader(copyOf(value)));
}
