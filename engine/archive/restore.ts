// Point-in-time recovery: restores an archive up to a position or a time.
//
// The archive is read twice. The first pass finds the last commit to include, or refuses before
// anything is written. The second pass replays the commits. Neither reads beyond the segment that
// decides the target, so later damage does not prevent a restore.

import { type ErrorCode, FerrisError } from '../base/errors.ts';
import type { Files } from '../env/files.ts';
import {
  comparePositions,
  formatPosition,
  type Position,
  samePosition,
} from '../lsm/change-log.ts';
import { ArchiveReader } from './reader.ts';
import { Replay } from './replay.ts';

/** The last commit to restore: a position, the last one at or before a time, or the newest. */
export type Until = Position | number | undefined;

/** The result of a restore. */
export interface Restored {
  readonly position: Position;
  /** The number of commits that were replayed onto the backup. An import counts as one. */
  readonly commits: number;
}

/** Formats a time for a message. The core has no calendar, so the caller supplies it. */
type TimeFormat = (timeMs: number) => string;

/**
 * Restores `archive` into the empty `target`, and yields after each commit. On an error, including
 * one that the caller throws into it, it deletes the files that it wrote.
 * @throws FERRIS_NOT_FOUND, FERRIS_POSITION_UNKNOWN or FERRIS_CORRUPTION, with the latest
 *   restorable point, if `until` is not restorable; the errors of `ArchiveReader` and `Replay`
 */
export function* restoreUntil(
  archive: Files,
  target: Files,
  until?: Until,
  formatTime: TimeFormat = (timeMs) => `${timeMs} ms`,
  identity?: number,
): Generator<void, Restored, void> {
  const search = new ArchiveReader(archive);
  const position = yield* findTarget(search, until);
  if (position === undefined) throw refusal(until, search, formatTime);
  const reader = new ArchiveReader(archive);
  const replay = yield* Replay.begin(archive, reader.oldest, target);
  try {
    const commits = reader.commits();
    while (!samePosition(reader.last, position)) {
      const { value: commit } = commits.next();
      if (commit === undefined) throw refusal(position, reader, formatTime);
      replay.apply(commit);
      yield;
    }
    replay.finish(identity);
    return { position, commits: reader.extent.commits };
  } catch (error) {
    replay.undo();
    throw error;
  }
}

/** Returns the position that `until` refers to, if it is restorable. It is never in an import. */
function* findTarget(
  reader: ArchiveReader,
  until: Until,
): Generator<void, Position | undefined, void> {
  const isTime = typeof until === 'number';
  const isTarget = (position: Position): boolean =>
    typeof until === 'object' && samePosition(position, until);
  const hasTime = isTime && until >= reader.oldest.timeMs;
  let found = reader.oldest;
  if (isTarget(found)) return found;
  for (const { position, isPartial } of reader.commits()) {
    if (hasTime && position.timeMs > until) return found;
    if (!isPartial) found = position;
    if (isTarget(found)) return found;
    yield;
  }
  const { completeMs, problem } = reader.extent;
  const isCovered = until === undefined ? problem === undefined : hasTime && until <= completeMs;
  return isCovered ? found : undefined;
}

/** Explains why a point was not found, after the archive has been read to its end. */
function refusal(until: Until, reader: ArchiveReader, formatTime: TimeFormat): FerrisError {
  const { extent, oldest, last } = reader;
  const latest = `${formatPosition(extent.newest)} (${formatTime(extent.completeMs)})`;
  const refuse = (code: ErrorCode, reason: string): FerrisError =>
    new FerrisError(code, `${reason}; the latest restorable point is ${latest}`);
  const isTime = typeof until === 'number';
  const point = isTime ? formatTime(until) : `position ${until && formatPosition(until)}`;
  if (typeof until === 'object' && until.log !== oldest.log)
    return refuse('FERRIS_POSITION_UNKNOWN', `${point} belongs to another database`);
  if (isTime ? until < oldest.timeMs : until && comparePositions(until, oldest) < 0) {
    const start = formatTime(oldest.timeMs);
    return refuse('FERRIS_NOT_FOUND', `${point} is before the archive starts, at ${start}`);
  }
  if (typeof until === 'object' && comparePositions(until, last) <= 0) {
    const reason = `${point} is inside an import, or belongs to an abandoned history`;
    return refuse('FERRIS_POSITION_UNKNOWN', reason);
  }
  if (extent.problem !== undefined) return refuse('FERRIS_CORRUPTION', extent.problem);
  return refuse('FERRIS_NOT_FOUND', `${point} is after the end of the archive`);
}

/** Runs the steps of `restoreUntil` or `inspectArchive` without pausing. */
export function runSteps<T>(steps: Generator<void, T, void>): T {
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
  }
}
