// Runs a workload on a peer and verifies the result, so that a store cannot win by skipping work.
//
// A fill is timed from an empty store. The store is then reopened and scanned, and every record
// must match byte for byte. Reads and updates are timed on a store that was filled in random order,
// flushed and reopened, and the sum of the value checksums (data.ts) must match. An updated store
// is also scanned and verified before it is deleted.

import { Random } from '../engine/base/random.ts';
import { allThreadsMs } from './clock.ts';
import { Contents, check, same, verify } from './contents.ts';
import { Data, KEY_BYTES, VALUE_BYTES } from './data.ts';
import { type Latencies, Stopwatch } from './latency.ts';
import type { Mode, Peer } from './peer.ts';
import { READS, type ReadLoop } from './reads.ts';
import {
  type Calls,
  type Fill,
  fillRecords,
  type Read,
  type Sizes,
  type Space,
  type Transact,
  type Update,
  WORKLOADS,
  type Workload,
} from './workloads.ts';
import { drawUpdates, tastesOf, transact, update, updateAtOnce, write } from './writes.ts';

export interface Outcome {
  /** Records written or read (for `seek`, seeks). */
  ops: number;
  ms: number;
  /** The result, in the workload's unit. */
  value: number;
  /** Set if the time limit expired before all operations were done. */
  cut?: boolean;
  latencies?: Latencies;
  /** CPU time of all threads divided by the fill's duration, or 0 if unknown. */
  cores?: number;
  /** The reason that the store skips this workload. If set, the other fields are meaningless. */
  skipped?: string;
}

const FILL_BATCH = 1000;

