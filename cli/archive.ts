// The commands that feed and use an archive: `retain`, `backup --follow` and `restore --until`.

import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { restoreArchive, writeArchive } from '../engine/api/archive.ts';
import type { Database } from '../engine/api/database.ts';
import { formatTime } from '../engine/api/iso-time.ts';
import { open } from '../engine/api/open.ts';
import { isFerrisError } from '../engine/base/errors.ts';
import { nodeFiles } from '../engine/env/node/files-node.ts';
import { parsePosition } from '../engine/lsm/change-log.ts';
import { Failure, failureOf, withOutcome } from './failure.ts';
import { interruptible, interruptSignal } from './interrupt.ts';
import { type BackupSource, type RestoreOptions, restoreIntoCluster } from './restore-cluster.ts';
import type { Session } from './session.ts';
import { formatTable } from './table.ts';
import { counted, report, tell, warn, write } from './terminal.ts';
import { withProgress } from './with-progress.ts';

const RECONNECT_MS = 5000;

interface RetainOptions {
  readonly maxSize?: number;
  readonly maxAge?: number;
  readonly on?: boolean;
  readonly off?: boolean;
  readonly json?: boolean;
}

export async function retain(session: Session, options: RetainOptions): Promise<void> {
  const { maxSize: bytesMax, maxAge: ageMsMax, on, off, json } = options;
  // A cluster cannot be rolled back once retention has been on, so that needs a flag.
  const isChange = (on ?? off ?? bytesMax ?? ageMsMax) !== undefined;
  const database = await (isChange ? openExisting(session) : session.reading());
  if (isChange)
    await database.retainChanges(off ? false : { bytesMax, ageMsMax }).catch((error: unknown) => {
      const { code, message } = failureOf(error);
      throw new Failure(code, message.replace('bytesMax', '--max-size'));
    });
  const log = await database.changeLog();
  if (log === undefined) return report(options, { retention: null }, 'retention is off');
  if (json) return write(`${JSON.stringify(log)}\n`);
  const timeOf = (position: string): string => formatTime(parsePosition(position)?.timeMs ?? 0);
  const rows = [
    ['max size', counted(log.retention.bytesMax, 'byte')],
    ['max age', counted(log.retention.ageMsMax / 1000, 'second')],
    ['size', counted(log.bytes, 'byte')],
    ['oldest', `${timeOf(log.oldest)}  ${log.oldest}`],
    ['newest', `${timeOf(log.newest)}  ${log.newest}`],
  ];
  await write(formatTable(rows));
}

/** Follows a cluster until it is interrupted. No other process can write to an open directory. */
export async function follow(
  session: Session,
  directory: string,
  options: { readonly json?: boolean },
): Promise<void> {
  const database = await openToFollow(session, directory);
  let isCurrent = false;
  const onCaughtUp = (position: string): void => {
    if (!isCurrent && !session.isLocal)
      void report(options, { position }, `${directory} is up to date; following until interrupted`);
    isCurrent = true;
  };
  const onRetry = (error: unknown): void => {
    warn(`${failureOf(error).message} (retrying)`);
    isCurrent = false;
  };
  const last = await interruptible(() => {
    const settings = { follow: !session.isLocal, signal: interruptSignal(), onCaughtUp, onRetry };
    return writeArchive(database, directory, settings);
  });
  await report(options, last, `${directory} ends with ${describeCommit(last)}`);
}

/** A follower that is restarted during an outage waits, but a new one reports a mistyped address. */
async function openToFollow(session: Session, directory: string): Promise<Database> {
  for (;;) {
    try {
      return await openExisting(session);
    } catch (error) {
      if (isFerrisError(error, 'FERRIS_LOCKED'))
        throw withOutcome(error, 'a running application archives its database with writeArchive');
      if (!isFerrisError(error, 'FERRIS_NO_QUORUM') || !existsSync(directory)) throw error;
      warn(`${failureOf(error).message} (retrying)`);
      await setTimeout(RECONNECT_MS);
    }
  }
}

export async function restoreFromArchive(
  session: Session,
  directory: string,
  options: RestoreOptions,
): Promise<void> {
  const restoreTo = (path: string) =>
    interruptible(() =>
      restoreArchive(directory, nodeFiles(path), {
        until: options.until,
        signal: interruptSignal(),
      }),
    );
  if (session.isLocal) {
    await session.close();
    const restored = await restoreTo(session.directory);
    return report(
      options,
      restored,
      `restored ${session.directory} up to ${describeCommit(restored)}`,
    );
  }
  // A cluster loads a backup of the replayed database, so an interrupted load can be resumed.
  await withTemporaryDirectory(async (path) => {
    const replayed = await restoreTo(path);
    if (!options.json) tell(`replayed the archive up to ${describeCommit(replayed)}`);
    const copy = await open({ files: nodeFiles(path) });
    const source: BackupSource = (load) => load(withProgress(copy.backup(), 'unpacking'));
    await restoreIntoCluster(session, source, options, replayed).finally(() => copy.close());
  });
}

export async function withTemporaryDirectory<T>(use: (path: string) => Promise<T>): Promise<T> {
  const path = mkdtempSync(join(tmpdir(), 'ferrisdb-replay-'));
  try {
    return await use(path);
  } finally {
    rmSync(path, { recursive: true, force: true });
  }
}

function describeCommit({ position, timeMs }: { position: string; timeMs: number }): string {
  return `the commit at ${formatTime(timeMs)}, position ${position}`;
}

async function openExisting(session: Session): Promise<Database> {
  await session.reading(); // fails on a mistyped directory, which `writing` would create
  return session.writing();
}
