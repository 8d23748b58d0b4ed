// Runs a store and its model through the same program. Every result from the store is compared with
// the model's and recorded, so that stores with different options can also be compared.

import assert from 'node:assert/strict';
import { compareBytes, utf8 } from '../../../../engine/base/bytes.ts';
import { Random } from '../../../../engine/base/random.ts';
import { Batch } from '../../../../engine/lsm/batch.ts';
import type { UserMerge } from '../../../../engine/lsm/operators.ts';
import type { StoreOptions } from '../../../../engine/lsm/options.ts';
import type { Scan, ScanRange } from '../../../../engine/lsm/scan.ts';
import type { Snapshot } from '../../../../engine/lsm/snapshots.ts';
import { Store } from '../../../../engine/lsm/store.ts';
import {
  appendBytes,
  type Entry,
  Model,
  type Operation,
} from '../../../../engine/sim/store-model.ts';
import { CountedFiles } from '../../../support/counted-files.ts';
import { Lender } from '../../../support/lent-bytes.ts';
import { encode, select, textOf } from './compare.ts';
import type { Place } from './places.ts';
import { type Command, type Drawn, type Reopening, SHORT_KEYS } from './programs.ts';

interface HeldScan {
  readonly scan: Scan;
  readonly left: Entry[];
}

const scratch = Buffer.alloc(20);

/** As a program may well write it: the result lies in memory that is used again for the next one. */
const appendInScratch: UserMerge = (key, base, operand) => {
  const appended = appendBytes(key, base, operand);
  scratch.set(appended);
  return scratch.subarray(0, appended.length);
};

export interface PairOptions extends Omit<StoreOptions, 'files'> {
  /** Does slices of background work between commands, as many as its own dice say. */
  readonly restless?: boolean;
}

export class Pair {
  /** What the store has answered so far. */
  readonly answers: string[] = [];
  readonly #place: Place;
  readonly #options: PairOptions;
  readonly #random: Random;
  #files: CountedFiles;
  /** Everything is given as a program in Node gives it. */
  readonly #lender = new Lender();
  #nowMs = 100;
  #store: Store;
  #model = new Model();
  #snapshots: { snapshot: Snapshot; model: Model }[] = [];
  #scans: HeldScan[] = [];

