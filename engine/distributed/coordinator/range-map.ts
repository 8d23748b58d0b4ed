// The map: the key space cut into ranges, and which servers have a copy of each.
//
//     ''             g                 p
//     |  1 2 3       |  2 3 5 (4 joins)|  1 4 5        changed: at versions 12, 31 and 18
//
// It changes only by entries of the log, so every version has one map. An entry names the version
// of the range that it is based on, and does nothing if the range has changed since: two
// controllers, or one that knows old news, can't work against each other.
//
//     join    the server is listed, and gets what is written from now on; it copies the rest
//     serve   its copy is whole and durable; it may be the only one
//     leave   only if two others serve; it still answers for the versions before
//
// 1. `serve` counts only for the `join` that it names: a claim that comes late says nothing of a
//    later, emptier copy.
// 2. A move is a join that names whose place it takes. That one leaves in the same moment as the
//    new one serves, so there are never fewer copies than before.
// 3. A range that is being copied isn't cut or joined to another one.
// 4. Who has left is remembered for as long as transactions may read the versions before.

import { compareBytes, copyOf, EMPTY_BYTES, equalBytes } from '../../base/bytes.ts';
import type { KeySpan } from '../../lsm/key-span.ts';
import { spansMeet } from '../../lsm/key-span.ts';
import type { LogRecord, ServerId, Version } from '../records.ts';

/** One server's copy of a range. */
export interface Copy {
  readonly server: ServerId;
  /** False while it is being made. */
  readonly serves: boolean;
  /** The version at which it joined. */
  readonly joined: Version;
  /** Whose place it takes when it serves; 0: nobody's. */
  readonly replaces: ServerId;
}

/** A server that had a copy up to a version. */
export interface FormerCopy {
  readonly server: ServerId;
  readonly until: Version;
}

export interface Range extends KeySpan {
  /** The version that changed it last. */
  readonly changed: Version;
  readonly copies: readonly Copy[];
  readonly former: readonly FormerCopy[];
}

/** What a change means for one server. */
export interface RoleChange extends KeySpan {
  readonly server: ServerId;
  /**
   * `founds`: it has an empty copy, and that is all there is. `splits`, `merges`: its copy is cut
   * where this range begins, or is whole there again.
   */
  readonly role: 'founds' | 'joins' | 'serves' | 'leaves' | 'splits' | 'merges';
}

type MapRecord = Extract<
  LogRecord,
  { type: 'found' | 'join' | 'serve' | 'leave' | 'split' | 'merge' }
>;

const NOTHING: readonly RoleChange[] = [];

/** A complete replica may leave a range only if this many others remain. */
export const SPARED_SERVING_MIN = 2;

export class RangeMap {
  /** In order; together they hold every key. None: nothing was founded yet. */
  #ranges: Range[];
  /** Since the last change. */
  #concerned: ReadonlySet<ServerId> | undefined;

  constructor(ranges: readonly Range[] = []) {
    this.#ranges = [...ranges];
  }

  get ranges(): readonly Range[] {
    return this.#ranges;
  }

  /** The range that holds `key`; undefined before there is a map. */
  at(key: Uint8Array): Range | undefined {
    return this.#ranges[this.#indexOf(key)];
  }

  /** The range that holds what lies right before `key`; before undefined there is everything. */
  before(key: Uint8Array | undefined): Range | undefined {
    if (key === undefined) return this.#ranges.at(-1);
    const index = this.#indexOf(key);
    const range = this.#ranges[index];
    const startsThere = range !== undefined && index > 0 && equalBytes(range.start, key);
    return startsThere ? this.#ranges[index - 1] : range;
  }

  /** The servers that must hear of a write to any key of the span. */
  serversOf(span: KeySpan, into: Set<ServerId>): void {
    for (let i = this.#indexOf(span.start); i < this.#ranges.length; i++) {
      const range = this.#ranges[i] as Range;
      if (!spansMeet(range, span)) return;
      for (const { server } of range.copies) into.add(server);
    }
  }

