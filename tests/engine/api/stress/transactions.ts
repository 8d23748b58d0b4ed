// Random transactions. An attempt adds two steps to the history:
//
//     snapshot   all its reads fit one state, together with its own writes
//     commit     the reads that its isolation level protects still fit the state that it changes

import { isFerrisError, type Transaction } from '../../../../engine/index.ts';
import { ISOLATIONS, type Isolation } from '../../../../engine/txn/transaction-state.ts';
import { INVALID_CALLS } from '../invalid-calls.ts';
import {
  callWrite,
  commit,
  encodeRange,
  type Query,
  randomRead,
  randomSyncRead,
  readKeys,
  readRange,
} from './calls.ts';
import { importKeys } from './copies.ts';
import type { Step } from './history.ts';
import { WRITE_TYPES } from './inputs.ts';
import { contains, type Range, type Read, type Seen, show, type Write } from './model.ts';
import { check, type Session } from './session.ts';

const ROLLBACK = new Error('thrown by the transaction');

/** One run of a transaction's function. */
class Attempt {
  readonly snapshot: Step;
  /** Set when the function has returned. */
  commit: Step | undefined;
  readonly writes: Write[] = [];
  readonly #session: Session;
  readonly #tx: Transaction;
  readonly #isolation: Isolation;
  readonly #beganMs = Date.now();
  /** The writes and the protected reads. */
  readonly #validated: (Read | Write)[] = [];
  readonly #writeConflicts: Range[] = [];
  /** The keys for which a conflict is certain. */
  readonly #pointReads: string[] = [];
  #hasOtherReads = false;

  constructor(session: Session, tx: Transaction, isolation: Isolation) {
    this.#session = session;
    this.#tx = tx;
    this.#isolation = isolation;
    this.snapshot = session.begin(`reads of a ${isolation} transaction`);
  }

  /** Call it first, so that it fixes the snapshot. */
  async readKey(key: string): Promise<void> {
    const isProtected = this.#isolation === 'serializable';
    await this.#read(() => readKeys(this.#tx, [key]), isProtected);
    if (isProtected) this.#pointReads.push(key);
    this.#session.end(this.snapshot);
  }

  /** Like `readKey`, for a serializable transaction. */
  async scan(range: Range): Promise<void> {
    this.#hasOtherReads = true;
    await this.#read(() => readRange(this.#session, this.#tx, range), true);
    this.#session.end(this.snapshot);
  }

