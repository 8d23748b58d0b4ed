// Mutants of the change log. The scenario `database-changes` must catch those of the cluster and the
// archive, and the crash test of the embedded change log must catch those of the store.

import type { Mutant, StorageMutant } from './mutant.ts';

type Bug = readonly [name: string, why: string, file: string, find: string, replace: string];

const READER = 'distributed/client/changes.ts';
const ENTRIES = 'distributed/change-log/entries.ts';
const SEGMENTS = 'lsm/changes/segments.ts';

const CLUSTER_AND_ARCHIVE: readonly Bug[] = [
  [
    'a reader ignores the oldest position',
    'it skips the commits that were discarded',
    READER,
    "comparePositions(after, oldest) < 0 ? { outcome: 'expired', oldest } : undefined",
    'undefined',
  ],
  [
    'a backup gets the newest position',
    'the commits since its version are never replayed',
    READER,
    'waitFor(reading(client, range, readPoint, held));',
    'readLatest(client, range);',
  ],
  [
    'log servers omit the change log',
    'the commits of their batches are missing from it',
    'distributed/commit-batch.ts',
    '    outcome,\n  );',
    '    { ...outcome, isLogged: false },\n  );',
  ],
  [
    'a batch logs only its first commit',
    'consumers miss the other commits',
    ENTRIES,
    'if (batch.length > BatchHeader.size)',
    'if (batch.length > BatchHeader.size && commits.length === 0)',
  ],
  [
    'the log forgets unbounded deletes',
    'a consumer deletes less than the database did',
    ENTRIES,
    'commits.push({ batch, openEnded, index: i + gaps })',
    'commits.push({ batch, openEnded: [], index: i + gaps })',
  ],
  [
    'a range delete reaches the log',
    'an application erases the retained commits',
    'distributed/commit-batch.ts',
    'committed.map(withoutLogKeys)',
    'committed',
  ],
  [
    "the log's replicas are not fed",
    'they miss the commits that write only to other ranges',
    'distributed/coordinator/state.ts',
    'this.map.serversOf(LOG_SPAN, servers);',
    '',
  ],
  [
    'retention deletes retained segments',
    'a consumer near the oldest position misses its commits',
    'distributed/change-log/retained-log.ts',
    'const end = partKey(this.oldest.version + 1);',
    'const end = partKey((this.segments[1]?.last ?? this.oldest).version + 1);',
  ],
  [
    'an archive is not synced',
    'a power failure loses commits that were reported as saved',
    'archive/writer.ts',
    'sync(this.#options.files, segment.fileName);',
    "if (records[0]?.kind === 'start') sync(this.#options.files, segment.fileName);",
  ],
  [
    'a backup in an archive is not synced',
    'the segments survive without it',
    'archive/writer.ts',
    'syncFile(this.#file);',
    '',
  ],
  [
    'a restore to a time stops early',
    'it omits the commits of that millisecond',
    'archive/restore.ts',
    'position.timeMs > until',
    'position.timeMs >= until',
  ],
  [
    'a replay leaves unbounded deletes short',
    'deleted keys return in the restored database',
    'archive/replay.ts',
    'openEnded.length > 0 ?',
    'false ?',
  ],
];

const EMBEDDED: readonly Bug[] = [
  [
    'a consumer reads unsynced commits',
    'a power failure undoes what it has seen',
    'lsm/changes/reader.ts',
    'position.version > durableSequence',
    'false',
  ],
  [
    'retained logs are deleted',
    'a flush takes commits away from consumers',
    'lsm/obsolete-files.ts',
    'retained.has(file.number)',
    'false',
  ],
  [
    'a commit takes the time of the clock',
    'times decrease when the clock steps back',
    SEGMENTS,
    'Math.max(this.#newest.timeMs, Math.floor(nowMs))',
    'Math.floor(nowMs)',
  ],
  [
    'recovery ignores the times of commits',
    'saved positions become unknown after a restart',
    SEGMENTS,
    'this.#timeMs = decodeTime(payload);',
    '',
  ],
  [
    'unsynced commits are discarded',
    'the log starts after a commit that a crash undoes',
    SEGMENTS,
    'if (last.version > durableSequence) return false;',
    '',
  ],
  [
    "an import's edit omits the change log",
    'after a crash, consumers never see the import',
    'lsm/ingest.ts',
    '[...changeLog.segments, ...imported]',
    'changeLog.segments',
  ],
];

function mutantOf([name, why, file, find, replace]: Bug): Omit<Mutant, 'scenario'> {
  return { name, why, edits: [{ file: `engine/${file}`, find, replace }] };
}

export const CHANGE_MUTANTS: readonly Mutant[] = CLUSTER_AND_ARCHIVE.map((bug) => ({
  ...mutantOf(bug),
  scenario: 'database-changes',
}));

export const EMBEDDED_CHANGE_MUTANTS: readonly StorageMutant[] = EMBEDDED.map((bug) => ({
  ...mutantOf(bug),
  test: 'tests/engine/lsm/changes/crash.test.ts',
}));
