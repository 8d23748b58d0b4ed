// Hands committed entries to the state machine, and compacts the log after a snapshot.
//
//     committed and locally durable ─> applied ─> in a durable snapshot ─> compacted
//
// The state machine is never ahead of the log on its own disk, so a restarted server finds every
// entry that it has applied in either its log or its snapshot.

import { assert } from '../base/assert.ts';
import type { Core } from './core.ts';
import { entryBytes, type RaftLog } from './log.ts';
import type { Entry, LogIndex, SnapshotMeta } from './message.ts';

const NONE: readonly never[] = [];
/** The share of `keptBytesMax` for an unresponsive follower, which may never return. */
const UNRESPONSIVE_SHARE = 1 / 8;

/** Returns the snapshot to restore, once the log on disk records that it starts after it. */
export function takeRestore(core: Core): SnapshotMeta | undefined {
  const { restoring } = core;
  if (restoring === undefined || restoring.sequence > core.persistence.durableSequence)
    return undefined;
  core.restoring = undefined;
  core.handedIndex = restoring.meta.index;
  return restoring.meta;
}

/** Returns the entries to apply: committed (paper, figure 2, all servers) and locally durable. */
export function takeCommitted(core: Core): readonly Entry[] {
  const to = Math.min(core.commitIndex, core.persistence.persistedIndex);
  if (to <= core.handedIndex || core.restoring !== undefined) return NONE;
  const entries = core.log.slice(core.handedIndex + 1, to);
  core.handedIndex = to;
  return entries;
}

/** Discards log entries that a durable snapshot at `index` covers (paper, 7). */
export function onCompact(core: Core, index: LogIndex): void {
  assert(index <= core.handedIndex, 'snapshot index is beyond the applied index');
  const term = core.log.termAt(index);
  if (index <= core.snapshot.index || term === undefined) return;
  core.snapshot = { index, term, configuration: core.configurations.at(index) };
  core.persistence.compact(core.snapshot);
  core.configurations.compact(index);
  const start = index - keptEntries(core, index);
  if (start > core.log.startIndex) core.compactLog(start);
}

/**
 * The number of entries up to `index` that a leader retains for lagging followers. Entries are
 * cheaper to send than a snapshot, and a follower that receives a snapshot continues from its end.
 */
function keptEntries(core: Core, index: LogIndex): number {
  const { keptEntriesMax, keptBytesMax, electionTicksMax } = core.settings;
  let kept = 0;
  for (const { sending, matchIndex, heardTicks } of core.leadership?.peers ?? NONE) {
    const needed = Math.min(index - (sending?.meta.index ?? matchIndex), keptEntriesMax);
    const isResponsive = core.nowTicks - heardTicks < electionTicksMax;
    const bytesMax = isResponsive ? keptBytesMax : keptBytesMax * UNRESPONSIVE_SHARE;
    kept = Math.max(kept, countWithin(core.log, index, needed, bytesMax));
  }
  return kept;
}

/** Counts the entries, backward from `last`, that fit within both limits. */
function countWithin(log: RaftLog, last: LogIndex, countMax: number, bytesMax: number): number {
  let count = 0;
  for (let bytes = 0; count < Math.min(countMax, last - log.startIndex); count++) {
    bytes += entryBytes(log.entryAt(last - count)!);
    if (bytes > bytesMax) break;
  }
  return count;
}
