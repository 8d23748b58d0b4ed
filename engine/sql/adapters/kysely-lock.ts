// The lock that serializes Kysely's migrators, for example in two tabs that open together.
//
// As on SQLite, migrations run outside a transaction, so that they can turn foreign keys off and
// build indexes online. The lock is therefore a lease, in the `is_locked` column of Kysely's table:
//
// 1. Zero means that the lock is free. The holder writes a new random token every second.
// 2. A waiter takes the lock if the token has not changed for `LEASE_MS`, so a crash does not block
//    later migrations. It measures that time itself, so clocks need not agree.
// 3. A holder that was paused renews the lease before its next statement, and stops if it is lost.

import { type Kysely, type MigrationLockOptions, SqliteAdapter } from 'kysely';
import { sleep } from '../../api/scheduling.ts';
import { FerrisError } from '../../base/errors.ts';
import { SYSTEM_ENV } from '../api/system-env.ts';
import type { SqlConnection, SqlDatabase } from '../api/types.ts';
import { quoteName } from '../transfer/quote.ts';
import type { FerrisConnection } from './kysely-driver.ts';
import { MigrationRecords } from './kysely-records.ts';

const FREE = 0;
const POLL_MS = 50;
const RENEW_MS = 1_000;
/** Long enough for a cluster to elect a leader, or for a tab to take over a database. */
const LEASE_MS = 30_000;

export class LockingAdapter extends SqliteAdapter {
  readonly #sql: SqlDatabase;

  constructor(sql: SqlDatabase) {
    super();
    this.#sql = sql;
  }

  override get supportsMultipleConnections(): boolean {
    return true;
  }

  override async acquireMigrationLock(
    db: Kysely<unknown>,
    options: MigrationLockOptions,
  ): Promise<void> {
    const connection = await connectionOf(db);
    const lease = new Lease(this.#sql.connect(), options);
    await lease.acquire();
    connection.lock = lease;
    // An application that began a transaction around the migrator also ends it.
    if (!connection.sql.inTransaction) connection.records = new MigrationRecords(connection.sql);
  }

  override async releaseMigrationLock(db: Kysely<unknown>): Promise<void> {
    const connection = await connectionOf(db);
    const { lock, records } = connection;
    connection.lock = undefined;
    connection.records = undefined;
    await lock?.release();
    await records?.finish();
  }
}

/** A migrator keeps one connection from before it acquires the lock until after it releases it. */
function connectionOf(db: Kysely<unknown>): Promise<FerrisConnection> {
  return db.getExecutor().provideConnection(async (connection) => connection as FerrisConnection);
}

class Lease {
  readonly #sql: SqlConnection;
  readonly #table: string;
  readonly #rowId: string;
  /** The token that this lease last read or wrote. */
  #token = FREE;
  /** In wall-clock time, which also passes while the machine sleeps. */
  #renewedMs = 0;
  #renewing: Promise<boolean> | undefined;
  #timer: ReturnType<typeof setInterval> | undefined;

  constructor(sql: SqlConnection, { lockTable, lockRowId }: MigrationLockOptions) {
    this.#sql = sql;
    this.#table = quoteName(lockTable);
    this.#rowId = lockRowId;
  }

  async acquire(): Promise<void> {
    let changedMs = performance.now();
    for (;;) {
      const token = await this.#read();
      if (token !== this.#token) changedMs = performance.now();
      this.#token = token;
      const isAvailable = token === FREE || performance.now() - changedMs >= LEASE_MS;
      if (isAvailable && (await this.#renew())) break;
      await sleep(POLL_MS);
    }
    // If renewals keep failing, `confirm` reports it.
    this.#timer = setInterval(() => this.#renew().catch(() => {}), RENEW_MS);
  }

  /** @throws FERRIS_LOCKED if another migrator has taken the lock */
  async confirm(): Promise<void> {
    if (SYSTEM_ENV.now() - this.#renewedMs < RENEW_MS || (await this.#renew())) return;
    const message =
      'this migrator lost its lock while it was paused; check the schema, and migrate again';
    throw new FerrisError('FERRIS_LOCKED', message);
  }

  async release(): Promise<void> {
    clearInterval(this.#timer);
    await this.#renewing?.catch(() => {});
    // An error would replace the results of the migrations, and the lease expires anyway.
    await this.#replaceToken(FREE).catch(() => {});
  }

  async #read(): Promise<number> {
    const text = `SELECT is_locked FROM ${this.#table} WHERE id = ?`;
    const [row] = (await this.#sql.query<[number]>(text, [this.#rowId])).rows;
    if (row !== undefined) return row[0];
    throw new FerrisError(
      'FERRIS_NOT_FOUND',
      `the row in ${this.#table} was deleted; migrate again`,
    );
  }

  #renew(): Promise<boolean> {
    this.#renewing ??= this.#replaceToken(1 + SYSTEM_ENV.random()).finally(() => {
      this.#renewing = undefined;
    });
    return this.#renewing;
  }

  /** Returns false if another migrator has changed the token. */
  async #replaceToken(token: number): Promise<boolean> {
    const startedMs = SYSTEM_ENV.now();
    const text = `UPDATE ${this.#table} SET is_locked = ? WHERE id = ? AND is_locked = ?`;
    const { changes } = await this.#sql.query(text, [token, this.#rowId, this.#token]);
    if (changes === 0) return false;
    this.#token = token;
    this.#renewedMs = startedMs;
    return true;
  }
}
