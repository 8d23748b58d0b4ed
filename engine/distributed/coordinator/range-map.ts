// The range map, which divides the key space into ranges and lists the replicas of each.
//
//     ''             g                 p
//     |  1 2 3       |  2 3 5 (4 joins)|  1 4 5        changed: at versions 12, 31 and 18
//
// Only log entries change the map, so each version has exactly one map. An entry names the version
// of the range that it is based on, and has no effect if the range has changed since. Concurrent or
// outdated controllers therefore cannot interfere with each other.
//
//     join    the server is listed and receives new writes, while it copies the existing data
//     serve   the replica is complete and durable, and may become the only one
//     leave   a serving replica needs two others; it still serves reads at earlier versions
//
// 1. `serve` applies only to the `join` that it names, so a delayed record cannot mark a later,
//    incomplete replica as complete.
// 2. A move is a join that names the replica to replace. The old replica leaves at the version at
//    which the new one starts to serve, so the number of replicas never drops.
// 3. A range is not split or merged while it is being copied.
// 4. Former replicas stay in the map for as long as transactions may read their versions.

import { compareBytes, copyOf, EMPTY_BYTES, equalBytes } from '../../base/bytes.ts';
import type { KeySpan } from '../../lsm/key-span.ts';
import { spansMeet } from '../../lsm/key-span.ts';
import { BOOTSTRAP, type LogRecord, type ServerId, type Version } from '../records.ts';

/** One server's replica of a range. */
export interface Replica {
  readonly server: ServerId;
  /** False while the replica is being copied. */
  readonly serves: boolean;
  /** The version at which it joined. */
  readonly joined: Version;
  /** The server whose replica leaves when this one starts to serve, or 0 for none. */
  readonly replaces: ServerId;
}

/** A server that had a replica until some version. */
export interface FormerReplica {
  readonly server: ServerId;
  readonly until: Version;
}

export interface Range extends KeySpan {
  /** The version at which the range last changed. */
  readonly changed: Version;
  readonly replicas: readonly Replica[];
  readonly former: readonly FormerReplica[];
}

/** The role of the first replicas. `DATABASE_CODEC` exposes the value, so it cannot change. */
export const BOOTSTRAPS = 'founds';

/** The effect of a range map change on one server. */
export interface RoleChange extends KeySpan {
  readonly server: ServerId;
  /**
   * `BOOTSTRAPS`: the server gets a replica that is empty and complete. `splits` and `merges`:
   * the server's replica is split, or its two replicas are merged, at `start`.
   */
  readonly role: typeof BOOTSTRAPS | 'joins' | 'serves' | 'leaves' | 'splits' | 'merges';
}

type MapRecord = Extract<
  LogRecord,
  { type: typeof BOOTSTRAP | 'join' | 'serve' | 'leave' | 'split' | 'merge' }
>;

const NOTHING: readonly RoleChange[] = [];

/** A complete replica may leave a range only if this many others remain. */
export const SPARED_SERVING_MIN = 2;

export class RangeMap {
  /** Sorted, and covering every key. Empty until the cluster has been bootstrapped. */
  #ranges: Range[];
  /** Cached until the next change. */
  #concerned: ReadonlySet<ServerId> | undefined;

  constructor(ranges: readonly Range[] = []) {
    this.#ranges = [...ranges];
  }

  get ranges(): readonly Range[] {
    return this.#ranges;
  }

  /** Returns the range that contains `key`, or undefined if there is no map yet. */
  at(key: Uint8Array): Range | undefined {
    return this.#ranges[this.#indexOf(key)];
  }

  /** Returns the range with the keys just before `key`, or the last range if `key` is undefined. */
  before(key: Uint8Array | undefined): Range | undefined {
    if (key === undefined) return this.#ranges.at(-1);
    const index = this.#indexOf(key);
    const range = this.#ranges[index];
    const startsThere = range !== undefined && index > 0 && equalBytes(range.start, key);
    return startsThere ? this.#ranges[index - 1] : range;
  }

