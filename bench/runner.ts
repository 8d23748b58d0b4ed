// Runs a workload on a peer and verifies the result, so that a store cannot win by skipping work.
//
// A fill is timed from an empty store. The store is then reopened and scanned, and every record
// must match byte for byte. Reads and updates are timed on a store that was filled in random order,
// compacted and reopened, and the sum of the value checksums (data.ts) must match. An updated store
// is also scanned and verified after the last round of the workload.

import { Random } from '../engine/base/random.ts';
import type { Latencies, Mode, Sizes } from '../src/labs/benchmarks/results.ts';
import { allThreadsMs } from './clock.ts';
import { Contents, check, same, verify } from './contents.ts';
import { Data, KEY_BYTES, shuffle, VALUE_BYTES } from './data.ts';
import { Stopwatch } from './latency.ts';
import type { Peer } from './peer.ts';
import { READS, type ReadLoop, type ReadResult } from './reads.ts';
import {
  type Calls,
  COLD_SHARE,
  type Fill,
  fillRecords,
  type Read,
  type Space,
  type Transact,
  type Update,
  WORKLOADS,
  type Workload,
} from './workloads.ts';
import {
  expectedChecksum,
  generateUpdates,
  transact,
  update,
  updateConcurrently,
  write,
} from './writes.ts';

export interface Outcome {
  /** Records written or read (for `seek`, seeks). */
  ops: number;
  ms: number;
  /** The result, in the workload's unit. */
  value: number;
  /** Set if the time limit expired before all operations were done. */
  timedOut?: boolean;
  latencies?: Latencies;
  /** CPU time of all threads divided by the fill's duration, or 0 if unknown. */
  cores?: number;
  /** The reason that the store skips this workload. If set, the other fields are meaningless. */
  skipped?: string;
}

const FILL_BATCH = 1000;

/** Shorter read workloads are repeated, because a few milliseconds cannot be timed accurately. */
const READ_MS_MIN = 250;
const READ_TIMES_MAX = 10;
/** Keeps the stores of a round close together in time. The gets still touch more than a cache. */
const READ_GETS_MAX = 50_000;

/**
 * Untimed warm-up before the first round of each workload on a full store. JIT compilation of
 * JavaScript and WebAssembly would otherwise take longer than all reads of a small store.
 */
const WARM_MS = 150;

export class Runner {
  readonly #peer: Peer;
  readonly #sizes: Sizes;
  #data: Data | undefined;
  /** The expected contents while the store is open for reads and updates. */
  #contents: Contents | undefined;
  #updates = 0;
  #verifiedUpdates = 0;
  readonly #warmed = new Set<string>();

  constructor(peer: Peer, sizes: Sizes) {
    this.#peer = peer;
    this.#sizes = sizes;
  }

