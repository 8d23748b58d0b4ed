// The scenario that compares an LSM tree and a B-tree. The sweep in sweeps.ts also uses it.

import { shortBytes } from '../../../kit/draw/level-tree.ts';
import type { Recorded } from '../../../kit/engine.ts';
import { actionParser, integer, oneOf } from '../../../kit/play/action-schema.ts';
import type { ActionButton, Mark, Scenario } from '../../../kit/play/scenario.ts';
import { captionOfBoth } from './caption.ts';
import { type BothState, NOTHING, projectBoth } from './projection.ts';
import type { Sizes } from './sides.ts';
import { narrateBoth } from './story.ts';
import { KINDS, type Kind } from './workload.ts';
import { type BothAction, type BothEvent, BothWorld } from './world.ts';
import { writtenBy } from './written.ts';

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
  narrate: narrateBoth,
  caption: captionOfBoth,
  mark,
  label,
  buttons,
  parse: actionParser<BothAction>({
    open: {
      memtableBytes: integer(256, 65536),
      pageBytes: integer(256, 4096),
      memoryBytes: integer(1024, 1 << 20),
    },
    load: {
      kind: oneOf(KINDS),
      operations: integer(1, 1000),
      batch: integer(1, 100),
      reads: integer(0, 100),
    },
  }),
  prompt: (state) => [
    `For ${state.keys} keys, the LSM tree has written ${shortBytes(writtenBy(state, 'lsm').totalBytes)} and the B-tree ${shortBytes(writtenBy(state, 'btree').totalBytes)}. Press “Add ${BATCH} random keys” to see why.`,
  ],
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

/** The buttons that insert a single batch, so that its writes can be followed one by one. */
export const BATCH_BUTTONS: readonly ActionButton<BothAction>[] = [
  { action: loadOf('inserts', BATCH), label: `Add ${BATCH} random keys` },
  { action: loadOf('in order', BATCH), label: `Add ${BATCH} keys in order` },
];

function buttons({ sizes, points, keys, load }: BothState): ActionButton<BothAction>[] {
  const isFull = (points.at(-1)?.operations ?? 0) >= OPERATIONS_MAX;
  const limit = isFull ? 'The figure has reached its operation limit.' : undefined;
  const unavailable = sizes ? limit : 'The trees are not open yet.';
  const loads = KINDS.map((kind) => {
    const action = loadOf(kind, PRESSES[kind], kind === 'mixed' ? 50 : 0, load?.batch);
    const lacksKeys = keys === 0 && kind !== 'inserts' && kind !== 'in order';
    return { action, unavailable: lacksKeys ? 'There are no keys yet.' : unavailable };
  });
  return [...BATCH_BUTTONS.map((button) => ({ ...button, unavailable })), ...loads];
}

/** The sizes of tree that the first tab offers. The largest has the page size of a real database. */
export const SCALES = [
  { keys: 16, pageBytes: SIZES.pageBytes, label: '16' },
  { keys: 320, pageBytes: SIZES.pageBytes, label: '320' },
  { keys: 1000, pageBytes: 4096, label: '1,000 in 4 KiB pages' },
] as const;

/** Returns the actions that build both trees at a scale, and then insert one more batch. */
export function atScale({ keys, pageBytes }: (typeof SCALES)[number]): BothAction[] {
  return [{ do: 'open', ...SIZES, pageBytes }, loadOf('inserts', keys), loadOf('inserts', BATCH)];
}
