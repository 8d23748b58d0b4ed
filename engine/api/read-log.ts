// Reads a backend's change log for a change stream, after a copy of the data if that is needed.
//
//     no position ──> copy a snapshot ──> its position ──> read a page ──> last position ─┐
//                                                            ^────────────────────────────┘
//
// 1. The only state is the position, and the backend keeps none. After a failover or a takeover, the
//    reader therefore repeats its request, and neither misses nor repeats a commit.
// 2. A copy looks like an import: it arrives in parts, and the last part has the snapshot's position.
//    The earlier parts have none, so an interrupted copy starts again.

import { FerrisError, isFerrisError } from '../base/errors.ts';
import { comparePositions, type LoggedCommit, type Position } from '../lsm/change-log.ts';
import type { KeySpan } from '../lsm/key-span.ts';
import type { Backend } from './backend.ts';
import { sleep, yieldIfDue } from './scheduling.ts';

/** A commit, or a part of a copy. */
export interface LogStep extends Omit<LoggedCommit, 'position'> {
  /** Undefined until the last part of a copy. */
  readonly position: Position | undefined;
  readonly timeMs: number;
  /** True for the first part of a copy, which replaces everything before it. */
  readonly startsCopy: boolean;
  /** True for the last part of a copy or of an import. */
  readonly endsParts: boolean;
}

/** A request cannot be canceled, so it keeps a process alive for this long after its stream ends. */
const WAIT_MS = 1000;
const RETRY_MS = 100;

/**
 * Yields each step, and undefined after a wait that found no commit, so that the caller can stop it.
 * @param span the keys to copy if `after` is undefined
 * @param follow false to stop at the last commit that was acknowledged before the first step
 */
export async function* readLog(
  backend: Backend,
  after: Position | undefined,
  span: KeySpan,
  follow: boolean,
): AsyncGenerator<LogStep | undefined, void, void> {
  let position = after;
  let end: Position | undefined;
  for (;;) {
    try {
      if (position === undefined) end = position = yield* copy(backend, span);
      if (!follow) end ??= await currentPosition(backend);
      const { commits, more } = await backend.admin.readChanges(position, follow ? WAIT_MS : 0);
      for (const commit of commits) {
        if (!follow && comparePositions(commit.position, end as Position) > 0) return;
        yield stepOf(backend, commit, position);
        position = commit.position;
      }
      if (!follow && !more) return;
      await yieldIfDue();
      if (commits.length > 0) continue;
    } catch (error) {
      if (!isTransient(error, follow)) throw error;
      throwIfReplaced(error);
      await sleep(RETRY_MS);
    }
    yield undefined;
  }
}

function stepOf({ facts }: Backend, commit: LoggedCommit, previous: Position): LogStep {
  const { version, timeMs } = commit.position;
  // On a cluster, the commits that share a version are separate transactions.
  const endsParts = !commit.isPartial && version === previous.version && facts.kind !== 'cluster';
  return { ...commit, timeMs, startsCopy: false, endsParts };
}

/** Yields the entries of a snapshot as puts, with their expiry times, and returns its position. */
async function* copy(backend: Backend, span: KeySpan): AsyncGenerator<LogStep, Position, void> {
  const snapshot = await backend.snapshot();
  let scan: number | undefined;
  try {
    const position = await backend.positionOf(snapshot);
    const range = { gte: span.start, lt: span.end, expiries: true };
    let page = await backend.openScan(range, snapshot);
    for (let startsCopy = true; ; startsCopy = false) {
      scan = page.scan;
      const isPartial = scan !== undefined;
      const part = { writes: page.entries, openEnded: [], timeMs: position.timeMs, startsCopy };
      yield {
        ...part,
        position: isPartial ? undefined : position,
        isPartial,
        endsParts: !isPartial,
      };
      if (scan === undefined) return position;
      page = await backend.nextPage(scan);
    }
  } finally {
    if (scan !== undefined) await backend.closeScan(scan).catch(ignore);
    await backend.releaseSnapshot(snapshot).catch(ignore);
  }
}

/** Unlike the log's `newest`, this includes acknowledged writes that were not yet durable. */
async function currentPosition(backend: Backend): Promise<Position> {
  const snapshot = await backend.snapshot();
  return backend
    .positionOf(snapshot)
    .finally(() => backend.releaseSnapshot(snapshot).catch(ignore));
}

/** A lost snapshot can be replaced at once. Only a reader that follows the log waits out an outage. */
function isTransient(error: unknown, follow: boolean): boolean {
  const isOutage =
    isFerrisError(error, 'FERRIS_NO_QUORUM') || isFerrisError(error, 'FERRIS_LOCKED');
  return isOutage ? follow : isFerrisError(error, 'FERRIS_TOO_OLD');
}

/** @throws FERRIS_POSITION_UNKNOWN if an outage will not end, because the cluster was replaced */
export function throwIfReplaced(error: unknown): void {
  if (!isFerrisError(error) || !error.place.replaced) return;
  const message = 'the cluster has been replaced; connect again, and start with a new copy';
  throw new FerrisError('FERRIS_POSITION_UNKNOWN', message, error.place, error);
}

/** A release fails only if the resource is already gone. */
function ignore(): void {}
