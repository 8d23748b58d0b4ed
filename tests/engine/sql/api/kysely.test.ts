// The Kysely adapter, with the real library.

import {
  CamelCasePlugin,
  CompiledQuery,
  type Generated,
  Kysely,
  ParseJSONResultsPlugin,
  sql as raw,
} from 'kysely';
import { jsonArrayFrom } from 'kysely/helpers/sqlite';
import { type Migration, Migrator } from 'kysely/migration';
import { expect, onTestFinished, test, vi } from 'vitest';
import { FerrisDialect, subscribe } from '../../../../engine/sql/adapters/kysely.ts';
import { retryConflicts, sqlDatabase } from '../../../../engine/sql/index.ts';
import { type BackendName, openEmpty } from '../../api/backends.ts';
import { POLL_OPTIONS } from '../../api/subscriber.ts';

interface Tables {
  users: {
    id: Generated<number>;
    name: string;
    visits: Generated<number>;
    avatar: Uint8Array | null;
  };
  posts: { userId: number; title: string };
}

const create: Migration = {
  async up({ schema }) {
    await schema
      .createTable('users')
      .addColumn('id', 'integer', (column) => column.primaryKey().autoIncrement())
      .addColumn('name', 'text', (column) => column.notNull().unique())
      .addColumn('visits', 'integer', (column) => column.defaultTo(0))
      .addColumn('avatar', 'blob')
      .execute();
    await schema
      .createTable('posts')
      .addColumn('userId', 'integer', (column) => column.references('users.id').onDelete('cascade'))
      .addColumn('title', 'text')
      .execute();
  },
};

function migrate(db: Kysely<Tables>, later: Record<string, Migration> = {}) {
  const getMigrations = async () => ({ create, ...later });
  return new Migrator({ db, provider: { getMigrations } }).migrateToLatest();
}

/** Creates the tables with two concurrent migrators. */
async function setUp(backend: BackendName = 'local') {
  const sql = sqlDatabase(await openEmpty(backend));
  const orm = new Kysely<Tables>({
    dialect: new FerrisDialect(sql),
    plugins: [new CamelCasePlugin()],
  });
  const outcomes = await Promise.all([migrate(orm), migrate(orm)]);
  expect(outcomes.flatMap(({ error, results }) => error ?? results)).toMatchObject([
    { status: 'Success' },
  ]);
  await orm.insertInto('users').values({ name: 'Ada' }).execute();
  return { sql, orm };
}

test('introspection, upserts, blobs and streams', async () => {
  const { orm } = await setUp();
  const [, users] = await orm.introspection.getTables();
  expect(users?.columns[0]).toMatchObject({ name: 'id', isAutoIncrementing: true });
  const avatar = Uint8Array.of(0, 255);
  const upsert = orm
    .insertInto('users')
    .values([
      { name: 'Ada', avatar },
      { name: 'Bo', avatar },
    ])
    .onConflict((conflict) => conflict.column('name').doUpdateSet({ avatar }));
  const { insertId, numInsertedOrUpdatedRows } = await upsert.executeTakeFirstOrThrow();
  expect(numInsertedOrUpdatedRows).toBe(2n);
  expect(await Array.fromAsync(orm.selectFrom('users').select(['id', 'avatar']).stream())).toEqual([
    { id: 1, avatar },
    { id: Number(insertId), avatar },
  ]);
});

test('concurrent transactions on a cluster conflict and can be retried', {
  tags: 'extended',
}, async () => {
  const { orm } = await setUp('cluster');
  const visit = vi.fn(() =>
    orm.transaction().execute(async (tx) => {
      const { visits } = await tx.selectFrom('users').selectAll().executeTakeFirstOrThrow();
      await tx
        .updateTable('users')
        .set('visits', visits + 1)
        .execute();
    }),
  );
  await Promise.all([1, 2, 3].map(() => retryConflicts(visit)));
  expect(visit.mock.calls.length).toBeGreaterThan(3);
  const tx = await orm.startTransaction().execute();
  const saved = await tx.savepoint('a "name"').execute();
  await saved.deleteFrom('users').execute();
  await saved.rollbackToSavepoint('a "name"').execute();
  await tx.commit().execute();
  expect(await orm.selectFrom('users').select('visits').execute()).toEqual([{ visits: 3 }]);
});

