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
  type Snapshot,
  Store,
  text,
  utf8,
} from '../../../kit/engine.ts';
import type { Context } from '../../../kit/play/scenario.ts';
import { compareKeys } from '../../../systems/store/lsm/state.ts';
import {
  type LevelsState,
  liveTables,
  NO_LEVELS,
  projectLevels,
} from '../../../systems/store/projections/levels.ts';
import { type Row, readRows } from '../../../systems/store/tables.ts';
import { type ClientOperation, readText, toBatch } from '../../../systems/store/world.ts';

/** The keys of the scripted flushes, in order. */
export const MERGE_KEYS: readonly string[] = ['egg', 'fig', 'ham', 'jam', 'oat', 'pie', 'tea'];
/** Only the oldest table holds this key, but the key range of every table includes it. */
export const READ_KEY = 'jam';

export interface Flush {
  readonly puts: readonly string[];
  readonly deletes: readonly string[];
  /** Keys that get the merge operand `INCREMENT`, after the puts and deletes. */
  readonly adds?: readonly string[];
}

export const INCREMENT = '+1';

const FIRST_FLUSH: Flush = { puts: ['egg', 'fig', READ_KEY, 'oat'], deletes: [] };
const LATER_FLUSHES: readonly Flush[] = [
  { puts: ['fig', 'ham', 'pie'], deletes: [] },
  { puts: ['egg', 'oat', 'tea'], deletes: [] },
  { puts: ['ham', 'pie'], deletes: ['fig'] },
  { puts: ['egg', 'tea'], deletes: [] },
  { puts: ['ham', 'pie'], deletes: [] },
];
/** The flushes of `write`, which skips the first unless the store is empty. */
export const FLUSHES: readonly Flush[] = [FIRST_FLUSH, ...LATER_FLUSHES];
export const TABLES_MAX = FLUSHES.length;
/** The reader's puts and deletes can add tables beyond `TABLES_MAX`, up to this number. */
export const CROWDED_TABLES_MAX = 10;

/** A write of one key, which is flushed to a separate table. */
export type OwnWrite = { readonly do: 'put' | 'delete'; readonly key: string };

export type MergeAction =
  /** The figure's buttons. `compact` ends with a read, which measures the gain. */
  | { readonly do: 'write' | 'read' | 'compact' }
  | ({ readonly do: 'flush' } & Flush)
  | OwnWrite
  /** Takes a snapshot, and releases the previous one. */
  | { readonly do: 'snapshot' }
  | { readonly do: 'release' }
  /** If `operatorFails` is set, the compaction cannot fold merge operands. */
  | { readonly do: 'compact-newest'; readonly count: number; readonly operatorFails?: boolean }
  | { readonly do: 'get'; readonly key: string };

export interface SmallTable {
  readonly number: number;
  readonly rows: readonly Row[];
}

export type MergeEvent =
  | { readonly type: 'merge.flush'; readonly table: SmallTable | undefined }
  | { readonly type: 'merge.snapshot' }
  | { readonly type: 'merge.release' }
  /** `key` defaults to `READ_KEY`. */
  | { readonly type: 'merge.read'; readonly key?: string }
  | { readonly type: 'merge.result'; readonly key: string; readonly value: string | null }
  /** `count` is the number of inputs, if they are only the newest tables. */
  | { readonly type: 'merge.begin'; readonly output: number | undefined; readonly count?: number }
  /** The outcome for all entries of one key. `dropped` is ordered from newest to oldest. */
  | {
      readonly type: 'merge.key';
      readonly key: string;
      readonly kept: Row | undefined;
      readonly dropped: readonly Row[];
      /** Older versions that the output holds for the snapshot. */
      readonly held?: readonly Row[];
    }
  | { readonly type: 'merge.end' }
  | EventOf<'lookup.ask'>;

export class MergeWorld {
  readonly #trace: (event: MergeEvent) => void;
  readonly #random: Random;
  readonly #files = new MemoryFiles();
  readonly #store: Store;
  #tree: LevelsState = NO_LEVELS;
  #snapshot: Snapshot | undefined;
  #operatorFails = false;

