// The world of the compaction page's first figure: a store with a few tiny tables, which hold the
// stock counts of a shop.
//
// Automatic compaction is disabled. Every entry in the events is read back from a table file, so an
// input entry counts as dropped only if the engine left it out of the output.

import {
  type EngineEvent,
  type EventOf,
  MemoryFiles,
  Random,
  Store,
  utf8,
} from '../../../kit/engine.ts';
import type { Context } from '../../../kit/play/scenario.ts';
import {
  type LevelsState,
  liveTables,
  NO_LEVELS,
  projectLevels,
} from '../../../kit/worlds/projections/levels.ts';
import { type Row, readRows } from '../../../kit/worlds/store/tables.ts';
import { toBatch } from '../../../kit/worlds/store/world.ts';

/** All keys, in order. */
export const MERGE_KEYS: readonly string[] = ['egg', 'fig', 'ham', 'jam', 'oat', 'pie', 'tea'];
/** Only the oldest table holds this key, but the key range of every table includes it. */
export const READ_KEY = 'jam';

interface Flush {
  readonly puts: readonly string[];
  readonly deletes?: readonly string[];
}

const FIRST_FLUSH: Flush = { puts: ['egg', 'fig', READ_KEY, 'oat'] };
const LATER_FLUSHES: readonly Flush[] = [
  { puts: ['fig', 'ham', 'pie'] },
  { puts: ['egg', 'oat', 'tea'] },
  { puts: ['ham', 'pie'], deletes: ['fig'] },
  { puts: ['egg', 'tea'] },
  { puts: ['ham', 'pie'] },
];
export const TABLES_MAX = 1 + LATER_FLUSHES.length;

/** `compact` ends with a read, which measures the gain. */
export type MergeAction = { readonly do: 'write' | 'read' | 'compact' };

export interface SmallTable {
  readonly number: number;
  readonly rows: readonly Row[];
}

export type MergeEvent =
  | { readonly type: 'merge.flush'; readonly table: SmallTable }
  | { readonly type: 'merge.read' }
  | { readonly type: 'merge.begin'; readonly output: number }
  /** The outcome for all entries of one key. `dropped` is ordered from newest to oldest. */
  | {
      readonly type: 'merge.key';
      readonly key: string;
      readonly kept: Row | undefined;
      readonly dropped: readonly Row[];
    }
  | { readonly type: 'merge.end' }
  | EventOf<'lookup.ask'>;

export class MergeWorld {
  readonly #trace: (event: MergeEvent) => void;
  readonly #random: Random;
  readonly #files = new MemoryFiles();
  readonly #store: Store;
  #tree: LevelsState = NO_LEVELS;

  constructor({ seed, trace }: Context<MergeEvent>) {
    this.#trace = trace;
    this.#random = new Random(seed);
    const onEvent = (event: EngineEvent): void => {
      this.#tree = projectLevels(this.#tree, event);
      if (event.type === 'lookup.ask' && event.run === 'table') trace(event);
    };
    this.#store = Store.open({ files: this.#files, seed, compaction: 'none', trace: onEvent });
  }

  apply(action: MergeAction): void {
    const tables = this.#tables();
    if (action.do === 'write' && tables.length <= 1) {
      if (tables.length === 0) this.#flush(FIRST_FLUSH);
      for (const flush of LATER_FLUSHES) this.#flush(flush);
    }
    if (action.do === 'compact' && tables.length > 1) this.#compact(tables);
    if (action.do === 'read' && tables.length > 0) this.#read();
  }

  #flush({ puts, deletes = [] }: Flush): void {
    this.#store.write(
      toBatch([
        ...puts.map((key) => [key, String(this.#random.between(10, 99))] as const),
        ...deletes.map((key) => [key, null] as const),
      ]),
    );
    this.#store.flush();
    this.#trace({ type: 'merge.flush', table: this.#tables()[0] as SmallTable });
  }

  #read(): void {
    this.#trace({ type: 'merge.read' });
    this.#store.get(utf8(READ_KEY));
  }

  #compact(inputs: readonly SmallTable[]): void {
    const numbers = inputs.map(({ number }) => number);
    this.#store.compactTables(numbers, 1);
    const output = this.#tables()[0] as SmallTable;
    this.#trace({ type: 'merge.begin', output: output.number });
    for (const key of MERGE_KEYS) {
      const kept = output.rows.find((row) => row.key === key);
      const dropped = inputs
        .flatMap(({ rows }) => rows)
        .filter((row) => row.key === key && row.sequence !== kept?.sequence);
      this.#trace({ type: 'merge.key', key, kept, dropped });
    }
    this.#trace({ type: 'merge.end' });
    this.#read();
  }

  /** Returns the live tables, newest first. */
  #tables(): SmallTable[] {
    return liveTables(this.#tree).map(({ number }) => ({
      number,
      rows: readRows(this.#files, number),
    }));
  }
}
