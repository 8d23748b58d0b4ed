// The coordinator's state: what every replica makes of the same log.
//
//     sessions   number -> last request, its answer      written    range -> newest version
//     servers    number -> node                          map        range -> copies
//     floor, time, last expiry                           tail       version -> mutations, for whom
//
// A commit is decided when its entry is applied, by the same rules everywhere, in this order:
//
//     1  session unknown                                  session expired
//     2  older than the session's last request            no answer: nobody waits for it
//        the same one                                     the same answer again
//     3  it read something, and that below the floor      too old
//     4  a range that it read was written since           conflict
//     5  else                                             committed, at this version
//
// With 3 before 2, a request that is sent again would be told "too old" of a commit that stands.
// Nothing but an applied entry answers: a leader that refused by itself might refuse what an
// earlier copy of the same request has already done.

import { copyOf, EMPTY_BYTES } from '../../base/bytes.ts';
import type { NodeId } from '../../env/program.ts';
import { walkBatch } from '../../lsm/batch.ts';
import { KIND_DELETE_RANGE, KIND_EXPIRING } from '../../lsm/entry.ts';
import { expiresMsOf, writeExpiry } from '../../lsm/expiry.ts';
import { successor } from '../../lsm/key-span.ts';
import { someRead } from '../../txn/read-set.ts';
import { fillIn } from '../../txn/versionstamp.ts';
import type { CommitRecord, LogRecord, ServerId, SessionId, Version } from '../records.ts';
import { RangeMap, type RoleChange } from './range-map.ts';
import { Tail, type TailEntry } from './tail.ts';
import { WrittenRanges } from './written-ranges.ts';

/** What a record was answered. */
export interface Decision {
  readonly outcome: 'done' | 'no effect' | 'conflict' | 'too old' | 'session expired';
  /** Of the entry that did it: where a commit stands, a session's number, a server's. */
  readonly version: Version;
  /** The conflicting key, or the reason (UTF-8) for rejecting an administrative request, or empty. */
  readonly key: Uint8Array;
}

export interface Session {
  /** 0: none yet. */
  readonly request: number;
  readonly decision: Decision | undefined;
  /** When it was last used, by the log's time. */
  readonly usedMs: number;
}

export interface ServerRecord {
  readonly node: NodeId;
  readonly nonce: number;
  readonly isDraining: boolean;
}

export class CoordinatorState {
  /** The newest entry that was applied. */
  version: Version = 0;
  /** The log's time: it never goes back. */
  timeMs = 0;
  floor: Version = 0;
  /** When the last thing expires that was ever written; 0: nothing does. */
  expiresMs = 0;
  readonly sessions = new Map<SessionId, Session>();
  readonly servers = new Map<ServerId, ServerRecord>();
  written = new WrittenRanges();
  map = new RangeMap();
  tail = new Tail();

  /** Applies the entry at `version`; undefined when nobody waits for its answer. */
  apply(record: LogRecord, version: Version, timeMs: number): Decision | undefined {
    this.version = version;
    this.timeMs = Math.max(this.timeMs, timeMs);
    switch (record.type) {
      case 'open':
        this.sessions.set(version, { request: 0, decision: undefined, usedMs: this.timeMs });
        return done(version);
      case 'commit':
        return this.#commit(record, version);
      case 'floor':
        return this.#raiseFloor(record.version, record.idleMs, version);
      case 'trim':
        this.tail.trim(record.version);
        return done(version);
      case 'time':
        return done(version);
      case 'enlist':
        return this.#enlist(record.node, record.nonce, version);
      case 'drain':
        return this.#drain(record.server, record.isWanted, version);
      default:
        return this.#changeMap(record, version);
    }
  }

