// The read path of a store: lookups and scans over the current runs, and the pins that keep table
// files alive for long-running readers.

import { copyOf } from '../base/bytes.ts';
import type { Health } from '../env/health.ts';
import { Changes } from './changes.ts';
import type { KeySpan } from './key-span.ts';
import { Lookup } from './lookup.ts';
import type { ObsoleteFiles } from './obsolete-files.ts';
import type { Settings } from './options.ts';
import type { RunSet, Runs } from './runs.ts';
import { Scan, type ScanRange } from './scan.ts';
import { scanRuns } from './scan-runs.ts';
import type { ChangesSince } from './snapshots.ts';

export class Reader implements ChangesSince {
  readonly #settings: Settings;
  readonly #runs: Runs;
  readonly #obsoleteFiles: ObsoleteFiles;
  readonly #health: Health;
  readonly #lookup: Lookup;
  readonly #changes = new Changes();
  readonly #trace: Settings['trace'];
  #closed = false;

  constructor(settings: Settings, runs: Runs, obsoleteFiles: ObsoleteFiles, health: Health) {
    this.#settings = settings;
    this.#runs = runs;
    this.#obsoleteFiles = obsoleteFiles;
    this.#health = health;
    this.#lookup = new Lookup(settings.clock, settings.merge, settings.trace);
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
    const view = {
      entries,
      rangeDeletes,
      skipper,
      sequence,
      nowMs: clock.nowMs(),
      merge,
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
