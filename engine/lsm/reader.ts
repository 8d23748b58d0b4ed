// The read path of a store: lookups and scans over the current runs, and the pins that keep table
// files alive for long-running readers.
//
// A lookup reads one key as of a sequence number, searching the runs (runs.ts) from newest to
// oldest.
//
//     run          found                   so far
//     memtable     merge +3                 [+3]
//     table 9      merge +1, then put 5     [+3, +1] on 5      done: 9
//     table 4      (not read)
//
// The search ends at the first put or delete. It also ends at the first run with a range delete
// that covers the key, because everything in older runs predates it (docs/decisions/0007).

import { copyOf, EMPTY_BYTES } from '../base/bytes.ts';
import type { Clock } from '../env/clock.ts';
import type { Health } from '../env/health.ts';
import type { EventOf, Trace } from '../trace/events.ts';
import {
  KIND_EXPIRING,
  KIND_MERGE,
  KIND_NAMES,
  KIND_PUT,
  LookupResult,
  type PointKind,
} from './entry.ts';
import { expiresMsOf, expiringValue, isExpired } from './expiry.ts';
import type { KeySpan } from './key-span.ts';
import { MemtableRun } from './memtable/memtable.ts';
import { MergeCache, type MergeChain, mergesOf } from './merge-cache.ts';
import type { ObsoleteFiles } from './obsolete-files.ts';
import type { Settings } from './options.ts';
import { type Run, type RunSet, type Runs, TableRun } from './runs.ts';
import { type ResolvedKey, Scan, type ScanRange } from './scan.ts';
import { scanRuns } from './scan-runs.ts';
import { Changes, type ChangesSince } from './snapshots.ts';

export class Reader implements ChangesSince {
  /** See `ScanView`. */
  onSkipped: ((key: Uint8Array) => void) | undefined;
  readonly #settings: Settings;
  readonly #runs: Runs;
  readonly #obsoleteFiles: ObsoleteFiles;
  readonly #health: Health;
  readonly #mergeCache: MergeCache;
  readonly #lookup: Lookup;
  readonly #changes = new Changes();
  readonly #trace: Settings['trace'];
  #closed = false;

  constructor(settings: Settings, runs: Runs, obsoleteFiles: ObsoleteFiles, health: Health) {
    this.#settings = settings;
    this.#runs = runs;
    this.#obsoleteFiles = obsoleteFiles;
    this.#health = health;
    this.#mergeCache = new MergeCache(settings.merge);
    this.#lookup = new Lookup(settings.clock, this.#mergeCache, settings.trace);
    this.#trace = settings.trace;
  }

  /** Implements `Store.get` at a sequence number. */
  get(key: Uint8Array, sequence: number): Uint8Array | undefined {
    const set = this.#runs.current;
    const value = this.#lookup.get(set, key, sequence);
    this.#trace?.({
      type: 'store.get',
      key: copyOf(key),
      found: this.#lookup.foundIn(set, value),
    });
    return value;
  }

  /** Implements `Store.scan` at a sequence number. */
  scan(range: ScanRange, sequence: number): Scan {
    const set = this.#runs.current;
    const { clock, merge } = this.#settings;
    const { entries, rangeDeletes, skipper } = scanRuns(set);
    const nowMs = clock.nowMs();
    const view = {
      entries,
      rangeDeletes,
      skipper,
      emptySpans: set.emptySpans,
      sequence,
      nowMs,
      merge,
      lookUp: (key: Uint8Array) =>
        new Lookup({ nowMs: () => nowMs }, this.#mergeCache).resolve(set, key, sequence),
      onSkipped: this.onSkipped,
      onClose: () => this.#unpin(set),
    };
    const scan = new Scan(view, range);
    this.#runs.pin(set);
    return scan;
  }

  /** Returns true if `key` was written after sequence number `since`. */
  hasChanged(key: Uint8Array, since: number): boolean {
    return this.#changes.ofKey(this.#runs.current, key, since);
  }

  /** Returns a key in the span that was written after sequence number `since`, or undefined. */
  changeIn(span: KeySpan, since: number): Uint8Array | undefined {
    return this.#changes.ofSpan(this.#runs.current, span, since);
  }

  /** Pins the current tables, and returns an idempotent function that unpins them. */
  pin(): () => void {
    const set = this.#runs.current;
    this.#runs.pin(set);
    let isPinned = true;
    return () => {
      if (isPinned) this.#unpin(set);
      isPinned = false;
    };
  }

  /** Stops later unpins from deleting files. */
  close(): void {
    this.#closed = true;
  }

  /** Unpins a set of runs, and deletes the files that only it was keeping alive. */
  #unpin(set: RunSet): void {
    if (!this.#runs.unpin(set) || this.#closed || !this.#health.mayWrite) return;
    this.#obsoleteFiles.collect();
    this.#obsoleteFiles.purge();
  }
}