  #commit(record: CommitRecord, version: Version): Decision | undefined {
    const { session: id, request } = record;
    const session = this.sessions.get(id);
    if (session === undefined) return answer('session expired', version);
    if (request < session.request) return undefined;
    if (request === session.request) return session.decision;
    const decision = this.#decide(record, version);
    this.sessions.set(id, { request, decision, usedMs: this.timeMs });
    return decision;
  }

  #decide(record: CommitRecord, version: Version): Decision {
    const { reads, readVersion } = record;
    if (reads.length > 0 && readVersion < this.floor) return answer('too old', version);
    let changed: Uint8Array | undefined;
    someRead(reads, (key, span) => {
      const { written } = this;
      if (span !== undefined) changed = written.changeIn(span, readVersion);
      else if (written.versionOf(key) > readVersion) changed = key;
      return changed !== undefined;
    });
    if (changed !== undefined) return answer('conflict', version, copyOf(changed));
    this.#write(record, version);
    return done(version);
  }

  /** The transaction is committed: notes what it wrote, and keeps it for the servers. */
  #write(record: CommitRecord, version: Version): void {
    const { openEnded, touched } = record;
    const batch = settled(record, version, this.timeMs);
    const concerned = new Set<ServerId>();
    let index = 0;
    walkBatch(batch, (kind, keyAt, keyEnd, valueAt, valueEnd) => {
      const start = batch.subarray(keyAt, keyEnd);
      const isOpen = openEnded.length > 0 && openEnded.includes(index);
      index++;
      let end: Uint8Array | undefined = successor(start);
      if (kind === KIND_DELETE_RANGE) end = isOpen ? undefined : batch.subarray(valueAt, valueEnd);
      if (kind === KIND_EXPIRING)
        this.expiresMs = Math.max(this.expiresMs, expiresMsOf(batch.subarray(valueAt)));
      this.written.add({ start, end }, version);
      this.map.serversOf({ start, end }, concerned);
    });
    someRead(touched, (start, span) => {
      this.written.add(span ?? { start, end: successor(start) }, version);
      return false;
    });
    if (concerned.size === 0) return;
    const servers = ascending([...concerned]);
    this.tail.add({ version, writes: { batch, openEnded }, roles: [], servers });
  }

  #raiseFloor(floor: Version, idleMs: number, version: Version): Decision {
    if (floor <= this.floor) return answer('no effect', version);
    this.floor = floor;
    this.written.forget(floor);
    this.map.forget(floor);
    for (const [id, { usedMs }] of this.sessions)
      if (this.timeMs - usedMs > idleMs) this.sessions.delete(id);
    return done(version);
  }

  /** A request that comes twice enlists once. */
  #enlist(node: NodeId, nonce: number, version: Version): Decision {
    for (const [id, server] of this.servers)
      if (server.node === node && server.nonce === nonce) return done(id);
    this.servers.set(version, { node, nonce, isDraining: false });
    return done(version);
  }

  #drain(id: ServerId, isDraining: boolean, version: Version): Decision {
    const server = this.servers.get(id);
    if (server === undefined) return answer('no effect', version);
    this.servers.set(id, { ...server, isDraining });
    return done(version);
  }

  #changeMap(record: Parameters<RangeMap['change']>[0], version: Version): Decision {
    if (record.type === 'join' && !this.servers.has(record.server))
      return answer('no effect', version);
    const roles = this.map.change(record, version);
    if (roles.length === 0) return answer('no effect', version);
    this.tail.add(tailEntryOf(version, roles));
    return done(version);
  }
}

function tailEntryOf(version: Version, roles: readonly RoleChange[]): TailEntry {
  const servers = ascending([...new Set(roles.map(({ server }) => server))]);
  return { version, writes: undefined, roles, servers };
}

/** They nearly always are already, and a sort costs as much as the rest of a commit. */
function ascending(servers: ServerId[]): readonly ServerId[] {
  for (let i = 1; i < servers.length; i++)
    if ((servers[i - 1] as number) > (servers[i] as number)) return servers.sort((a, b) => a - b);
  return servers;
}

/** What is written, with versionstamps and times of expiry as they are at this version. */
function settled({ writes, stamps }: CommitRecord, version: Version, timeMs: number): Uint8Array {
  const expiring: number[] = [];
  walkBatch(writes, (kind, _keyAt, _keyEnd, valueAt) => {
    if (kind === KIND_EXPIRING) expiring.push(valueAt);
  });
  if (stamps.length === 0 && expiring.length === 0) return writes;
  const batch = copyOf(writes);
  fillIn(batch, stamps, version);
  for (const at of expiring) writeExpiry(batch, at, timeMs + expiresMsOf(batch.subarray(at)));
  return batch;
}

function done(version: Version): Decision {
  return { outcome: 'done', version, key: EMPTY_BYTES };
}

function answer(
  outcome: Decision['outcome'],
  version: Version,
  key: Uint8Array = EMPTY_BYTES,
): Decision {
  return { outcome, version, key };
}
