// A transaction wrapper for the example programs. It records every read and write, and this record is
// the checker's only input.

import {
  type Committer,
  type Isolation,
  type Step,
  type Store,
  StoreTransaction,
  type TransactionRecord,
  text,
  utf8,
} from '../../../kit/engine.ts';

export class Session {
  readonly #transaction: StoreTransaction;
  readonly #store: Store;
  readonly #steps: Step[] = [];
  readonly #began: Pick<TransactionRecord, 'client' | 'id' | 'beganOrder' | 'readVersion'>;

  constructor(
    store: Store,
    committer: Committer,
    isolation: Isolation,
    began: Pick<TransactionRecord, 'client' | 'id' | 'beganOrder'>,
  ) {
    this.#store = store;
    this.#transaction = new StoreTransaction(store, committer, isolation);
    const readVersion = isolation === 'read committed' ? undefined : this.#transaction.since;
    this.#began = { ...began, readVersion };
  }

  get(key: string): string | undefined {
    const value = this.#transaction.get(utf8(key));
    const read = value && text(value);
    this.#steps.push({ do: 'read', key, value: read ?? null });
    return read;
  }

  /** Returns the entries from `from` up to but excluding `to`. */
  scan(from: string, to: string): readonly (readonly [key: string, value: string])[] {
    const range = { gte: utf8(from), lt: utf8(to) };
    const found = [...this.#transaction.scan(range)].map(
      ([key, value]) => [text(key), text(value)] as const,
    );
    this.#steps.push({ do: 'scan', from, to, found });
    return found;
  }

  /** Writes a value and returns a description of the write. */
  put(key: string, value: string): string {
    this.#transaction.writes.put(utf8(key), utf8(value));
    this.#steps.push({ do: 'write', key, value });
    return `${key} = ${value}`;
  }

  /** Tries to commit. The returned record says whether the transaction committed or aborted. */
  commit(endedOrder: number): TransactionRecord {
    const version = this.#store.lastSequence + this.#transaction.writes.count;
    const conflict = this.#transaction.commit();
    return this.#record(conflict === undefined ? 'ok' : 'failed', endedOrder, version);
  }

  rollBack(endedOrder: number): TransactionRecord {
    this.#transaction.abandon();
    return this.#record('failed', endedOrder, undefined);
  }

  #record(
    outcome: TransactionRecord['outcome'],
    endedOrder: number,
    version: number | undefined,
  ): TransactionRecord {
    return { ...this.#began, outcome, steps: this.#steps, endedOrder, version };
  }
}
