// The rows for `ferrisdb`: databases, snapshots, transactions and tuples.

import { ClusterDatabase } from '../../../../engine/api/cluster/cluster-database.ts';
import { restoreCluster } from '../../../../engine/api/cluster/cluster-restore.ts';
import { Transaction } from '../../../../engine/api/transaction.ts';
import { Database, utf8 } from '../../../../engine/index.ts';
import * as ferrisdb from '../../../../package/node.ts';
import {
  type Db,
  failureOf,
  firstResult,
  type Lend,
  map,
  type Row,
  rangeRows,
  type Subject,
} from './subject.ts';

const { memoryFiles, open, Subspace, tuple, withVersionstamp } = ferrisdb;

type Tx = ferrisdb.Transaction<'utf8'>;

const sample = await open({ files: memoryFiles() });
await sample.put('x', 'y');
const EXPORT = Buffer.concat(await Array.fromAsync(sample.export()));
const BACKUP = Buffer.concat(await Array.fromAsync(sample.backup()));
await sample.close();

/** Yields a file in pieces that are valid only until the next `await`, like a borrowed value. */
function* piecesOf(file: Uint8Array): Generator<Uint8Array> {
  for (let at = 0; at < file.length; at += 50) {
    const piece = Buffer.from(file.subarray(at, at + 50));
    queueMicrotask(() => piece.fill(0));
    yield piece;
  }
}

/** Yields a file by reading it into one buffer again and again. */
async function* readsOf(file: Uint8Array): AsyncGenerator<Uint8Array> {
  const buffer = Buffer.alloc(50);
  for (const piece of piecesOf(file)) {
    buffer.set(piece);
    yield buffer.subarray(0, piece.length);
  }
}

function streamRows<T>(
  method: string,
  file: Uint8Array,
  call: (target: T, stream: Parameters<Db['import']>[0]) => unknown,
): Record<string, Row<T>> {
  return {
    [`${method} of an array`]: (target, b) => call(target, [b(file)]),
    [`${method} of an iterator`]: (target, b) => call(target, piecesOf(Buffer.from(b(file)))),
    [`${method} of a stream`]: (target, b) => call(target, readsOf(Buffer.from(b(file)))),
  };
}

async function entriesAfter(fill: (db: Db) => Promise<unknown>): Promise<unknown> {
  await using db = await open({ files: memoryFiles(), encoding: 'utf8' });
  await fill(db);
  return await db.scan().all();
}

function codecOf(b: Lend): ferrisdb.Codec<string> {
  const buffer = b.each('a', 'c');
  return { encode: () => buffer.next().value, decode: String };
}

const AS_JSON = { valueEncoding: 'json' } as const;

const READS: Record<string, Row<Tx['snapshot']>> = {
  get: (reader, b) => reader.get(b('a')),
  'get that fails': (reader, b) => failureOf(reader.get(b('a'), AS_JSON)),
  getMany: (reader, b) => reader.getMany([b('a'), b('b')]),
  'getMany of an iterator': (reader, b) => reader.getMany(b.each('a', 'b')),
  'getMany that fails': (reader, b) => failureOf(reader.getMany([b('a')], AS_JSON)),
  getNumber: (reader, b) => failureOf(reader.getNumber(b('a'))),
  getSync: (reader, b) => reader.getSync(b('a')),
  has: (reader, b) => reader.has(b('a')),
  'scan with a codec': (reader, b) => reader.scan({ gte: 'a', lt: 'c', keyEncoding: codecOf(b) }),
  ...rangeRows('scan', (reader, range) => reader.scan(range)),
  ...rangeRows('scanSync', (reader, range) => reader.scanSync(range)),
};

const WRITES: Record<string, Row<Db | Tx>> = {
  put: (writer, b) => (writer as Db).put(b('x'), b('1')),
  'put of a tuple': (writer, b) => (writer as Db).put('x', [b('1')], { valueEncoding: 'tuple' }),
  delete: (writer, b) => writer.delete(b('a')),
  merge: (writer, b) => writer.merge(b('a'), 'add', b('\x01')),
  ...Object.fromEntries(
    (['add', 'and', 'or', 'xor', 'min', 'max'] as const).map((name) => [
      name,
      (writer: Db | Tx, b: Lend) => writer[name](b('a'), b('\x03')),
    ]),
  ),
  ...rangeRows('deleteRange', (writer, range) => writer.deleteRange(range)),
};

/** Reports whether a watch resolves before the key 'a' changes. */
async function resolvesEarly(db: Db, watch: Promise<void>): Promise<boolean> {
  const writes = db.put('b', 'new').then(() => db.put('c', 'new'));
  const isEarly = await Promise.race([watch.then(() => true), writes.then(() => false)]);
  await Promise.all([writes, watch, db.put('a', 'new')]);
  return isEarly;
}

