// Crashes a store at random points while a consumer follows its change log. After each recovery,
// the surviving writes are the committed history, and the consumer must have seen a prefix of it.

import { expect, test } from 'vitest';
import { utf8 } from '../../../../engine/base/bytes.ts';
import { isFerrisError } from '../../../../engine/base/errors.ts';
import { Random } from '../../../../engine/base/random.ts';
import { FaultyFiles } from '../../../../engine/env/simulated/files-faulty.ts';
import {
  type ChangeLogStatus,
  comparePositions,
  type Position,
  type Retention,
} from '../../../../engine/lsm/change-log.ts';
import { SYNC_MODES } from '../../../../engine/lsm/options.ts';
import { Store } from '../../../../engine/lsm/store.ts';
import { sampleSize } from '../../../support/tiers.ts';
import { batchOf, commitsOf, importInto, keysOf, numbered, UNLIMITED } from './helpers.ts';

const LIMITS = [UNLIMITED, { ...UNLIMITED, bytesMax: 3000 }, { ...UNLIMITED, ageMsMax: 40 }];

class Run {
  readonly counts = { read: 0, expired: 0, lost: 0 };
  readonly #random: Random;
  #disk: FaultyFiles;
  #store!: Store;
  #timeMs = 1000;
  #lastId = 0;
  /** The durable sequence number before the last crash. A reopened store reports a lower one. */
  #durableBeforeCrash = 0;
  /** The keys of every write and import that may have committed, in order. */
  #history: string[] = [];
  /** The consumer's saved position, and the keys in its snapshot and its changes. */
  #consumer: { after: Position; keys: string[] } | undefined;

  constructor(seed: number) {
    const random = new Random(seed);
    this.#random = random;
    const durability = seed % 2 === 0 ? 'manual' : 'at-once';
    this.#disk = new FaultyFiles({ random: random.fork('disk'), durability, reserves: true });
  }

  run(): void {
    for (let life = 0; life < 8; life++) {
      this.#recover();
      this.#disk.cutAtCall(this.#random.between(1, 150));
      try {
        for (let steps = this.#random.below(80); steps > 0; steps--) this.#step();
      } catch (error) {
        if (!this.#disk.isDead || !isFerrisError(error)) throw error;
      }
      if (this.#random.chance(1, 2)) this.#disk.powerCut();
      this.#durableBeforeCrash = this.#durableSequence;
      this.#disk = this.#disk.isDead ? this.#disk.restart() : this.#disk.reopen();
    }
    this.#recover();
    this.#disk.completeSync();
    this.#consume();
    if (this.#consumer !== undefined) expect(this.#consumer.keys).toEqual(this.#history);
  }

  get #durableSequence(): number {
    return Math.max(this.#durableBeforeCrash, this.#store.durableSequence);
  }

  #recover(): void {
    const clock = { nowMs: () => this.#timeMs };
    const sizes = { memtableBytes: 2000, logBytes: 1000, tableBytes: 256, syncEveryBytes: 500 };
    this.#store = Store.open({ files: this.#disk, clock, ...sizes });
    const survivors = this.#history.filter((key) => this.#store.get(utf8(key)) !== undefined);
    this.counts.lost += this.#history.length - survivors.length;
    this.#history = survivors;
    this.#checkConsumer();
  }

  #step(): void {
    const random = this.#random;
    const choice = random.below(100);
    this.#timeMs += random.between(-2, 4);
    if (!this.#store.changeLog.isOn || choice < 2) this.#retain(random.pick(LIMITS));
    else if (choice < 3) this.#retain(undefined);
    else if (choice < 6) importInto(this.#store, this.#newBatch(30, 300), () => this.#sync());
    else if (choice < 20) this.#store.work();
    else if (choice < 35) this.#disk.completeSync(random.between(1, 4));
    else if (choice < 50) this.#consume();
    else {
      const group = numbered('', random.between(1, 3)).map(() => this.#newBatch(2, 40).bytes);
      this.#store.writeGroup(group, random.pick(SYNC_MODES));
    }
  }

  /** Completes one sync, or cuts the power while it is pending. */
  #sync(): void {
    if (this.#random.chance(1, 60)) this.#disk.powerCut();
    this.#disk.completeSync(1);
  }

  #newBatch(count: number, valueBytes: number): ReturnType<typeof batchOf> {
    const keys = numbered(`${++this.#lastId}/`, count);
    this.#history.push(...keys);
    return batchOf(keys, valueBytes);
  }

  #retain(retention: Retention | undefined): void {
    const { changeLog } = this.#store;
    if (retention === undefined) this.#consumer = undefined;
    while (!changeLog.retain(retention, ++this.#lastId)) this.#sync();
    while (!changeLog.settled) this.#sync();
  }

  #consume(): void {
    const status = this.#store.changeLog.status();
    if (status === undefined) return;
    expect(status.oldest.version).toBeLessThanOrEqual(this.#durableSequence);
    if (this.#consumer && comparePositions(this.#consumer.after, status.oldest) < 0) {
      expect(() => commitsOf(this.#store, this.#consumer?.after)).toThrow('POSITION_EXPIRED');
      this.counts.expired++;
      this.#consumer = undefined;
    }
    const consumer = (this.#consumer ??= this.#fromSnapshot(status));
    if (consumer === undefined) return;
    for (const commit of commitsOf(this.#store, consumer.after)) {
      expect(commit.position.timeMs).toBeGreaterThanOrEqual(consumer.after.timeMs);
      consumer.keys.push(...keysOf(commit));
      consumer.after = commit.position;
      this.counts.read++;
    }
    this.#checkConsumer();
  }

  #fromSnapshot({ newest }: ChangeLogStatus): { after: Position; keys: string[] } | undefined {
    if (newest.version > this.#store.durableSequence || !this.#store.changeLog.settled) return;
    return { after: newest, keys: [...this.#history] };
  }

  #checkConsumer(): void {
    const { keys = [] } = this.#consumer ?? {};
    expect(keys.join()).toBe(this.#history.slice(0, keys.length).join());
  }
}

test('a resuming consumer sees exactly the committed history', () => {
  const total = { read: 0, expired: 0, lost: 0 };
  for (let seed = 1; seed <= sampleSize(6, 500, 'CHANGE_LOG_SEEDS'); seed++) {
    const run = new Run(seed);
    try {
      run.run();
    } catch (cause) {
      throw new Error(`seed ${seed}`, { cause });
    }
    for (const name of ['read', 'expired', 'lost'] as const) total[name] += run.counts[name];
  }
  expect(Math.min(...Object.values(total))).toBeGreaterThan(0);
});
