// Tells files that the engine cannot read from those that a power cut has torn.
//
// A wrong encryption key makes every file look like noise, and so can a power cut. Recovery alone
// would take such a log for a torn tail, report an empty database, and later delete the log.
//
// 1. A file is *unreadable* if it has an invalid, nonzero header, nonzero bytes after the header,
//    and no valid record. A wrapper decodes zeros into noise, so zeros are sought beneath it.
// 2. The header of a log or manifest is synced before its first record. If that sync is a barrier,
//    no power cut leaves such a file unreadable, and a store that needs the file does not open.
//    The same holds if a seal shows that the file had been durable.
// 3. Otherwise the store opens with a warning, and never deletes the file.
// 4. A table is synced only when it is complete, so an unreadable one is an ordinary leftover of a
//    flush. It is kept only beside another unreadable file, or beside another product's files.
// 5. A barrier also precedes the creation of the next log, so a log that its successor names cannot
//    vanish in a power cut. Usually the manifest has then lost the edit that retired it.
//
// docs/decisions/0080 gives the reasons.

import { FerrisError, isFerrisError } from '../base/errors.ts';
import type { Files } from '../env/files.ts';
import { HEADER_BYTES, hasMagic, isHeaderOf, readHeaderBytes } from '../env/header.ts';
import { withFile } from '../env/read-file.ts';
import { type FileNameKind, parseFileName } from './file-names.ts';
import type { Manifest } from './manifest/manifest.ts';
import type { Settings } from './options.ts';
import { LogReader } from './wal/reader.ts';
import type { RecoveryReport } from './wal/recovery-report.ts';

export const UNREADABLE_CAUSES =
  'the likely causes are a wrong encryption key, a missing or extra wrapper, and the directory of another product';

/** Applies rules 2 to 5 after a recovery, and returns the files to keep. @throws FERRIS_CORRUPTION */
export function checkUnreadable(
  { files, recovery, warn }: Settings,
  manifest: Manifest,
  report: RecoveryReport,
): string[] {
  const { logs, lastLog } = report;
  const isStrict = recovery === 'tolerate-torn-tail';
  if (isStrict) throwIfLogIsMissing(files, report);
  const { tables, changeLog } = manifest.version;
  const used = new Set([...tables, ...(changeLog?.segments ?? [])].map(({ number }) => number));
  for (const { log, endBytes } of logs) if (endBytes > 0) used.add(log);
  used.add(manifest.number);
  const find = (kind: FileNameKind) => unreadableFiles(files, kind, (number) => !used.has(number));
  const names = [...find('wal'), ...find('manifest')];
  const [first] = names;
  if (first !== undefined && (report.lostDurableData || syncIsBarrier(files, first))) {
    if (manifest.number === 0 && lastLog === 0) throw unreadableError(first);
    const needed = logs.find(({ fileName, bad }) => bad !== undefined && names.includes(fileName));
    if (needed !== undefined && isStrict)
      throw unreadableError(needed.fileName, `, or open with recovery mode 'point-in-time'`);
  }
  if (files.hasForeignFiles && manifest.number === 0 && lastLog === 0) {
    const message =
      "the directory holds another product's database, such as LevelDB's, which FerrisDB cannot read; use a new directory, and copy the entries into it";
    throw new FerrisError('FERRIS_EXISTS', message);
  }
  if (first === undefined) return files.hasForeignFiles ? find('table') : [];
  manifest.spareSuperblock();
  warn?.(
    `${first} cannot be read, so the database has opened without it and keeps the file; unless a power cut tore it, ${UNREADABLE_CAUSES}; once you have ruled those out, move it away, or repair with force`,
  );
  return [...names, ...find('table')];
}

/** Applies rule 5. @throws FERRIS_CORRUPTION */
export function throwIfLogIsMissing(files: Files, { logs }: RecoveryReport): void {
  const file = logs.find(({ bad }) => bad?.reason === 'file missing')?.fileName;
  if (file === undefined || !syncIsBarrier(files, logs.at(-1)!.fileName)) return;
  const message = `${file} is missing, so it was deleted or the manifest has lost its last edits; restore a backup, or copy the files and repair the database`;
  throw new FerrisError('FERRIS_CORRUPTION', message, { file });
}

/** Returns the files of one kind that are unreadable, among those that are selected. */
export function unreadableFiles(
  files: Files,
  kind: FileNameKind,
  isSelected: (number: number) => boolean = () => true,
): string[] {
  return files.list().filter((name) => {
    const parsed = parseFileName(name);
    return parsed?.kind === kind && isSelected(parsed.number) && isUnreadable(files, name);
  });
}

/** Applies rule 1. `number` is the one in the file's header, which usually also starts its name. */
export function isUnreadable(
  files: Files,
  name: string,
  number = Number.parseInt(name, 10),
): boolean {
  if (!hasContents(files, name) || isHeaderOf(readHeaderBytes(files, name), number)) return false;
  return name.endsWith('.sst') || !hasRecords(files, name, number);
}

/** Reports whether nothing that follows a sync of this file can reach the storage before it. */
export function syncIsBarrier(files: Files, name: string): boolean {
  if (files.syncIsBarrier !== undefined) return files.syncIsBarrier;
  return withFile(files, name, (file) => {
    file.sync();
    return file.durableBytes >= file.size;
  });
}

/**
 * Returns the nonempty files with the engine's names, unless one starts with its magic number. A
 * wrapper may encode only the logs and tables, so those alone decide if they hold any data.
 */
export function unrecognizedFiles(files: Files): string[] {
  const nonempty = files.list().filter((name) => {
    const kind = parseFileName(name)?.kind;
    // A power cut during the first write can leave only a manifest's torn header.
    const emptyBytes = kind === 'manifest' ? HEADER_BYTES : 0;
    return kind !== undefined && withFile(files, name, ({ size }) => size > emptyBytes);
  });
  const data = nonempty.filter((name) => /\.(wal|sst)$/.test(name));
  const judged = data.some((name) => hasContents(files, name)) ? data : nonempty;
  return judged.some((name) => hasMagic(files, name)) ? [] : judged;
}

export function hasRecords(files: Files, name: string, number: number): boolean {
  const survey = withFile(files, name, (file) => new LogReader(file, number).survey(HEADER_BYTES));
  return survey.records > 0;
}

/** Replaces the error for a lost manifest, which advises a repair, if no file is recognized. */
export function withLikelyCauses(files: Files, error: unknown): unknown {
  const [name] = isFerrisError(error, 'FERRIS_CORRUPTION') ? unrecognizedFiles(files) : [];
  return name === undefined ? error : unreadableError(name);
}

export function unreadableError(file: string, otherRemedy = ''): FerrisError {
  const message = `${file} is not in a format that FerrisDB can read; ${UNREADABLE_CAUSES}; if the file is corrupt instead, restore a backup${otherRemedy}`;
  return new FerrisError('FERRIS_CORRUPTION', message, { file, offsetBytes: 0 });
}

/** Reports whether the storage holds nonzero bytes after a file's header. */
export function hasBody(files: Files, name: string): boolean {
  const stored = files.underlying ?? files;
  return withFile(stored, name, (file) => new LogReader(file, 0).zerosAt > HEADER_BYTES);
}

/** Reports whether the storage holds nonzero bytes both in a file's header and after it. */
function hasContents(files: Files, name: string): boolean {
  return (
    hasBody(files, name) &&
    readHeaderBytes(files.underlying ?? files, name).some((byte) => byte !== 0) &&
    withFile(files, name, ({ size }) => size > HEADER_BYTES) // a wrapper may add its own header
  );
}
