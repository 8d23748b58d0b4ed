// A database behind a network that loses messages, as a client sees it: `transact` throws, and the
// transaction was made or wasn't.
//
//     client ── request ──> database        lost here: nothing has happened
//     client <── answer ─── database        lost here: it is committed, and the client can't know
//
// The database is the real one, in memory. Only `transact` goes over the network; what the reader's
// code does besides is done as if it were local.

import type { Database } from '../../../../../engine/index.ts';

/** What becomes of a call. */
export type Fate = 'arrives' | 'request lost' | 'answer lost';

export type Db = Database<'utf8'>;

/** What is lost, call after call; when there are no more of them, everything arrives. */
export function behindNetwork(db: Db, fates: readonly Fate[], whenLost: () => unknown): Db {
  const left = [...fates];
  const transact: Db['transact'] = async (run, options) => {
    const fate = left.shift() ?? 'arrives';
    const result = fate === 'request lost' ? undefined : await db.transact(run, options);
    if (fate === 'arrives') return result as Awaited<ReturnType<typeof run>>;
    await whenLost();
    throw new Error('no answer: the connection was lost');
  };
  return new Proxy(db, {
    get(target, name) {
      if (name === 'transact') return transact;
      const value: unknown = Reflect.get(target, name, target);
      return typeof value === 'function' ? value.bind(target) : value;
    },
  });
}
