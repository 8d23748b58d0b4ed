// The random API calls of differential.test.ts. Each step returns everything it observed, and
// that result depends only on the random stream and the contents of the database.

import {
  type BatchOperation,
  type BytesLike,
  type Database,
  FerrisError,
  type KeyRange,
  memoryFiles,
  open,
  type Random,
  type Reader,
  restore,
  type Transaction,
  withVersionstamp,
} from '../../../engine/index.ts';
import { ISOLATIONS } from '../../../engine/txn/transaction-state.ts';
import { collect, nextTick, outcomeOf } from './backends.ts';

type Step = (db: Database, random: Random) => Promise<unknown>;

const BINARY_KEYS = [[0], [0x80], [0xff], [0xff, 0xff]].map((bytes) => Uint8Array.from(bytes));
const KEYS: readonly BytesLike[] = ['', 'a', 'a\0', 'ab', 'b', 'c', 'é', ...BINARY_KEYS];
const OPERATORS = ['add', 'and', 'or', 'xor', 'min', 'max'] as const;
const HOUR_MS = 3_600_000;

function value(random: Random): Uint8Array {
  return random.bytes(random.pick([0, 1, 8, 20]));
}

/** Includes empty, inverted and unbounded ranges. */
function range(random: Random): KeyRange {
  const low = random.pick(KEYS);
  const high = random.pick(KEYS);
  return random.pick([
    { prefix: low },
    { gte: low },
    { lt: high },
    { gte: low, lt: high },
    { gt: low, lte: high },
  ]);
}

function operation(random: Random): BatchOperation {
  const key = random.pick(KEYS);
  return random.pick<BatchOperation>([
    { type: 'put', key, value: value(random) },
    { type: 'put', key, value: value(random), ttlMs: HOUR_MS },
    { type: 'merge', key, operator: random.pick(OPERATORS), operand: random.below(300) },
    { type: 'merge', key, operator: random.pick(OPERATORS), operand: value(random) },
    { type: 'delete', key },
    { type: 'deleteRange', ...range(random) },
  ]);
}

async function write(target: Database | Transaction, random: Random): Promise<void> {
  const key = random.pick(KEYS);
  await random.pick([
    () => target.put(key, value(random)),
    () => target.put(key, value(random), { ttlMs: HOUR_MS }),
    () => target.merge(key, random.pick(OPERATORS), value(random)),
    () => target[random.pick(OPERATORS)](key, random.below(300)),
    () => target.delete(key),
    () => target.deleteRange(range(random)),
  ])();
}

function read(reader: Reader<'bytes'>, random: Random): Promise<unknown> {
  const key = random.pick(KEYS);
  const reverse = random.chance(1, 2);
  const limit = random.pick([undefined, 0, 1, 3]);
  return random.pick<() => Promise<unknown>>([
    () => reader.get(key),
    () => reader.has(key),
    () => reader.getNumber(key),
    () => reader.getMany(KEYS.filter(() => random.chance(1, 4))),
    () => reader.scan({ ...range(random), reverse, limit }).all(),
    async () => {
      for await (const entry of reader.scan({ ...range(random), reverse })) return entry;
      return undefined;
    },
  ])();
}

/** Invalid calls that a database and a transaction both have. */
export const INVALID_CALLS: readonly ((target: Database | Transaction) => unknown)[] = [
  (target) => target.put(1 as never, 'v'),
  (target) => target.put('a', null as never),
  (target) => target.put('\ud800', 'v'),
  (target) => target.put('a', 'v', { ttlMs: 0 }),
  (target) => target.put(new Uint8Array(2 << 20), 'v'),
  (target) => target.delete(undefined as never),
  (target) => target.deleteRange({}),
  (target) => target.deleteRange(undefined as never),
  (target) => target.deleteRange({ gte: new Uint8Array(2 << 20) }),
  (target) => target.merge('a', 'own', 'v'),
  (target) => target.merge('a', 'multiply' as never, 2),
  (target) => target.min('a', -1),
  (target) => target.add('a', 0.5),
  (target) => target.get({} as never),
  (target) => target.getMany('ab'),
  (target) => target.scan({ limit: -1 }).all(),
  (target) => target.scan({ gte: 'a', gt: 'a' }).all(),
  (target) => target.scan({ prefix: 'a', lt: 'b', lte: 'b' }).all(),
  (target) => target.scan({ encoding: 'hex' as never }).all(),
  (target) => target.scan({ signal: {} as never }).all(),
];

