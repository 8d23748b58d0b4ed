// Runs the same workloads on the reader's store and then on the engine, with the same storage
// backend. Both sync each put before returning.

import { Batch, type Files, Store, text, utf8, type Volume } from '../../kit/engine.ts';
import type { Program } from '../../tools/runner/harness.ts';

/** The interface that both stores are measured through. */
interface BenchmarkedStore {
  put(key: string, value: string): void;
  get(key: string): unknown;
  /** Iterates over the entries from `from` up to `to`. */
  scan?(from: string, to: string): Iterable<unknown>;
  flush?(): void;
}

export type Workload = 'put' | 'get' | 'scan' | 'open';

export interface Measured {
  readonly contender: 'yours' | 'engine';
  readonly workload: Workload;
  /** Operations per second. */
  readonly perSecond: number;
}

const ENTRIES_MAX = 20_000;
const WORKLOAD_MS = 1_500;
/** Calls between rounds of storage backend maintenance. A flush creates a few files. */
const SLICE = 50;
const FLUSH_EVERY = 2_000;
const SCANNED = 100;
const OPENINGS = 20;
const VALUE = 'x'.repeat(100);

const keyOf = (number: number) => `user-${String(number).padStart(6, '0')}`;
/** A permutation that visits every integer below `count` in scattered order. */
const scattered = (n: number, count: number) => (n * 7919) % count;

export async function race(
  contender: Measured['contender'],
  volume: Volume,
  open: (files: Files) => BenchmarkedStore,
  onMeasured: (measured: Measured) => void,
): Promise<void> {
  let store = open(volume.files);
  const time = async (
    workload: Workload,
    act: (n: number) => void,
    most?: number,
    slice?: number,
  ) => {
    const { perSecond, done } = await measure(volume, act, most, slice);
    onMeasured({ contender, workload, perSecond });
    return done;
  };

  const entries = await time(
    'put',
    (n) => {
      store.put(keyOf(scattered(n, ENTRIES_MAX)), VALUE);
      if (n % FLUSH_EVERY === FLUSH_EVERY - 1) store.flush?.();
    },
    ENTRIES_MAX,
  );
  const written = (n: number) => keyOf(scattered(n % entries, ENTRIES_MAX));
  await time('get', (n) => store.get(written(n)));
  if (store.scan)
    await time('scan', (n) => {
      const from = scattered(n, ENTRIES_MAX - SCANNED);
      for (const _ of store.scan?.(keyOf(from), keyOf(from + SCANNED)) ?? []);
    });
  await time(
    'open',
    (n) => {
      store = open(volume.files);
      store.get(written(n));
    },
    OPENINGS,
    1,
  );
}

async function measure(
  volume: Volume,
  act: (n: number) => void,
  most = Number.POSITIVE_INFINITY,
  slice = SLICE,
) {
  let done = 0;
  const startedMs = performance.now();
  let spentMs = 0;
  while (done < most && spentMs < WORKLOAD_MS) {
    const until = Math.min(done + slice, most);
    while (done < until && performance.now() - startedMs < WORKLOAD_MS) act(done++);
    if (volume.upkeepDue) await volume.upkeep();
    spentMs = performance.now() - startedMs;
  }
  return { perSecond: (done / spentMs) * 1000, done };
}

/** Opens the reader's store, restarting the program each time. */
export function yours(program: Program): (files: Files) => BenchmarkedStore {
  return (files) => {
    const store = program.restart()(files) as BenchmarkedStore;
    return {
      put: (key, value) => program.call(() => store.put(key, value)),
      get: (key) => program.call(() => store.get(key)),
      ...(store.scan && {
        scan: (from, to) => program.call(() => [...(store.scan?.(from, to) ?? [])]),
      }),
      flush: () => program.call(() => store.flush?.()),
    };
  };
}

/** Opens the engine behind the same interface. */
export function engine(): (files: Files) => BenchmarkedStore {
  let store: Store | undefined;
  return (files) => {
    store?.close();
    const opened = Store.open({ files, sync: 'full' });
    store = opened;
    return {
      put: (key, value) => void opened.write(new Batch().put(utf8(key), utf8(value))),
      get(key) {
        const found = opened.get(utf8(key));
        return found && text(found);
      },
      *scan(from, to) {
        const scan = opened.scan({ gte: utf8(from), lt: utf8(to) });
        while (scan.next()) yield [text(scan.key), text(scan.value)];
      },
    };
  };
}