/** Shorter read workloads are repeated, because a few milliseconds cannot be timed accurately. */
const READ_MS_MIN = 100;
const READ_TIMES_MAX = 10;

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
  readonly #warmed = new Set<string>();

  constructor(peer: Peer, sizes: Sizes) {
    this.#peer = peer;
    this.#sizes = sizes;
  }

  async run(name: string): Promise<Outcome> {
    const workload = WORKLOADS.find((each) => each.name === name);
    if (!workload) throw new Error(`there is no workload ${name}`);
    const { skips } = this.#peer;
    const skipped =
      skips?.[name] ?? (workload.kind === 'fill' ? skips?.[workload.mode] : undefined);
    if (skipped) return { ops: 0, ms: 0, value: 0, skipped };
    if (workload.kind === 'fill') return this.#fill(workload);
    if (workload.kind === 'space') return this.#space(workload);
    if (workload.kind === 'transact' && !this.#peer.transact)
      return { ops: 0, ms: 0, value: 0, skipped: 'it has no transactions that read and write' };
    if (workload.kind === 'calls' && !this.#peer.hasPromises)
      return { ops: 0, ms: 0, value: 0, skipped: 'its calls return when they are done' };
    if (workload.name === 'iterate' && !this.#peer.iterate)
      return { ops: 0, ms: 0, value: 0, skipped: 'its own loop is measured as readseq' };
    const contents = await this.#filled();
    if (workload.kind === 'transact') return this.#transact(workload, contents);
    if (workload.kind === 'calls') return this.#calls(workload, contents);
    if (workload.kind === 'read') return this.#read(workload, contents);
    if (workload.kind === 'update') return this.#update(workload, contents);
    return this.#reopenTimed(contents);
  }

  /** Leaves the peer closed and its files removed. */
  async finish(): Promise<void> {
    const contents = this.#contents;
    this.#contents = undefined;
    if (contents) {
      if (this.#updates > 0) await verify(this.#peer, contents, contents.data.ascending);
      await this.#peer.close();
    }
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
    const watch = new Stopwatch(this.#sizes.cellMsMax);
    const beforeMs = allThreadsMs();
    const ops = await write(this.#peer, data, order, workload.batch, watch);
    const cores = (allThreadsMs() - beforeMs) / watch.ms;
    const { ms, latencies } = watch;
    await this.#reopen(workload.mode);
    await verify(this.#peer, new Contents(data), around.subarray(0, Math.min(ops, around.length)));
    await this.#peer.close();
    await this.#peer.destroy();
    return { ...rate(ops, ms), cut: ops < order.length, latencies, cores };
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
    if (!footprint)
      return { ops: 0, ms: 0, value: 0, skipped: 'the size of its files is not known' };
    const value = footprint.bytes / (data.records * (KEY_BYTES + VALUE_BYTES));
    return { ops: data.records, ms: watch.ms, value };
  }

  async #read(workload: Read, contents: Contents): Promise<Outcome> {
    const warmSizes = { ...this.#sizes, cellMsMax: WARM_MS };
    await this.#warm(workload, () => this.#repeat(workload, contents, warmSizes, WARM_MS));
    const { ops, ms } = await this.#repeat(workload, contents, this.#sizes, READ_MS_MIN);
    return { ...rate(ops, ms), cut: ms > this.#sizes.cellMsMax };
  }

  /** Runs `work` as a warm-up, the first time that this workload runs. */
  async #warm({ name }: Workload, work: (watch: Stopwatch) => Promise<unknown>): Promise<void> {
    if (this.#warmed.has(name)) return;
    this.#warmed.add(name);
    await work(new Stopwatch(WARM_MS));
  }

  /** Runs the read loop once, and repeats it until it has taken `msMin`. */
  async #repeat({ name }: Read, contents: Contents, sizes: Sizes, msMin: number) {
    const loop = READS[name] as ReadLoop;
    let [ops, ms] = [0, 0];
    for (let times = 0; times < READ_TIMES_MAX && ms < msMin; times++) {
      this.#peer.beginReads();
      const tasted = await loop(this.#peer, contents, sizes);
      await this.#peer.endReads();
      check(tasted.sum === tasted.expected(), `${name} read other bytes than were written`);
      ops += tasted.ops;
      ms += tasted.ms;
    }
    return { ops, ms };
  }

  async #update(workload: Update, contents: Contents): Promise<Outcome> {
    const { name, choice, writes } = workload;
    const { records, gets, cellMsMax } = this.#sizes;
    const drawn = drawUpdates(gets, records, choice, writes, ++this.#updates);
    await this.#warm(workload, (watch) => update(this.#peer, contents, drawn, watch));
    const before = contents.copy();
    const watch = new Stopwatch(cellMsMax);
    const { ops, sum } = await update(this.#peer, contents, drawn, watch);
    const { ms, latencies } = watch;
    const expected = tastesOf(before, drawn.subarray(0, ops));
    check(sum === expected, `${name} read other bytes than were written`);
    return { ...rate(ops, ms), cut: ops < drawn.length, latencies };
  }

  async #transact(workload: Transact, contents: Contents): Promise<Outcome> {
    const { mode, callers } = workload;
    const { records, gets, syncs, cellMsMax } = this.#sizes;
    const random = new Random(++this.#updates);
    const length = mode === 'synced' ? syncs * callers : gets;
    const drawn = Uint32Array.from({ length }, () => random.below(records));
    if (mode === 'synced') await this.#reopen(mode);
    await this.#warm(workload, (watch) => transact(this.#peer, contents, drawn, callers, watch));
    const watch = new Stopwatch(cellMsMax);
    const ops = await transact(this.#peer, contents, drawn, callers, watch);
    const { ms, latencies } = watch;
    if (mode === 'synced') await this.#reopen('unsynced');
    return { ...rate(ops, ms), cut: ops < length, latencies };
  }

  async #calls(workload: Calls, contents: Contents): Promise<Outcome> {
    const { call, callers } = workload;
    const { records, gets, cellMsMax } = this.#sizes;
    const drawn = drawUpdates(gets, records, 'uniform', call === 'put' ? 1 : 0, ++this.#updates);
    await this.#warm(workload, (watch) =>
      updateAtOnce(this.#peer, contents, drawn, callers, watch),
    );
    const before = contents.copy();
    const watch = new Stopwatch(cellMsMax);
    const { ops, sum } = await updateAtOnce(this.#peer, contents, drawn, callers, watch);
    const { ms } = watch;
    check(sum === tastesOf(before, drawn.subarray(0, ops)), `${call} answered with other bytes`);
    return { ...rate(ops, ms), cut: ops < drawn.length };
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
    this.#updates = 0;
    return this.#contents;
  }

  async #reopen(mode: Mode): Promise<void> {
    await this.#peer.close();
    await this.#peer.open(mode);
  }
}

const rate = (ops: number, ms: number) => ({ ops, ms, value: (ops / ms) * 1000 });
