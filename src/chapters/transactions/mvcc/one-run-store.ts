// A store that compacts only on request, and then merges all its tables into one sorted run.
//
// Nothing else drops versions, so comparing the tables before and after a compaction shows exactly
// what it dropped.

import {
  Batch,
  type EngineEvent,
  MemoryFiles,
  type Snapshot,
  Store,
  Table,
  utf8,
} from '../../../kit/engine.ts';
import { liveTables, NO_LEVELS, projectLevels } from '../../../systems/store/projections/levels.ts';

const OUTPUT_LEVEL = 1;

export class OneRunStore {
  readonly #files = new MemoryFiles();
  readonly #store: Store;
  #tree = NO_LEVELS;

  constructor(seed: number) {
    const trace = (event: EngineEvent) => {
      this.#tree = projectLevels(this.#tree, event);
    };
    this.#store = Store.open({ files: this.#files, seed, compaction: 'none', trace });
  }

  /** Returns the write's sequence number. */
  put(key: string, value: string): number {
    return this.#store.write(new Batch().put(utf8(key), utf8(value)));
  }

  snapshot(): Snapshot {
    return this.#store.snapshot();
  }

  /** Flushes the memtable to a table. */
  flush(): void {
    this.#store.flush();
  }

  compact(): void {
    this.flush();
    this.#store.compactTables(this.#tables, OUTPUT_LEVEL);
  }

  /** The sequence numbers of all versions in the tables, in ascending order. */
  get versions(): number[] {
    return this.#tables.flatMap((number) => this.#versionsIn(number)).sort((a, b) => a - b);
  }

  /** The total size of the tables on disk. */
  get tableBytes(): number {
    return this.#store.stats().levels.reduce((sum, { bytes }) => sum + bytes, 0);
  }

  get #tables(): number[] {
    return liveTables(this.#tree).map(({ number }) => number);
  }

  #versionsIn(number: number): number[] {
    const table = Table.open(this.#files, `${String(number).padStart(6, '0')}.sst`, number);
    const cursor = table.cursor();
    const found: number[] = [];
    for (cursor.seekToFirst(); cursor.valid; cursor.next()) found.push(cursor.sequence);
    table.close();
    return found;
  }
}
