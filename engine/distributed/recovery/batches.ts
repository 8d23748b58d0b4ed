// The batches that stopped log servers still have on disk.
//
// A batch that the log names and no survivor has is a gap. Gaps are normal in the older part of the
// log, because log servers delete a batch once the storage servers have persisted it. A gap matters
// only to a replica that has not applied it and holds a key that it wrote.

import type { Files } from '../../env/files.ts';
import { Batch } from '../../lsm/batch.ts';
import { type KeySpan, spansMeet, successor } from '../../lsm/key-span.ts';
import { batchName, encodeContents, resolveContents } from '../commit-batch.ts';
import type { CoordinatorState } from '../coordinator/state.ts';
import type { StoredWrites, TailEntry, TailWrites } from '../coordinator/tail.ts';
import { readBatchFiles } from '../log-server/batch-files.ts';
import type { Commit, ServerId, Version } from '../records.ts';

export class SurvivingBatches {
  readonly #contents = new Map<string, Uint8Array>();

  /** Adds the intact batches of a storage directory. @throws FERRIS_UNSUPPORTED, FERRIS_IO */
  read(directory: Files): void {
    for (const records of readBatchFiles(directory).values())
      for (const { id, contents } of records) this.#contents.set(batchName(id), contents);
  }

  /** Returns what a batch wrote at `version`, or undefined if no survivor has the batch. */
  writesOf(stored: StoredWrites, version: Version): TailWrites | undefined {
    const contents = this.#contents.get(batchName(stored.id));
    return contents && resolveContents(contents, version, stored);
  }
}

/** Returns the keys that a batch wrote, from the commits in its log record. Omits the change log. */
export function keysInRecord(
  commits: readonly Commit[],
  stored: StoredWrites,
  version: Version,
): TailWrites {
  return resolveContents(encodeContents(commits), version, { ...stored, isLogged: false });
}

/**
 * Returns the ranges that an entry of a snapshot's tail may have written, as range deletes. A
 * snapshot has only the entry's recipients, but a write goes to every replica of its range. One
 * replica that was listed at the time and is not a recipient therefore rules the range out.
 */
export function keysInSnapshot(
  { map, tail }: CoordinatorState,
  { version, servers }: TailEntry,
): TailWrites {
  const laterJoins = tail.mapChanges
    .flatMap((change) => (change.version > version ? change.roles : []))
    .filter(({ role }) => role === 'joins');
  const joinedLater = (server: ServerId, range: KeySpan): boolean =>
    laterJoins.some((join) => join.server === server && spansMeet(join, range));
  const ranges = map.ranges.filter((range) =>
    range.replicas.every(({ server }) => servers.includes(server) || joinedLater(server, range)),
  );
  const keys = new Batch(64);
  for (const { start, end } of ranges) keys.deleteRange(start, end ?? successor(start));
  return { batch: keys.bytes, openEnded: ranges.flatMap(({ end }, i) => (end ? [] : [i])) };
}