test('the state of a connection does not reach the next caller', async () => {
  const { orm } = await setUp();
  const off = raw`PRAGMA foreign_keys = OFF`;
  await expect(off.execute(orm)).rejects.toThrow('connection().execute()');
  await expect(raw`BEGIN`.execute(orm)).rejects.toThrow('transaction().execute()');
  const orphan = raw`INSERT INTO posts VALUES (9, '')`;
  await orm.connection().execute((db) => off.execute(db).then(() => orphan.execute(db)));
  await expect(orphan.execute(orm)).rejects.toThrow('FERRIS_SQL_CONSTRAINT');
});

test('a live query has nested results and applies plugins', async () => {
  const { sql, orm } = await setUp();
  const query = orm
    .selectFrom('users')
    .select((eb) =>
      jsonArrayFrom(eb.selectFrom('posts').select('title').whereRef('userId', '=', 'users.id')).as(
        'ownPosts',
      ),
    )
    .where('name', '=', 'Ada')
    .withPlugin(new ParseJSONResultsPlugin());
  const results: { ownPosts: { title: string }[] }[][] = [];
  onTestFinished(subscribe(sql, query, (rows) => results.push(rows)));
  await expect.poll(() => results, POLL_OPTIONS).toEqual([[{ ownPosts: [] }]]);
  await orm.insertInto('posts').values({ userId: 1, title: 'Notes' }).execute();
  await expect.poll(() => results[1], POLL_OPTIONS).toEqual([{ ownPosts: [{ title: 'Notes' }] }]);
});

test('a migrator takes over an abandoned lock, and stops if it loses the lock', async () => {
  const { sql, orm } = await setUp();
  vi.useFakeTimers({ toFake: ['performance', 'Date'] });
  const clock = setInterval(() => vi.advanceTimersByTime(10_000), 10);
  onTestFinished(() => {
    clearInterval(clock);
    vi.useRealTimers();
  });
  const takeLock = () => sql`UPDATE kysely_migration_lock SET is_locked = 7`;
  await takeLock();
  const paused: Migration = {
    async up({ schema }) {
      await takeLock();
      vi.advanceTimersByTime(60_000);
      await schema.dropTable('users').execute();
    },
  };
  expect(await migrate(orm, { paused })).toMatchObject({ error: { code: 'FERRIS_LOCKED' } });
  expect(await sql`SELECT is_locked FROM kysely_migration_lock, users`).toEqual([{ is_locked: 7 }]);
});

test('releasing a connection keeps the outcome of its callback', async () => {
  const { orm } = await setUp();
  const warn = vi.spyOn(console, 'warn').mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  for (const text of ['PRAGMA foreign_keys = OFF', 'BEGIN']) {
    const built = (db: Kysely<Tables>) => raw.raw(text).execute(db);
    const compiled = (db: Kysely<Tables>) => db.executeQuery(CompiledQuery.raw(text));
    for (const run of [built, compiled]) {
      expect(await orm.connection().execute((db) => run(db).then(() => 7))).toBe(7);
      const failing = orm.connection().execute((db) => run(db).then(() => Promise.reject('mine')));
      await expect(failing).rejects.toBe('mine');
      await expect(run(orm)).rejects.toThrow('FERRIS_UNSUPPORTED');
    }
  }
  expect(warn.mock.calls.join()).toMatch(/had no effect.*rolled back/);
});

test('a rollback keeps the error of a callback or a commit', async () => {
  const { sql, orm } = await setUp();
  const ended = orm.transaction().execute(async (tx) => {
    await raw`ROLLBACK`.execute(tx);
    throw 'mine';
  });
  await expect(ended).rejects.toBe('mine');
  const orphan = orm.transaction().execute(async (tx) => {
    await raw`PRAGMA defer_foreign_keys = ON`.execute(tx);
    await tx.insertInto('posts').values({ userId: 9, title: '' }).execute();
  });
  await expect(orphan).rejects.toThrow('FERRIS_SQL_CONSTRAINT');
  const tx = await orm.startTransaction().execute();
  await tx.updateTable('users').set('visits', 1).execute();
  await sql`UPDATE users SET visits = 2`;
  await expect(tx.commit().execute()).rejects.toThrow('FERRIS_CONFLICT');
  await tx.rollback().execute();
  expect(await orm.selectFrom('posts').selectAll().execute()).toEqual([]);
});

