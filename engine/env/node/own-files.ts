// Recognizes the files that any release writes to a directory, so that `destroy` can leave the
// application's files alone. LevelDB's DestroyDB also goes by the names.
//
// The layers that choose these names are above this one. A test therefore checks the patterns
// against the directories of every release.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** A server's later stores have the prefix of their generation. */
const STORE_FILE = /^(rebuild-\d+\.|g\d{6,}-)?(\d{6,}\.(wal|sst|man|btree)|superblock-[01])$/;
const SEAL = /^sealed-\d+$/;
const SERVER_FILE = /^(\d{6,}\.(rft|snp|run|val)|(identity|watermark)-\d+|log-loss|diverged)$/;
const ARCHIVE_FILE = /^(\d{6,}\.seg|last-segment-\d{6,})$/;

/** Reports whether `name` is that of a store's file, a Raft log or a snapshot. */
export function isDataName(name: string): boolean {
  return STORE_FILE.test(name) || /^\d{6,}\.(rft|snp)$/.test(name);
}

/** Reports whether a directory with these entries has a LevelDB, RocksDB, Pebble or Badger database. */
export function hasForeignFiles(entries: readonly string[]): boolean {
  return [/^MANIFEST(-\d+)?$/, /^(CURRENT|KEYREGISTRY|OPTIONS-\d+)$/].every((pattern) =>
    entries.some((name) => pattern.test(name)),
  );
}

/** Returns those of the files in `directory` that the engine has written. */
export function ownFiles(directory: string, names: readonly string[]): string[] {
  return names.filter((name) => {
    // An application may use these two names too, so they need more evidence.
    if (name === 'base.backup') return names.some((other) => other.startsWith('last-segment-'));
    if (name === 'server.json')
      return readFileSync(join(directory, name)).includes('"coordinators":');
    return [STORE_FILE, SEAL, SERVER_FILE, ARCHIVE_FILE].some((pattern) => pattern.test(name));
  });
}
