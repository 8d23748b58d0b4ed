// The reading side of a store: lookups and scans over the current set of runs, and the pins
// that keep files for those who read longer than one call.

import { copyOf } from '../base/bytes.ts';
import type { Health } from '../env/health.ts';
import { Changes } from './changes.ts';
import type { KeySpan } from './key-span.ts';
import { Lookup } from './lookup.ts';
import type { Garbage } from './obsolete-files.ts';
import type { Settings } from './options.ts';
import type { RunSet, Runs } from './runs.ts';
import { Scan, type ScanRange } from './scan.ts';
import { scanRuns } from './scan-runs.ts';
import type { ChangesSince } from './snapshots.ts';

export class Reader implements ChangesSince {
  readonly #settings: Settings;
  readonly #runs: Runs;
  readonly #garbage: Garbage;
  readonly #health: Health;
  readonly #lookup: Lookup;
  readonly #changes = new Changes();
  readonly #trace: Settings['trace'];
  #closed = false;

  constructor(settings: Settings, runs: Runs, garbage: Garbage, health: Health) {
    this.#settings = settings;
    this.#runs = runs;
    this.#garbage = garbage;
    this.#health = health;
    this.#lookup = new Lookup(settings.clock, settings.merge, settings.trace);
    this.#trace = settings.trace;
  }

  /** As `Store.get`, at a sequence number. */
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

  /** As `Store.scan`, at a sequence number. */
  scan(range: ScanRange, sequence: number): Scan {
    const set = this.#runs.current;
    const { clock, merge } = this.#settings;
    const { entries, rangeDeletes, deleted } = scanRuns(set);
    const view = {
      entries,
      rangeDeletes,
      deleted,
      sequence,
      nowMs: clock.nowMs(),
      merge,
      onClose: () => this.#unpin(set),
    };
    const scan = new Scan(view, range);
    this.#runs.pin(set);
    return scan;
  }

  /** Whether `key` was written after a sequence number. */
  hasChanged(key: Uint8Array, since: number): boolean {
    return this.#changes.ofKey(this.#runs.current, key, since);
  }

  /** A key of the span that was written after a sequence number, or undefined. */
  changeIn(span: KeySpan, since: number): Uint8Array | undefined {
    return this.#changes.ofSpan(this.#runs.current, span, since);
  }

  /** Keeps the tables of this moment, and returns what lets them go; a second call does nothing. */
  pin(): () => void {
    const set = this.#runs.current;
    this.#runs.pin(set);
    let isPinned = true;
    return () => {
      if (isPinned) this.#unpin(set);
      isPinned = false;
    };
  }

  /** From now on letting go deletes nothing. */
  close(): void {
    this.#closed = true;
  }

  /** Files of a set of runs that nobody reads any more may go. */
  #unpin(set: RunSet): void {
    if (!this.#runs.unpin(set) || this.#closed || !this.#health.mayWrite) return;
    this.#garbage.collect();
    this.#garbage.reap();
  }
}