  /** True if a server has, or makes, a copy since `version` or before. */
  countsOn(server: ServerId, version: Version): boolean {
    return this.#ranges.some(({ copies }) =>
      copies.some((copy) => copy.server === server && copy.joined <= version),
    );
  }

  /** The servers that anybody may ask for something: they have a copy, make one, or had one lately. */
  get concerned(): ReadonlySet<ServerId> {
    if (this.#concerned !== undefined) return this.#concerned;
    const servers = new Set<ServerId>();
    for (const { copies, former } of this.#ranges)
      for (const { server } of [...copies, ...former]) servers.add(server);
    this.#concerned = servers;
    return servers;
  }

  /** Does what the record says, if it still makes sense; what comes of it for servers. */
  change(record: MapRecord, version: Version): readonly RoleChange[] {
    this.#concerned = undefined;
    switch (record.type) {
      case 'found':
        return this.#found(record.servers, version);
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

  /** No transaction reads as of a version before `floor` any more. */
  forget(floor: Version): void {
    this.#concerned = undefined;
    this.#ranges = this.#ranges.map((range) =>
      range.former.some(({ until }) => until <= floor)
        ? { ...range, former: range.former.filter(({ until }) => until > floor) }
        : range,
    );
  }

  #found(servers: readonly ServerId[], version: Version): readonly RoleChange[] {
    if (this.#ranges.length > 0 || servers.length === 0) return NOTHING;
    const copies = servers.map((server) => ({
      server,
      serves: true,
      joined: version,
      replaces: 0,
    }));
    const all = { start: EMPTY_BYTES, end: undefined };
    this.#ranges = [{ ...all, changed: version, copies, former: [] }];
    return servers.map((server) => ({ ...all, server, role: 'founds' }));
  }

  #join(record: Extract<MapRecord, { type: 'join' }>, version: Version): readonly RoleChange[] {
    const { server, replaces } = record;
    const range = this.#based(record.start, record.basedOn);
    if (range === undefined || hasReplica(range, server)) return NOTHING;
    if (replaces !== 0 && !hasReplica(range, replaces)) return NOTHING;
    const copy = { server, serves: false, joined: version, replaces };
    this.#put({ ...range, changed: version, copies: [...range.copies, copy] });
    return [{ server, role: 'joins', start: range.start, end: range.end }];
  }

  #serve(record: Extract<MapRecord, { type: 'serve' }>, version: Version): readonly RoleChange[] {
    const range = this.#startingAt(record.start);
    const copy = range?.copies.find(({ server }) => server === record.server);
    if (range === undefined || copy?.serves !== false || copy.joined !== record.joined)
      return NOTHING;
    const { start, end } = range;
    const copies = range.copies.map((one) =>
      one === copy ? { ...copy, serves: true, replaces: 0 } : one,
    );
    const changed = { ...range, changed: version, copies };
    const serves = { server: copy.server, role: 'serves', start, end } as const;
    if (!hasReplica(range, copy.replaces)) {
      this.#put(changed);
      return [serves];
    }
    return [serves, this.#strike(changed, copy.replaces, version)];
  }

  #leave(record: Extract<MapRecord, { type: 'leave' }>, version: Version): readonly RoleChange[] {
    const range = this.#based(record.start, record.basedOn);
    if (range === undefined || !hasReplica(range, record.server) || !canSpare(range, record.server))
      return NOTHING;
    return [this.#strike({ ...range, changed: version }, record.server, version)];
  }

  #strike(range: Range, server: ServerId, version: Version): RoleChange {
    const copies = range.copies.filter((copy) => copy.server !== server);
    const former = lastTimes([...range.former, { server, until: version }]);
    this.#put({ ...range, copies, former });
    return { server, role: 'leaves', start: range.start, end: range.end };
  }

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
    return told({ start: middle, end: range.end }, range, 'splits');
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
      left.copies.length === right.copies.length &&
      left.copies.every(({ server }) => hasReplica(right, server));
    if (!isAlike || isBeingCopied(left) || isBeingCopied(right)) return NOTHING;
    const former = lastTimes([...left.former, ...right.former]);
    this.#ranges.splice(index - 1, 2, { ...left, end: right.end, changed: version, former });
    return told(right, left, 'merges');
  }

  #startingAt(start: Uint8Array): Range | undefined {
    const range = this.at(start);
    return range !== undefined && equalBytes(range.start, start) ? range : undefined;
  }

  /** The range that begins there, if it is as whoever asks has seen it. */
  #based(start: Uint8Array, basedOn: Version): Range | undefined {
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

/** The same for all who have a copy. */
function told({ start, end }: KeySpan, { copies }: Range, role: RoleChange['role']): RoleChange[] {
  return copies.map(({ server }) => ({ server, role, start, end }));
}

/** Of each server the last time that it had a copy: ranges are cut and joined again and again. */
function lastTimes(all: readonly FormerCopy[]): FormerCopy[] {
  const last = new Map<ServerId, Version>();
  for (const { server, until } of all) last.set(server, Math.max(until, last.get(server) ?? 0));
  return [...last].map(([server, until]) => ({ server, until }));
}

export function hasReplica({ copies }: Range, server: ServerId): boolean {
  return copies.some((copy) => copy.server === server);
}

/** Without this one two others serve: one of them may have lost its disk, and nobody knows yet. */
function canSpare({ copies }: Range, server: ServerId): boolean {
  const serving = copies.filter(({ serves }) => serves);
  return !serving.some((copy) => copy.server === server) || serving.length > SPARED_SERVING_MIN;
}

export function isBeingCopied({ copies }: Range): boolean {
  return copies.some(({ serves }) => !serves);
}
