// Cases that check that a seed gives the same hash in Node and in every browser. A store on a
// simulated disk runs, loses power, recovers and continues, and all its events are hashed, bytes
// included.

import { Random } from '../../../../engine/base/random.ts';
import { tracedFiles } from '../../../../engine/env/files-traced.ts';
import { FaultyFiles } from '../../../../engine/env/simulated/files-faulty.ts';
import { isFerrisError, utf8 } from '../../../../engine/index.ts';
import { Batch } from '../../../../engine/lsm/batch.ts';
import { Store } from '../../../../engine/lsm/store.ts';
import { Recorder } from '../../../../engine/trace/recorder.ts';
import { behaviorHash } from '../../../support/behavior-hash.ts';

export const SEEDS = [1, 2, 3, 4, 5];

/** Lives through three power cuts; returns the hash of everything that was said. */
export function traceHash(seed: number): string {
  const recorder = new Recorder();
  const random = new Random(seed);
  let disk = new FaultyFiles({ random: random.fork('disk'), trace: recorder.trace });
  for (let life = 0; life < 3; life++) {
    disk.cutAtCall(random.between(20, 120));
    live(disk, random.fork('life'), recorder);
    disk.powerCut();
    disk = disk.restart({ random: random.fork('restart') });
  }
  live(disk, random, recorder);
  return `${behaviorHash(recorder.entries)} of ${recorder.entries.length} events`;
}

function live(disk: FaultyFiles, random: Random, { trace }: Recorder): void {
  try {
    const files = tracedFiles(disk, trace);
    const store = Store.open({
      files,
      trace,
      memtableBytes: 1 << 10,
      logBytes: 700,
      blockBytes: 256,
      level0Tables: 2,
      levelBytes: 2048,
      tableBytes: 1024,
      blockCacheBytes: 4096,
    });
    for (let i = 0; i < 40; i++) {
      step(store, random);
      if (store.workDue) store.work(50);
    }
    store.close();
  } catch (error) {
    if (!isFerrisError(error, 'FERRIS_POWER_CUT')) throw error;
  }
}

function step(store: Store, random: Random): void {
  const key = utf8(`key ${random.below(20)}`);
  if (random.chance(1, 5)) store.get(key);
  else if (random.chance(1, 8)) store.write(new Batch().delete(key), 'none');
  else if (random.chance(1, 12)) store.write(new Batch().deleteRange(key, utf8('key 9')), 'none');
  else if (random.chance(1, 7)) store.write(new Batch().merge(utf8('sum'), 'add', key), 'none');
  else
    store.write(
      new Batch().put(key, random.bytes(random.below(60))),
      random.pick(['none', 'full']),
    );
}
