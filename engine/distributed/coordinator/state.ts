// The coordinators' replicated state machine.
//
//     sessions   ID -> last request and its decision     written    range -> newest version
//     servers    ID -> node                              map        range -> replicas
//     roster     node -> disk, incarnation               tail       version -> writes, recipients
//     floor, time, last expiry, commit path            change log limits, extent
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
//
// The commits of a batch are decided one after another, so each can conflict with those before it.

import { copyOf, EMPTY_BYTES } from '../../base/bytes.ts';
import type { Meter, NodeId } from '../../env/program.ts';
import { type Batch, walkBatch } from '../../lsm/batch.ts';
import { KIND_DELETE_RANGE, KIND_EXPIRING } from '../../lsm/entry.ts';
import { expiresMsOf } from '../../lsm/expiry.ts';
import { successor } from '../../lsm/key-span.ts';
import { someRead } from '../../txn/read-set.ts';
import { commitsToLog } from '../change-log/entries.ts';
import { LOG_SPAN } from '../change-log/keys.ts';
import { isTooLargeToSplit, TOO_LARGE_TO_SPLIT } from '../change-log/protection.ts';
import { clearLog, RetainedLog } from '../change-log/retained-log.ts';
import { type BatchOutcome, resolveWrites, writesOfVersion } from '../commit-batch.ts';
import type { Roster } from '../identity/roster.ts';
import {
  type Commit,
  type CommitPath,
  type LogRecord,
  REGISTER,
  REMOVAL_NODE,
  type ServerId,
  type SessionId,
  type StoredBatch,
  type Version,
} from '../records.ts';
import { RangeMap, type RoleChange } from './range-map.ts';
import { Tail, type TailEntry, type TailWrites } from './tail.ts';
import { WrittenRanges } from './written-ranges.ts';

/** The result of applying a record. */
export interface Decision {
  readonly outcome: 'done' | 'no effect' | 'conflict' | 'too old' | 'session expired';
  /** The version of the entry that took effect: a commit version, a session ID or a server ID. */
  readonly version: Version;
  /**
   * The conflicting key, the position of a commit in its batch (`committedAt`), the reason (UTF-8) for
   * rejecting a request, or empty.
   */
  readonly key: Uint8Array;
}

/** The result of applying a batch. */
export interface BatchDecision extends Decision {
  readonly decisions: readonly (Decision | undefined)[];
  /** The positions of the commits that aborted or were duplicates. */
  readonly skipped: readonly number[];
}

/** The writes that the commits of one entry have made so far, and their recipients. */
interface Changes {
  readonly version: Version;
  readonly writes: TailWrites[];
  readonly servers: Set<ServerId>;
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
  /** Undefined until an operator sets it. */
  commitPath: CommitPath | undefined;
  /** Undefined while changes are not retained. */
  changeLog: RetainedLog | undefined;
  written = new WrittenRanges();
  map = new RangeMap();
  tail = new Tail();
  /** Receives the work that is done on this state. It is not part of the state. */
  meter: Meter | undefined;

  get retainsChanges(): boolean {
    return this.changeLog !== undefined;
  }

  /** Applies the entry at `version`. Returns undefined if the request needs no response. */
  apply(record: LogRecord, version: Version, timeMs: number): Decision | BatchDecision | undefined {
    this.version = version;
    this.timeMs = Math.max(this.timeMs, timeMs);
    switch (record.type) {
      case 'open':
        this.sessions.set(version, { request: 0, decision: undefined, usedMs: this.timeMs });
        return done(version);
      case 'commit':
        return this.#commitAll([record], undefined, version).decisions[0];
      case 'batch':
        if (record.stored && this.#isFenced(record.stored)) return answer('no effect', version);
        return this.#commitAll(record.commits, record.stored, version);
      case 'path':
        this.commitPath = record.path;
        return done(version);
      case 'floor':
        return this.#raiseFloor(record.version, record.idleMs, version);
      case 'trim':
        this.tail.trim(record.version);
        return done(version);
      case 'retain':
        return this.#retain(record, version);
      case 'time':
        if (this.changeLog?.isOverLimit(this.timeMs))
          this.#writeToLog(this.changeLog.enforce(this.timeMs), version);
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

  /** Reports whether one of the batch's log servers may have deleted it, or has been removed. */
  #isFenced({ basis, logServers }: StoredBatch): boolean {
    for (const { node, nonce } of this.servers.values()) {
      const removed = node === REMOVAL_NODE ? this.servers.get(nonce) : undefined;
      if (removed?.isDraining && logServers.includes(removed.node)) return true;
    }
    return basis < this.tail.trimmed;
  }

  /** Decides the commits of one entry, and adds their writes to the tail. */
  #commitAll(
    commits: readonly Commit[],
    batch: StoredBatch | undefined,
    version: Version,
  ): BatchDecision {
    const changes: Changes = { version, writes: [], servers: new Set() };
    const skipped: number[] = [];
    const decisions = commits.map((commit, position) => {
      const { length } = changes.writes;
      const decision = this.#commit(commit, position, changes);
      if (changes.writes.length === length) skipped.push(position);
      return decision;
    });
    const result = { outcome: 'done', version, key: EMPTY_BYTES, decisions, skipped } as const;
    if (changes.servers.size === 0) return result;
    const outcome = this.#logChanges(changes, skipped, batch);
    const servers = ascending([...changes.servers]);
    if (batch === undefined) {
      const writes = writesOfVersion(changes.writes, version, outcome);
      this.tail.add({ version, writes, roles: [], servers });
    } else {
      const stored = { ...batch, ...outcome };
      this.tail.add({ version, writes: undefined, roles: [], servers, stored });
    }
    return result;
  }

  /** Accounts for the commits in the change log, if there is one, and adds its servers. */
  #logChanges(
    { version, writes, servers }: Changes,
    skipped: readonly number[],
    stored: StoredBatch | undefined,
  ): BatchOutcome {
    const { changeLog, timeMs } = this;
    const last = changeLog && commitsToLog(writes, skipped).at(-1);
    if (changeLog === undefined || last === undefined) return { timeMs, skipped };
    const sizeBytes = stored?.sizeBytes ?? writes.reduce((sum, { batch }) => sum + batch.length, 0);
    changeLog.append(version, last.index, timeMs, sizeBytes);
    this.map.serversOf(LOG_SPAN, servers);
    return { timeMs, skipped, isLogged: true };
  }

