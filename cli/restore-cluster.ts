// `ferrisdb --cluster ADDRESS restore FILE` loads a backup into an empty cluster.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type {
  ClusterRestoreReport,
  RestoreProgress,
} from '../engine/api/cluster/cluster-restore.ts';
import { nodeFiles } from '../engine/env/node/files-node.ts';
import { jsonOf } from './data.ts';
import { Failure, failureOf, withOutcome } from './failure.ts';
import { interruptible, interruptSignal } from './interrupt.ts';
import type { Session } from './session.ts';
import { counted, Progress, printable, quoted, report, tell, warn } from './terminal.ts';

export interface RestoreOptions {
  readonly resume?: boolean;
  readonly skipUnsupported?: boolean;
  readonly advanceVersion?: boolean;
  readonly until?: string;
  readonly json?: boolean;
}

/** Passes the chunks of a backup to `load`, and releases them afterward. */
export type BackupSource = (
  load: (chunks: AsyncIterable<Uint8Array>) => Promise<ClusterRestoreReport>,
) => Promise<ClusterRestoreReport>;

/** @param details additional fields of the JSON report */
export async function restoreIntoCluster(
  session: Session,
  source: BackupSource,
  options: RestoreOptions,
  details?: object,
): Promise<void> {
  const restored = await interruptible(() => load(session, source, options));
  const { entries, skipped, firstSkipped, backupVersion, clusterVersion } = restored;
  const listed = firstSkipped.map(({ key, reason }) => ({ key: jsonOf(key), reason }));
  const sentence = `restored ${counted(entries, 'entry', 'entries')} to the cluster`;
  await report(options, { ...details, ...restored, firstSkipped: listed }, sentence);
  if (options.json) return;
  for (const { key, reason } of firstSkipped) warn(`skipped ${quoted(printable(key))}: ${reason}`);
  if (skipped > listed.length) warn(`skipped ${counted(skipped, 'entry', 'entries')} in total`);
  if (clusterVersion < backupVersion)
    tell(
      `The backup is at version ${backupVersion} and the cluster at ${clusterVersion}. If the data contains versionstamps, run the restore again with --resume --advance-version before writing to the cluster.`,
    );
}

async function load(
  session: Session,
  source: BackupSource,
  { resume, skipUnsupported, advanceVersion }: RestoreOptions,
): Promise<ClusterRestoreReport> {
  const database = await session.cluster();
  const staging = mkdtempSync(join(tmpdir(), 'ferrisdb-restore-'));
  const keys = new Progress('writing', 'key');
  const versions = new Progress('versions left to advance', 'version');
  try {
    return await source((chunks) =>
      database.restore(chunks, {
        staging: nodeFiles(staging),
        resume,
        skipUnsupported,
        advanceVersion,
        signal: interruptSignal(),
        onProgress: ({ written, versionsLeft }) =>
          versionsLeft > 0 ? versions.show(versionsLeft) : keys.show(written),
      }),
    );
  } catch (error) {
    throw restoreFailure(error);
  } finally {
    keys.end();
    versions.end();
    rmSync(staging, { recursive: true, force: true });
  }
}

/** Describes the state that the restore left behind, and names flags instead of API options. */
function restoreFailure(error: unknown): Failure {
  const { progress, cause } = error as Error & { progress?: RestoreProgress };
  if (progress === undefined) {
    const { code, message } = failureOf(error);
    const withFlags = message
      .replace('{ resume: true }', '--resume')
      .replace('{ skipUnsupported: true }', '--skip-unsupported');
    const hint = code === 'FERRIS_NO_SPACE' ? '; TMPDIR selects where the backup is unpacked' : '';
    return new Failure(code, `${withFlags}${hint}`);
  }
  const { written, lastKey, uncertain, lastUncertainKey } = progress;
  const unknown = uncertain > 0 ? `, and possibly ${uncertain} more` : '';
  const outcome = `the cluster holds the first ${counted(written, 'entry', 'entries')} of the backup${unknown}; run the restore again with --resume`;
  return withOutcome(cause, outcome, {
    written,
    lastKey: lastKey && jsonOf(lastKey),
    uncertain,
    lastUncertainKey: lastUncertainKey && jsonOf(lastUncertainKey),
  });
}
