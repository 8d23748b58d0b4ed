// A transaction on several attached databases commits when SQLite deletes its super-journal
// (https://sqlite.org/atomiccommit.html). The rollback journal of each database ends with that path:
//
//     ...pages...   path   length (4 bytes)   sum of the path's bytes (4)   magic number (8)
//
// The staging database cannot see the super-journal, so it would take every such transaction for
// committed. The load therefore decides, and edits its own copy of the journal to match.

import { type ScratchFile, viewAt } from './scratch.ts';

/** Looks for a super-journal. It has `moved` if it is not at `path`, but beside the database. */
export type FindSuperJournal = (path: string) => 'present' | 'moved' | 'absent';

const TRAILER_BYTES = 16;
const MAGIC = 0xd9d505f920a163d7n;
const PATH_BYTES_MAX = 4096;

/** Keeps the journal only if its transaction must be undone. Returns warnings. */
export function resolveSuperJournal(journal: ScratchFile, find?: FindSuperJournal): string[] {
  const path = readPath(journal);
  if (path === undefined) return [];
  const state = find?.(path) ?? 'unknown';
  // Without its trailer, it is an ordinary journal, which SQLite rolls back.
  journal.truncate(state === 'absent' ? 0 : journal.sizeBytes - TRAILER_BYTES);
  if (state === 'present') return [];
  const name = `its super-journal ${JSON.stringify(path)}`;
  const outcomes = {
    absent: `was kept, as in SQLite, because ${name} does not exist; if the database was copied without that file, the transaction may be incomplete, so load the original`,
    moved: `was undone, because ${name} was moved with the database; SQLite would not find that file, and could keep part of the transaction`,
    unknown: `was undone, although it has committed if ${name} no longer exists; the load command checks for that file`,
  };
  return [`an interrupted transaction on several databases ${outcomes[state]}`];
}

function readPath(journal: ScratchFile): string | undefined {
  const end = journal.sizeBytes - TRAILER_BYTES;
  // SQLite ignores a journal that starts with zero.
  if (end <= 0 || journal.read(0, 1)[0] === 0) return undefined;
  const trailer = viewAt(journal, end, TRAILER_BYTES);
  const length = trailer.getUint32(0);
  if (trailer.getBigUint64(8) !== MAGIC || length === 0 || length > Math.min(end, PATH_BYTES_MAX))
    return undefined;
  const path = journal.read(end - length, length);
  // The writer added C chars, which are signed on some processors and unsigned on others.
  const sums = [path, Int8Array.from(path)].map((bytes) => [...bytes].reduce((a, b) => a + b));
  return sums.includes(trailer.getInt32(4)) ? new TextDecoder().decode(path) : undefined;
}