test('a lock that cannot be released keeps the error of a migration', async () => {
  const { sql, orm } = await setUp();
  const up = () => sql`DROP TABLE kysely_migration_lock`.then(() => Promise.reject('mine'));
  expect(await migrate(orm, { failing: { up } })).toMatchObject({ error: 'mine' });
});

test('last_insert_rowid() and changes() do not depend on the pooled connection', async () => {
  const { orm } = await setUp();
  await orm
    .connection()
    .execute(() => raw`INSERT INTO users (id, name) VALUES (7, 'Bo')`.execute(orm));
  const read = () => raw`SELECT last_insert_rowid() AS id, changes() AS count`.execute(orm);
  const expected = { rows: [{ id: 7, count: 1 }] };
  expect(await Promise.all([read(), read()])).toEqual([expected, expected]);
});

/** Returns a migration that runs the statements in either direction. THROW stands for a failure. */
function running(...statements: string[]): Migration {
  async function run(db: Kysely<unknown>): Promise<void> {
    for (const text of statements)
      await (text === 'THROW' ? Promise.reject('mine') : raw.raw(text).execute(db));
  }
  return { up: run, down: run };
}

const UNCOMMITTED = { code: 'FERRIS_SQL_INVALID', message: expect.stringContaining('"first"') };

test.each([
  [[], [], UNCOMMITTED],
  [['SAVEPOINT s', 'RELEASE s'], ['SELECT 1'], UNCOMMITTED],
  [[], ['ROLLBACK'], UNCOMMITTED],
  [[], ['ROLLBACK', 'BEGIN', 'COMMIT'], UNCOMMITTED],
  [['THROW'], [], 'mine'],
  [[], ['SELECT 1', 'THROW'], 'mine'],
  [[], ['ROLLBACK', 'THROW'], 'mine'],
  [['COMMIT'], ['BEGIN', 'ROLLBACK'], undefined],
  [[], ['END'], undefined],
])('a migration with BEGIN and %j, followed by one with %j', async (rest, next, error) => {
  const { sql, orm } = await setUp();
  using _warn = vi.spyOn(console, 'warn').mockReturnValue();
  const first = running('BEGIN', 'DELETE FROM users', ...rest);
  const outcome = await migrate(orm, { first, second: running(...next) });
  expect({ error: outcome.error }).toMatchObject({ error });
  expect(await sql`SELECT * FROM users`).toHaveLength(error ? 1 : 0);
  expect(await sql`SELECT * FROM kysely_migration`).toHaveLength(error ? 1 : 3);
  expect(await sql`SELECT is_locked FROM kysely_migration_lock`).toEqual([{ is_locked: 0 }]);
});

test('a down migration that leaves BEGIN open fails, whichever table records it', async () => {
  const { orm } = await setUp();
  const getMigrations = async () => ({ first: { ...running('BEGIN'), up: async () => {} } });
  const migrator = new Migrator({
    db: orm,
    provider: { getMigrations },
    migrationTableName: 'a b',
  });
  await migrator.migrateUp();
  expect(await migrator.migrateDown()).toMatchObject({ error: UNCOMMITTED });
});

test('a lost lock does not replace the error of a transaction in a migration', async () => {
  const { sql, orm } = await setUp();
  vi.useFakeTimers({ toFake: ['Date'] });
  onTestFinished(() => void vi.useRealTimers());
  const up: Migration['up'] = (db) =>
    db.transaction().execute(async () => {
      await sql`UPDATE kysely_migration_lock SET is_locked = 7`;
      vi.advanceTimersByTime(60_000);
      throw 'mine';
    });
  expect(await migrate(orm, { paused: { up } })).toMatchObject({ error: 'mine' });
});

test.each(['COMMIT', 'ROLLBACK'])('a transaction reports a %s by its callback', async (text) => {
  const { orm } = await setUp();
  const ended = orm.transaction().execute((tx) => raw.raw(text).execute(tx));
  await expect(ended).rejects.toThrow(/FERRIS_SQL_INVALID.*already ended/);
});

test('insertId is current inside a transaction', async () => {
  const { orm } = await setUp();
  const insert = raw`INSERT INTO users (id, name) VALUES (7, 'Bo')`;
  expect((await orm.transaction().execute((tx) => insert.execute(tx))).insertId).toBe(7n);
});