  /** A delayed copy of an earlier record must not discard commits, so each names its basis. */
  #retain(
    { basedOn, log, retention }: Extract<LogRecord, { type: 'retain' }>,
    version: Version,
  ): Decision {
    const { changeLog: current, timeMs } = this;
    if (this.map.ranges.length === 0 || (current?.changed ?? 0) > basedOn)
      return answer('no effect', version);
    const oldest = current?.oldest ?? { log, version, index: 0, timeMs };
    this.changeLog = retention && new RetainedLog(retention, version, oldest, current?.segments);
    this.#writeToLog(this.changeLog?.enforce(timeMs) ?? clearLog(), version);
    return done(version);
  }

  /** These writes cause no conflicts, because no transaction can read the reserved keys. */
  #writeToLog({ bytes: batch }: Batch, version: Version): void {
    const holders = new Set<ServerId>();
    this.map.serversOf(LOG_SPAN, holders);
    const servers = ascending([...holders]);
    this.tail.add({ version, writes: { batch, openEnded: [] }, roles: [], servers });
  }

  /** Decides one commit. Returns undefined if its client has already sent a later request. */
  #commit(record: Commit, position: number, changes: Changes): Decision | undefined {
    const { version } = changes;
    const { session: id, request } = record;
    this.meter?.('decide', 1);
    const session = this.sessions.get(id);
    if (session === undefined) return answer('session expired', version);
    if (request < session.request) return undefined;
    if (request === session.request) return session.decision;
    const decision = this.#findAbort(record, version) ?? this.#write(record, position, changes);
    this.sessions.set(id, { request, decision, usedMs: this.timeMs });
    return decision;
  }

  #findAbort(record: Commit, version: Version): Decision | undefined {
    const { reads, readVersion } = record;
    if (reads.length > 0 && readVersion < this.floor) return answer('too old', version);
    if (this.retainsChanges && isTooLargeToSplit(record))
      return answer('no effect', version, TOO_LARGE_TO_SPLIT);
    let changed: Uint8Array | undefined;
    someRead(reads, (key, span) => {
      const { written } = this;
      this.meter?.('check', 1);
      if (span !== undefined) changed = written.changeIn(span, readVersion);
      else if (written.versionOf(key) > readVersion) changed = key;
      return changed !== undefined;
    });
    return changed && answer('conflict', version, copyOf(changed));
  }

  /**
   * Records a committed transaction's writes for conflict detection and for the storage servers.
   */
  #write(record: Commit, position: number, { version, writes, servers }: Changes): Decision {
    const { openEnded, touched } = record;
    const resolved = resolveWrites(record, version, position, this.timeMs);
    const { batch } = resolved;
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
      this.map.serversOf({ start, end }, servers);
    });
    this.meter?.('index', index);
    someRead(touched, (start, span) => {
      this.written.add(span ?? { start, end: successor(start) }, version);
      return false;
    });
    writes.push(resolved);
    return committedAt(version, position);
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
    if (node === REMOVAL_NODE && this.tail.logServers.has(this.servers.get(nonce)?.node ?? 0))
      return answer('no effect', version);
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

/**
 * Returns the decision for a commit that succeeded. Its position in its batch is encoded as the key,
 * because the formats of responses and snapshots have no other room for it.
 */
export function committedAt(version: Version, position: number): Decision {
  positionKeys[position] ??= Uint8Array.of(position >> 8, position & 0xff);
  return { outcome: 'done', version, key: positionKeys[position] };
}

const positionKeys: Uint8Array[] = [EMPTY_BYTES];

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
