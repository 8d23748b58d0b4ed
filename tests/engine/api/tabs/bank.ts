// The program that each tab or worker runs in the tests of a shared database. It makes transfers
// between accounts, and remembers the outcome of each one.

import type { Database } from '../../../../engine/api/database.ts';
import { type OpenOptions, open } from '../../../../engine/api/open.ts';
import { isFerrisError } from '../../../../engine/base/errors.ts';
import type { FilesSource } from '../../../../engine/env/files.ts';
import { idbFiles } from '../../../../engine/env/idb/files-idb.ts';
import { opfsFiles } from '../../../../engine/env/opfs/files-opfs.ts';

export type Storage = 'opfs' | 'idb';
export type BankOptions = Pick<OpenOptions, 'sync' | 'shared' | 'fallback'>;

/** The outcomes of a tab's transfers. */
export interface Outcomes {
  readonly acknowledged: string[];
  readonly unknown: string[];
  /** Any other error, and any total of the accounts other than 0. */
  readonly problems: string[];
}

const ACCOUNTS = 16;

export class Bank {
  db!: Database<'utf8'>;
  readonly outcomes: Outcomes = { acknowledged: [], unknown: [], problems: [] };
  /** The latest result of the subscription to the accounts. */
  accounts: [string, string][] = [];
  #isRunning = false;
  #running: Promise<void> | undefined;

  files(storage: Storage): FilesSource {
    return storage === 'opfs' ? opfsFiles('bank') : idbFiles('bank');
  }

  async open(storage: Storage, options?: BankOptions): Promise<string> {
    this.db = await open({
      files: this.files(storage),
      shared: true,
      encoding: 'utf8',
      ...options,
    });
    return this.db.runsIn;
  }

  /** Subscribes to the accounts, and makes transfers until `stop`. */
  start(name: string): void {
    const { problems } = this.outcomes;
    const listener = (entries: [string, string][]): void => {
      this.accounts = entries;
      const total = entries.reduce((sum, [, balance]) => sum + Number(balance), 0);
      if (total !== 0) problems.push(`the total is ${total}`);
    };
    this.db.subscribe({ prefix: 'account/' }, listener, {
      onError: (error) => problems.push(String(error)),
    });
    this.#isRunning = true;
    this.#running = this.#run(name);
  }

  async stop(): Promise<Outcomes> {
    this.#isRunning = false;
    await this.#running;
    return this.outcomes;
  }

  /** Returns how many times each transfer was applied. */
  async applied(): Promise<Record<string, number>> {
    const entries = await this.db.scan({ prefix: 'transfer/' }).all();
    return Object.fromEntries(entries.map(([key, value]) => [key, value.charCodeAt(0)]));
  }

  async #run(name: string): Promise<void> {
    for (let count = 0; this.#isRunning; count++) {
      const id = `transfer/${name}/${count}`;
      try {
        // A plain write has no conflict check that would stop a repetition.
        await (count % 2 === 0 ? this.#transfer(id) : this.db.add(id, 1));
        this.outcomes.acknowledged.push(id);
      } catch (error) {
        if (isFerrisError(error, 'FERRIS_UNKNOWN_OUTCOME')) this.outcomes.unknown.push(id);
        else this.outcomes.problems.push(String(error));
        if (isFerrisError(error, 'FERRIS_CLOSED')) return;
      }
    }
  }

  #transfer(id: string): Promise<void> {
    return this.db.transact(async (tx) => {
      for (const amount of [-1, 1]) {
        const account = `account/${Math.floor(Math.random() * ACCOUNTS)}`;
        tx.put(account, String(Number((await tx.get(account)) ?? 0) + amount));
      }
      tx.add(id, 1);
    });
  }
}

Object.assign(globalThis, { bank: new Bank() });
