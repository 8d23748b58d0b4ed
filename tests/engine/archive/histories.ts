// A live store whose commits are also written to an archive, for tests of the archive's core.

import { expect } from 'vitest';
import { inspectArchive } from '../../../engine/archive/reader.ts';
import { restoreUntil, runSteps, type Until } from '../../../engine/archive/restore.ts';
import { ArchiveWriter, BaseWriter } from '../../../engine/archive/writer.ts';
import { text, utf8 } from '../../../engine/base/bytes.ts';
import type { Files } from '../../../engine/env/files.ts';
import { MemoryFiles } from '../../../engine/env/files-memory.ts';
import { readWholeFile } from '../../../engine/env/read-file.ts';
import { BackupFiles } from '../../../engine/lsm/backup.ts';
import { BackupWriter } from '../../../engine/lsm/backup-stream.ts';
import { Batch } from '../../../engine/lsm/batch.ts';
import {
  formatPosition,
  type LoggedCommit,
  type Position,
} from '../../../engine/lsm/change-log.ts';
import { Store } from '../../../engine/lsm/store.ts';

export class History {
  nowMs = 1000;
  readonly clock = { nowMs: () => this.nowMs };
  readonly store = Store.open({ files: new MemoryFiles(), clock: this.clock });
  readonly commits: LoggedCommit[] = [];
  position: Position;

  constructor(log = 7) {
    this.position = { log, version: 0, index: 0, timeMs: this.nowMs };
  }

  /** Commits a batch 10 ms after the previous one. */
  commit(batch: Batch, { isPartial = false, afterMs = 10 } = {}): LoggedCommit {
    this.nowMs += afterMs;
    const writes = batch.bytes.slice();
    const version = this.store.write(batch);
    this.position = { ...this.position, version, timeMs: this.nowMs };
    const commit = { position: this.position, writes, openEnded: [], isPartial };
    this.commits.push(commit);
    return commit;
  }

  put(key: string, value = key): LoggedCommit {
    return this.commit(new Batch().put(utf8(key), utf8(value)));
  }

  /** Starts an archive with a backup of the store. */
  archive(files: Files, segmentBytes?: number): ArchiveWriter {
    const base = new BaseWriter({ files, clock: this.clock, segmentBytes });
    this.store.flush();
    const backup = new BackupFiles(this.store.pinTables(), this.clock);
    const writer = new BackupWriter();
    base.append(writer.header(this.nowMs));
    for (const { name, sizeBytes } of backup.list) {
      base.append(writer.file(name, sizeBytes));
      base.append(writer.bytes(backup.read(name, 0, sizeBytes)));
    }
    base.append(writer.trailer());
    backup.close();
    return base.finish(this.position);
  }

  resume(files: Files, segmentBytes?: number): ArchiveWriter {
    const options = { files, clock: this.clock, segmentBytes };
    return ArchiveWriter.resume(options, runSteps(inspectArchive(files)));
  }
}

/** An archive with the key `base` in its backup, and one segment for each of `keys`. */
export function archiveOf(keys: string, log = 7): { files: MemoryFiles; history: History } {
  const history = new History(log);
  const files = new MemoryFiles();
  history.put('base');
  let writer = history.archive(files);
  for (const [index, key] of [...keys].entries()) {
    if (index > 0) writer = history.resume(files);
    writer.append([history.put(key)]);
    writer.append([], history.nowMs + 1);
    writer.close();
  }
  return { files, history };
}

export function restored(archive: Files, until?: Until, nowMs = 0): Store {
  const files = new MemoryFiles();
  runSteps(restoreUntil(archive, files, until));
  return Store.open({ files, clock: { nowMs: () => nowMs } });
}

export function entriesOf(store: Store): string[] {
  const entries: string[] = [];
  for (const scan = store.scan(); scan.next();)
    entries.push(`${text(scan.key)}=${scan.value.toHex()}`);
  return entries;
}

export function keysOf(store: Store): string {
  return entriesOf(store)
    .map((entry) => entry.split('=')[0])
    .join(' ');
}

/** Replaces a file with an edited copy of itself, or of the same file in `from`. */
export function rewrite(
  files: Files,
  name: string,
  edit: (bytes: Uint8Array) => Uint8Array = (bytes) => bytes,
  from = files,
): void {
  const bytes = edit(readWholeFile(from, name));
  if (files.exists(name)) files.delete(name);
  const file = files.create(name);
  file.append(bytes);
  file.close();
}

export const flipAt = (offset: number) => (bytes: Uint8Array) =>
  bytes.with(offset, (bytes.at(offset) as number) ^ 1);

/** Checks that a restore is refused for this reason, names `latest`, and writes nothing. */
export function expectRefusal(
  archive: Files,
  until: Until,
  reason: RegExp,
  latest: Position,
): void {
  const target = new MemoryFiles();
  const restore = () => runSteps(restoreUntil(archive, target, until));
  expect(restore).toThrow(reason);
  expect(restore).toThrow(`the latest restorable point is ${formatPosition(latest)}`);
  expect(target.list()).toEqual([]);
}
