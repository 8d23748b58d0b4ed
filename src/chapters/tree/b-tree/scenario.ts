// The scenario that compares an LSM tree and a B-tree. The sweep in sweeps.ts also uses it.

import type { Recorded } from '../../../kit/engine.ts';
import type { ActionButton, Mark, Scenario } from '../../../kit/play/scenario.ts';
import { captionOfBoth } from './caption.ts';
import { type BothState, NOTHING, projectBoth } from './projection.ts';
import type { Sizes } from './sides.ts';
import { KINDS, type Kind, type Load } from './workload.ts';
import { type BothAction, type BothEvent, BothWorld } from './world.ts';

export const SIZES: Sizes = { memtableBytes: 4096, pageBytes: 512, memoryBytes: 16384 };
export const PAGE_SIZES: readonly number[] = [256, 512, 1024, 2048];
export const MEMTABLE_SIZES: readonly number[] = [1024, 4096, 16384];
/** The default number of keys per write batch. */
export const BATCH = 8;
export const BATCHES: readonly number[] = [1, 8, 32, 100];

export const loadOf = (kind: Kind, operations: number, reads = 0, batch = BATCH): BothAction => ({
  do: 'load',
  kind,
  operations,
  batch,
  reads,
});

export const both: Scenario<BothWorld, BothAction, BothState, BothEvent> = {
  id: 'both-trees',
  version: 1,
  seed: 1,
  script: [
    { do: 'open', ...SIZES },
    loadOf('inserts', 320),
    loadOf('reads', 48),
    loadOf('scans', 6),
  ],

  create: (context) => new BothWorld(context),
  apply: (world, action) => world.apply(action),

  initial: NOTHING,
  project: projectBoth,

  opening: ['Two empty trees, each on its own disk, will receive the same keys.'],
  caption: captionOfBoth,
  mark,
  label,
  buttons,
  parse,
  poster: (entries) => loadAt(entries, 1),
};

/** Returns the cursor at which load number `index` (zero-based) begins. */
export function loadAt(entries: readonly Recorded<BothEvent>[], index: number): number {
  const loads = entries.filter(({ event }) => event.type === 'client.load');
  return loads[index]?.index ?? entries.length;
}

function mark({ event }: Recorded<BothEvent>): Mark | undefined {
  switch (event.type) {
    case 'client.load':
      return { kind: 'write', label: event.kind };
    case 'compaction.begin':
      return { kind: 'fork', label: 'a compaction' };
    case 'btree.vacuum':
      return { kind: 'fork', label: 'a vacuum' };
    case 'btree.split':
      return event.level > 0 ? { kind: 'sync', label: 'a branch split' } : undefined;
    default:
      return undefined;
  }
}

const LABELS: Record<Kind, string> = {
  inserts: 'Insert at random',
  'in order': 'Insert in order',
  overwrites: 'Overwrite',
  reads: 'Read keys',
  scans: 'Scan',
  mixed: 'Half reads, half overwrites',
};

function label(action: BothAction): string {
  if (action.do === 'open')
    return `Open: ${action.pageBytes} B pages, ${action.memtableBytes} B memtable`;
  return LABELS[action.kind];
}

/** The number of operations per button press. */
const PRESSES: Record<Kind, number> = {
  inserts: 160,
  'in order': 160,
  overwrites: 160,
  reads: 96,
  scans: 12,
  mixed: 160,
};
const OPERATIONS_MAX = 2400;

function buttons({ sizes, points, keys, load }: BothState): ActionButton<BothAction>[] {
  const done = points.at(-1)?.operations ?? 0;
  return KINDS.map((kind): ActionButton<BothAction> => {
    const action = loadOf(kind, PRESSES[kind], kind === 'mixed' ? 50 : 0, load?.batch);
    if (sizes === undefined) return { action, unavailable: 'The trees are not open yet.' };
    if (done >= OPERATIONS_MAX)
      return { action, unavailable: 'The figure has reached its operation limit.' };
    const needsKeys = kind !== 'inserts' && kind !== 'in order';
    if (keys === 0 && needsKeys) return { action, unavailable: 'There are no keys yet.' };
    return { action };
  });
}

function parse(given: unknown): BothAction | undefined {
  const { do: name, ...rest } = given as Record<string, unknown>;
  if (name === 'open') return parseOpen(rest);
  return name === 'load' ? parseLoad(rest) : undefined;
}

function parseOpen({ memtableBytes, pageBytes, memoryBytes }: Record<string, unknown>) {
  if (!isIn(memtableBytes, 256, 65536) || !isIn(pageBytes, 256, 4096)) return undefined;
  if (!isIn(memoryBytes, 1024, 1 << 20)) return undefined;
  return { do: 'open', memtableBytes, pageBytes, memoryBytes } as const;
}

function parseLoad({ kind, operations, batch, reads }: Record<string, unknown>) {
  if (!KINDS.includes(kind as Kind) || !isIn(operations, 1, 1000)) return undefined;
  if (!isIn(batch, 1, 100) || !isIn(reads, 0, 100)) return undefined;
  return { do: 'load', kind: kind as Kind, operations, batch, reads } satisfies BothAction & Load;
}

function isIn(value: unknown, low: number, high: number): value is number {
  return Number.isInteger(value) && (value as number) >= low && (value as number) <= high;
}