  /** Adds the servers that must receive a write to any key of the span. */
  serversOf(span: KeySpan, into: Set<ServerId>): void {
    for (let i = this.#indexOf(span.start); i < this.#ranges.length; i++) {
      const range = this.#ranges[i] as Range;
      if (!spansMeet(range, span)) return;
      for (const { server } of range.replicas) into.add(server);
    }
  }

  /**
   * Reports whether the server has a replica, complete or not, that joined at or before `version`.
   */
  countsOn(server: ServerId, version: Version): boolean {
    return this.#ranges.some(({ replicas }) =>
      replicas.some((replica) => replica.server === server && replica.joined <= version),
    );
  }

  /** The servers that may receive reads: those with a current, incomplete or recent replica. */
  get concerned(): ReadonlySet<ServerId> {
    if (this.#concerned !== undefined) return this.#concerned;
    const servers = new Set<ServerId>();
    for (const { replicas, former } of this.#ranges)
      for (const { server } of [...replicas, ...former]) servers.add(server);
    this.#concerned = servers;
    return servers;
  }

  /** Applies a record if it is still valid, and returns its effects on the servers. */
  change(record: MapRecord, version: Version): readonly RoleChange[] {
    this.#concerned = undefined;
    switch (record.type) {
      case BOOTSTRAP:
        return this.#bootstrap(record.servers, version);
      case 'join':
        return this.#join(record, version);
      case 'serve':
        return this.#serve(record, version);
      case 'leave':
        return this.#leave(record, version);
      case 'split':
        return this.#split(record, version);
      case 'merge':
        return this.#merge(record, version);
    }
  }

  /** Drops the former replicas that only versions before `floor` could need. */
  forget(floor: Version): void {
    this.#concerned = undefined;
    this.#ranges = this.#ranges.map((range) =>
      range.former.some(({ until }) => until <= floor)
        ? { ...range, former: range.former.filter(({ until }) => until > floor) }
        : range,
    );
  }

  #bootstrap(servers: readonly ServerId[], version: Version): readonly RoleChange[] {
    if (this.#ranges.length > 0 || servers.length === 0) return NOTHING;
    const replicas = servers.map((server) => ({
      server,
      serves: true,
      joined: version,
      replaces: 0,
    }));
    const all = { start: EMPTY_BYTES, end: undefined };
    this.#ranges = [{ ...all, changed: version, replicas, former: [] }];
    return servers.map((server) => ({ ...all, server, role: BOOTSTRAPS }));
  }

  #join(record: Extract<MapRecord, { type: 'join' }>, version: Version): readonly RoleChange[] {
    const { server, replaces } = record;
    const range = this.#unchangedRange(record.start, record.basedOn);
    if (range === undefined || hasReplica(range, server)) return NOTHING;
    if (replaces !== 0 && !hasReplica(range, replaces)) return NOTHING;
    const replica = { server, serves: false, joined: version, replaces };
    this.#put({ ...range, changed: version, replicas: [...range.replicas, replica] });
    return [{ server, role: 'joins', start: range.start, end: range.end }];
  }

  #serve(record: Extract<MapRecord, { type: 'serve' }>, version: Version): readonly RoleChange[] {
    const range = this.#startingAt(record.start);
    const replica = range?.replicas.find(({ server }) => server === record.server);
    if (range === undefined || replica?.serves !== false || replica.joined !== record.joined)
      return NOTHING;
    const { start, end } = range;
    const replicas = range.replicas.map((one) =>
      one === replica ? { ...replica, serves: true, replaces: 0 } : one,
    );
    const changed = { ...range, changed: version, replicas };
    const serves = { server: replica.server, role: 'serves', start, end } as const;
    if (!hasReplica(range, replica.replaces)) {
      this.#put(changed);
      return [serves];
    }
    return [serves, this.#removeReplica(changed, replica.replaces, version)];
  }

  #leave(record: Extract<MapRecord, { type: 'leave' }>, version: Version): readonly RoleChange[] {
    const range = this.#unchangedRange(record.start, record.basedOn);
    if (range === undefined || !hasReplica(range, record.server) || !canSpare(range, record.server))
      return NOTHING;
    return [this.#removeReplica({ ...range, changed: version }, record.server, version)];
  }

  #removeReplica(range: Range, server: ServerId, version: Version): RoleChange {
    const replicas = range.replicas.filter((replica) => replica.server !== server);
    const former = latestPerServer([...range.former, { server, until: version }]);
    this.#put({ ...range, replicas, former });
    return { server, role: 'leaves', start: range.start, end: range.end };
  }

  /** Divides a range at a key. Both halves keep its replicas, so no data moves. */
  #split(
    { at, basedOn }: Extract<MapRecord, { type: 'split' }>,
    version: Version,
  ): readonly RoleChange[] {
    const index = this.#indexOf(at);
    const range = this.#ranges[index];
    if (range === undefined || range.changed !== basedOn || isBeingCopied(range)) return NOTHING;
    if (equalBytes(range.start, at)) return NOTHING;
    const middle = copyOf(at);
    this.#ranges.splice(
      index,
      1,
      { ...range, end: middle, changed: version },
      { ...range, start: middle, changed: version },
    );
    return roleChanges({ start: middle, end: range.end }, range, 'splits');
  }

  #merge(record: Extract<MapRecord, { type: 'merge' }>, version: Version): readonly RoleChange[] {
    const index = this.#indexOf(record.at);
    const left = this.#ranges[index - 1];
    const right = this.#ranges[index];
    if (left === undefined || right === undefined || !equalBytes(right.start, record.at))
      return NOTHING;
    if (left.changed !== record.leftBasedOn || right.changed !== record.rightBasedOn)
      return NOTHING;
    const isAlike =
      left.replicas.length === right.replicas.length &&
      left.replicas.every(({ server }) => hasReplica(right, server));
    if (!isAlike || isBeingCopied(left) || isBeingCopied(right)) return NOTHING;
    const former = latestPerServer([...left.former, ...right.former]);
    this.#ranges.splice(index - 1, 2, { ...left, end: right.end, changed: version, former });
    return roleChanges(right, left, 'merges');
  }

  #startingAt(start: Uint8Array): Range | undefined {
    const range = this.at(start);
    return range !== undefined && equalBytes(range.start, start) ? range : undefined;
  }

  /** Returns the range that starts at `start`, unless it has changed since `basedOn`. */
  #unchangedRange(start: Uint8Array, basedOn: Version): Range | undefined {
    const range = this.#startingAt(start);
    return range?.changed === basedOn ? range : undefined;
  }

  #put(range: Range): void {
    this.#ranges[this.#indexOf(range.start)] = range;
  }

  #indexOf(key: Uint8Array): number {
    let low = 0;
    let high = this.#ranges.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >>> 1;
      if (compareBytes((this.#ranges[middle] as Range).start, key) <= 0) low = middle;
      else high = middle - 1;
    }
    return low;
  }
}

/** Returns the same role change for every replica of a range. */
function roleChanges(
  { start, end }: KeySpan,
  { replicas }: Range,
  role: RoleChange['role'],
): RoleChange[] {
  return replicas.map(({ server }) => ({ server, role, start, end }));
}

/** Keeps only each server's latest entry, so that repeated splits and merges add no duplicates. */
function latestPerServer(all: readonly FormerReplica[]): FormerReplica[] {
  const last = new Map<ServerId, Version>();
  for (const { server, until } of all) last.set(server, Math.max(until, last.get(server) ?? 0));
  return [...last].map(([server, until]) => ({ server, until }));
}

export function hasReplica({ replicas }: Range, server: ServerId): boolean {
  return replicas.some((replica) => replica.server === server);
}

/** Requires two other serving replicas, because one may have lost its disk undetected. */
function canSpare({ replicas }: Range, server: ServerId): boolean {
  const serving = replicas.filter(({ serves }) => serves);
  return (
    !serving.some((replica) => replica.server === server) || serving.length > SPARED_SERVING_MIN
  );
}

export function isBeingCopied({ replicas }: Range): boolean {
  return replicas.some(({ serves }) => !serves);
}
