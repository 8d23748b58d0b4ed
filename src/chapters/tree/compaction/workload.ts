// The workloads of the compaction figures. The same seed always produces the same batches.
//
//     overwrite    random keys, repeatedly             old versions accumulate
//     sequential   each key once, ascending            tables never overlap

import { Random } from '../../../kit/engine.ts';

export type Workload = 'overwrite' | 'sequential';
export const WORKLOADS: readonly Workload[] = ['overwrite', 'sequential'];

/** The number of operations per batch, which is roughly the capacity of a memtable. */
const BATCH_ENTRIES = 48;
const RANDOM_KEYS = 1024;
const VALUE_CHARACTERS = 48;

export function keyOf(number: number): string {
  return `k${String(number).padStart(5, '0')}`;
}

/** Returns the number in a key, which determines its position in a drawing. */
export function numberOf(key: string): number {
  return Number(key.slice(1));
}

/** Returns the keys and values of batch number `batch` (zero-based). */
export function batchOf(workload: Workload, seed: number, batch: number): [string, string][] {
  const random = new Random(seed).fork(`${workload} ${batch}`);
  return Array.from({ length: BATCH_ENTRIES }, (_, at) => {
    const number =
      workload === 'sequential' ? batch * BATCH_ENTRIES + at : random.below(RANDOM_KEYS);
    return [keyOf(number), valueIn(random, batch)];
  });
}

/** Returns the size of the key space that `batches` batches can touch. */
export function keyCountOf(workload: Workload, batches: number): number {
  return workload === 'sequential' ? Math.max(batches, 1) * BATCH_ENTRIES : RANDOM_KEYS;
}

function valueIn(random: Random, batch: number): string {
  return `batch ${batch}: ${random.below(1_000_000)}`.padEnd(VALUE_CHARACTERS, '.');
}