/** The source of a lookup's result. */
type FoundIn = 'memtable' | 'frozen' | 'table' | 'deleted' | 'nowhere';

/** The state of a point lookup. It is reused, so that a `get` allocates only its result. */
class Lookup {
  readonly #clock: Clock;
  readonly #mergeCache: MergeCache;
  readonly #trace: Trace | undefined;
  readonly #found = new LookupResult();
  #key: Uint8Array = EMPTY_BYTES;
  #sequence = 0;
  /** Entries with lower sequence numbers than this are deleted by a range delete. */
  #covered = 0;
  /** Chains of merges, newest first. Undefined in the common case that there are none. */
  #chains: MergeChain[] | undefined;
  #base: Uint8Array | undefined;
  #run: Run | undefined;
  /** The kind of the last entry found in the current run. */
  #kind: PointKind | undefined;

  constructor(clock: Clock, mergeCache: MergeCache, trace?: Trace) {
    this.#clock = clock;
    this.#mergeCache = mergeCache;
    this.#trace = trace;
  }

  /**
   * Returns a view of the value of `key` as of `sequence`, or undefined if there is none.
   * @throws FERRIS_CORRUPTION, FERRIS_IO; FERRIS_INVALID_ARGUMENT or FERRIS_UNSUPPORTED from `fold`
   */
  get(set: RunSet, key: Uint8Array, sequence: number): Uint8Array | undefined {
    this.#key = key;
    this.#sequence = sequence;
    this.#covered = 0;
    this.#chains = undefined;
    this.#base = undefined;
    this.#run = undefined;
    set.walk(key, this);
    const chains = this.#chains as MergeChain[] | undefined; // `walk` may have set it
    return chains === undefined ? this.#base : this.#mergeCache.apply(key, this.#base, chains);
  }

  /** Like `get`, with the details that a scan reports. */
  resolve(set: RunSet, key: Uint8Array, sequence: number): ResolvedKey {
    const value = this.get(set, key, sequence);
    const base = this.#base;
    const chains = this.#chains;
    const isExpiring = base !== undefined && this.#found.kind === KIND_EXPIRING;
    const expiresMs = isExpiring ? expiresMsOf(this.#found.value) : undefined;
    return { value, base, expiresMs, merges: chains && (() => mergesOf(key, chains)) };
  }

  /** Reports where in `set` the last `get` found its result. */
  foundIn(set: RunSet, value: Uint8Array | undefined): FoundIn {
    if (this.#run === undefined) return 'nowhere';
    if (value === undefined) return 'deleted';
    if (!(this.#run instanceof MemtableRun)) return 'table';
    return this.#run === set.memtable ? 'memtable' : 'frozen';
  }

  /** Searches one run. Returns true if older runs cannot affect the result. */
  visit(run: Run): boolean {
    this.#kind = undefined;
    const ends = this.#searchEntries(run);
    this.#trace?.({ type: 'lookup.ask', ...nameOf(run), answer: this.#answer(), ends });
    return ends;
  }

  #searchEntries(run: Run): boolean {
    const key = this.#key;
    const found = this.#found;
    const covering = run.rangeDeletes.covering(key, this.#sequence);
    if (covering > this.#covered) this.#covered = covering;
    let isFound = run.find(key, this.#sequence, found);
    while (isFound && found.sequence >= this.#covered) {
      this.#run ??= run;
      this.#kind = found.kind;
      if (found.kind !== KIND_MERGE) {
        this.#base = this.#valueOf(found);
        return true;
      }
      this.#chains ??= [];
      isFound = this.#mergeCache.collect(run, key, found, this.#covered, this.#chains);
    }
    if (this.#covered === 0) return false;
    this.#run ??= run;
    return true;
  }

  #answer(): EventOf<'lookup.ask'>['answer'] {
    if (this.#kind !== undefined) return KIND_NAMES[this.#kind];
    return this.#covered > 0 ? 'range delete' : 'nothing';
  }

  #valueOf({ kind, value }: LookupResult): Uint8Array | undefined {
    if (kind === KIND_PUT) return value;
    if (kind !== KIND_EXPIRING || isExpired(value, this.#clock.nowMs())) return undefined;
    return expiringValue(value);
  }
}

function nameOf(run: Run): Pick<EventOf<'lookup.ask'>, 'run' | 'number'> {
  if (run instanceof TableRun) return { run: 'table', number: run.record.number };
  return { run: 'memtable', number: (run as MemtableRun).memtable.number };
}