export const DATABASE: Subject<Db> = {
  provide: (db, use) => use(db),
  rows: {
    ...READS,
    ...WRITES,
    batch: (db, b) =>
      db.batch([
        { type: 'deleteRange', gt: b('c') },
        { type: 'put', key: b('x'), value: b('1'), ttlMs: 1e9 },
        { type: 'delete', key: b('a') },
        { type: 'merge', key: b('b'), operator: 'add', operand: b('\x01') },
      ]),
    'batch of one reused operation': (db, b) => {
      const operation = { type: 'put' } as const;
      return db.batch(
        map(b.each('x', 'y'), (key) => Object.assign(operation, { key, value: key })),
      );
    },
    watch: (db, b) => resolvesEarly(db, db.watch(b('a'), { seen: b('a') })),
    ...rangeRows('subscribe', (db, range) => firstResult((then) => db.subscribe(range, then))),
    ...rangeRows('changes', (db, range) => {
      const stream = db.changes({ ...range, follow: false });
      return (async () => {
        await db.retainChanges();
        const seen: unknown[] = [];
        for await (const { changes } of stream)
          seen.push(...changes.map((change) => ('key' in change ? change.key : change.type)));
        return seen;
      })();
    }),
    ...rangeRows('export', (db, range) => {
      const stream = db.export(range);
      return entriesAfter((copy) => copy.import(stream));
    }),
    ...streamRows('import', EXPORT, (db, stream) => db.import(stream)),
    compact: (db, b) =>
      db.compact({ prefix: b('a') }).then(async () => (await db.stats()).levels[0]),
  },
  others: `backup changeLog checkpoint close crash flush properties retainChanges setOptions
    snapshot stats transact transactSync verify`,
};

export const SNAPSHOT: Subject<Tx['snapshot']> = {
  async provide(db, use) {
    await using snapshot = await db.snapshot();
    return await use(snapshot);
  },
  rows: READS,
  others: 'position release',
};

export const TRANSACTION: Subject<Tx> = {
  // Some rows cause a conflict, which shows the read set.
  provide: (db, use) =>
    failureOf(
      db.transact(
        async (tx) => {
          tx.add('b', utf8('\x01'));
          return use(tx);
        },
        { triesMax: 1 },
      ),
    ),
  rows: {
    ...READS,
    ...WRITES,
    'get that conflicts': (tx, b, db) => tx.get(b('a')).then(() => db.put('a', 'new')),
    'getSync that conflicts': (tx, b, db) => [tx.getSync(b('a')), db.put('a', 'new')],
    addReadConflict: (tx, b, db) => {
      tx.addReadConflict({ prefix: b('a') });
      return tx.get('d').then(() => db.put('a', 'new'));
    },
    addWriteConflict: (tx, b) => {
      tx.addWriteConflict({ prefix: b('a') });
      return () => Transaction.attemptOf(tx).state.commit.touched;
    },
  },
  others: 'onCommit',
};

/** An embedded database stands in for the servers. */
export const CLUSTER: Subject<ClusterDatabase<'utf8'>> = {
  async provide(_db, use) {
    const client = { request: async () => ({ version: 1, timeMs: 0 }) as never };
    return entriesAfter((db) => {
      const restore: typeof restoreCluster = (_backend, ...rest) =>
        restoreCluster(Database.backendOf(db), ...rest);
      return use(new ClusterDatabase('utf8', client, async () => {}, undefined, restore));
    });
  },
  rows: streamRows('restore', BACKUP, (db, stream) =>
    db.restore(stream, { staging: memoryFiles() }),
  ),
  others: `coordinate drain removeServer setCommitPath status
    ${Object.getOwnPropertyNames(Database.prototype).join(' ')}`,
};

export const PACKAGE: Subject<typeof ferrisdb> = {
  provide: (_db, use) => use(ferrisdb),
  rows: {
    ...streamRows('restore', BACKUP, ({ restore }, stream) => restore(stream, memoryFiles())),
    withVersionstamp: (_, b) => withVersionstamp(b('a'), b('b')),
    Subspace: (_, b) => new Subspace([b('a')], b('b')),
    json: ({ json }, b) => json().decode(b('[1]')),
  },
  others: `FerrisError SimulatedCluster connect idbFiles isFerrisError joinCluster memoryFiles
    nodeFiles open openLazy opfsFiles repair restoreArchive writeArchive wrapFiles Directory`,
};

const PACKED = tuple.pack([
  utf8('a'),
  [utf8('b')],
  new tuple.Uuid(new Uint8Array(16)),
  new tuple.Versionstamp(new Uint8Array(10)),
]);

const PACKING: Record<string, Row<typeof tuple | ferrisdb.Subspace>> = {
  pack: (packer, b) => packer.pack([b('a')]),
  packStamped: (packer, b) => packer.packStamped([b('a'), new tuple.Versionstamp()]),
  unpack: (packer, b) => packer.unpack(b(PACKED)),
  range: (packer, b) => packer.range([b('a')]),
  after: (packer, b) => packer.after([b('a')]),
};

export const TUPLE: Subject<typeof tuple> = {
  provide: (_db, use) => use(tuple),
  rows: {
    ...PACKING,
    exact: (_, b) => tuple.exact(tuple.unpack(b(Uint8Array.of(0x20, 0xc0, 0, 0, 0)))),
    Uuid: (_, b) => new tuple.Uuid(b('0123456789abcdef')),
    Versionstamp: (_, b) => new tuple.Versionstamp(b('0123456789')),
  },
  others: 'Double',
};

export const SUBSPACE: Subject<ferrisdb.Subspace> = {
  provide: (_db, use) => use(new Subspace([utf8('a')])),
  rows: {
    ...PACKING,
    contains: (subspace, b) => subspace.contains(b(PACKED)),
    subspace: (subspace, b) => subspace.subspace([b('a')]),
  },
};
