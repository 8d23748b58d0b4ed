// Point-in-time recovery for directories in Node: a follower that copies a database's change log
// into an archive, and a restore from that archive. engine/archive/ has the format and the replay.
//
//     database ── backup ──────────────────> base.backup
//              ── readChanges(position) ───> segments ── restoreArchive ──> a new database
//
// 1. The archive is the follower's only state, so it can resume after a crash at any moment.
// 2. The follower locks the directory. Readers ignore the lock, because files only grow.
// 3. The follower checks that its files still exist before it appends or reports progress.

import { isDataFile } from '../archive/format.ts';
import { inspectArchive, isStarted } from '../archive/reader.ts';
import { restoreUntil } from '../archive/restore.ts';
import { ArchiveWriter, BaseWriter } from '../archive/writer.ts';
import { type ErrorCode, FerrisError, isFerrisError } from '../base/errors.ts';
import { copyOptions, optionsOf } from '../base/options.ts';
import type { Files, FilesSource, Volume } from '../env/files.ts';
import { DirectoryCheck } from '../env/node/directory-check.ts';
import { mountIgnoringLock, nodeFiles } from '../env/node/files-node.ts';
import {
  comparePositions,
  formatPosition,
  notRetained,
  type Position,
  parsePosition,
} from '../lsm/change-log.ts';
import type { Administration, Backend } from './backend.ts';
import { Database } from './database.ts';
import type { KeyEncoding, ValueEncoding } from './encoding.ts';
import { formatTime, parseTime } from './iso-time.ts';
import { newIdentity } from './local/new-identity.ts';
import { throwIfReplaced } from './read-log.ts';
import { SYSTEM_CLOCK, sleep, yieldIfDue } from './scheduling.ts';
import { backupChunks } from './streams.ts';

export interface WriteArchiveOptions {
  /** With false, the call ends when the archive has caught up. Default true. */
  readonly follow?: boolean | undefined;
  /** Ends the call once it has copied the commits so far. During the backup, the call rejects. */
  readonly signal?: AbortSignal | undefined;
  /** Lets a new archive hold the plain data of a database whose wrapper transforms its files. */
  readonly unencrypted?: boolean | undefined;
  /** Called each time the archive is known to be up to date. */
  readonly onCaughtUp?: ((position: string) => void) | undefined;
  /** Called with each error that the follower will retry, as during a cluster's outage. */
  readonly onRetry?: ((error: FerrisError) => void) | undefined;
}

