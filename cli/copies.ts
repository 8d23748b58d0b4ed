// The backup and restore commands, which copy an entire database to and from one file.

import { statSync } from 'node:fs';
import { restore } from '../engine/api/restore.ts';
import { FerrisError } from '../engine/base/errors.ts';
import { withInput } from './input.ts';
import { interruptible } from './interrupt.ts';
import { isStandardOutput, writeOutput } from './output.ts';
import { type BackupSource, type RestoreOptions, restoreIntoCluster } from './restore-cluster.ts';
import type { Session } from './session.ts';
import { counted, report } from './terminal.ts';
import { withProgress } from './with-progress.ts';

interface BackupOptions {
  readonly force?: boolean;
  readonly json?: boolean;
}

export async function backUp(
  session: Session,
  file: string,
  options: BackupOptions,
): Promise<void> {
  await session.reading(); // fails on a mistyped directory, which `writing` would create
  if (!session.mayWrite) {
    const message = `a backup flushes the database first, but ${session.directory} is read-only; ${session.backupRemedy}`;
    throw new FerrisError('FERRIS_READ_ONLY', message);
  }
  const database = await session.writing();
  const bytes = await writeOutput(file, withProgress(database.backup(), 'backup'), options.force);
  if (isStandardOutput(file)) return;
  await report(options, { bytes }, `${counted(bytes, 'byte')} in ${file}`);
}

export async function restoreInto(
  session: Session,
  file: string,
  options: RestoreOptions,
): Promise<void> {
  if (session.isLocal && (options.resume || options.skipUnsupported || options.advanceVersion)) {
    const message =
      '--resume, --skip-unsupported and --advance-version apply only to a cluster; omit them, or pass --cluster ADDRESS instead of the directory';
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }
  const stats = file === '-' ? undefined : statSync(file, { throwIfNoEntry: false });
  if (stats?.isFile() && options.until !== undefined) {
    const message = `--until needs an archive, but ${file} is a file; pass the directory that backup --follow wrote`;
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }
  if (stats?.isDirectory() || options.until !== undefined)
    return (await import('./archive.ts')).restoreFromArchive(session, file, options);
  const source: BackupSource = (load) =>
    withInput(file, session.isPrompt, (input) =>
      load(withProgress(input.chunks, 'unpacking', input)),
    );
  if (!session.isLocal) return restoreIntoCluster(session, source, options);
  const restored = await interruptible(() =>
    withInput(file, session.isPrompt, async (input) =>
      restore(withProgress(input.chunks, 'restore', input), await session.place()),
    ),
  );
  const summary = `restored ${counted(restored.bytes, 'byte')} to ${session.directory}`;
  await report(options, restored, summary);
}