  async run(name: string): Promise<Outcome> {
    const workload = WORKLOADS.find((each) => each.name === name);
    if (!workload) throw new Error(`unknown workload ${name}`);
    const { skips } = this.#peer;
    const skipped =
      skips?.[name] ?? (workload.kind === 'fill' ? skips?.[workload.mode] : undefined);
    if (skipped) return skip(skipped);
    if (workload.kind === 'fill') {
      await this.#warm(workload, () => this.#fill(workload));
      return this.#fill(workload);
    }
    if (workload.kind === 'space') return this.#space(workload);
    if (workload.kind === 'transact' && !this.#peer.transact)
      return skip('no read-write transactions');
    if (workload.kind === 'calls' && !this.#peer.hasPromises) return skip('no asynchronous API');
    if (workload.name === 'iterate' && !this.#peer.iterate) return skip('same as readseq');
    const contents = await this.#filled();
    if (workload.kind === 'transact') return this.#transact(workload, contents);
    if (workload.kind === 'calls') return this.#calls(workload, contents);
    if (workload.kind === 'cold') return this.#readCold(workload, contents);
    if (workload.kind === 'read') return this.#read(workload, contents);
    if (workload.kind === 'update') return this.#update(workload, contents);
    return this.#reopenTimed(contents);
  }

  /** Checks every record, if the store has been updated since the last check. */
  async verify(): Promise<void> {
    if (!this.#contents || this.#verifiedUpdates === this.#updates) return;
    this.#verifiedUpdates = this.#updates;
    await verify(this.#peer, this.#contents, this.#records.ascending);
  }

  /** Leaves the peer closed and its files removed. */
  async finish(): Promise<void> {
    if (this.#contents) await this.#peer.close();
    this.#contents = undefined;
    await this.#peer.destroy();
  }

  get #records(): Data {
    this.#data ??= new Data(this.#sizes.records);
    return this.#data;
  }

  async #fill(workload: Fill): Promise<Outcome> {
    await this.finish();
    const data = this.#records;
    const around = data[workload.order];
    const order = Uint32Array.from(
      { length: fillRecords(workload, this.#sizes) },
      (_, i) => around[i % around.length] as number,
    );
    await this.#peer.open(workload.mode);
    const watch = new Stopwatch(this.#sizes.timeLimitMs);
    const beforeMs = allThreadsMs();
    const ops = await write(this.#peer, data, order, workload.batch, watch);
    const cores = (allThreadsMs() - beforeMs) / watch.ms;
    const { ms, latencies } = watch;
    await this.#reopen(workload.mode);
    await verify(this.#peer, new Contents(data), around.subarray(0, Math.min(ops, around.length)));
    await this.#peer.close();
    await this.#peer.destroy();
    return { ...rate(ops, ms), timedOut: ops < order.length, latencies, cores };
  }

  async #space({ compress }: Space): Promise<Outcome> {
    await this.finish();
    const data = compress ? new Data(this.#sizes.records, true) : this.#records;
    await this.#peer.open('unsynced', compress);
    const watch = new Stopwatch(Number.POSITIVE_INFINITY);
    await write(this.#peer, data, data.shuffled, FILL_BATCH, watch);
    await this.#peer.settle();
    await this.#peer.close();
    const footprint = await this.#peer.footprint();
    await this.#peer.open('unsynced', compress);
    await verify(this.#peer, new Contents(data), data.ascending);
    await this.#peer.close();
    await this.#peer.destroy();
    if (!footprint) return skip('file sizes are unavailable');
    const value = footprint.bytes / (data.records * (KEY_BYTES + VALUE_BYTES));
    return { ops: data.records, ms: watch.ms, value };
  }

  /** Warm reads: an untimed pass of the same loop fills the caches before the first round. */
  async #read(workload: Read, contents: Contents): Promise<Outcome> {
    await this.#warm(workload, () => this.#repeat(workload.name, contents, WARM_MS));
    const { ops, ms } = await this.#repeat(workload.name, contents, READ_MS_MIN);
    const timedOut = ms > this.#sizes.timeLimitMs && ops < contents.data.records;
    return { ...rate(ops, ms), timedOut };
  }

  /** Cold reads: the code is already compiled, but every round starts with a newly opened store. */
  async #readCold(workload: Workload, contents: Contents): Promise<Outcome> {
    const sizes = { ...this.#sizes, gets: Math.ceil(this.#sizes.gets * COLD_SHARE) };
    await this.#warm(workload, () => this.#readOnce('readrandom', contents, sizes));
    await this.#reopen('unsynced');
    const { ops, ms } = await this.#readOnce('readrandom', contents, sizes);
    return { ...rate(ops, ms), timedOut: ops < sizes.gets };
  }

  /** Runs `work` as a warm-up, the first time that this workload runs. */
  async #warm({ name }: Workload, work: (watch: Stopwatch) => Promise<unknown>): Promise<void> {
    if (this.#warmed.has(name)) return;
    this.#warmed.add(name);
    await work(new Stopwatch(WARM_MS));
  }

  /** Runs the read loop once, and repeats it until it has taken `msMin`. */
  async #repeat(name: string, contents: Contents, msMin: number) {
    const sizes = { ...this.#sizes, gets: Math.min(this.#sizes.gets, READ_GETS_MAX) };
    let [ops, ms] = [0, 0];
    for (let times = 0; times < READ_TIMES_MAX && ms < msMin; times++) {
      const result = await this.#readOnce(name, contents, sizes);
      ops += result.ops;
      ms += result.ms;
    }
    return { ops, ms };
  }

  async #readOnce(name: string, contents: Contents, sizes: Sizes): Promise<ReadResult> {
    const loop = () => (READS[name] as ReadLoop)(this.#peer, contents, sizes);
    this.#peer.beginReads();
    const result = await (this.#peer.inReadTransaction?.(loop) ?? loop());
    await this.#peer.endReads();
    check(result.sum === result.expected(), `${name} read other bytes than were written`);
    return result;
  }

  async #update(workload: Update, contents: Contents): Promise<Outcome> {
    const { name, choice, writes } = workload;
    const { records, gets, timeLimitMs } = this.#sizes;
    const operations = generateUpdates(gets, records, choice, writes, ++this.#updates);
    await this.#warm(workload, (watch) => update(this.#peer, contents, operations, watch));
    const before = contents.copy();
    const watch = new Stopwatch(timeLimitMs);
    const { ops, sum } = await update(this.#peer, contents, operations, watch);
    const { ms, latencies } = watch;
    const expected = expectedChecksum(before, operations.subarray(0, ops));
    check(sum === expected, `${name} read other bytes than were written`);
    return { ...rate(ops, ms), timedOut: ops < operations.length, latencies };
  }

  async #transact(workload: Transact, contents: Contents): Promise<Outcome> {
    const { mode, callers } = workload;
    const { records, gets, syncs, timeLimitMs } = this.#sizes;
    const random = new Random(++this.#updates);
    const length = mode === 'synced' ? syncs * callers : gets;
    const operations = Uint32Array.from({ length }, () => random.below(records));
    if (mode === 'synced') await this.#reopen(mode);
    await this.#warm(workload, (watch) =>
      transact(this.#peer, contents, operations, callers, watch),
    );
    const watch = new Stopwatch(timeLimitMs);
    const ops = await transact(this.#peer, contents, operations, callers, watch);
    const { ms, latencies } = watch;
    if (mode === 'synced') await this.#reopen('unsynced');
    return { ...rate(ops, ms), timedOut: ops < length, latencies };
  }

  async #calls(workload: Calls, contents: Contents): Promise<Outcome> {
    const { call, callers } = workload;
    const { gets, timeLimitMs } = this.#sizes;
    // The keys are distinct, because a store may apply concurrent puts of one key in any order.
    const operations = shuffle(contents.data.ascending, new Random(++this.#updates))
      .subarray(0, gets)
      .map((index) => 2 * index + (call === 'put' ? 1 : 0));
    await this.#warm(workload, (watch) =>
      updateConcurrently(this.#peer, contents, operations, callers, watch),
    );
    const before = contents.copy();
    const watch = new Stopwatch(timeLimitMs);
    const { ops, sum } = await updateConcurrently(this.#peer, contents, operations, callers, watch);
    const { ms } = watch;
    check(
      sum === expectedChecksum(before, operations.subarray(0, ops)),
      `${call} returned the wrong bytes`,
    );
    return { ...rate(ops, ms), timedOut: ops < operations.length };
  }

  async #reopenTimed(contents: Contents): Promise<Outcome> {
    const index = contents.data.shuffled[0] as number;
    const key = contents.data.keys[index] as Uint8Array;
    await this.#peer.close();
    const startMs = performance.now();
    await this.#peer.open('unsynced');
    const got = await (this.#peer.getAlone ?? this.#peer.get).call(this.#peer, key);
    const ms = performance.now() - startMs;
    check(got !== undefined && same(got, contents.value(index)), 'a value is wrong after opening');
    return { ops: 1, ms, value: ms };
  }

  /** Opens the store with all records in it, filling it on the first call. */
  async #filled(): Promise<Contents> {
    if (this.#contents) return this.#contents;
    await this.finish();
    const data = this.#records;
    await this.#peer.open('unsynced');
    const watch = new Stopwatch(Number.POSITIVE_INFINITY);
    await write(this.#peer, data, data.shuffled, FILL_BATCH, watch);
    await this.#peer.settle();
    await this.#reopen('unsynced');
    this.#contents = new Contents(data);
    return this.#contents;
  }

  async #reopen(mode: Mode): Promise<void> {
    await this.#peer.close();
    await this.#peer.open(mode);
  }
}

const skip = (skipped: string): Outcome => ({ ops: 0, ms: 0, value: 0, skipped });
const rate = (ops: number, ms: number) => ({ ops, ms, value: (ops / ms) * 1000 });
