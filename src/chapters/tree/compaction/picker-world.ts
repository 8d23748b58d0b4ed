// The world of the "Beat the picker" exercise: a store without automatic compaction, and a
// fixed series of ten writes.
//
//     write 1: new keys     write 2: the same few keys again     write 3: new keys ...
//
// Like many real workloads, the writes mix sequential new keys with a few hot keys. The reader
// decides what to compact and when. Running the same writes with leveled compaction provides the
// baseline.

import {
  Batch,
  type EngineEvent,
  FerrisError,
  MemoryFiles,
  Random,
  Store,
  utf8,
} from '../../../kit/engine.ts';
import type { Context } from '../../../kit/play/scenario.ts';
import {
  type LevelsState,
  NO_LEVELS,
  projectLevels,
} from '../../../systems/store/projections/levels.ts';
import { keyOf } from './workload.ts';

export type PickerAction =
  | { readonly do: 'next' }
  | { readonly do: 'compact'; readonly tables: readonly number[]; readonly level: number };

export type PickerClientEvent =
  | { readonly type: 'picker.write'; readonly write: number; readonly what: string }
  | { readonly type: 'picker.refused'; readonly code: string; readonly message: string };
export type PickerEvent = EngineEvent | PickerClientEvent;

/** One write batch of `count` keys from the range [`from`, `to`). */
interface Write {
  readonly what: string;
  readonly from: number;
  readonly to: number;
  readonly count: number;
}

const HOT: Write = { what: 'the hot keys again', from: 0, to: 64, count: 48 };
const fresh = (from: number): Write => ({ what: 'new keys', from, to: from + 48, count: 48 });

export const WRITES: readonly Write[] = [
  fresh(96),
  HOT,
  fresh(144),
  HOT,
  fresh(192),
  HOT,
  fresh(240),
  HOT,
  { ...fresh(96), what: 'the keys of write 1 again' },
  HOT,
];
export const KEYS_OF_PICKER = 288;

const TRACED_TYPES: ReadonlySet<string> = new Set<EngineEvent['type']>([
  'table.finish',
  'manifest.edit',
  'compaction.begin',
  'compaction.move',
  'compaction.end',
  'store.flush.end',
]);
const VALUE_CHARACTERS = 40;
const SIZES = { level0Tables: 4, levelBytes: 1 << 16, tableBytes: 4096, blockBytes: 1024 };

export class PickerWorld {
  readonly #trace: (event: PickerEvent) => void;
  readonly #seed: number;
  readonly #store: Store;
  #write = 0;

  constructor({ seed, trace }: Context<PickerEvent>, compaction: 'none' | 'leveled' = 'none') {
    this.#trace = trace;
    this.#seed = seed;
    this.#store = Store.open({
      files: new MemoryFiles(),
      seed,
      compaction,
      ...SIZES,
      trace: (event) => TRACED_TYPES.has(event.type) && trace(event),
    });
  }

  apply(action: PickerAction): void {
    if (action.do === 'next') this.#next();
    else this.#compact(action.tables, action.level);
  }

  /** Runs a manual compaction. If the engine rejects it, the error is traced as an event. */
  #compact(tables: readonly number[], level: number): void {
    try {
      this.#store.compactTables(tables, level);
    } catch (error) {
      if (!(error instanceof FerrisError)) throw error;
      const { code } = error;
      this.#trace({
        type: 'picker.refused',
        code,
        message: error.message.replace(`${code}: `, ''),
      });
    }
  }

  /** Performs and flushes the next write, then runs any automatic compactions that are due. */
  #next(): void {
    const write = WRITES[this.#write];
    if (write === undefined) return;
    this.#trace({ type: 'picker.write', write: ++this.#write, what: write.what });
    this.#store.write(this.#batchOf(write));
    this.#store.flush();
    while (this.#store.work());
  }

  #batchOf({ from, to, count }: Write): Batch {
    const random = new Random(this.#seed).fork(`write ${this.#write}`);
    const keys = new Set([from, to - 1]);
    while (keys.size < count) keys.add(random.between(from, to - 1));
    const batch = new Batch();
    for (const key of keys) {
      const value = `write ${this.#write}: ${random.below(1_000_000)}`;
      batch.put(utf8(keyOf(key)), utf8(value.padEnd(VALUE_CHARACTERS, '.')));
    }
    return batch;
  }
}

/** Returns the tree that leveled compaction produces from the same writes. */
export function leveledResult(seed: number): LevelsState {
  let tree = NO_LEVELS;
  const trace = (event: PickerEvent) => {
    if (!event.type.startsWith('picker.')) tree = projectLevels(tree, event as EngineEvent);
  };
  const world = new PickerWorld({ seed, trace, stamp: () => undefined }, 'leveled');
  for (const _ of WRITES) world.apply({ do: 'next' });
  return tree;
}
