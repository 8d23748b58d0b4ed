// Measures the engine with enough data to fill three levels. Its size limits are the defaults
// divided by 32, so 50 MB form the tree that 1.6 GB would. Compaction finishes after every batch.
//
//     random       load every key in random order, and then measure updates of random keys
//     sequential   measure the insertion of every key in ascending order

import { Batch, type EngineEvent, Random, Store, utf8 } from '../../kit/engine.ts';
import { CountedFiles } from './counted-files.ts';

export const LARGE = {
  keys: 250_000,
  /** The size of a key and its value. */
  rowBytes: 200,
  updates: 500_000,
  batchRows: 100,
  /** Shared by the memtable and the cache. Indexes and filters are in memory too. */
  memoryBytes: 2 << 20,
  store: {
    memtableBytes: 128 << 10,
    tableBytes: 128 << 10,
    levelBytes: 512 << 10,
    levelFanout: 10,
    blockBytes: 4096,
  },
} as const;

export type KeyOrder = 'random' | 'sequential';

export const KEY_BYTES = 16;
const GETS_PER_BATCH = 10;
const DATA_BYTES = LARGE.keys * LARGE.rowBytes;

const keyOf = (number: number) => utf8(String(number).padStart(KEY_BYTES, '0'));
export const ratio = (part: number, whole: number) => Math.round((part * 100) / whole) / 100;

export function shuffled(count: number, random: Random): number[] {
  const numbers: number[] = [];
  for (let number = 0; number < count; number++) {
    const at = random.below(number + 1);
    numbers.push(numbers[at] ?? number);
    numbers[at] = number;
  }
  return numbers;
}

interface Subject {
  readonly files: { readonly counted: { readonly writtenBytes: number }; readonly reads: number };
  write(keys: readonly Uint8Array[], value: Uint8Array, isMeasured: boolean): void;
  get(key: Uint8Array): void;
}

/**
 * Returns the bytes written per byte of rows, and the disk reads per get of an existing key. With
 * another `rowBytes`, the numbers of rows and updates change, so that their total sizes do not.
 */
export function measureIo(
  { files, write, get }: Subject,
  order: KeyOrder,
  rowBytes: number = LARGE.rowBytes,
) {
  const { batchRows } = LARGE;
  const keys = DATA_BYTES / rowBytes;
  const updates = (LARGE.updates * LARGE.rowBytes) / rowBytes;
  const value = new Uint8Array(rowBytes - KEY_BYTES);
  const random = new Random(1);
  const isRandom = order === 'random';
  const loaded = isRandom ? shuffled(keys, random) : [];
  for (let done = 0; done < loaded.length; done += batchRows)
    write(loaded.slice(done, done + batchRows).map(keyOf), value, false);
  const loadBytes = files.counted.writtenBytes;
  const rows = isRandom ? updates : keys;
  let [reads, gets] = [0, 0];
  for (let done = 0; done < rows; done += batchRows) {
    const batch = Array.from({ length: batchRows }, (_, at) =>
      keyOf(isRandom ? random.below(keys) : done + at),
    );
    write(batch, value, true);
    if (!isRandom && done < keys / 2) continue; // too much of the data would be cached
    const readsBefore = files.reads;
    for (let i = 0; i < GETS_PER_BATCH; i++) get(keyOf(random.below(isRandom ? keys : done)));
    reads += files.reads - readsBefore;
    gets += GETS_PER_BATCH;
  }
  const writtenBytes = files.counted.writtenBytes - loadBytes;
  return { write: ratio(writtenBytes, rows * rowBytes), diskReads: ratio(reads, gets) };
}

/**
 * Adds the mean number of tables that a get checks (`read`), and the peak size of the files per
 * byte of rows (`space`), which includes both the inputs and the outputs of a compaction.
 */
export function measureStore(
  compaction: 'leveled' | 'tiered',
  runLimit: number,
  order: KeyOrder,
  rowBytes: number = LARGE.rowBytes,
) {
  const files = new CountedFiles();
  let [checks, gets, liveBytes, space] = [0, 0, 0, 0];
  const trace = (event: EngineEvent): void => {
    if (event.type === 'lookup.ask' && event.run === 'table') checks++;
    if (event.type === 'manifest.edit' && liveBytes > DATA_BYTES / 4)
      space = Math.max(space, ratio(files.counted.spaceBytes, liveBytes));
  };
  const store = Store.open({
    ...LARGE.store,
    files,
    trace,
    compaction,
    level0Tables: runLimit,
    blockCacheBytes: LARGE.memoryBytes - LARGE.store.memtableBytes,
    openTablesMax: 4096,
    driven: true,
  });
  const write = (keys: readonly Uint8Array[], value: Uint8Array): void => {
    liveBytes = Math.min(liveBytes + keys.length * rowBytes, DATA_BYTES);
    store.write(keys.reduce((batch, key) => batch.put(key, value), new Batch()));
    while (store.work());
  };
  const get = (key: Uint8Array): void => {
    store.get(key);
    gets++;
  };
  const io = measureIo({ files, write, get }, order, rowBytes);
  return { ...io, read: ratio(checks, gets), space };
}
