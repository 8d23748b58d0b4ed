// The world of the figure of two trees: a client sends the same writes to two real
// stores, each with its own disk.
//
//     client --batch--> leveled --> disk        the stores take turns running slices of
//            '--batch--> tiered --> disk        background work until none is due
//
// Only events relevant to compaction are traced. Each is stamped with its source (node 0 is the
// client, 1 the leveled store and 2 the tiered store), and with the number of batches so far.

import { type EngineEvent, MemoryFiles, Store } from '../../../kit/engine.ts';
import type { Context } from '../../../kit/play/scenario.ts';
import { toBatch } from '../../../systems/store/world.ts';
import { batchOf, keyCountOf, type Workload } from './workload.ts';

export type Policy = 'leveled' | 'tiered';
export const POLICIES: readonly Policy[] = ['leveled', 'tiered'];

export interface Setup {
  readonly workload: Workload;
  /** The number of runs at which the tiered store compacts. */
  readonly tieredRuns: number;
  readonly fanout: number;
}

export type TreesAction =
  | ({ readonly do: 'open' } & Setup)
  /** With `hurried`, the client leaves no time for background work between batches. */
  | { readonly do: 'burst'; readonly batches: number; readonly hurried: boolean }
  | { readonly do: 'get'; readonly key: number }
  | { readonly do: 'snapshot' };

type ActionOf<Verb> = Extract<TreesAction, { readonly do: Verb }>;

export type ClientEvent =
  | ({ readonly type: 'client.open' } & Setup)
  | { readonly type: 'client.batch'; readonly puts: number }
  /** The write amplification so far, after a batch and its compactions, in the order of `POLICIES`. */
  | { readonly type: 'client.measure'; readonly factors: readonly number[] }
  /** The client asks which tables a get of the key with this number may have to check. */
  | { readonly type: 'client.get'; readonly key: number }
  | { readonly type: 'client.snapshot'; readonly sequence: number };

export type TreesEvent = EngineEvent | ClientEvent;

/** The sizes are tiny so that a tree can grow within a figure. */
const MEMTABLE_BYTES = 4096;
const BLOCK_BYTES = 1024;
const LEVEL_0_TABLES = 4;
/** The number of entries that a compaction processes per slice. */
const SLICE_ENTRIES = 24;

const TRACED_TYPES: ReadonlySet<string> = new Set<EngineEvent['type']>([
  'table.finish',
  'manifest.edit',
  'compaction.begin',
  'compaction.move',
  'compaction.end',
  'store.flush.begin',
  'store.flush.end',
  'store.stall',
]);

export class TreesWorld {
  readonly #context: Context<TreesEvent>;
  #stores: readonly Store[] = [];
  #setup: Setup | undefined;
  #batch = 0;

  constructor(context: Context<TreesEvent>) {
    this.#context = context;
  }

  apply(action: TreesAction): void | Iterator<void> {
    if (this.#setup === undefined) {
      if (action.do === 'open') this.#open(action);
    } else if (action.do === 'burst') return this.#burst(this.#setup, action);
    else if (action.do === 'get') this.#emit({ type: 'client.get', key: action.key });
    else if (action.do === 'snapshot') this.#snapshot();
  }

  #tracerFor(node: number): (event: EngineEvent) => void {
    return (event) => {
      if (!TRACED_TYPES.has(event.type)) return;
      this.#context.stamp(node, this.#batch);
      this.#context.trace(event);
    };
  }

  #emit(event: ClientEvent): void {
    this.#context.stamp(0, this.#batch);
    this.#context.trace(event);
  }

  #open({ do: _, ...setup }: ActionOf<'open'>): void {
    this.#setup = setup;
    this.#emit({ type: 'client.open', ...setup });
    this.#stores = POLICIES.map((policy, index) => {
      const runs = policy === 'tiered' ? setup.tieredRuns : LEVEL_0_TABLES;
      return Store.open({
        files: new MemoryFiles(),
        trace: this.#tracerFor(index + 1),
        seed: this.#context.seed,
        compaction: policy,
        memtableBytes: MEMTABLE_BYTES,
        blockBytes: BLOCK_BYTES,
        level0Tables: runs,
        slowdownTables: runs + 3,
        stopTables: runs + 6,
        levelFanout: setup.fanout,
        levelBytes: 2 * MEMTABLE_BYTES,
        tableBytes: MEMTABLE_BYTES,
      });
    });
  }

  /** A burst that leaves time for compaction ends with a get of the middle key. */
  *#burst({ workload }: Setup, { batches, hurried }: ActionOf<'burst'>): Generator<void> {
    for (let i = 0; i < batches; i++) {
      this.#writeBatch(workload);
      yield;
      if (!hurried) yield* this.#runBackgroundWork();
      this.#emit({ type: 'client.measure', factors: this.#stores.map(writeAmplification) });
    }
    const key = Math.floor(keyCountOf(workload, this.#batch) / 2);
    if (!hurried) this.#emit({ type: 'client.get', key });
  }

  #writeBatch(workload: Workload): void {
    const puts = batchOf(workload, this.#context.seed, this.#batch++);
    this.#emit({ type: 'client.batch', puts: puts.length });
    for (const store of this.#stores) store.write(toBatch(puts));
  }

  /** Runs alternating slices of background work until neither store has any due. */
  *#runBackgroundWork(): Generator<void> {
    while (this.#stores.some((store) => store.workDue))
      for (const store of this.#stores) {
        if (!store.workDue) continue;
        store.work(SLICE_ENTRIES);
        yield;
      }
  }

  /** The snapshots are never released. */
  #snapshot(): void {
    for (const store of this.#stores) store.snapshot();
    this.#emit({ type: 'client.snapshot', sequence: this.#stores[0]!.lastSequence });
  }
}

/** Returns the bytes that a store has written to disk for each byte from the client. */
function writeAmplification(store: Store): number {
  const { writtenBytes, logBytes, flushedBytes, compactedBytesOut } = store.stats();
  return (logBytes + flushedBytes + compactedBytesOut) / writtenBytes;
}
