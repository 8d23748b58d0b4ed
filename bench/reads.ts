// The timed read loops. Each sums a checksum of every value (`checksum` in data.ts). The expected sum
// is computed after the clock stops.

import type { Sizes } from '../src/labs/benchmarks/results.ts';
import { clockMs } from './clock.ts';
import type { Contents } from './contents.ts';
import { checksum } from './data.ts';
import { isPending, type Peer } from './peer.ts';
import { SEEK_ENTRIES } from './workloads.ts';

export interface ReadResult {
  readonly ops: number;
  readonly ms: number;
  readonly sum: number;
  readonly expected: () => number;
}

export type ReadLoop = (peer: Peer, contents: Contents, sizes: Sizes) => Promise<ReadResult>;

/** Operations per clock read. In fast stores, a clock read costs a tenth of an operation. */
const OPS_PER_CLOCK_READ = 64;

class Deadline {
  readonly #startMs = clockMs();
  readonly #endMs: number;

  constructor(sizes: Sizes) {
    this.#endMs = performance.now() + sizes.timeLimitMs;
  }

  passed(ops: number): boolean {
    return ops % OPS_PER_CLOCK_READ === 0 && performance.now() > this.#endMs;
  }

  get ms(): number {
    return clockMs() - this.#startMs;
  }
}

export const READS: Record<string, ReadLoop> = { readrandom, readmissing, readseq, seek, iterate };

async function readrandom(peer: Peer, contents: Contents, sizes: Sizes): Promise<ReadResult> {
  const { data } = contents;
  const order = data.shuffled.subarray(0, sizes.gets).toReversed();
  let ops = 0;
  let sum = 0;
  const deadline = new Deadline(sizes);
  for (const index of order) {
    const got = peer.get(data.keys[index] as Uint8Array);
    const value = isPending(got) ? await got : got;
    sum += value ? checksum(value) : -1;
    if (deadline.passed(++ops)) break;
  }
  const { ms } = deadline;
  return { ops, ms, sum, expected: () => checksumOfAll(contents, order.subarray(0, ops)) };
}

async function readmissing(peer: Peer, { data }: Contents, sizes: Sizes): Promise<ReadResult> {
  const keys = Array.from(data.shuffled.subarray(0, sizes.gets), (index) => data.missing(index));
  let ops = 0;
  let sum = 0;
  const deadline = new Deadline(sizes);
  for (const key of keys) {
    const got = peer.get(key);
    const value = isPending(got) ? await got : got;
    if (value !== undefined) sum++;
    if (deadline.passed(++ops)) break;
  }
  return { ops, ms: deadline.ms, sum, expected: () => 0 };
}

async function readseq(
  peer: Pick<Peer, 'scan'>,
  contents: Contents,
  sizes: Sizes,
): Promise<ReadResult> {
  const { data } = contents;
  let sum = 0;
  const deadline = new Deadline(sizes);
  const done = peer.scan(undefined, data.records, (key, value) => {
    sum += (key[15] as number) + checksum(value);
  });
  if (done) await done;
  const { ms } = deadline;
  const expected = () =>
    checksumOfAll(contents, data.ascending) +
    data.keys.reduce((total, key) => total + (key[15] as number), 0);
  return { ops: data.records, ms, sum, expected };
}

async function iterate(peer: Peer, contents: Contents, sizes: Sizes): Promise<ReadResult> {
  const loop = peer.iterate?.bind(peer) as NonNullable<Peer['iterate']>;
  const scan: Peer['scan'] = (_start, _limit, visit) => loop(visit);
  return readseq({ scan }, contents, sizes);
}

async function seek(peer: Peer, contents: Contents, sizes: Sizes): Promise<ReadResult> {
  const { data } = contents;
  const order = data.shuffled.subarray(0, sizes.seeks);
  let ops = 0;
  let sum = 0;
  const deadline = new Deadline(sizes);
  for (const index of order) {
    const done = peer.scan(data.keys[index], SEEK_ENTRIES, (_key, value) => {
      sum += checksum(value);
    });
    if (done) await done;
    if (deadline.passed(++ops)) break;
  }
  const { ms } = deadline;
  const expected = () =>
    order
      .subarray(0, ops)
      .reduce(
        (total, from) =>
          total + checksumOfAll(contents, data.ascending.subarray(from, from + SEEK_ENTRIES)),
        0,
      );
  return { ops, ms, sum, expected };
}

function checksumOfAll(contents: Contents, order: Uint32Array): number {
  return order.reduce((total, index) => total + checksum(contents.value(index)), 0);
}
