// Offline recovery of a cluster that has permanently lost the majority of its coordinators.
//
//     coordinator directories ──> history (history.ts) ───┐
//                         ┌─────> batches (batches.ts) ───┼──> plan (plan.ts) ──> backup, report
//     storage directories ┴─────> fragments (replica.ts) ─┘
//
// 1. The directories are never modified.
// 2. Every range that the report does not list as stale, missing or modified is at the same
//    version, so together those ranges contain each transaction entirely or not at all.
// 3. Log entries that are not known to be committed are applied, because the lost leader may have
//    acknowledged them. The exception is a log that a storage replica contradicts.
// 4. A store that has diverged from the log is never mixed with the other directories. It is used
//    only if no other kind of store is given, and the logs are then ignored.
// 5. No range is rolled forward across a batch that wrote to it and that no survivor has.
//
// Decision 0033 gives the reasons.

import { EMPTY_BYTES } from '../../base/bytes.ts';
import { FerrisError, isFerrisError } from '../../base/errors.ts';
import type { Clock } from '../../env/clock.ts';
import type { Files } from '../../env/files.ts';
import { MemoryFiles } from '../../env/files-memory.ts';
import type { NodeId } from '../../env/program.ts';
import type { BackupFile } from '../../lsm/backup.ts';
import { BackupWriter } from '../../lsm/backup-stream.ts';
import { BackupTables } from '../../lsm/backup-tables.ts';
import { countKeys } from '../../lsm/copied-entries.ts';
import type { KeySpan } from '../../lsm/key-span.ts';
import { useDeflate } from '../../lsm/table/deflate.ts';
import { isUnreadable } from '../../lsm/unreadable.ts';
import { raftLogSeal } from '../../replication/file-names.ts';
import type { Version } from '../records.ts';
import { hasDiverged } from '../storage/divergence.ts';
import { generationsIn } from '../storage/generations.ts';
import { SurvivingBatches } from './batches.ts';
import {
  commitsBetween,
  type History,
  isGapIn,
  mergeHistories,
  readHistory,
  transactionsBetween,
} from './history.ts';
import { type Plan, type PlannedRange, planRecovery } from './plan.ts';
import { type Fragment, Replica } from './replica.ts';

/** The directory of a stopped coordinator or storage server. */
export interface Survivor {
  readonly name: string;
  readonly role: 'coordinator' | 'storage';
  readonly files: Files;
}

export interface SourceReport {
  readonly name: string;
  /** The last version in the directory, or null if the directory is unreadable. */
  readonly version: Version | null;
  readonly problems: readonly string[];
}

interface MissingBatch {
  readonly version: Version;
  /** The node IDs of the storage servers that held its values. */
  readonly logServers: readonly NodeId[];
}

export interface RecoveryReport {
  /** The version reached, and its cluster time. Any later commit is missing. */
  readonly version: Version;
  readonly timeMs: number;
  /** The newest version in any directory. It exceeds `version` if some data could not be used. */
  readonly newestVersion: Version;
  /** Log entries after this version were applied although they are not known to be committed. */
  readonly committedVersion: Version;
  /** The number of transactions in those entries. */
  readonly unconfirmedTransactions: number;
  /** Logged transactions that were not applied because a storage replica contradicts the log. */
  readonly discardedTransactions: number;
  /** The batches of commits that a recovered range lacks and that no directory has, oldest first. */
  readonly missingBatches: readonly MissingBatch[];
  /** Ranges that are included as of an older version. */
  readonly staleRanges: readonly (KeySpan & { readonly version: Version })[];
  /** Ranges with no readable replica. The backup has no keys in them. */
  readonly missingRanges: readonly KeySpan[];
  /** Ranges taken from a store that was repaired or written to offline. Any key may be wrong. */
  readonly modifiedRanges: readonly KeySpan[];
  readonly sources: readonly SourceReport[];
}

const CHUNK_BYTES = 256 << 10;

export class Recovery {
  readonly report: RecoveryReport;
  /** The number of entries that `backup` has written. */
  entries = 0;
  readonly #plan: Plan;

