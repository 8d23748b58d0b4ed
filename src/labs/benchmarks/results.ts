// The format of the results file, which a run writes and the Benchmarks page reads. The parts of
// the file can be recorded separately, so each part has its own date, command and machine.

/** Where the calling code runs: on a page's main thread, in a web worker or in Node. */
export type Suite = 'page' | 'worker' | 'node';

/** `ops/s` is better when higher, the others when lower. */
export type Unit = 'ops/s' | 'ms' | 'bytes/byte';

/** The amount of work in one run. */
export interface Sizes {
  records: number;
  /** Number of single-record transactions in a synced fill. */
  syncs: number;
  /** Gets in a random read, and operations in an update. */
  gets: number;
  seeks: number;
  /** Time limit for a timed loop. A loop that reaches it is scored on the operations completed. */
  timeLimitMs: number;
}

/** Whether a power cut may lose acknowledged writes (`unsynced`) or not (`synced`). */
export type Mode = 'unsynced' | 'synced';

/**
 * A slowed write does part of the pending background work. A stopped write does all that blocks it.
 */
export interface Stalls {
  readonly slowdowns: number;
  readonly stops: number;
}

export interface Latencies {
  readonly p50Us: number;
  readonly p99Us: number;
  readonly maxUs: number;
}

export interface PeerResult {
  /** In the workload's unit: the median, and every round. */
  value: number;
  rounds: number[];
  /** Operations in the last round. */
  ops: number;
  /** Set if any round hit the time limit. That round is scored on the operations it completed. */
  timedOut?: true;
  /** Per-transaction latencies in the last round. */
  latencies?: Latencies;
  /** Average number of busy cores in the last round, for a fill in Node.js. */
  cores?: number;
}

export interface WorkloadResult {
  name: string;
  doc: string;
  unit: Unit;
  peers: Record<string, PeerResult>;
  /** The reason that each skipped store did not run this workload. */
  skipped?: Record<string, string>;
  /** The error of each store that failed this workload. Such a store is absent from `peers`. */
  failed?: Record<string, string>;
}

export interface SuiteResult {
  suite: Suite;
  sizes: Sizes;
  settings: Record<string, Record<Mode, string> & { facts?: string }>;
  workloads: WorkloadResult[];
}

/** Rates since the previous sample, and current resource use. */
export interface LongSample {
  /** Overwrites so far. */
  readonly ops: number;
  /** Time since the first overwrite. */
  readonly ms: number;
  readonly opsPerSecond: number;
  readonly p99Us: number;
  readonly maxMs: number;
  readonly files: number;
  readonly diskBytes: number;
  /** Write stalls so far. */
  readonly stalls?: Stalls;
  readonly rssBytes?: number;
  readonly heapBytes?: number;
  readonly buffersBytes?: number;
}

export interface LongResult {
  readonly records: number;
  readonly overwrites: number;
  /** Bytes of all keys and values that the store holds. */
  readonly logicalBytes: number;
  readonly samples: readonly LongSample[];
  readonly settings: string;
}

export interface MicroResult {
  name: string;
  unit: string;
  rows: { name: string; value: number; rounds: number[] }[];
}

/** The size of some minified JavaScript. */
export interface BundleResult {
  readonly name: string;
  readonly bytes: number;
  readonly gzippedBytes: number;
}

/** The method and date of a part's measurement. */
export interface Run {
  /** The command that reproduces the part. */
  command: string;
  date: string;
  rounds: number;
  machine: {
    system: string;
    processor: string;
    cores: number;
    memoryGiB: number;
    /** Includes the benchmark itself. A value above `cores` means that there was other load. */
    loadAverage: number;
  };
}

export interface RecordedResults {
  /** By part: `micro`, `bundle`, `sim`, `long`, or the `suiteKey` of a suite. */
  runs: Record<string, Run>;
  versions: Record<string, string>;
  suites: SuiteResult[];
  micro: MicroResult[];
  bundles: BundleResult[];
  long: { suite: 'browser' | 'node'; result: LongResult }[];
}

/** Identifies a suite by its environment and size, such as `node 100000`. */
export const suiteKey = ({ suite, sizes }: Pick<SuiteResult, 'suite' | 'sizes'>): string =>
  `${suite} ${sizes.records}`;

/** One workload of the short benchmark that runs in the reader's browser. */
export interface PageBenchmarkRow {
  readonly name: string;
  readonly ours: number;
  readonly theirs: number;
  /** FerrisDB's speedup over IndexedDB. */
  readonly ratio: number;
}
