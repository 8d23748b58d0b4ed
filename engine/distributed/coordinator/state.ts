// The coordinators' replicated state machine.
//
//     sessions   ID -> last request and its decision     written    range -> newest version
//     servers    ID -> node                              map        range -> replicas
//     roster     node -> disk, incarnation               tail       version -> writes, recipients
//     floor, time, last expiry
//
// A commit is decided when its entry is applied. Every replica checks these rules in order:
//
//     1  the session is unknown                           session expired
//     2  older than the session's last request            no response; the client has moved on
//        equal to the session's last request              the same decision again
//     3  it read at a version below the floor             too old
//     4  a range that it read has been written since      conflict
//     5  otherwise                                        committed at this version
//
// If rule 3 preceded rule 2, the retry of a successful commit could be reported as "too old". Only
// an applied entry decides a commit: a leader that aborted one on its own might contradict an
// earlier copy of the same request that has already committed.

import { copyOf, EMPTY_BYTES } from '../../base/bytes.ts';
import type { Meter, NodeId } from '../../env/program.ts';
import { walkBatch } from '../../lsm/batch.ts';
import { KIND_DELETE_RANGE, KIND_EXPIRING } from '../../lsm/entry.ts';
import { expiresMsOf, writeExpiry } from '../../lsm/expiry.ts';
import { successor } from '../../lsm/key-span.ts';
import { someRead } from '../../txn/read-set.ts';
import { fillIn } from '../../txn/versionstamp.ts';
import type { Roster } from '../identity/roster.ts';
import {
  type CommitRecord,
  type LogRecord,
  REGISTER,
  type ServerId,
  type SessionId,
  type Version,
} from '../records.ts';
import { RangeMap, type RoleChange } from './range-map.ts';
import { Tail, type TailEntry } from './tail.ts';
import { WrittenRanges } from './written-ranges.ts';

/** The result of applying a record. */
export interface Decision {
  readonly outcome: 'done' | 'no effect' | 'conflict' | 'too old' | 'session expired';
  /** The version of the entry that took effect: a commit version, a session ID or a server ID. */
  readonly version: Version;
  /** The conflicting key, or the reason (UTF-8) for rejecting an administrative request, or empty. */
  readonly key: Uint8Array;
}

export interface Session {
  /** The session's last request, or 0 if there has been none. */
  readonly request: number;
  readonly decision: Decision | undefined;
  /** The cluster time at which the session was last used. */
  readonly usedMs: number;
}

export interface ServerRecord {
  readonly node: NodeId;
  readonly nonce: number;
  readonly isDraining: boolean;
}

export class CoordinatorState {
  /** The index of the newest applied entry. */
  version: Version = 0;
  /** Cluster time, which never decreases. */
  timeMs = 0;
  floor: Version = 0;
  /** The latest expiry time of any value ever written, or 0 if there is none. */
  expiresMs = 0;
  readonly sessions = new Map<SessionId, Session>();
  readonly servers = new Map<ServerId, ServerRecord>();
  /** Undefined in simulations whose servers do not verify their directories. */
  roster: Roster | undefined;
  written = new WrittenRanges();
  map = new RangeMap();
  tail = new Tail();
  /** Receives the work that is done on this state. It is not part of the state. */
  meter: Meter | undefined;

  /** Applies the entry at `version`. Returns undefined if the request needs no response. */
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
      case REGISTER:
        return this.#register(record.node, record.nonce, version);
      case 'drain':
        return this.#drain(record.server, record.isWanted, version);
      case 'roster':
        this.roster = { ...record.membership, version };
        return done(version);
      default:
        return this.#changeMap(record, version);
    }
  }

  #commit(record: CommitRecord, version: Version): Decision | undefined {
    const { session: id, request } = record;
    this.meter?.('decide', 1);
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
      this.meter?.('check', 1);
      if (span !== undefined) changed = written.changeIn(span, readVersion);
      else if (written.versionOf(key) > readVersion) changed = key;
      return changed !== undefined;
    });
    if (changed !== undefined) return answer('conflict', version, copyOf(changed));
    this.#write(record, version);
    return done(version);
  }

  /**
   * Records a committed transaction's writes for conflict detection and for the storage servers.
   */
  #write(record: CommitRecord, version: Version): void {
    const { openEnded, touched } = record;
    const batch = resolveWrites(record, version, this.timeMs);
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
    this.meter?.('index', index);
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

  /** Deduplicates retries by node and nonce. A node that was draining stays so with a new store. */
  #register(node: NodeId, nonce: number, version: Version): Decision {
    let isDraining = false;
    for (const [id, server] of this.servers) {
      if (server.node !== node) continue;
      if (server.nonce === nonce) return done(id);
      isDraining = server.isDraining;
    }
    this.servers.set(version, { node, nonce, isDraining });
    return done(version);
  }

  /** Applies to every server ID of the node. */
  #drain(id: ServerId, isDraining: boolean, version: Version): Decision {
    const node = this.servers.get(id)?.node;
    if (node === undefined) return answer('no effect', version);
    for (const [other, server] of this.servers)
      if (server.node === node) this.servers.set(other, { ...server, isDraining });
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

/** The list is almost always sorted already, and a sort costs as much as the rest of a commit. */
function ascending(servers: ServerId[]): readonly ServerId[] {
  for (let i = 1; i < servers.length; i++)
    if ((servers[i - 1] as number) > (servers[i] as number)) return servers.sort((a, b) => a - b);
  return servers;
}

/** Returns the writes with their versionstamps filled in and their expiry times made absolute. */
function resolveWrites(
  { writes, stamps }: CommitRecord,
  version: Version,
  timeMs: number,
): Uint8Array {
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
