// The change log: a database's commits in commit order, readable from a position.
//
//     discarded │ retained                                   │ not yet durable
//     ──────────┼── commit ── commit ── commit ── commit ────┼── commit
//             oldest                                      newest
//
// An embedded store keeps the change log in its write-ahead logs, and a cluster keeps it as keys.
// Both present it in the form that this file declares (docs/decisions/0059).
//
// 1. A position identifies a commit, or the start of the log. It is also the state after that commit.
// 2. A position includes the log's random ID and the commit's time, so the position of another
//    database, or of a history that was rolled back, is never mistaken for one of this log.
// 3. Readers never delay retention. A reader whose next commit was discarded gets an error.

import { FerrisError } from '../base/errors.ts';

/** The limits of a change log. A commit is discarded when it exceeds either one. */
export interface Retention {
  readonly bytesMax: number;
  readonly ageMsMax: number;
}

/** A place in a change log. */
export interface Position {
  /** A random 32-bit ID, chosen when retention was turned on. */
  readonly log: number;
  /** The version in the commit's versionstamp. */
  readonly version: number;
  /** Distinguishes the commits of a proxy's batch, or the parts of an import, within a version. */
  readonly index: number;
  /** The commit time, which never decreases along the log. */
  readonly timeMs: number;
}

/** One committed transaction, or one part of an import. */
export interface LoggedCommit {
  readonly position: Position;
  /** The writes as a batch (batch.ts), with versionstamps filled in and absolute expiry times. */
  readonly writes: Uint8Array;
  /** The indexes of the range deletes that have no upper bound. */
  readonly openEnded: readonly number[];
  /** True for every part of an atomic import except the last. */
  readonly isPartial: boolean;
}

/** Consecutive durable commits. */
export interface ChangePage {
  readonly commits: readonly LoggedCommit[];
  /** False if the page includes every commit that was acknowledged before it was requested. */
  readonly more: boolean;
}

/** The extent of a change log. */
export interface ChangeLogStatus {
  readonly retention: Retention;
  /** The earliest position after which the log can be read. */
  readonly oldest: Position;
  readonly newest: Position;
  /** The approximate size of the retained commits. */
  readonly bytes: number;
}

/**
 * Reports whether a log of `bytes` should discard its oldest segment. A segment can be large, if it
 * holds a large commit or predates a lower limit. It then stays until half of the limit follows it,
 * so that a reader that is up to date does not lose its position.
 */
export function exceedsSize({ bytesMax }: Retention, bytes: number, oldestBytes: number): boolean {
  return bytes > bytesMax && 2 * (bytes - oldestBytes) >= bytesMax;
}

/** Orders two positions of one log. */
export function comparePositions(a: Position, b: Position): number {
  return a.version - b.version || a.index - b.index;
}

export function samePosition(a: Position, b: Position): boolean {
  return a.log === b.log && comparePositions(a, b) === 0 && a.timeMs === b.timeMs;
}

/** Returns the text that applications save. The texts of one log sort in commit order. */
export function formatPosition({ log, version, index, timeMs }: Position): string {
  const digits = (value: number, count: number): string => value.toString(16).padStart(count, '0');
  return [digits(log, 8), digits(version, 14), digits(index, 6), digits(timeMs, 12)].join('-');
}

/** Returns undefined if `text` is not a position. */
export function parsePosition(text: string): Position | undefined {
  if (!/^[\da-f]{8}-0[\da-f]{13}-[\da-f]{6}-[\da-f]{12}$/.test(text)) return undefined;
  const [log, version, index, timeMs] = text.split('-').map((part) => Number.parseInt(part, 16));
  return { log, version, index, timeMs } as Position;
}

/** The error for a database that does not retain its changes. */
export function notRetained(): FerrisError {
  const message =
    'this database does not retain its changes; call db.retainChanges(), or run ferrisdb retain --on';
  return new FerrisError('FERRIS_NOT_FOUND', message);
}

/** The error for a reader whose next commit has been discarded. */
export function positionExpired(oldest: Position): FerrisError {
  const message = `the commits after this position are no longer retained, and the log now starts at ${formatPosition(oldest)}; start again from a snapshot, and consider raising the retention limits`;
  return new FerrisError('FERRIS_POSITION_EXPIRED', message);
}

/** The error for a position that this log has never contained. */
export function positionUnknown(position: Position): FerrisError {
  const message = `position ${formatPosition(position)} is not in this database's history; it belongs to another database, or this one was restored, or its retention was turned off in between; start again from a snapshot`;
  return new FerrisError('FERRIS_POSITION_UNKNOWN', message);
}
