// The long run: overwrites each record many times in random order, and periodically samples
// throughput, latency, disk use and memory.
//
// Missing compaction shows up as disk growth, bursty compaction as the maximum latency, and a leak
// as memory growth. A full scan verifies the store at the end.

import { Random } from '../engine/base/random.ts';
import type { LongResult, LongSample } from '../src/labs/benchmarks/results.ts';
import { Contents, verify } from './contents.ts';
import { Data, KEY_BYTES, VALUE_BYTES } from './data.ts';
import { Stopwatch } from './latency.ts';
import type { Peer } from './peer.ts';
import { write } from './writes.ts';

export interface LongOptions {
  readonly records: number;
  readonly overwrites: number;
  /** Number of samples to take. */
  readonly samples: number;
}

/** Returns the memory use of this process or worker, to the extent that the runtime reports it. */
export type Probe = () => { rssBytes?: number; heapBytes?: number; buffersBytes?: number };

const FILL_BATCH = 1000;

export async function longRun(
  peer: Peer,
  { records, overwrites, samples }: LongOptions,
  probe: Probe,
): Promise<LongResult> {
  const data = new Data(records);
  const contents = new Contents(data);
  await peer.destroy();
  await peer.open('unsynced');
  await write(peer, data, data.shuffled, FILL_BATCH, new Stopwatch(Number.POSITIVE_INFINITY));
  const taken: LongSample[] = [];
  const random = new Random(2);
  const perSample = Math.ceil(overwrites / samples);
  for (let ops = 0, ms = 0; ops < overwrites; ops += perSample) {
    const watch = new Stopwatch(Number.POSITIVE_INFINITY);
    await overwrite(peer, contents, perSample, random, watch);
    const tookMs = watch.ms;
    ms += tookMs;
    const { files, bytes } = (await peer.footprint()) ?? { files: 0, bytes: 0 };
    taken.push({
      ops: ops + perSample,
      ms: Math.round(ms),
      opsPerSecond: Math.round((perSample / tookMs) * 1000),
      p99Us: watch.latencies.p99Us,
      maxMs: Math.round(watch.latencies.maxUs / 100) / 10,
      files,
      diskBytes: bytes,
      ...(peer.stalls && { stalls: peer.stalls() }),
      ...probe(),
    });
  }
  await peer.close();
  await peer.open('unsynced');
  await verify(peer, contents, data.ascending);
  await peer.close();
  await peer.destroy();
  const logicalBytes = records * (KEY_BYTES + VALUE_BYTES);
  return { records, overwrites, logicalBytes, samples: taken, settings: peer.settings.unsynced };
}

async function overwrite(
  peer: Peer,
  contents: Contents,
  count: number,
  random: Random,
  watch: Stopwatch,
): Promise<void> {
  const { keys, records } = contents.data;
  for (let i = 0; i < count; i++) {
    const index = random.below(records);
    const done = peer.put(keys[index] as Uint8Array, contents.overwrite(index));
    if (done) await done;
    watch.lap();
  }
}