  constructor({ seed, trace }: Context<MergeEvent>) {
    this.#trace = trace;
    this.#random = new Random(seed);
    const onEvent = (event: EngineEvent): void => {
      this.#tree = projectLevels(this.#tree, event);
      if (event.type === 'lookup.ask' && event.run === 'table') trace(event);
    };
    const merge = (_: Uint8Array, base: Uint8Array | undefined): Uint8Array => {
      if (this.#operatorFails) throw new Error('the merge operator is unavailable');
      return utf8(incremented(base && text(base)));
    };
    this.#store = Store.open({
      files: this.#files,
      seed,
      merge,
      compaction: 'none',
      trace: onEvent,
    });
  }

  apply(action: MergeAction): void {
    const tables = this.#tables();
    this.#operatorFails = action.do === 'compact-newest' && action.operatorFails === true;
    switch (action.do) {
      case 'write':
        if (tables.length === 0) this.#flush(FIRST_FLUSH);
        if (tables.length <= 1) for (const flush of LATER_FLUSHES) this.#flush(flush);
        break;
      case 'flush':
        if (tables.length < TABLES_MAX) this.#flush(action);
        break;
      case 'put':
      case 'delete':
        if (tables.length < CROWDED_TABLES_MAX) this.#flush(flushOf(action));
        break;
      case 'snapshot':
        this.#snapshot?.release();
        this.#snapshot = this.#store.snapshot();
        this.#trace({ type: 'merge.snapshot' });
        break;
      case 'release':
        this.#snapshot?.release();
        this.#trace({ type: 'merge.release' });
        break;
      case 'compact':
        if (tables.length <= 1) break;
        this.#compact(tables, tables.length);
        this.#read();
        break;
      case 'compact-newest':
        if (tables.length > 1) this.#compact(tables, action.count);
        break;
      case 'read':
        if (tables.length > 0) this.#read();
        break;
      case 'get':
        this.#get(action.key);
    }
  }

  #flush(flush: Flush): void {
    const before = this.#tables();
    // A flush applies the retention rules too. The snapshot leaves the tombstones to the compaction.
    const snapshot = this.#store.snapshot();
    const batch = toBatch(operationsOf(flush, this.#random));
    for (const key of flush.adds ?? []) batch.merge(utf8(key), 'own', utf8(INCREMENT));
    this.#store.write(batch);
    this.#store.flush();
    snapshot.release();
    this.#trace({ type: 'merge.flush', table: this.#addedSince(before) });
  }

  #read(): void {
    this.#trace({ type: 'merge.read' });
    this.#store.get(utf8(READ_KEY));
  }

  #get(key: string): void {
    this.#trace({ type: 'merge.read', key });
    this.#trace({ type: 'merge.result', key, value: readText(this.#store, key) });
  }

  /** Merges the newest `count` tables. The output stays in level 0 if it lies above other tables. */
  #compact(tables: readonly SmallTable[], count: number): void {
    const inputs = tables.slice(0, count);
    const isPartial = count < tables.length;
    const numbers = inputs.map(({ number }) => number);
    this.#store.compactTables(numbers, isPartial ? 0 : 1);
    const output = this.#addedSince(tables);
    this.#trace({ type: 'merge.begin', output: output?.number, ...(isPartial && { count }) });
    for (const key of keysOf(inputs)) {
      const [kept, ...held] = output?.rows.filter((row) => row.key === key) ?? [];
      const dropped = inputs
        .flatMap(({ rows }) => rows)
        .filter((row) => row.key === key)
        .filter(({ sequence }) => !output?.rows.some((row) => row.sequence === sequence));
      this.#trace({ type: 'merge.key', key, kept, dropped, ...(held.length > 0 && { held }) });
    }
    this.#trace({ type: 'merge.end' });
  }

  /** Returns the live tables, newest first. */
  #tables(): SmallTable[] {
    return liveTables(this.#tree).map(({ number }) => ({
      number,
      // A merge operand is stored after the ID of its operator.
      rows: readRows(this.#files, number).map((row) =>
        row.value?.endsWith(INCREMENT) ? { ...row, value: INCREMENT } : row,
      ),
    }));
  }

  /** Returns the new table, or undefined if the engine had no entry to write. */
  #addedSince(before: readonly SmallTable[]): SmallTable | undefined {
    return this.#tables().find(({ number }) => !before.some((old) => old.number === number));
  }
}

export function flushOf({ do: verb, key }: OwnWrite): Flush {
  return verb === 'put' ? { puts: [key], deletes: [] } : { puts: [], deletes: [key] };
}

/** Returns the keys of these tables together with `others`, in the engine's order. */
export function keysOf(tables: readonly SmallTable[], others: readonly string[] = []): string[] {
  const stored = tables.flatMap(({ rows }) => rows.map(({ key }) => key));
  return [...new Set([...stored, ...others])].sort(compareKeys);
}

export const incremented = (count: string | null | undefined): string =>
  String(Number(count ?? 0) + 1);

/** Returns the batch that the client writes before a flush. Each put draws one random number. */
export function operationsOf({ puts, deletes }: Flush, random: Random): ClientOperation[] {
  return [
    ...puts.map((key) => [key, String(random.between(10, 99))] as const),
    ...deletes.map((key) => [key, null] as const),
  ];
}
