// The soak benchmark's data and load. Every key and value is derived from a record number, so the
// benchmark can verify any read without keeping the data in memory.

import { createHash, randomInt } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ClusterDatabase } from '../../package/node.ts';

export const LOAD = {
  keyBytes: 16,
  valueBytes: 984,
  recordsPerCommit: 100,
  commitsInFlightMax: 8,
  readsPerSecond: 100,
};
const RECORD_BYTES = LOAD.keyBytes + LOAD.valueBytes;
const COMMIT_BYTES = LOAD.recordsPerCommit * RECORD_BYTES;

export interface PhaseResult {
  readonly megabytesPerSecond: number;
  /** In the order in which the reads were issued. */
  readonly readLatenciesMs: readonly number[];
}

const hex = (value: number): string => (value >>> 0).toString(16).padStart(8, '0');
/** A multiplicative hash comes first, so that every commit is spread over the whole key space. */
const keyFor = (record: number): string => hex(Math.imul(record, 0x9e3779b1)) + hex(record);
/** Incompressible. */
const valueFor = (key: string): Buffer =>
  createHash('shake128', { outputLength: LOAD.valueBytes }).update(key).digest();

async function sleepUntil(timeMs: number): Promise<void> {
  if (timeMs > performance.now()) await sleep(timeMs - performance.now());
}

/** Any failed request or incorrect read rejects the phase, and so fails the benchmark. */
export class Workload {
  readonly #db: ClusterDatabase;
  /** The numbers of the acknowledged records. */
  readonly #acknowledged: number[] = [];
  #nextRecord = 0;

  constructor(db: ClusterDatabase) {
    this.#db = db;
  }

  get acknowledgedRecords(): number {
    return this.#acknowledged.length;
  }

  get liveBytes(): number {
    return this.#acknowledged.length * RECORD_BYTES;
  }

  /** Writes new records at a fixed rate while reading random acknowledged records. */
  async runPhase(megabytes: number, megabytesPerSecond: number): Promise<PhaseResult> {
    const startMs = performance.now();
    const commits = Math.ceil((megabytes * 1e6) / COMMIT_BYTES);
    const intervalMs = COMMIT_BYTES / (megabytesPerSecond * 1e3);
    let started = 0;
    const writer = async () => {
      while (started < commits) {
        await sleepUntil(startMs + started++ * intervalMs);
        await this.#write(LOAD.recordsPerCommit);
      }
    };
    // Reads do not wait for each other, so a stall counts once for every read that it delays.
    const reads: Promise<number>[] = [];
    const timer = setInterval(() => {
      if (this.#acknowledged.length === 0) return;
      const read = this.#timeRead();
      read.catch(() => {}); // reported by Promise.all below
      reads.push(read);
    }, 1000 / LOAD.readsPerSecond);
    try {
      await Promise.all(Array.from({ length: LOAD.commitsInFlightMax }, writer));
    } finally {
      clearInterval(timer);
    }
    const seconds = (performance.now() - startMs) / 1000;
    return { megabytesPerSecond: megabytes / seconds, readLatenciesMs: await Promise.all(reads) };
  }

  /** Scans the database and counts the acknowledged records that have the correct value. */
  async countIntactRecords(): Promise<number> {
    const intact = new Set<number>();
    for await (const [keyBytes, value] of this.#db.scan()) {
      const key = Buffer.from(keyBytes).toString();
      const record = Number.parseInt(key.slice(8), 16);
      const isExpected = record < this.#nextRecord && key === keyFor(record);
      if (isExpected && valueFor(key).equals(value)) intact.add(record);
    }
    return intact.size;
  }

  /** Writes one record at a time during `action`; returns the longest gap between acknowledgments. */
  async longestWritePauseMs(action: () => Promise<void>): Promise<number> {
    let isDone = false;
    let longestMs = 0;
    const probe = async () => {
      for (let lastMs = performance.now(); !isDone; lastMs = performance.now()) {
        await this.#write(1);
        longestMs = Math.max(longestMs, performance.now() - lastMs);
      }
    };
    await Promise.all([probe(), action().finally(() => (isDone = true))]);
    return longestMs;
  }

  async #write(count: number): Promise<void> {
    const first = this.#nextRecord;
    this.#nextRecord += count;
    const records = Array.from({ length: count }, (_, i) => first + i);
    await this.#db.transact(async (tx) => {
      for (const key of records.map(keyFor)) tx.put(key, valueFor(key));
    });
    this.#acknowledged.push(...records);
  }

  async #timeRead(): Promise<number> {
    const key = keyFor(this.#acknowledged[randomInt(this.#acknowledged.length)] as number);
    const startMs = performance.now();
    const value = await this.#db.get(key);
    const latencyMs = performance.now() - startMs;
    if (value === undefined || !valueFor(key).equals(value))
      throw new Error(`missing or incorrect value for acknowledged key ${key}`);
    return latencyMs;
  }
}