  constructor(place: Place, options: PairOptions) {
    const clock = { nowMs: () => this.#nowMs };
    this.#place = place;
    this.#options = { ...options, clock, merge: appendInScratch };
    this.#random = new Random(options.seed ?? 1).fork('pair');
    this.#files = new CountedFiles(place.files);
    this.#store = Store.open({ ...this.#options, files: this.#files });
  }

  async run(commands: readonly Command[]): Promise<void> {
    for (const command of commands) {
      await this.#do(command);
      if (this.#options.restless) this.#fidget();
    }
    this.#compare({}, this.#model);
    this.#compare({ reverse: true }, this.#model);
    this.#finishScans();
    for (const { snapshot } of this.#snapshots) snapshot.release();
    this.#flush();
    this.#store.compactRange();
    this.#rest();
    this.#compare({}, this.#model);
    this.#checkNothingLeft();
  }

  async #do(command: Command): Promise<void> {
    const store = this.#store;
    switch (command.do) {
      case 'write':
        return this.#write(command.operations);
      case 'fill':
        return this.#fill(command.bytes);
      case 'scan':
        return this.#compare(command.range, this.#model);
      case 'snapshot':
        this.#snapshots.push({ snapshot: store.snapshot(), model: this.#model.copy() });
        return;
      case 'read snapshot':
        for (const { snapshot, model } of this.#snapshots)
          this.#compare(command.range, model, snapshot);
        return;
      case 'release':
        this.#snapshots.shift()?.snapshot.release();
        return this.#finishScans();
      case 'wait':
        this.#nowMs += command.ms;
        return;
      case 'compact':
        return this.#lender.during((l) => {
          const { from, to } = l.lendAll(command, 'do');
          store.compactRange(from, to);
        });
      case 'tune':
        return store.setOptions(command.options);
      case 'hold scan':
        return this.#holdScan(command.range, command.steps);
      case 'flush':
        store.flush();
        return;
      case 'work':
        store.work(command.entries);
        return;
      case 'reopen':
        return this.#reopen(command.how);
    }
  }

  #write(drawn: readonly Drawn[]): void {
    const batch = new Batch();
    const operations = drawn.map((operation) => this.#timed(operation));
    for (const operation of operations) {
      this.#lender.during((l) => encode(batch, l.lendAll(operation, 'do', 'operator')));
      this.#model.apply(operation);
    }
    this.#store.write(batch);
    for (const operation of operations) {
      const key = operation.do === 'delete range' ? operation.from : operation.key;
      const expected = this.#model.get(key, this.#nowMs);
      assertSameValue(this.#store.get(key), expected, key);
    }
  }

  #fill(bytes: number): void {
    const value = new Uint8Array(bytes).fill(120);
    this.#write(SHORT_KEYS.map((key) => ({ do: 'put', key: utf8(key), value, ttlMs: undefined })));
  }

  #timed(operation: Drawn): Operation {
    if (operation.do !== 'put') return operation;
    const { ttlMs, ...put } = operation;
    return { ...put, expiresMs: ttlMs === undefined ? undefined : this.#nowMs + ttlMs };
  }

  #fidget(): void {
    if (this.#random.chance(1, 2)) this.#store.work(this.#random.between(1, 40));
    if (this.#random.chance(1, 3)) this.#place.settle();
  }

  /** A scan that is read a little now, and to its end when other things have happened. */
  #holdScan(range: ScanRange, steps: number): void {
    const scan = this.#lender.during((l) => this.#store.scan(l.lendAll(range)));
    const left = select(this.#model.at(this.#nowMs), range);
    const held = { scan, left };
    for (let i = 0; i < steps; i++) this.#stepScan(held);
    this.#scans.push(held);
  }

  #stepScan({ scan, left }: HeldScan): boolean {
    const more = scan.next();
    const found: Entry[] = more ? [[scan.key.slice(), scan.value.slice()]] : [];
    this.#expectSame(found, left.splice(0, 1));
    return more;
  }

  #finishScans(): void {
    for (const held of this.#scans.splice(0)) while (this.#stepScan(held));
  }

  async #reopen(how: Reopening): Promise<void> {
    this.#scans = [];
    this.#snapshots = [];
    if (how === 'closed') this.#store.close();
    else if (how === 'power cut') this.#store.sync();
    this.#place.settle();
    await this.#place.reopen(how);
    this.#files = new CountedFiles(this.#place.files); // handles of a dead process are gone
    this.#store = Store.open({ ...this.#options, files: this.#files });
  }

  #flush(): void {
    for (let i = 0; !this.#store.flush(); i++) {
      if (i > 99) throw new Error('the flush comes to no end');
      this.#place.settle();
    }
    this.#place.settle();
  }

  /** Until no work is left. */
  #rest(): void {
    for (let i = 0; this.#store.workDue || this.#store.compaction.busy; i++) {
      if (i > 9999) throw new Error('the work comes to no end');
      this.#store.work(1 << 20);
      this.#place.settle();
    }
  }

  #compare(range: ScanRange, model: Model, snapshot?: Snapshot): void {
    const scan = this.#lender.during((l) => this.#store.scan(l.lendAll(range), snapshot));
    const found: Entry[] = [];
    while (scan.next()) found.push([scan.key.slice(), scan.value.slice()]);
    const all = model.at(this.#nowMs);
    this.#expectSame(found, select(all, range));
    for (const [key, value] of all) {
      const got = this.#lender.during((l) => this.#store.get(l.lend(key), snapshot));
      assertSameValue(got, value, key);
    }
  }

  #expectSame(found: readonly Entry[], expected: readonly Entry[]): void {
    const answer = textOf(found);
    this.answers.push(answer);
    assert.equal(answer, textOf(expected));
  }

  /** No scan holds files any more, so there are those of the version and nothing else. */
  #checkNothingLeft(): void {
    const { tables, pinnedRunSets } = this.#store.stats();
    assert.equal(pinnedRunSets, 0);
    const files = this.#files.list();
    const count = (end: string) => files.filter((name) => name.endsWith(end)).length;
    assert.equal(count('.sst'), tables);
    assert.ok(count('.man') <= 1, 'an old manifest remains');
    this.#store.close();
    assert.equal(this.#files.openHandles, 0);
  }
}

type Value = Uint8Array | undefined;

function assertSameValue(found: Value, expected: Value, key: Uint8Array): void {
  if (found && expected ? compareBytes(found, expected) === 0 : found === expected) return;
  const format = (value: Value) => (value ? `[${value}]` : 'nothing');
  assert.fail(`a get of [${key}] returned ${format(found)} instead of ${format(expected)}`);
}