  /**
   * Reads the directories and rolls the replicas forward in memory.
   * @throws FERRIS_INVALID_ARGUMENT if the logs belong to different clusters, FERRIS_NOT_FOUND if
   *   no range can be recovered
   */
  constructor(survivors: readonly Survivor[]) {
    useDeflate();
    const { histories, replicas, sources } = readSurvivors(survivors);
    const logged = mergeHistories(histories);
    const history = reconcile(logged, replicas);
    const stored = replicas.flatMap(({ fragments }) => fragments);
    const fragments = [...stored, ...initialState(history, stored)];
    if (fragments.length === 0) throw nothingToRecover(sources);

    this.#plan = planRecovery(fragments, history);
    const { version, ranges } = this.#plan;
    for (const range of ranges)
      range.source?.replica.apply(
        commitsBetween(history, range.source.version, range.version),
        range,
      );

    const isInLog = version <= history.end;
    const committedVersion = isInLog ? Math.min(version, history.committed) : version;
    const position = isInLog ? history.positions.get(version) : undefined;
    const newest = ranges.find((range) => range.version === version);
    this.report = {
      version,
      timeMs: position?.timeMs ?? newest?.source?.replica.timeMs ?? 0,
      newestVersion: Math.max(history.end, ...replicas.map((replica) => replica.version)),
      committedVersion,
      unconfirmedTransactions: transactionsBetween(history, committedVersion, version),
      discardedTransactions: transactionsBetween(logged, history.end, logged.end),
      missingBatches: missingBatchesOf(this.#plan, history),
      staleRanges: ranges
        .filter((range) => range.source && range.version < version)
        .map(({ start, end, version }) => ({ start, end, version })),
      missingRanges: ranges.filter(({ source }) => !source).map(spanOf),
      modifiedRanges: ranges.filter(({ source }) => source?.replica.isModified).map(spanOf),
      sources,
    };
  }

  /** Yields the chunks of a backup file, holding one of its tables in memory at a time. */
  *backup(clock: Clock): Generator<Uint8Array, void, void> {
    const writer = new BackupWriter();
    const tables = new BackupTables(this.report.version, clock);
    function* chunksOf(files: readonly BackupFile[]): Generator<Uint8Array, void, void> {
      for (const { name, sizeBytes } of files) {
        yield writer.file(name, sizeBytes);
        for (let at = 0; at < sizeBytes; at += CHUNK_BYTES)
          yield writer.bytes(tables.read(name, at, CHUNK_BYTES));
      }
    }
    yield writer.header(clock.nowMs());
    for (const range of this.#plan.ranges)
      for (const batch of range.source?.replica.batches(range, this.report.timeMs) ?? []) {
        this.entries += countKeys(batch);
        yield* chunksOf(tables.add(batch));
      }
    yield* chunksOf(tables.finish());
    yield writer.trailer();
  }
}

function spanOf({ start, end }: KeySpan): KeySpan {
  return { start, end };
}

function missingBatchesOf({ ranges }: Plan, history: History): MissingBatch[] {
  return commitsBetween(history, history.start, history.end).flatMap((commit) => {
    const { version, gap } = commit;
    const lacksIt = (range: PlannedRange): boolean =>
      range.source !== undefined && range.version < version && isGapIn(commit, range);
    return gap && ranges.some(lacksIt) ? [{ version, ...gap }] : [];
  });
}

/** Returns the number in a log's header, which also seals its records. */
function sealOf(log: string): number {
  const number = Number.parseInt(log, 10);
  return log.endsWith('.rft') ? raftLogSeal(number) : number;
}

/** Reads every directory. An unreadable one is reported and skipped. */
function readSurvivors(survivors: readonly Survivor[]): {
  histories: History[];
  replicas: Replica[];
  sources: SourceReport[];
} {
  const histories = new Map<string, History>();
  const replicas: Replica[] = [];
  const excluded = ofOtherHistory(survivors);
  const usable = survivors.filter((survivor) => !excluded.includes(survivor));
  const { batches, failures } = readBatches(usable);
  const sources = usable.flatMap(splitGenerations).map(({ name, role, files }): SourceReport => {
    try {
      const logs = files.list().filter((file) => /^\d+\.(wal|rft)$/.test(file));
      const unreadable = logs
        .filter((file) => isUnreadable(files, file, sealOf(file)))
        .map((file) => `${file} cannot be read`);
      if (role === 'coordinator') {
        const history = readHistory(files, batches);
        histories.set(name, history);
        return { name, version: history.end, problems: unreadable };
      }
      const replica = new Replica(files);
      if (replica.fragments.length > 0) replicas.push(replica);
      const problems = new Set(replica.damage.map(diagnosisOf));
      return { name, version: replica.version, problems: [...unreadable, ...problems] };
    } catch (error) {
      if (!isFerrisError(error)) throw error;
      return { name, version: null, problems: [diagnosisOf(error)] };
    }
  });
  for (const { name } of excluded)
    sources.push({
      name,
      version: null,
      problems: ['not used: a store and the log have diverged'],
    });
  assertOneCluster(histories);
  return { histories: [...histories.values()], replicas, sources: [...sources, ...failures] };
}

/** A log server's files are independent of the store beside them, which may be unreadable. */
function readBatches(survivors: readonly Survivor[]) {
  const batches = new SurvivingBatches();
  const failures: SourceReport[] = [];
  for (const { name, files } of survivors.filter(({ role }) => role === 'storage'))
    try {
      batches.read(files);
    } catch (error) {
      if (!isFerrisError(error)) throw error;
      failures.push({ name: `${name} (batches)`, version: null, problems: [diagnosisOf(error)] });
    }
  return { batches, failures };
}

/** Rule 4. */
function ofOtherHistory(survivors: readonly Survivor[]): Survivor[] {
  const stores = survivors.filter(({ role }) => role === 'storage');
  const diverged = stores.filter(({ files }) => hasDiverged(files));
  if (diverged.length === 0 || diverged.length < stores.length) return diverged;
  return survivors.filter(({ role }) => role === 'coordinator');
}

/** A storage server that is rebuilding has two stores, and either may have data that the other lacks. */
function splitGenerations(survivor: Survivor): Survivor[] {
  if (survivor.role !== 'storage') return [survivor];
  return generationsIn(survivor.files).map((files) => ({
    ...survivor,
    name: files.number === 0 ? survivor.name : `${survivor.name} (rebuild ${files.number})`,
    files,
  }));
}

/** Strips an error message of its code and its remedy, which does not apply to a stopped server. */
export function diagnosisOf({ message }: { readonly message: string }): string {
  return message.replace(/^FERRIS_\w+: /, '').replace(/; [^;]*$/, '');
}

function assertOneCluster(histories: ReadonlyMap<string, History>): void {
  const namesByNonce = new Map<number, string>();
  for (const [name, { founderNonce }] of histories)
    if (founderNonce !== undefined) namesByNonce.set(founderNonce, name);
  if (namesByNonce.size > 1) throw differentClusters([...namesByNonce.values()]);
}

export function differentClusters(names: readonly string[]): FerrisError {
  const message = `${names.join(' and ')} belong to different clusters; pass the directories of one cluster`;
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

/**
 * Compares the unconfirmed end of the log with the replicas, which apply only committed entries.
 * A replica that matches the log confirms it up to the replica's version. A mismatch means that a
 * later leader replaced those entries, and applying the rest would mix two histories.
 *
 * Replicas do not record Raft terms, so the comparison uses their cluster time and their data. A
 * replica that was catching up has the time of a later entry than the last one it applied.
 */
function reconcile(history: History, replicas: readonly Replica[]): History {
  let { committed } = history;
  let isContradicted = false;
  for (const replica of replicas.toSorted((a, b) => b.version - a.version)) {
    if (replica.isModified || replica.version <= committed || replica.version > history.end)
      continue;
    const hasLoggedTime = [...history.positions].some(
      ([version, { timeMs }]) => version >= replica.version && timeMs === replica.timeMs,
    );
    if (hasLoggedTime && replica.reflects(commitsBetween(history, committed, replica.version)))
      committed = replica.version;
    else isContradicted = true;
  }
  return { ...history, committed, end: isContradicted ? committed : history.end };
}

/**
 * A log that was never compacted can rebuild every range from the empty database at version 0. A log
 * with a gap does so only if no replica survives, because the plan could otherwise take every range
 * back to the version before the gap.
 */
function initialState(history: History, stored: readonly Fragment[]): Fragment[] {
  const { start, end, founderNonce } = history;
  if (start > 0 || founderNonce === undefined) return [];
  if (stored.length > 0 && commitsBetween(history, start, end).some(({ gap }) => gap)) return [];
  const replica = new Replica(new MemoryFiles());
  return [{ start: EMPTY_BYTES, end: undefined, version: 0, replica }];
}

function nothingToRecover(sources: readonly SourceReport[]): FerrisError {
  const problems = sources.flatMap(({ name, problems }) => problems.map((p) => ` (${name}: ${p})`));
  const message = `the directories hold no readable replica and no complete log${problems.join('')}; add another server's directory, or restore a backup`;
  return new FerrisError('FERRIS_NOT_FOUND', message);
}
