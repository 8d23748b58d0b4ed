// An option that a call doesn't have has no effect. Programs that give one go on, and are told once:
//
//     db.put('a', '1', { ttl: 5 })     put has no option "ttl", so it has no effect; there is ttlMs
//
// Each table is an object with a type, so that the compiler misses no option.

import type { ClusterConsoleOptions } from '../console/cluster-console.ts';
import type { ConsoleOpenOptions } from '../console/console.ts';
import type { DatabaseConsoleOptions } from '../console/database-console.ts';
import type { TuningOptions } from '../lsm/options.ts';
import type { PutOptions, WriteOptions } from './database.ts';
import type { Encoding } from './encoding.ts';
import type { ScanOptions } from './entry-scan.ts';
import type { OpenOptions } from './open.ts';
import type { BatchOperation, KeyRange } from './operations.ts';
import type { ReadOptions } from './reader.ts';
import type { TransactOptions } from './transact.ts';
import { warnOnce } from './warnings.ts';
import type { WatchOptions } from './watch.ts';

type Known<T> = Readonly<Record<keyof T, true>>;

export const READ_OPTIONS: Known<ReadOptions<Encoding>> = { encoding: true };
export const WRITE_OPTIONS: Known<WriteOptions> = { sync: true };
export const PUT_OPTIONS: Known<PutOptions> = { sync: true, ttlMs: true };
export const TX_PUT_OPTIONS: Known<Pick<PutOptions, 'ttlMs'>> = { ttlMs: true };
export const KEY_RANGE: Known<KeyRange> = {
  gte: true,
  gt: true,
  lte: true,
  lt: true,
  prefix: true,
};
export const SCAN_OPTIONS: Known<ScanOptions<Encoding>> = {
  ...KEY_RANGE,
  reverse: true,
  limit: true,
  encoding: true,
  signal: true,
};
export const TUNING_OPTIONS: Known<TuningOptions> = {
  sync: true,
  memtableBytes: true,
  logBytes: true,
  syncEveryBytes: true,
  blockBytes: true,
  bloomBitsPerKey: true,
  codec: true,
  compaction: true,
  level0Tables: true,
  levelBytes: true,
  levelFanout: true,
  tableBytes: true,
  slowdownTables: true,
  stopTables: true,
};
export const OPEN_OPTIONS: Known<OpenOptions> = {
  files: true,
  encoding: true,
  fallback: true,
  clock: true,
  trace: true,
  seed: true,
  recovery: true,
  blockCacheBytes: true,
  openTablesMax: true,
  driven: true,
  merge: true,
  compactionFilter: true,
  ...TUNING_OPTIONS,
};

export const CONSOLE_OPTIONS: Known<ConsoleOpenOptions> = {
  name: true,
  files: true,
  simulate: true,
  sync: true,
  watch: true,
};
export const CLUSTER_OPTIONS: Known<ClusterConsoleOptions> = {
  nodes: true,
  seed: true,
  watch: true,
};
export const DISTRIBUTED_OPTIONS: Known<DatabaseConsoleOptions> = { storage: true, seed: true };
export const TRANSACT_OPTIONS: Known<TransactOptions> = {
  isolation: true,
  sync: true,
  signal: true,
  seed: true,
  triesMax: true,
  retryMsMax: true,
  ageMsMax: true,
  bytesMax: true,
  keyBytesMax: true,
  valueBytesMax: true,
};
export const WATCH_OPTIONS: Known<WatchOptions> = { seen: true, signal: true };

/** The options that a call was given, or none. Says which of them it doesn't have. */
export function optionsOf<T extends object>(
  call: string,
  given: T | null | undefined,
  known: Known<T>,
): Partial<T> {
  if (given === undefined || given === null) return {};
  if (typeof given !== 'object') {
    const [first] = Object.keys(known);
    warnOnce(`${call} takes options like { ${first}: ... }; a ${typeof given} there has no effect`);
    return {};
  }
  for (const name in given) if (!(name in known)) warnOnce(noSuch(call, name, Object.keys(known)));
  return given;
}

const OPERATIONS: Readonly<Record<string, Known<Record<string, unknown>>>> = {
  put: { type: true, key: true, value: true, ttlMs: true },
  delete: { type: true, key: true },
  merge: { type: true, key: true, operator: true, operand: true },
  deleteRange: { type: true, ...KEY_RANGE },
};

/** A misspelling is in the program, so it shows early; later on a look would only cost time. */
const LOOKS_MAX = 1000;
let looks = 0;

/** The operations of a batch as they are; says which options they don't have. */
export function lookedAt(operations: Iterable<BatchOperation>): Iterable<BatchOperation> {
  if (looks >= LOOKS_MAX || !Array.isArray(operations)) return operations;
  for (const operation of operations.slice(0, LOOKS_MAX - looks)) {
    const known = OPERATIONS[operation?.type];
    if (known) optionsOf(`${operation.type} in a batch`, operation, known);
    looks++;
  }
  return operations;
}

/** What begins alike was probably meant. */
function noSuch(call: string, name: string, known: readonly string[]): string {
  const beginning = name.slice(0, 3).toLowerCase();
  const alike = known.filter((one) => one.toLowerCase().startsWith(beginning));
  const there = (alike.length > 0 ? alike : known).join(', ');
  return `${call} has no option "${name}", so it has no effect; there is ${there}`;
}