export interface RestoreArchiveOptions {
  /** The last commit to restore: a position, or a time with a time zone. Default: the newest. */
  readonly until?: string | Date | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** The last commit in an archive or in a restored database. */
export interface ArchivePoint {
  readonly position: string;
  readonly timeMs: number;
}

/** The longest wait for a commit, and the pause before a retry. */
const WAIT_MS = 1000;
/** The pause that lets commits accumulate, so that they share a sync. */
const BATCH_MS = 100;
/** The interval of an idle archive's 'complete' records, which take about 200 KB a day. */
const IDLE_MARK_MS = 10_000;

const TRANSIENT: readonly ErrorCode[] = [
  'FERRIS_NO_QUORUM',
  'FERRIS_TOO_OLD',
  'FERRIS_UNKNOWN_OUTCOME',
];

/** Why an archive cannot be continued, by the error that `readChanges` throws. */
const DEAD_ENDS: Partial<Record<ErrorCode, string>> = {
  FERRIS_NOT_FOUND:
    'the database does not retain its changes, so it is another database or its retention was turned off',
  FERRIS_POSITION_EXPIRED:
    'the database has discarded the next commits, so its retention limits may be too low',
  FERRIS_POSITION_UNKNOWN:
    'this is another database, or it was restored, rolled back or had its retention turned off',
};

/**
 * Writes a backup of `db` to `directory`, and then every commit, until `db` is closed or the signal
 * is aborted. It continues an existing archive. For a new one, it turns on retention if necessary.
 * @throws FERRIS_LOCKED if another follower has the archive; FERRIS_POSITION_EXPIRED,
 *   FERRIS_POSITION_UNKNOWN, FERRIS_NOT_FOUND or FERRIS_CORRUPTION if it cannot be continued;
 *   FERRIS_EXISTS if the directory has other files; FERRIS_NO_SPACE, FERRIS_IO; with
 *   `follow: false`, FERRIS_CLOSED if `db` is closed before the archive has caught up
 * @example
 * writeArchive(db, 'archive').catch(console.error);
 */
export async function writeArchive<K extends KeyEncoding, V extends ValueEncoding>(
  db: Database<K, V>,
  directory: string,
  options?: WriteArchiveOptions,
): Promise<ArchivePoint> {
  const known = {
    follow: true,
    unencrypted: true,
    signal: true,
    onCaughtUp: true,
    onRetry: true,
  } as const;
  const given = copyOptions('writeArchive', options, known);
  const backend = Database.backendOf(db);
  const volume = await lockArchive(directory);
  let writer: ArchiveWriter | undefined;
  try {
    const dataFiles = (): string[] => volume.files.list().filter(isDataFile);
    const check = new DirectoryCheck(directory, volume.files, dataFiles);
    const start = async (): Promise<ArchiveWriter> => {
      const wasOff = (await db.changeLog()) === undefined;
      if (wasOff) await db.retainChanges();
      if (!given.unencrypted && (await isTransformed(backend))) {
        if (wasOff) await db.retainChanges(false);
        const message = `this database's wrapper transforms its files, as encryption does, but an archive holds plain data; pass { unencrypted: true } to accept that`;
        throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
      }
      return startArchive(backend, volume.files, given.signal);
    };
    writer = isStarted(volume.files)
      ? await resumeArchive(volume.files)
      : await retrying(start, given);
    await copyCommits(backend.admin, writer, check, given).catch((error: unknown) => {
      const isStopped = Database.isClosed(db) || error === given.signal?.reason;
      if (!isStopped || given.follow === false) throw explained(error);
    });
    return { position: formatPosition(writer.position), timeMs: writer.position.timeMs };
  } finally {
    writer?.close();
    await volume.close();
  }
}

async function isTransformed({ admin, facts }: Backend): Promise<boolean> {
  if (facts.kind === 'cluster') return false;
  const backup = await admin.openBackup();
  await admin.closeBackup(backup.id);
  return backup.isTransformed === true;
}

async function lockArchive(directory: string): Promise<Volume> {
  try {
    return await nodeFiles(directory).mount();
  } catch (error) {
    if (!isFerrisError(error, 'FERRIS_LOCKED')) throw error;
    const message = `${directory} is in use by another follower or a database; stop that process, or use another directory`;
    throw new FerrisError('FERRIS_LOCKED', message, error.place, error);
  }
}

async function startArchive(
  backend: Backend,
  files: Files,
  signal: AbortSignal | undefined,
): Promise<ArchiveWriter> {
  const base = new BaseWriter({ files, clock: SYSTEM_CLOCK });
  let position: Position | undefined;
  const chunks = backupChunks(backend, SYSTEM_CLOCK, (backup) => {
    position = backup.position;
  });
  for await (const chunk of chunks) {
    base.append(chunk);
    await yieldIfDue();
    signal?.throwIfAborted();
  }
  if (position === undefined) throw notRetained();
  return base.finish(position);
}

async function resumeArchive(files: Files): Promise<ArchiveWriter> {
  const reader = await runYielding(inspectArchive(files), undefined);
  return ArchiveWriter.resume({ files, clock: SYSTEM_CLOCK }, reader);
}

async function copyCommits(
  admin: Administration,
  writer: ArchiveWriter,
  check: DirectoryCheck,
  options: WriteArchiveOptions,
): Promise<void> {
  const { follow = true, signal, onCaughtUp } = options;
  let markDueMs = 0;
  /** The newest commit after the signal was aborted. Later writes cannot postpone the end. */
  let last: Position | undefined;
  for (let waitMs = 0; ;) {
    const isAborted = signal?.aborted === true;
    const askedMs = SYSTEM_CLOCK.nowMs();
    const { commits, more } = await retrying(() => {
      requireFiles(check);
      return admin.readChanges(writer.position, isAborted ? 0 : waitMs);
    }, options);
    requireFiles(check);
    writer.append(commits);
    if (isAborted && more) last ??= (await retrying(() => admin.changeLog(), options))?.newest;
    const hasLast = last !== undefined && comparePositions(writer.position, last) >= 0;
    const isEnding = more ? hasLast : isAborted || !follow;
    if (commits.length > 0) markDueMs = 0;
    // In its own append, the mark also shows that the commits before it were durable.
    if (!more && (isEnding || (commits.length === 0 && askedMs >= markDueMs))) {
      writer.append([], askedMs);
      markDueMs = askedMs + IDLE_MARK_MS;
    }
    if (!more) onCaughtUp?.(formatPosition(writer.position));
    if (isEnding) return;
    waitMs = more ? 0 : WAIT_MS;
    await (more ? yieldIfDue() : sleep(BATCH_MS));
  }
}

function requireFiles(check: DirectoryCheck): void {
  const loss = check.findLoss();
  if (loss === undefined) return;
  const message = `the archive cannot be continued because ${loss}; put it back and restart the follower, or start a new archive in an empty directory`;
  throw new FerrisError('FERRIS_CORRUPTION', message);
}

/** Repeats a call for as long as a cluster is unavailable, unless the follower is to end. */
async function retrying<T>(call: () => Promise<T>, options: WriteArchiveOptions): Promise<T> {
  for (;;) {
    try {
      return await call();
    } catch (error) {
      const isTransient = isFerrisError(error) && TRANSIENT.includes(error.code);
      if (!isTransient || options.follow === false) throw error;
      options.signal?.throwIfAborted();
      throwIfReplaced(error);
      options.onRetry?.(error);
      await sleep(WAIT_MS);
    }
  }
}

function explained(error: unknown): unknown {
  if (!isFerrisError(error) || DEAD_ENDS[error.code] === undefined) return error;
  const message = `the archive cannot be continued: ${DEAD_ENDS[error.code]}; keep the archive, which is still restorable, and start a new one in another directory`;
  return new FerrisError(error.code, message, {}, error);
}

/**
 * Restores the archive in `directory` into empty storage. A follower may be writing to the archive.
 * On failure, the files written so far are deleted.
 * @throws FERRIS_NOT_FOUND if `until` is outside the archive; FERRIS_POSITION_UNKNOWN;
 *   FERRIS_CORRUPTION if the archive is damaged before `until`; the errors of `restore`
 * @example
 * await restoreArchive('archive', nodeFiles('copy'), { until: '2027-01-05T14:30:00Z' });
 */
export async function restoreArchive(
  directory: string,
  target: FilesSource<string>,
  options?: RestoreArchiveOptions,
): Promise<ArchivePoint & { readonly commits: number }> {
  const { until, signal } = optionsOf('restoreArchive', options, { until: true, signal: true });
  const point =
    until === undefined ? until : (parsePosition(`${until}`) ?? parseTime(until, 'a position or '));
  const archive = mountIgnoringLock(directory);
  let volume: Volume<string> | undefined;
  try {
    volume = await target.mount();
    const steps = restoreUntil(archive.files, volume.files, point, formatTime, newIdentity());
    const { position, commits } = await runYielding(steps, signal);
    return { position: formatPosition(position), timeMs: position.timeMs, commits };
  } finally {
    await archive.close();
    await volume?.close();
  }
}

/** Runs steps without blocking the event loop. An aborted signal is thrown inside the steps. */
export async function runYielding<T>(
  steps: Generator<void, T, void>,
  signal: AbortSignal | undefined,
): Promise<T> {
  for (;;) {
    const step = signal?.aborted ? steps.throw(signal.reason) : steps.next();
    if (step.done) return step.value;
    await yieldIfDue();
  }
}
