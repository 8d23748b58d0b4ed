// The writes that stopped coordinators still have on disk.
//
//     start            snapshot             committed              end
//       |-- its tail -----|-------- Raft log ---|- - - - - - - - - -|
//
// The log holds commit requests, some of which aborted, so it is replayed through the coordinator's
// state machine. Raft does not persist its commit index. A lower bound comes from the snapshot and
// from `trim` and `floor` records, which only name versions that their proposer had applied.
// The values of a batch may be on log servers instead, or lost (batches.ts).

import { concatBytes } from '../../base/bytes.ts';
import type { Files } from '../../env/files.ts';
import type { NodeId } from '../../env/program.ts';
import { Batch } from '../../lsm/batch.ts';
import type { KeySpan } from '../../lsm/key-span.ts';
import type { Term } from '../../raft/message.ts';
import { RaftStorage } from '../../replication/raft-storage.ts';
import { SnapshotFiles } from '../../replication/snapshot-files.ts';
import { COORDINATOR_MACHINE } from '../coordinator/machine.ts';
import { stateFrom } from '../coordinator/snapshot.ts';
import { type BatchDecision, CoordinatorState } from '../coordinator/state.ts';
import type { StoredWrites, TailEntry, TailWrites } from '../coordinator/tail.ts';
import { decodeRecord, type LogRecord, type Version } from '../records.ts';
import { applyWrites } from '../storage/apply-writes.ts';
import { keysInRecord, keysInSnapshot, type SurvivingBatches } from './batches.ts';
import { OverlayFiles } from './overlay-files.ts';

/** The writes of one version: a transaction, or a batch of them. */
export interface LoggedCommit {
  readonly version: Version;
  /** For a gap, these only cover the keys that may have been written, and must not be applied. */
  readonly writes: TailWrites;
  /** Set if no survivor has the values, which were on these log servers. */
  readonly gap?: { readonly logServers: readonly NodeId[] };
  /** The number of transactions in an entry of the Raft log. A snapshot does not record it. */
  readonly transactions?: number;
}

export interface History {
  /** `commits` holds every write after `start`, up to and including `end`, in order. */
  readonly start: Version;
  readonly end: Version;
  readonly commits: readonly LoggedCommit[];
  /** Entries up to this version are known to be committed. */
  readonly committed: Version;
  /** The term and cluster time of each version from the snapshot on. */
  readonly positions: ReadonlyMap<Version, { readonly term: Term; readonly timeMs: number }>;
  /** The first storage server's random nonce, which identifies a cluster that has no cluster ID. */
  readonly founderNonce: number | undefined;
}

/** Replays a coordinator's directory. @throws FERRIS_CORRUPTION, FERRIS_NOT_FOUND, FERRIS_IO */
export function readHistory(directory: Files, batches: SurvivingBatches): History {
  const files = new OverlayFiles(directory);
  const storage = RaftStorage.open(files);
  const { snapshot, entries, lastIndex } = storage.image;
  storage.close();
  const state = snapshot ? readSnapshot(files, snapshot.index) : new CoordinatorState();
  const start = state.tail.trimmed;
  const commits = state.tail.entries.flatMap(
    (entry) => commitOf(entry, batches, () => keysInSnapshot(state, entry)) ?? [],
  );
  let committed = state.version;
  const positions = new Map([[committed, { term: snapshot?.term ?? 0, timeMs: state.timeMs }]]);
  for (const { index, term, kind, data } of entries) {
    if (kind === 'command') {
      const { record, timeMs } = decodeRecord(data);
      const commit = replay(state, record, index, timeMs, batches);
      if (commit !== undefined) commits.push(commit);
      if (record.type === 'trim' || record.type === 'floor')
        committed = Math.max(committed, record.version);
    }
    positions.set(index, { term, timeMs: state.timeMs });
  }
  const [founder] = state.map.ranges.length > 0 ? state.servers.values() : [];
  return { start, end: lastIndex, commits, committed, positions, founderNonce: founder?.nonce };
}

/** Applies a record, and returns its writes if it has any. */
function replay(
  state: CoordinatorState,
  record: LogRecord,
  version: Version,
  timeMs: number,
  batches: SurvivingBatches,
): LoggedCommit | undefined {
  const decision = state.apply(record, version, timeMs);
  const entry = state.tail.newestAt(version);
  if (entry === undefined) return undefined;
  // The coordinators' own writes to the change log are not transactions.
  const transactions = record.type === 'commit' ? 1 : 0;
  if (record.type !== 'batch')
    return entry.writes && { version, writes: entry.writes, transactions };
  const commit = commitOf(entry, batches, (stored) =>
    keysInRecord(record.commits, stored, version),
  );
  const { skipped } = decision as BatchDecision;
  return commit && { ...commit, transactions: record.commits.length - skipped.length };
}

function commitOf(
  { version, writes, stored }: TailEntry,
  batches: SurvivingBatches,
  keysOfGap: (stored: StoredWrites) => TailWrites,
): LoggedCommit | undefined {
  if (stored === undefined) return writes && { version, writes };
  const found = batches.writesOf(stored, version);
  if (found !== undefined) return { version, writes: found };
  return { version, writes: keysOfGap(stored), gap: { logServers: stored.logServers } };
}

function readSnapshot(files: Files, index: Version): CoordinatorState {
  const parts = new SnapshotFiles(files).parts(index, COORDINATOR_MACHINE.id);
  return stateFrom(concatBytes(...parts)).state;
}

/**
 * Returns the log that would win a Raft election, extended backward with the commits that the other
 * logs have not yet compacted.
 */
export function mergeHistories(histories: readonly History[]): History {
  const lastTerm = ({ positions, end }: History): Term => positions.get(end)?.term ?? 0;
  const [newest = NO_HISTORY, ...others] = histories.toSorted(
    (a, b) => lastTerm(b) - lastTerm(a) || b.end - a.end,
  );
  let { start, commits, committed } = newest;
  for (const other of others) {
    committed = Math.max(committed, Math.min(other.committed, newest.end));
    if (other.start >= start || sharedPrefix(other, newest) < start) continue;
    commits = [...commitsBetween(other, other.start, start), ...commits];
    start = other.start;
  }
  return { ...newest, start, commits, committed };
}

/** Returns the commits after version `after`, up to and including `upTo`. */
export function commitsBetween(history: History, after: Version, upTo: Version): LoggedCommit[] {
  return history.commits.filter(({ version }) => version > after && version <= upTo);
}

/** Counts the transactions in those commits. */
export function transactionsBetween(history: History, after: Version, upTo: Version): number {
  const commits = commitsBetween(history, after, upTo);
  return commits.reduce((sum, { transactions = 1 }) => sum + transactions, 0);
}

const scratch = new Batch();

/** Reports whether a commit is a gap that may have written a key in `span`. */
export function isGapIn({ gap, writes }: LoggedCommit, span: KeySpan): boolean {
  if (gap === undefined) return false;
  scratch.clear();
  applyWrites(writes, [span], scratch);
  return scratch.count > 0;
}

/** Logs with the same term at an index are identical up to it (Raft's Log Matching property). */
function sharedPrefix(older: History, newest: History): Version {
  let shared = older.committed;
  for (const [version, { term }] of older.positions)
    if (newest.positions.get(version)?.term === term) shared = Math.max(shared, version);
  return shared;
}

const NO_HISTORY: History = {
  start: 0,
  end: 0,
  commits: [],
  committed: 0,
  positions: new Map(),
  founderNonce: undefined,
};