  async write(write = this.#session.inputs.write()): Promise<void> {
    if (this.#isolation === 'snapshot') {
      this.#hasOtherReads = true;
      if (write.type === 'put' || write.type === 'delete')
        await this.#read(() => readKeys(this.#tx.snapshot, [write.key]), true);
    }
    this.#session.issue([write], () => callWrite(this.#tx, write));
    for (const list of [this.writes, this.#validated, this.snapshot.items]) list.push(write);
  }

  /** Reads with `read`, which may cause a conflict with any commit. */
  readAny(read: (tx: Transaction) => Promise<Seen>): Promise<void> {
    const isProtected = this.#isolation === 'serializable';
    this.#hasOtherReads ||= isProtected;
    return this.#read(() => read(this.#tx), isProtected);
  }

  randomCall(): unknown {
    const [session, tx] = [this.#session, this.#tx];
    const range = session.inputs.range();
    return session.random.pick<() => unknown>([
      () => this.write(),
      () => this.write(),
      () => session.pause(),
      () => this.#read(() => randomRead(session, tx.snapshot), false),
      () => this.readAny(() => randomRead(session, tx)),
      () => {
        this.#hasOtherReads = true;
        tx.addReadConflict(encodeRange(range));
        return this.#read(
          () => readRange(session, tx.snapshot, range),
          this.#isolation !== 'read committed',
        );
      },
      () => {
        this.#hasOtherReads ||= this.#isolation === 'snapshot';
        tx.addWriteConflict(encodeRange(range));
        this.#writeConflicts.push(range);
      },
      () => invalidCall(session, tx),
    ])();
  }

  async #read(read: () => Promise<Seen>, isProtected: boolean): Promise<void> {
    const session = this.#session;
    if (this.#isolation === 'read committed') {
      (await session.read('read committed', read)).items.unshift(...this.writes);
      return;
    }
    const item = await session.timed(read, session.isCluster ? this.#beganMs : Date.now());
    this.snapshot.items.push(item);
    if (isProtected) this.#validated.push(item);
  }

  end(): void {
    const session = this.#session;
    if (this.snapshot.isOptional) session.end(this.snapshot);
    const label = `commit of ${this.snapshot.invoked}: ${show(this.writes)}`;
    this.commit = session.begin(label, this.snapshot, session.lastWrite);
    session.writeConflicts.set(this.commit, this.#writeConflicts);
  }

  /** False if the transaction may count as read-only, which is not validated. */
  get hasEffect(): boolean {
    const { keys } = this.#session.inputs;
    return this.writes.some((write) => keys.some((key) => affects(write, key)));
  }

  /** Returns the items of the commit. A value that has expired meanwhile causes no conflict. */
  items(): Step['items'] {
    const expired = this.#session.run.expiring.filter(
      ({ expiry }) => expiry!.toMs >= this.#beganMs && expiry!.fromMs <= Date.now(),
    );
    const keys = new Set(expired.map(({ key }) => key));
    return this.#validated.map((item) =>
      item.type === 'read' ? { ...item, seen: item.seen.filter(([key]) => !keys.has(key)) } : item,
    );
  }

  /** Checks that a commit which overlapped this attempt can be the cause of its conflict. */
  expectCause(): void {
    const { steps, writeConflicts, whenEnded } = this.#session;
    const endedAt = this.#session.tick();
    const isCause = (step: Step): boolean => {
      if (step === this.commit || step.invoked > endedAt || step.returned < this.snapshot.invoked)
        return false;
      if (this.#hasOtherReads) return step.commits || writeConflicts.has(step);
      const isWritten = (key: string) => step.items.some((item) => affects(item, key));
      return this.#isDeclaredBy(step) || (step.commits && this.#pointReads.some(isWritten));
    };
    whenEnded.push(() => check(steps.some(isCause), `${this.commit?.label} must not conflict`));
  }

  /** Checks that no transaction declared a conflict while this one was certainly open. */
  expectNoDeclaredConflict(): void {
    for (const step of this.#session.writeConflicts.keys()) {
      const isInside =
        step.invoked > this.snapshot.returned && step.returned < this.commit!.invoked;
      const hasWritten = step.items.some(({ type }) => type === 'put');
      check(
        !(isInside && hasWritten && this.#isDeclaredBy(step)),
        'addWriteConflict must cause a conflict',
      );
    }
  }

  #isDeclaredBy(step: Step): boolean {
    const ranges = this.#session.writeConflicts.get(step) ?? [];
    return ranges.some((range) => this.#pointReads.some((key) => contains(range, key)));
  }
}

function affects(item: Read | Write, key: string): boolean {
  if (item.type === 'read') return false;
  return item.type === 'deleteRange' ? contains(item.range, key) : item.key === key;
}

async function transact(
  session: Session,
  isolation: Isolation,
  triesMax: number,
  body: (attempt: Attempt) => Promise<void>,
) {
  const sync = session.inputs.sync();
  const options = { isolation, sync, triesMax, ...(!session.isCluster && { ageMsMax: 3_600_000 }) };
  let attempt: Attempt | undefined;
  let callbacks = 0;
  try {
    await session.db.transact(async (tx) => {
      attempt?.expectCause();
      const current = new Attempt(session, tx, isolation);
      attempt = current;
      tx.onCommit(() => callbacks++);
      await body(current);
      current.end();
    }, options);
  } catch (error) {
    check(callbacks === 0, 'onCommit must not run without a commit');
    if (isFerrisError(error, 'FERRIS_CONFLICT')) return attempt!.expectCause();
    if (error === ROLLBACK || (session.isCluster && isFerrisError(error, 'FERRIS_TOO_OLD'))) return;
    if (attempt?.commit) session.reject(attempt.commit, attempt.items(), error);
    throw error;
  }
  check(attempt?.commit && callbacks === 1, 'onCommit must run once');
  if (attempt.hasEffect) {
    attempt.expectNoDeclaredConflict();
    session.acknowledge(attempt.commit, attempt.items(), sync);
  } else if ((sync ?? session.run.sync) === 'full' && attempt.snapshot.items[0]?.type === 'read')
    session.recovery.after.push(attempt.snapshot);
}

export function randomTransaction(session: Session): Promise<void> {
  const { random, inputs } = session;
  return transact(session, random.pick(ISOLATIONS), random.pick([1, 3]), async (attempt) => {
    if (random.chance(3, 4)) await attempt.readKey(inputs.key());
    for (let calls = random.between(1, 6); calls > 0; calls--) await attempt.randomCall();
    if (random.chance(1, 10)) throw ROLLBACK;
  });
}

/**
 * Scans across each of its own writes. It usually rolls back, and can then use every kind of write:
 * a run that commits range deletes has few keys left for them to hide.
 */
export function rereadingTransaction(session: Session): Promise<void> {
  const { random, inputs } = session;
  return transact(session, random.pick(ISOLATIONS), 1, async (attempt) => {
    const rollsBack = random.chance(3, 4);
    await attempt.readKey(inputs.key());
    for (let writes = random.between(1, 4); writes > 0; writes--) {
      const write = inputs.write(rollsBack ? random.pick(WRITE_TYPES) : undefined);
      await attempt.write(write);
      await attempt.readAny((tx) => readRange(session, tx, queryAcross(session, write)));
    }
    if (rollsBack) throw ROLLBACK;
  });
}

/** Returns a scan that starts with the keys of a write, and continues beyond them. */
function queryAcross({ random, inputs }: Session, write: Write): Query {
  const keys = inputs.keys.filter((key) => affects(write, key));
  const limit = random.pick([undefined, 1, 3, 10]);
  if (random.chance(1, 2)) return { gte: keys[0] ?? inputs.key(), limit };
  return { lte: keys.at(-1) ?? inputs.key(), reverse: true, limit };
}

/** Commits in the tick in which it starts, and so shares a group with the calls beside it. */
export function shortTransaction(session: Session): Promise<void> {
  return transact(session, 'serializable', 3, async (attempt) => {
    if (session.random.chance(1, 2)) await attempt.readKey(session.inputs.key());
    await attempt.write();
  });
}

/** Reads a key that another call is about to write, and stays open while the tables change. */
export function slowTransaction(session: Session): Promise<void> {
  const { random, inputs } = session;
  const key = inputs.recentKey();
  return transact(session, 'serializable', 1, async (attempt) => {
    await attempt.readKey(key);
    inputs.contended = key;
    if (session.run.operations.includes('smallImport') && random.chance(2, 3))
      await importKeys(session, 1);
    const idle = session.idle(random.pick([100, 4000]));
    for (let left = random.pick([4, 8, 30]); left > 0; left--)
      await Promise.race([idle, new Promise<void>((wake) => session.whenStarted.push(wake))]);
    await attempt.write(inputs.put());
  });
}

/** Reads keys that another call then changes, and commits once that write has left the memtable. */
export async function overtakenTransaction(session: Session): Promise<void> {
  const { db, random, inputs } = session;
  const keys = inputs.adjacentKeys(3);
  const [range, key] = [{ gte: keys[0]!, lte: keys.at(-1)! }, random.pick(keys)];
  let freezing: Promise<void> | undefined;
  await transact(session, 'serializable', 1, async (attempt) => {
    await (random.chance(1, 2) ? attempt.scan(range) : attempt.readKey(key));
    await attempt.write(inputs.put());
    const change = random.pick<Write>([
      inputs.put(key),
      { type: 'delete', key },
      { type: 'deleteRange', range },
    ]);
    await commit(session, [change, inputs.put()]);
    if (!session.isCluster && random.chance(1, 3)) await db.flush();
    // This write joins the commit's group, and freezes a full memtable just before the check.
    else freezing = commit(session, [inputs.put()]).catch(session.excuse);
  }).finally(() => freezing);
}

export async function syncTransaction(session: Session): Promise<void> {
  const { db, random, inputs } = session;
  const sync = inputs.sync();
  const step = session.beginWrite('transactSync');
  const items: Step['items'] = [];
  try {
    db.transactSync(
      (tx) => {
        for (let calls = random.between(1, 4); calls > 0; calls--) {
          const [fromMs, write] = [Date.now(), inputs.write()];
          items.push(
            { type: 'read', seen: randomSyncRead(session, tx), fromMs, toMs: Date.now() },
            write,
          );
          session.issue([write], () => callWrite(tx, write));
        }
        if (random.chance(1, 10)) throw ROLLBACK;
      },
      { sync },
    );
  } catch (error) {
    // It can wait neither for an asynchronous sync nor for the installation of an import.
    if (isFerrisError(error, 'FERRIS_UNKNOWN_OUTCOME'))
      return session.acknowledge(step, items, 'none');
    if (error === ROLLBACK || isFerrisError(error, 'FERRIS_CONFLICT')) return;
    session.reject(step, items, error);
    throw error;
  }
  session.acknowledge(step, items, sync);
}

export async function invalidCall(
  session: Session,
  target: Session['db'] | Transaction = session.db,
) {
  const call = session.random.pick(INVALID_CALLS);
  try {
    await call(target);
  } catch (error) {
    if (/FERRIS_(INVALID_ARGUMENT|TOO_LARGE)/.test(`${error}`)) return;
    throw error;
  }
  throw new Error(`${call} must fail`);
}
