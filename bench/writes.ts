// The timed write loops: fills of an empty store, and updates of a full one.

import { Random } from '../engine/base/random.ts';
import { zipfian } from '../src/labs/workbench/zipf.ts';
import { type Contents, check } from './contents.ts';
import { checksum, type Data } from './data.ts';
import type { Stopwatch } from './latency.ts';
import { isPending, type Peer } from './peer.ts';

/**
 * Writes the records in `order`, with `batch` records per transaction.
 * @returns the number written before the time limit
 */
export async function write(
  peer: Peer,
  data: Data,
  order: Uint32Array,
  batch: number,
  watch: Stopwatch,
): Promise<number> {
  let at = 0;
  while (at < order.length) {
    const to = Math.min(at + batch, order.length);
    const done =
      batch === 1 ? putOne(peer, data, order[at] as number) : peer.batch(data, order, at, to);
    if (done) await done;
    at = to;
    if (watch.lap()) break;
  }
  return at;
}

function putOne(peer: Peer, data: Data, index: number) {
  return peer.put(data.keys[index] as Uint8Array, data.value(index));
}

/**
 * Pregenerates an update workload. Each item is the record number times two, plus one for a put.
 */
export function generateUpdates(
  count: number,
  records: number,
  choice: 'uniform' | 'zipfian',
  writes: number,
  seed: number,
): Uint32Array {
  const random = new Random(seed);
  const next = choice === 'zipfian' ? zipfian(records, random) : () => random.below(records);
  return Uint32Array.from({ length: count }, () => {
    const isPut = random.below(1000) < 1000 * writes;
    return 2 * next() + (isPut ? 1 : 0);
  });
}

export interface Updated {
  readonly ops: number;
  readonly sum: number;
}

/** Runs the pregenerated puts and gets, and records the puts in `contents`. */
export async function update(
  peer: Pick<Peer, 'get' | 'getAlone' | 'put'>,
  contents: Contents,
  operations: Uint32Array,
  watch: Pick<Stopwatch, 'lap'>,
): Promise<Updated> {
  const { keys } = contents.data;
  const get = (peer.getAlone ?? peer.get).bind(peer);
  let ops = 0;
  let sum = 0;
  for (const operation of operations) {
    const index = operation >>> 1;
    const key = keys[index] as Uint8Array;
    if (operation & 1) {
      const done = peer.put(key, contents.overwrite(index));
      if (done) await done;
    } else {
      const got = get(key);
      const value = isPending(got) ? await got : got;
      sum += value ? checksum(value) : -1;
    }
    ops++;
    if (watch.lap()) break;
  }
  return { ops, sum };
}

/** Like `update`, but with `callers` concurrent callers that each have one call in flight. */
export async function updateConcurrently(
  peer: Peer,
  contents: Contents,
  operations: Uint32Array,
  callers: number,
  watch: Stopwatch,
): Promise<Updated> {
  const asynchronous = {
    get: (peer.getAsync ?? peer.getAlone ?? peer.get).bind(peer),
    put: (peer.putAsync ?? peer.put).bind(peer),
  };
  let next = 0;
  let isOver = false;
  const take = (): Uint32Array => operations.subarray(next, ++next);
  const unwatched = { lap: () => false };
  let sum = 0;
  const call = async (): Promise<void> => {
    while (!isOver && next < operations.length) {
      const one = await update(asynchronous, contents, take(), unwatched);
      sum += one.sum;
      isOver ||= watch.lap();
    }
  };
  await Promise.all(Array.from({ length: callers }, call));
  return { ops: next, sum };
}

/**
 * Updates each record in `operations` with a read-modify-write transaction, and records it in
 * `contents`.
 * @returns the number committed before the time limit
 */
export async function transact(
  peer: Peer,
  contents: Contents,
  operations: Uint32Array,
  callers: number,
  watch: Stopwatch,
): Promise<number> {
  const change = peer.transact?.bind(peer) as NonNullable<Peer['transact']>;
  let started = 0;
  let committed = 0;
  let isOver = false;
  const call = async (): Promise<void> => {
    while (!isOver && started < operations.length) {
      const index = operations[started++] as number;
      const done = change(contents.data.keys[index] as Uint8Array, (value) => {
        check(value.length > 0, 'a record is missing');
        return contents.overwrite(index);
      });
      if (done) await done;
      committed++;
      isOver ||= watch.lap();
    }
  };
  await Promise.all(Array.from({ length: peer.overlaps ? callers : 1 }, call));
  return committed;
}

/** Returns the expected checksum of an update workload's reads, given the initial contents. */
export function expectedChecksum(before: Contents, operations: Uint32Array): number {
  let sum = 0;
  for (const operation of operations) {
    const index = operation >>> 1;
    if (operation & 1) before.overwrite(index);
    else sum += checksum(before.value(index));
  }
  return sum;
}
