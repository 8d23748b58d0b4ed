// Keeps `last_insert_rowid()` and `changes()` continuous for a caller that sees one connection,
// although its statements run in several sessions.

import type { Session } from '../context.ts';

type Counters = Pick<Session, 'lastInsertId' | 'changes'>;

/** Copies the counters into `session`. The returned function copies them back if they changed. */
export function borrowCounters(shared: Counters, session: Counters): () => void {
  const { lastInsertId, changes } = shared;
  Object.assign(session, { lastInsertId, changes });
  return () => {
    if (session.lastInsertId !== lastInsertId) shared.lastInsertId = session.lastInsertId;
    if (session.changes !== changes) shared.changes = session.changes;
  };
}
