// A database behind a lossy network. When `transact` throws, the client cannot tell whether the
// transaction committed.
//
//     client ── request ───> database       lost here: nothing has happened
//     client <── response ── database       lost here: committed, but the client cannot know
//
// The database is a real in-memory one. Only `transact` goes through the simulated network, and all
// other calls are local.

import type { Database } from '../../../../../engine/index.ts';

/** The network's behavior for one call. */
export type Fate = 'arrives' | 'request lost' | 'answer lost';

export type Db = Database<'utf8'>;

/** Wraps a database so that successive calls meet the given fates. Later calls all succeed. */
export function behindNetwork(db: Db, fates: readonly Fate[], whenLost: () => unknown): Db {
  const left = [...fates];
  const transact: Db['transact'] = async (run, options) => {
    const fate = left.shift() ?? 'arrives';
    const result = fate === 'request lost' ? undefined : await db.transact(run, options);
    if (fate === 'arrives') return result as Awaited<ReturnType<typeof run>>;
    await whenLost();
    throw new Error('no response: the connection was lost');
  };
  return new Proxy(db, {
    get(target, name) {
      if (name === 'transact') return transact;
      const value: unknown = Reflect.get(target, name, target);
      return typeof value === 'function' ? value.bind(target) : value;
    },
  });
}
