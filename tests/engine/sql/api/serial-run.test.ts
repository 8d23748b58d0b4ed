// Concurrent SQL transactions, compared with a serial run on another database.
//
// 1. The committed transactions, run in commit order, give the same results and the same tables.
// 2. A transaction that did not commit gives the same results at some point in that order.
//
// Generated IDs have gaps, so results identify rows by name. A seed determines the statements and
// how they are run, but the pauses after conflicts use real time.

import { isDeepStrictEqual } from 'node:util';
import { Kysely, sql as raw } from 'kysely';
import { expect, test } from 'vitest';
import { Database, memoryFiles, open, Random, text } from '../../../../engine/index.ts';
import { drizzle } from '../../../../engine/sql/adapters/drizzle.ts';
import { FerrisDialect } from '../../../../engine/sql/adapters/kysely.ts';
import type {
  SqlConnection,
  SqlDatabase,
  SqlStatements,
} from '../../../../engine/sql/api/types.ts';
import { retryConflicts, SqlError, sqlDatabase } from '../../../../engine/sql/index.ts';
import { sampleSize } from '../../../support/tiers.ts';
import { type BackendName, nextTick, openEmpty } from '../../api/backends.ts';

const ROUNDS = 3;
const SCRATCH = ['a', 'b'];
const FAMILIES = 'parents p LEFT JOIN children c ON parent = id';

function schemaOf(random: Random): string {
  const action = random.pick(['', 'ON DELETE CASCADE', 'DEFERRABLE INITIALLY DEFERRED']);
  return `CREATE TABLE log (id INTEGER PRIMARY KEY, mark TEXT, seen TEXT);
    CREATE TABLE parents (id INTEGER PRIMARY KEY ${random.pick(['', '', 'AUTOINCREMENT'])},
      name INTEGER, code INTEGER UNIQUE, total INTEGER DEFAULT 0 CHECK (total < 20));
    CREATE TABLE children (name INTEGER PRIMARY KEY, changed INTEGER,
      parent INTEGER REFERENCES parents ${action}) WITHOUT ROWID`;
}

/** Returns a few related statements. `name` is unique. */
function randomStep(random: Random, name: number): string[] {
  const code = random.below(12);
  const table = random.pick(SCRATCH);
  const family = [
    `INSERT ${random.pick(['', 'OR IGNORE', 'OR REPLACE'])} INTO parents (name, code) VALUES (${name}, ${code})`,
    `INSERT INTO children VALUES (${name}, changes(), last_insert_rowid())`,
  ];
  const schemaChanges = [
    [
      `CREATE TABLE IF NOT EXISTS ${table} (id INTEGER PRIMARY KEY, name INTEGER)`,
      // The explicit ID keeps last_insert_rowid() from matching a parent by chance.
      `INSERT INTO ${table} (id, name) VALUES (NULL, ${name}), (${-1000 * name}, ${name})`,
    ],
    [`DROP TABLE IF EXISTS ${table}`],
    [`ALTER TABLE ${table} RENAME TO ${random.pick(SCRATCH)}`],
    [`ALTER TABLE children ADD COLUMN c${name} INTEGER`, `ALTER TABLE children DROP c${name}`],
    [`CREATE ${random.pick(['', 'UNIQUE'])} INDEX IF NOT EXISTS by_parent ON children (parent)`],
    ['DROP INDEX IF EXISTS by_parent'],
  ];
  return random.pick([
    family,
    family,
    family,
    [`INSERT INTO children SELECT ${name}, changes(), id FROM parents WHERE code = ${code}`],
    [`UPDATE parents SET total = total + changes() + 1 WHERE code > ${code}`, 'SELECT changes()'],
    [`UPDATE parents SET code = ${random.below(12)} WHERE code = ${code} RETURNING name`],
    [`DELETE FROM parents WHERE code = ${code} RETURNING name`],
    [`DELETE FROM children WHERE name % 12 = ${code}`, 'SELECT changes()'],
    [`SELECT p.name AS p, c.name AS c FROM ${FAMILIES} WHERE total <= ${code} ORDER BY 1, 2`],
    ['SELECT name FROM parents WHERE id = last_insert_rowid()'],
    random.pick(schemaChanges),
    random.pick(schemaChanges),
  ]);
}

type Query = (statement: string) => Promise<unknown>;

