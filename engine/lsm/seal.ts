// The seal of a closed store: an empty file whose name has the last sequence number.
//
//     000007.wal      |== 39 ==|== 40 ==|== 41 ==|
//     sealed-41
//
// Only a later record can vouch for an earlier one (wal/replay.ts). Recovery alone would therefore
// take a damaged, truncated or deleted last log for a torn tail, and silently return an older state.
//
// 1. A seal is created only when its writes are durable, and has no bytes that a power cut could
//    tear. A recovery that ends before a seal has therefore lost durable data.
// 2. A seal stays true after later writes, so opening leaves it in place. It is deleted when the
//    next seal is created, or when a lossy recovery or a repair accepts the loss.
// 3. A store that has only been read gets no seal, so a checkpoint remains one.

import { FerrisError } from '../base/errors.ts';
import type { Files } from '../env/files.ts';
import { discard, syncNames } from '../env/sync.ts';

/** Returns the sequence number in the name of a seal, or 0 for any other name. */
export function sealedSequence(name: string): number {
  return Number(/^sealed-(\d+)$/.exec(name)?.[1] ?? 0);
}

/** Creates a seal, and deletes the others. @throws FERRIS_NO_SPACE, FERRIS_IO */
export function seal(files: Files, lastSequence: number): void {
  const older = files.list().filter(sealedSequence);
  files.create(`sealed-${lastSequence}`).close();
  syncNames(files);
  for (const name of older) discard(files, name);
}

/** Returns an error if the store was closed with writes after `lastSequence`. */
export function lossAfter(files: Files, lastSequence: number): FerrisError | undefined {
  const file = files.list().find((name) => sealedSequence(name) > lastSequence);
  if (file === undefined) return undefined;
  const message = `the database was closed at sequence number ${sealedSequence(file)}, but its files end at ${lastSequence}, so the newest log is missing, truncated or damaged; copy the files again or restore a backup; to accept the loss, repair the database or open it with recovery mode 'point-in-time'`;
  return new FerrisError('FERRIS_CORRUPTION', message, { file });
}

/** Accepts the loss of the writes after `lastSequence`. @throws FERRIS_IO */
export function unseal(files: Files, lastSequence: number): void {
  const broken = files.list().filter((name) => sealedSequence(name) > lastSequence);
  for (const name of broken) discard(files, name);
  if (broken.length > 0) syncNames(files);
}
