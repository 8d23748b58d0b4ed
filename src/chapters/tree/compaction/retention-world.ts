// The world of the retention figure: a store with so few keys that every entry can be
// shown.
//
// Automatic compaction is disabled. After each flush or compaction the output tables are read back,
// and any input entry that is missing from them has been dropped.

import { Batch, type EngineEvent, MemoryFiles, Store, utf8 } from '../../../kit/engine.ts';
import type { Context } from '../../../kit/play/scenario.ts';
import {
  type LevelsState,
  liveTables,
  NO_LEVELS,
  projectLevels,
} from '../../../kit/worlds/projections/levels.ts';
import { readRows } from '../../../kit/worlds/store/tables.ts';
import { type Judged, judge, type KeyEntry } from './retention-model.ts';

export type RetentionAction =
  | { readonly do: 'put'; readonly key: string }
  | { readonly do: 'delete'; readonly key: string }
  | { readonly do: 'snapshot' | 'release' | 'flush' }
  /** Compacts level 0 into level 1, or all tables into the deepest level. */
  | { readonly do: 'compact'; readonly what: 'level0' | 'everything' }
  /** Compacts all tables into a middle level, so that they form an older run. */
  | { readonly do: 'sink' };

export type RetentionEvent =
  | { readonly type: 'keeper.write'; readonly entry: KeyEntry }
  | { readonly type: 'keeper.snapshot'; readonly sequence: number }
  | { readonly type: 'keeper.release' }
  /** A flush or compaction finished. The output level of a flush is 0. */
  | {
      readonly type: 'keeper.ran';
      readonly work: 'flush' | 'compaction';
      readonly outputLevel: number;
      readonly judged: readonly Judged[];
    }
  | {
      readonly type: 'keeper.move';
      readonly outputLevel: number;
      readonly entries: readonly KeyEntry[];
    }
  | { readonly type: 'keeper.nothing' };

const DEEPEST = 6;
const SINK_LEVEL = 3;

export class RetentionWorld {
  readonly #emit: (event: RetentionEvent) => void;
  readonly #files = new MemoryFiles();
  readonly #store: Store;
  #tree: LevelsState = NO_LEVELS;
  #moved: number | undefined;
  /** The entries in the memtable. */
  #unflushed: KeyEntry[] = [];
  #snapshots: { readonly sequence: number; release(): void }[] = [];

  constructor({ seed, trace }: Context<RetentionEvent>) {
    this.#emit = trace;
    const onEvent = (event: EngineEvent) => {
      if (event.type === 'compaction.move') this.#moved = event.table;
      this.#tree = projectLevels(this.#tree, event);
    };
    this.#store = Store.open({ files: this.#files, seed, compaction: 'none', trace: onEvent });
  }

  apply(action: RetentionAction): void {
    switch (action.do) {
      case 'put':
      case 'delete':
        this.#write(action.key, action.do === 'delete');
        break;
      case 'snapshot':
        this.#snapshots.push(this.#store.snapshot());
        this.#emit({ type: 'keeper.snapshot', sequence: this.#store.lastSequence });
        break;
      case 'release':
        for (const snapshot of this.#snapshots) snapshot.release();
        this.#snapshots = [];
        this.#emit({ type: 'keeper.release' });
        break;
      case 'flush':
        this.#flush();
        break;
      case 'compact':
        this.#compact(this.#inputs(action.what), action.what === 'level0' ? 1 : DEEPEST);
        break;
      case 'sink':
        this.#compact(this.#inputs('everything'), SINK_LEVEL);
    }
  }

  #write(key: string, isDelete: boolean): void {
    const batch = new Batch();
    if (isDelete) batch.delete(utf8(key));
    else batch.put(utf8(key), utf8(`value ${this.#store.lastSequence + 1}`));
    const entry = { key, sequence: this.#store.write(batch), isDelete };
    this.#unflushed.push(entry);
    this.#emit({ type: 'keeper.write', entry });
  }

  #flush(): void {
    if (this.#unflushed.length === 0) {
      this.#emit({ type: 'keeper.nothing' });
      return;
    }
    const before = this.#tree;
    const older = liveTables(before).map(({ number }) => number);
    this.#store.flush();
    this.#traceDecisions('flush', 0, this.#unflushed, older, before);
    this.#unflushed = [];
  }

  /** Returns the tables to compact. A compaction of level 0 also includes all of level 1. */
  #inputs(what: 'level0' | 'everything'): number[] {
    const { levels } = this.#tree;
    const chosen = what === 'everything' ? levels.flat() : [...(levels[0] ?? [])];
    if (what === 'level0' && chosen.length > 0) chosen.push(...(levels[1] ?? []));
    return chosen.map(({ number }) => number);
  }

  #compact(inputs: readonly number[], outputLevel: number): void {
    if (inputs.length === 0) {
      this.#emit({ type: 'keeper.nothing' });
      return;
    }
    const before = this.#tree;
    const entries = this.#entriesOf(inputs);
    const older = before.levels.slice(outputLevel + 1).flat();
    this.#moved = undefined;
    this.#store.compactTables(inputs, outputLevel);
    if (this.#moved !== undefined) this.#emit({ type: 'keeper.move', outputLevel, entries });
    else
      this.#traceDecisions(
        'compaction',
        outputLevel,
        entries,
        older.map(({ number }) => number),
        before,
      );
  }

  /** Checks the model's decisions against the output tables, and traces them with their reasons. */
  #traceDecisions(
    work: 'flush' | 'compaction',
    outputLevel: number,
    entries: readonly KeyEntry[],
    older: readonly number[],
    before: LevelsState,
  ): void {
    const known = new Set(liveTables(before).map(({ number }) => number));
    const outputs = liveTables(this.#tree).filter(({ number }) => !known.has(number));
    const found = new Set(
      this.#entriesOf(outputs.map(({ number }) => number)).map(({ sequence }) => sequence),
    );
    const isDeeper = (key: string) =>
      liveTables(before).some(
        ({ number, smallestKey, largestKey }) =>
          older.includes(number) && smallestKey <= key && key <= largestKey,
      );
    const snapshots = this.#snapshots.map(({ sequence }) => sequence);
    const judged = judge(entries, snapshots, isDeeper).map((entry) => {
      if (entry.isKept !== found.has(entry.sequence))
        throw new Error(
          `the engine and the retention model disagree on key ${entry.key} at sequence ${entry.sequence}`,
        );
      return entry;
    });
    this.#emit({ type: 'keeper.ran', work, outputLevel, judged });
  }

  #entriesOf(numbers: readonly number[]): KeyEntry[] {
    return numbers
      .flatMap((number) => readRows(this.#files, number))
      .map(({ key, sequence, value }) => ({ key, sequence, isDelete: value === null }));
  }
}