interface Transaction {
  /** The text by which its commit is recognized. The first statement writes it. */
  readonly mark: string;
  readonly statements: readonly string[];
  /** Its connection in the serial run. */
  readonly serial: SqlConnection;
  /** The result of each statement. Undefined in a script, which ends at its first error. */
  results?: unknown[];
  rollsBack?: boolean;
  /** The code of the error that ended it. */
  error?: string | undefined;
}

const ROLLBACK = new Error('rolled back');

/** Drizzle wraps the errors of statements. Any error that is not about SQL fails the test. */
function codeOf(error: Error): string {
  if (error === ROLLBACK) return error.message;
  for (const each of [error, error.cause]) if (each instanceof SqlError) return each.code;
  throw error;
}

function errorOf(running: Promise<unknown>): Promise<string | undefined> {
  return running.then(() => undefined, codeOf);
}

function queryOf(sql: SqlStatements): Query {
  return async (statement) => (await sql.query(statement)).rows;
}

async function onConnection(connection: SqlConnection, run: (query: Query) => Promise<void>) {
  await connection`BEGIN`;
  try {
    await run(queryOf(connection));
    await connection`COMMIT`;
  } finally {
    if (connection.inTransaction) await connection`ROLLBACK`;
  }
}

/** Returns a function that starts transactions in every public way at once, and waits for them. */
function workload(db: Database<'utf8'>, serial: SqlDatabase, random: Random) {
  const sql = sqlDatabase(db, { limits: { backfillRowsMax: 2 } });
  const otherClient = sqlDatabase(db);
  const kysely = new Kysely({ dialect: new FerrisDialect(sql) });
  const orm = drizzle(sql);
  const started: Transaction[] = [];
  let lastName = 0;

  function add(rest: string[], seen = 'NULL', connection = serial.connect()): Transaction {
    const mark = `<mark ${++lastName}>`;
    const statements = [`INSERT INTO log VALUES (${-lastName}, '${mark}', ${seen})`, ...rest];
    const transaction = { mark, statements, serial: connection };
    started.push(transaction);
    return transaction;
  }

  function steps(hasSavepoints: boolean): string[] {
    return Array.from({ length: 1 + random.below(3) }).flatMap(() => {
      const step = randomStep(random, ++lastName);
      if (!hasSavepoints || random.below(3) > 0) return step;
      return ['SAVEPOINT s', ...step, random.pick(['ROLLBACK TO s', 'RELEASE s'])];
    });
  }

  async function interactive(
    hasSavepoints: boolean,
    transact: (run: (query: Query) => Promise<void>) => Promise<void>,
  ): Promise<void> {
    const transaction = add(steps(hasSavepoints));
    transaction.rollsBack = random.below(6) === 0;
    const pauses = transaction.statements.map(() => random.below(3) === 0);
    const run = async (query: Query): Promise<void> => {
      transaction.results = [];
      for (const [i, statement] of transaction.statements.entries()) {
        if (pauses[i]) await nextTick();
        transaction.results.push(await query(statement).catch(codeOf));
      }
      if (transaction.rollsBack) throw ROLLBACK;
    };
    transaction.error = await errorOf(retryConflicts(() => transact(run)));
  }

  async function script(run: (statements: readonly string[]) => Promise<unknown>): Promise<void> {
    const transaction = add(steps(false));
    transaction.error = await errorOf(run(transaction.statements));
  }

  const total = "(SELECT count(*) || ' ' || total(total) FROM parents)";
  const ways: (() => Promise<unknown>)[] = [
    ...[sql, sql, otherClient].map(
      (client) => () =>
        interactive(false, (run) => db.transact((tx) => run(queryOf(client.in(tx))))),
    ),
    () => interactive(true, (run) => onConnection(sql.connect(), run)),
    () => interactive(true, (run) => orm.transaction((tx) => run(async (each) => tx.values(each)))),
    () =>
      interactive(true, (run) =>
        kysely
          .transaction()
          .execute((tx) =>
            run(async (each) => (await raw.raw<object>(each).execute(tx)).rows.map(Object.values)),
          ),
      ),
    () => script((all) => sql.exec(`BEGIN; ${all.join(';')}; COMMIT`)),
    () => script((all) => db.transact((tx) => sql.in(tx).exec(all.join(';')))),
    () => script((all) => orm.batch(all.map((each) => orm.run(each)) as never)),
    () => sql.query(add([], total).statements.join()),
    () => {
      // Each part of this script commits separately, and sees the counters of the part before it.
      const seen = `last_insert_rowid() || ' ' || changes() || ' ' || ${total}`;
      const first = add([]);
      const [second, third] = [0, 1].map(() => add([], seen, first.serial).statements);
      return sql.exec(`${first.statements}; ${second}; BEGIN; ${third}; COMMIT`);
    },
    () => sql.exec('DROP INDEX IF EXISTS by_total; CREATE INDEX by_total ON parents (total)'),
  ];
  return async (): Promise<Transaction[]> => {
    const first = random.below(ways.length);
    await Promise.all([...ways.slice(first), ...ways.slice(0, first)].map((start) => start()));
    return started.splice(0);
  };
}

