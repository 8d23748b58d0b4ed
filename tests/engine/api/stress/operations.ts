// The operations from which a seed chooses.

import { commit, encodeRange, randomRead, readKeys, readRange } from './calls.ts';
import { backup, checkpoint, exportRange, importKeys } from './copies.ts';
import {
  followChanges,
  liveQuery,
  resumeChanges,
  retainChanges,
  watchNextWrite,
  watchSeenValue,
} from './listeners.ts';
import { show, type Write } from './model.ts';
import { check, type Session, type Target } from './session.ts';
import {
  invalidCall,
  overtakenTransaction,
  randomTransaction,
  rereadingTransaction,
  shortTransaction,
  slowTransaction,
  syncTransaction,
} from './transactions.ts';

type Operations = Readonly<Record<string, (session: Session) => Promise<unknown>>>;

const write = (session: Session) => commit(session, [session.inputs.write()]);

/** Unlike `Promise.all`, waits for every call before it reports an error. */
export async function settleAll(
  session: Session,
  calls: readonly Promise<unknown>[],
): Promise<void> {
  await Promise.all(calls.map((call) => call.catch(session.excuse)));
}

/** Lookups and scans find a key's newest version in different ways. */
export async function readEverything(session: Session): Promise<void> {
  await session.read('scan of all keys', () => readRange(session, session.db));
  await session.read('lookup of all keys', () => readKeys(session.db, session.inputs.keys));
}

const EVERYWHERE: Operations = {
  write,
  readEverything,
  randomTransaction,
  rereadingTransaction,
  slowTransaction,
  overtakenTransaction,
  watchSeenValue,
  watchNextWrite,
  liveQuery,
  followChanges,
  resumeChanges,
  retainChanges,
  exportRange,
  backup,
  invalidCall,
  smallImport: (session) => importKeys(session, session.random.pick([0, 1, 1, 1, 3])),
  mediumImport: (session) => importKeys(session, session.random.between(20, 40)),
  largeImport: (session) => importKeys(session, session.random.pick([100, 400])),
  read: (session) => session.read('read', () => randomRead(session, session.db)),

  batch(session) {
    const length = session.random.pick([0, 2, 5, 40]);
    return commit(
      session,
      Array.from({ length }, () => session.inputs.write()),
    );
  },

  async steadyWrites(session) {
    for (let count = session.random.pick([3, 3, 30]); count > 0; count--) {
      await write(session);
      await session.idle(70);
    }
  },

  async snapshot(session) {
    const [step, takenMs] = [session.begin('snapshot'), Date.now()];
    const snapshot = await session.db.snapshot();
    session.end(step);
    try {
      for (let reads = 0; reads < 3; reads++) {
        await session.pause();
        const fromMs = session.isCluster ? takenMs : Date.now();
        step.items.push(await session.timed(() => randomRead(session, snapshot), fromMs));
      }
    } finally {
      await Promise.all([snapshot.release(), snapshot.release()]);
    }
  },

  async verify(session) {
    const report = await session.db.verify();
    const mayHaveNoise = session.run.target.hardware?.mayHaveNoise;
    const isNoise = mayHaveNoise && report.problems.every(({ message }) => /format/.test(message));
    const isValid =
      (report.valid || isNoise) && report.files.every(({ state }) => state !== 'missing');
    const mayBeUnreadable = session.hasLostPower || session.hasIoError;
    check(isValid || mayBeUnreadable, `verify must find no damage: ${show(report)}`);
  },
};

async function flush(session: Session): Promise<void> {
  const onDurable = session.barrier();
  await session.db.flush();
  onDurable();
}

const EMBEDDED: Operations = {
  flush,
  smallTable: (session) => settleAll(session, [write(session), flush(session)]),
  burst: (session) =>
    settleAll(
      session,
      Array.from({ length: 12 }, () => write(session)),
    ),

  async compact(session) {
    const onDurable = session.barrier();
    await session.db.compact(
      session.random.chance(1, 2) ? {} : encodeRange(session.inputs.range()),
    );
    onDurable();
  },

  async setOptions({ db, inputs }) {
    const tuning = inputs.tuning();
    const { tableBytes } = await db.setOptions(tuning);
    check(tableBytes === tuning.tableBytes, 'setOptions must return the new options');
  },

  async properties({ db }) {
    const { durableSequence, lastSequence } = await db.properties();
    check(durableSequence <= lastSequence, 'only a write that exists can be durable');
  },
};

const IN_THIS_THREAD: Operations = {
  syncTransaction,
  checkpoint,

  /** Each kind of commit, alone or in a group, must become durable without help from a later one. */
  async commitsThenIdle(session) {
    const { random } = session;
    const kinds = [write, shortTransaction, syncTransaction];
    const usual = random.pick(kinds);
    const commitAny = () => (random.chance(3, 4) ? usual : random.pick(kinds))(session);
    await settleAll(session, Array.from({ length: random.between(1, 3) }, commitAny));
    await session.idle(2000);
  },

  /**
   * Scans over deleted keys repeatedly. If some keys remain, the gaps are too short to be remembered
   * as empty spans, and the scans make the housekeeper remove the tombstones.
   */
  async pollEmptyQueue(session) {
    const { db, inputs, random } = session;
    if (!random.chance(1, 8)) return;
    const keepsSome = random.chance(2, 3);
    const write = (key: string, index: number): Write =>
      keepsSome && index % 40 === 0 ? inputs.put(key) : { type: 'delete', key };
    await commit(session, inputs.keys.map(write));
    if (random.chance(1, 2)) await flush(session);
    for (let polls = 0; polls < 160; polls++) Array.from(db.scanSync({ limit: 10 }));
  },
};

export function operationsOf({ kind }: Target): Operations {
  if (kind === 'cluster') return EVERYWHERE;
  return { ...EVERYWHERE, ...EMBEDDED, ...(kind === 'local' && IN_THIS_THREAD) };
}

/** Loads an empty database with compaction turned off, and then compacts it once. */
export async function preload(session: Session): Promise<void> {
  const { db, inputs } = session;
  const { compaction, tableBytes } = await db.setOptions({});
  await db.setOptions({ compaction: 'none', tableBytes: 1 << 16 });
  await commit(
    session,
    inputs.keys.map((key) => inputs.put(key)),
  );
  await db.compact();
  await db.setOptions({ compaction, tableBytes });
}

/** Checks that overlapping calls of `compact` remove deleted values. No reader may be open. */
export async function eraseValues(session: Session): Promise<void> {
  const { db, inputs, random, run } = session;
  if ((await db.changeLog()) !== undefined) return;
  const keys = new Set([inputs.key(), inputs.key(), inputs.key()]);
  const puts = [...keys].map((key) => ({ type: 'put' as const, key, value: inputs.uniqueValue() }));
  for (const put of puts) {
    await commit(session, [put]);
    const snapshot = await db.snapshot();
    try {
      if (random.chance(1, 2)) await flush(session);
      await commit(session, [{ type: 'delete', key: put.key }]);
      await flush(session);
    } finally {
      await snapshot.release();
    }
  }
  const erasures = puts.map(async ({ key, value }) => {
    await db.compact(encodeRange({ gte: key, lte: key }));
    check(!run.target.hardware!.holds(value), `compact must remove ${show(value)} from the files`);
  });
  await settleAll(session, erasures);
}
