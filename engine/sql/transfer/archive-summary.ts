// Summarizes each commit of an archive: its tables and the numbers of rows that it changed.
//
// The log alone is not enough. Table names are in the backup, and a range delete, such as DROP TABLE
// or DELETE without WHERE, does not say how many rows it removed. The commits are therefore replayed
// onto a temporary store, in which each range is counted just before it is deleted.

import { type ArchivePoint, runYielding } from '../../api/archive.ts';
import { ArchiveReader } from '../../archive/reader.ts';
import { Replay } from '../../archive/replay.ts';
import { EMPTY_BYTES, sharedPrefixBytes, show } from '../../base/bytes.ts';
import type { Files } from '../../env/files.ts';
import { mountIgnoringLock, nodeFiles } from '../../env/node/files-node.ts';
import { readBatch } from '../../lsm/batch.ts';
import { formatPosition, type LoggedCommit, type Position } from '../../lsm/change-log.ts';
import { KIND_DELETE, KIND_DELETE_RANGE } from '../../lsm/entry.ts';
import type { ScanRange } from '../../lsm/scan.ts';
import type { Store } from '../../lsm/store.ts';
import { DEFAULT_PREFIX } from '../context.ts';
import { dataPrefix } from '../storage/keys.ts';
import { ChangeDecoder } from '../streams/decoder.ts';

/** The changes to one table or, if `table` is null, to the keys outside SQL. */
export interface Tally {
  readonly table: string | null;
  written: number;
  deleted: number;
  /** Changes to the table's definition, such as 'dropTable'. */
  readonly schema: string[];
  firstKey?: string;
}

export interface CommitSummary {
  readonly position: string;
  /** The position of the previous commit, which `--until` needs in order to leave this one out. */
  readonly before: string;
  readonly timeMs: number;
  readonly changes: readonly Tally[];
}

/** The interval that an archive can restore; see `ArchiveExtent`. */
export interface ArchiveSummary {
  readonly from: ArchivePoint;
  readonly to: ArchivePoint;
  readonly commits: number;
  readonly segments: number;
  readonly problem: string | null;
}

/** Calls `visit` for each commit, with the parts of an import combined. It needs Node. */
export async function summarizeArchive(
  directory: string,
  scratchDirectory: string,
  visit: (summary: CommitSummary) => void,
  signal?: AbortSignal,
): Promise<ArchiveSummary> {
  const archive = mountIgnoringLock(directory);
  const scratch = await nodeFiles(scratchDirectory).mount();
  try {
    const reader = new ArchiveReader(archive.files);
    await runYielding(summarize(archive.files, reader, scratch.files, visit), signal);
    const { oldest, newest, completeMs, commits, segments, problem = null } = reader.extent;
    const from = { position: formatPosition(oldest), timeMs: oldest.timeMs };
    const to = { position: formatPosition(newest), timeMs: completeMs };
    return { from, to, commits, segments, problem };
  } finally {
    await Promise.all([archive.close(), scratch.close()]);
  }
}

function* summarize(
  archive: Files,
  reader: ArchiveReader,
  scratch: Files,
  visit: (summary: CommitSummary) => void,
): Generator<void, void, void> {
  // Only keys are counted, so the application's merge function can be replaced by any other.
  const replay = yield* Replay.begin(archive, reader.oldest, scratch, () => EMPTY_BYTES);
  try {
    const decoder = new ChangeDecoder();
    for (const scan = replay.store.scan({ prefix: decoder.catalogPrefix }); scan.next();)
      decoder.load(scan.key, scan.value);
    let before: Position = reader.oldest;
    let changes: Tally[] = [];
    for (const commit of reader.commits()) {
      tallyRows(commit, decoder, replay.store, changes);
      tallyKeys(commit, replay.store, changes);
      replay.apply(commit);
      yield;
      if (commit.isPartial) continue;
      const { position } = commit;
      const positions = { position: formatPosition(position), before: formatPosition(before) };
      visit({ ...positions, timeMs: position.timeMs, changes });
      before = position;
      changes = [];
    }
  } finally {
    replay.undo();
  }
}

function tallyRows(
  commit: LoggedCommit,
  decoder: ChangeDecoder,
  store: Store,
  into: Tally[],
): void {
  const { tables } = decoder;
  for (const { type, table } of decoder.decode(commit)) {
    const tally = tallyOf(into, table ?? null);
    if (type === 'put' || type === 'unreadable') tally.written++;
    else if (type === 'delete') tally.deleted++;
    else if (type !== 'deleteAll') tally.schema.push(type);
    const emptied = type === 'deleteAll' || type === 'dropTable';
    const id = emptied ? tables.find(({ name }) => name === table)?.id : undefined;
    if (id !== undefined)
      tally.deleted = countKeys(store, { prefix: dataPrefix(DEFAULT_PREFIX, id, 0) });
  }
}

function tallyKeys({ writes, openEnded }: LoggedCommit, store: Store, into: Tally[]): void {
  let index = 0;
  readBatch(writes, (kind, key, value) => {
    const end = openEnded.includes(index++) ? undefined : value;
    if (sharedPrefixBytes(key, DEFAULT_PREFIX) === DEFAULT_PREFIX.length) return;
    const tally = tallyOf(into, null);
    tally.firstKey ??= show(key);
    if (kind === KIND_DELETE_RANGE) tally.deleted += countKeys(store, { gte: key, lt: end });
    else if (kind === KIND_DELETE) tally.deleted++;
    else tally.written++;
  });
}

function tallyOf(tallies: Tally[], table: string | null): Tally {
  const tally = tallies.find((each) => each.table === table);
  if (tally === undefined) tallies.push({ table, written: 0, deleted: 0, schema: [] });
  return tally ?? (tallies.at(-1) as Tally);
}

function countKeys(store: Store, range: ScanRange): number {
  let count = 0;
  for (const scan = store.scan(range); scan.next();) count++;
  return count;
}