/** Returns a map that receives the versionstamp of each mark that is committed. */
function recordCommits(db: Database<'utf8'>): Map<string, string> {
  const stamps = new Map<string, string>();
  const backend = Database.backendOf(db);
  const commit = backend.commit.bind(backend);
  backend.commit = async (request, ...rest) => {
    const [mark] = /<mark \d+>/.exec(text(request.writes)) ?? [];
    const result = await commit(request, ...rest);
    if (mark && result.versionstamp) stamps.set(mark, result.versionstamp.toHex());
    return result;
  };
  return stamps;
}

/** Runs a transaction in the serial run. It commits only if the original did. */
async function replay({ statements, serial, rollsBack, ...original }: Transaction) {
  const results: unknown[] | undefined = original.results && [];
  const running = onConnection(serial, async (query) => {
    for (const statement of statements)
      if (results) results.push(await query(statement).catch(codeOf));
      else await query(statement);
    if (original.error === undefined) return;
    const isViolated = !rollsBack && (await serial`PRAGMA foreign_key_check`).length > 0;
    if (!isViolated) throw ROLLBACK; // otherwise COMMIT fails
  });
  return { results, error: await errorOf(running) };
}

function contentsOf(sql: SqlDatabase): Promise<unknown[]> {
  const queries = [
    'SELECT * FROM log',
    `SELECT p.name, code, total, c.name, changed FROM ${FAMILIES} ORDER BY 1, 4`,
    "SELECT name, sql FROM sqlite_master WHERE name <> 'by_total' ORDER BY 1",
    ...SCRATCH.map((table) => `SELECT name FROM ${table} ORDER BY 1`),
  ];
  return Promise.all(queries.map((query) => queryOf(sql)(query).catch(codeOf)));
}

async function compare(backend: BackendName, seed: number): Promise<void> {
  const random = new Random(seed);
  const db = await openEmpty(backend);
  await using serialDb = await open({ files: memoryFiles() });
  const [sql, serial] = [sqlDatabase(db), sqlDatabase(serialDb)];
  const schema = schemaOf(random);
  await Promise.all([sql.exec(schema), serial.exec(schema)]);
  const stamps = recordCommits(db);
  const runRound = workload(db, serial, random);

  for (let round = 0; round < ROUNDS; round++) {
    const all = await runRound();
    for (const { mark, error } of all) expect(stamps.has(mark), mark).toBe(error === undefined);
    const committed = all.filter(({ error }) => error === undefined);
    committed.sort((a, b) => (stamps.get(a.mark)! < stamps.get(b.mark)! ? -1 : 1));
    const unexplained = new Set(all.filter(({ error }) => error !== undefined));
    for (const next of [...committed, undefined]) {
      for (const aborted of unexplained) {
        const { results, error } = aborted;
        if (isDeepStrictEqual(await replay(aborted), { results, error }))
          unexplained.delete(aborted);
      }
      if (next)
        expect({ results: next.results }, next.statements.join(';\n')).toEqual(await replay(next));
    }
    expect([...unexplained]).toEqual([]);
    expect(await contentsOf(sql)).toEqual(await contentsOf(serial));
    expect(await sql`PRAGMA integrity_check`).toEqual([{ integrity_check: 'ok' }]);
    expect(await sql`PRAGMA foreign_key_check`).toEqual([]);
  }
}

for (let seed = 1; seed <= sampleSize(3, 10, 'SQL_SEEDS'); seed++) {
  test(`embedded, seed ${seed}`, () => compare('local', seed));
  test(`on a cluster, seed ${seed}`, { tags: 'extended' }, () => compare('cluster', seed));
}
