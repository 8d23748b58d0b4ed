// Generates a history from a random run of transactions on one store. Several clients interleave
// their steps with flushes and compactions, and the power is cut at random calls.
//
// This file does not depend on vitest, so it can also run against mutated copies of the engine.

import { text, utf8 } from '../../../engine/base/bytes.ts';
import { isFerrisError } from '../../../engine/base/errors.ts';
import { Random } from '../../../engine/base/random.ts';
import type { Step, TransactionRecord } from '../../../engine/check/transaction-history.ts';
import { FaultyFiles } from '../../../engine/env/simulated/files-faulty.ts';
import { Batch } from '../../../engine/lsm/batch.ts';
import { Store } from '../../../engine/lsm/store.ts';
import { Committer } from '../../../engine/txn/committer.ts';
import { StoreTransaction } from '../../../engine/txn/store-transaction.ts';
import type { Isolation } from '../../../engine/txn/transaction-state.ts';

const CLIENTS = 4;
const KEYS = 6;
const ACTIONS = 160;

type Writable<T> = { -readonly [K in keyof T]: T[K] };

interface Running {
  readonly transaction: StoreTransaction;
  readonly record: Writable<TransactionRecord> & { steps: Step[] };
  stepsLeft: number;
}

class Run {
  readonly #random: Random;
  readonly #isolation: Isolation;
  readonly #records: TransactionRecord[] = [];
  readonly #running = new Map<number, Running>();
  #disk: FaultyFiles;
  #store: Store;
  #committer: Committer;
  #values = 0;
  #events = 0;

  constructor(seed: number, isolation: Isolation) {
    this.#random = new Random(seed);
    this.#isolation = isolation;
    this.#disk = new FaultyFiles({ random: this.#random.fork('disk'), durability: 'at-once' });
    this.#store = this.#open();
    this.#committer = new Committer(this.#store);
    // What is written and deleted again after an empty moment may be forgotten: see lsm/snapshots.ts.
    this.#store.write(new Batch().put(utf8('first'), utf8('1')), 'full');
  }

  history(): TransactionRecord[] {
    for (let n = 0; n < ACTIONS; n++) {
      if (this.#random.chance(1, 60)) this.#disk.cutAtCall(this.#random.between(1, 12));
      try {
        this.#act();
      } catch (error) {
        if (!isFerrisError(error, 'FERRIS_POWER_CUT')) throw error;
        this.#restart();
      }
    }
    for (const { transaction } of this.#running.values()) transaction.abandon();
    return this.#records;
  }

  #act(): void {
    const random = this.#random;
    const upkeep = random.below(24);
    if (upkeep === 0) this.#store.flush();
    if (upkeep === 1) this.#store.compactRange();
    while (this.#store.workDue) this.#store.work();
    const client = random.below(CLIENTS);
    const running = this.#running.get(client) ?? this.#begin(client);
    if (running.stepsLeft-- > 0) running.record.steps.push(this.#step(running.transaction));
    else this.#end(client, running);
  }

  #begin(client: number): Running {
    const transaction = new StoreTransaction(this.#store, this.#committer, this.#isolation);
    const record: Running['record'] = {
      id: this.#records.length,
      client: `${String.fromCharCode(97 + client)}${this.#records.length}`,
      outcome: 'unknown',
      steps: [],
      beganOrder: this.#events++,
      endedOrder: undefined,
      readVersion: this.#isolation === 'read committed' ? undefined : transaction.since,
    };
    this.#records.push(record);
    const running = { transaction, record, stepsLeft: this.#random.between(1, 5) };
    this.#running.set(client, running);
    return running;
  }

  #step(transaction: StoreTransaction): Step {
    const random = this.#random;
    const key = `k${random.below(KEYS)}`;
    const kind = random.below(10);
    if (kind < 4) {
      const value = transaction.get(utf8(key));
      return { do: 'read', key, value: value === undefined ? null : text(value) };
    }
    if (kind < 6) return this.#scan(transaction, key);
    // Without the order of versions, several kinds of nothing would only be guessed at.
    if (kind === 6 && this.#isolation !== 'read committed') {
      transaction.writes.delete(utf8(key));
      return { do: 'write', key, value: null };
    }
    const value = String(++this.#values);
    transaction.writes.put(utf8(key), utf8(value));
    return { do: 'write', key, value };
  }

  #scan(transaction: StoreTransaction, from: string): Step {
    const reverse = this.#random.chance(1, 2);
    const limit = this.#random.pick([1, 2, KEYS]);
    const bounds = reverse ? { lt: utf8(from) } : { gte: utf8(from) };
    const found = [...transaction.scan({ ...bounds, reverse, limit })].map(
      ([key, value]) => [text(key), text(value)] as const,
    );
    const last = found.length === limit ? found.at(-1)?.[0] : undefined;
    if (reverse) return { do: 'scan', from: last ?? '', to: from, found };
    return { do: 'scan', from, to: last === undefined ? null : `${last}\0`, found };
  }

  #end(client: number, { transaction, record }: Running): void {
    const { count } = transaction.writes;
    record.version = this.#store.lastSequence + count;
    const conflict = transaction.commit('full');
    record.outcome = conflict === undefined ? 'ok' : 'failed';
    record.endedOrder = this.#events++;
    this.#running.delete(client);
  }

  /**
   * Who was in the middle of something has written nothing. Whether the one that was committing has,
   * the log says: its writes would be the last.
   */
  #restart(): void {
    this.#disk = this.#disk.restart();
    this.#store = this.#open();
    this.#committer = new Committer(this.#store);
    for (const { record } of this.#running.values()) {
      const isThere = record.version !== undefined && record.version <= this.#store.lastSequence;
      record.outcome = isThere ? 'ok' : 'failed';
      record.endedOrder = this.#events++;
    }
    this.#running.clear();
  }

  #open(): Store {
    return Store.open({ files: this.#disk, memtableBytes: 4096, level0Tables: 2 });
  }
}

/** What transactions of this isolation made of random steps; the same for the same seed. */
export function randomHistory(seed: number, isolation: Isolation): TransactionRecord[] {
  return new Run(seed, isolation).history();
}