/** Runs random calls in a transaction, then commits a competing write before it ends. */
async function transaction(db: Database, random: Random): Promise<unknown> {
  const observed: unknown[] = [];
  const run = async (tx: Transaction): Promise<void> => {
    const calls: readonly (() => unknown)[] = [
      () => write(tx, random),
      () => write(tx, random),
      () => read(tx, random),
      () => read(tx.snapshot, random),
      () => tx.addReadConflict(range(random)),
      () => tx.addWriteConflict(range(random)),
      () => random.pick(INVALID_CALLS)(tx),
    ];
    const isContended = random.chance(1, 2);
    if (isContended) await tx.get('first'); // fixes the read version
    for (let i = random.between(1, 8); i > 0; i--)
      observed.push(await outcomeOf(random.pick(calls)));
    tx.onCommit(({ versionstamp }) => observed.push(versionstamp?.length));
    if (random.chance(1, 10)) throw new FerrisError('FERRIS_IO', 'thrown by the test');
    if (!isContended) return;
    await nextTick(); // otherwise the next call is rejected as a nested transaction
    await db.transact((other) => {
      other.put(random.pick(KEYS), value(random));
      if (random.chance(1, 3)) other.addWriteConflict(range(random));
    });
  };
  const options = {
    isolation: random.pick(ISOLATIONS),
    bytesMax: random.pick([60, 10_000]),
    triesMax: 1,
  };
  return [await outcomeOf(() => db.transact(run, options)), observed];
}

export const STEPS: Readonly<Record<string, Step>> = {
  write,
  read,
  transaction,

  batch(db, random) {
    const operations = Array.from({ length: random.below(12) }, () => operation(random));
    if (random.chance(1, 8)) operations.push({ type: 'insert' } as never);
    const sync = random.pick(['full', 'normal', 'none', undefined, 'always' as never] as const);
    return db.batch(operations, { sync });
  },

  async invalidCall(db, random) {
    return random.pick(INVALID_CALLS)(db);
  },

  reusedKeyBuffer(db, random) {
    const key = Uint8Array.from(random.pick(BINARY_KEYS));
    const reads = [db.get(key), db.has(key), db.getMany([key]), db.scan({ prefix: key }).all()];
    key.fill(0x61);
    return Promise.all(reads);
  },

  async snapshot(db, random) {
    const snapshot = await db.snapshot();
    await write(db, random);
    const observed = [await read(snapshot, random), await snapshot.scan().all()];
    await snapshot.release();
    await snapshot.release();
    return [observed, await outcomeOf(() => snapshot.get('a'))];
  },

  async watch(db, random) {
    const key = random.pick(KEYS);
    const seen = await db.get(key);
    const controller = new AbortController();
    const watch = outcomeOf(() => db.watch(key, { seen, signal: controller.signal }));
    await (random.chance(1, 2) ? write(db, random) : db.put(key, value(random)));
    if (String(await db.get(key)) === String(seen))
      controller.abort(new FerrisError('FERRIS_IO', 'aborted by the test'));
    return watch;
  },

  async expiry(db, random) {
    const key = random.pick(KEYS);
    await db.put(key, 'expiring', { ttlMs: 2 });
    const watch = db.watch(key, { seen: 'expiring' });
    while (await db.has(key)) await db.delete('absent'); // a commit advances a cluster's clock
    return watch;
  },

  async versionstamps(db, random) {
    for (const entry of ['first', 'second']) {
      const isolation = random.pick(ISOLATIONS);
      await db.transact((tx) => tx.put(withVersionstamp('log/'), entry), { isolation });
    }
    const entries = await db.scan({ prefix: 'log/' }).all();
    await db.deleteRange({ prefix: 'log/' });
    return entries.map(([key, entry]) => [key.length, entry]);
  },

  async exportAndImport(db, random) {
    const chunks = await collect(db.export(range(random)));
    await write(db, random);
    return db.import(random.chance(1, 5) ? [random.bytes(64)] : chunks);
  },

  async backupAndRestore(db) {
    const files = memoryFiles();
    await restore(db.backup(), files);
    const copy = await open({ files });
    const entries = await copy.scan().all();
    await copy.close();
    return entries;
  },
};
