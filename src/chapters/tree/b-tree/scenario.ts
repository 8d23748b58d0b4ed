// The scenario that compares an LSM tree and a B-tree.

import { integer, oneOf } from '../../../kit/play/action-schema.ts';
import { defineScenario } from '../../../kit/play/scenario.ts';
import { type BothState, NOTHING, projectBoth } from './projection.ts';
import { SIDE_TITLES, type Sizes } from './sides.ts';
import { BOTH_EVENTS, loadText, narrateBoth } from './story.ts';
import { KINDS, type Kind } from './workload.ts';
import { type BothAction, type BothEvent, BothWorld } from './world.ts';

export const SIZES: Sizes = { memtableBytes: 4096, pageBytes: 512, memoryBytes: 16384 };
/** The default number of keys per write batch. */
export const BATCH = 8;
const KEYS_MAX = 2400;

export const OPEN: BothAction = { do: 'open', ...SIZES };

export const loadOf = (kind: Kind, operations: number, reads = 0, batch = BATCH): BothAction => ({
  do: 'load',
  kind,
  operations,
  batch,
  reads,
});

export const both = defineScenario<BothWorld, BothAction, BothState, BothEvent>({
  id: 'both-trees',
  setupCount: 2,
  script: [OPEN, loadOf('inserts', 320 - BATCH), loadOf('inserts', BATCH)],
  actions: {
    open: {
      label: ({ pageBytes, memtableBytes }) =>
        `Open: ${pageBytes} B pages, ${memtableBytes} B memtable`,
      fields: {
        memtableBytes: integer(256, 65536),
        pageBytes: integer(256, 4096),
        memoryBytes: integer(1024, 1 << 20),
      },
    },
    load: {
      label: loadText,
      fields: {
        kind: oneOf(KINDS),
        operations: integer(1, 1000),
        batch: integer(1, 100),
        reads: integer(0, 100),
      },
    },
  },
  create: (context) => new BothWorld(context),
  initial: NOTHING,
  project: projectBoth,
  opening: 'Two empty trees, each on its own disk, will receive the same keys.',
  prompt: ({ keys }) =>
    `Both trees hold the same ${keys} keys. Add ${BATCH} random keys, and watch what each tree writes to its disk.`,
  narrate: narrateBoth,
  events: BOTH_EVENTS,
  nodeName: (node) => `the ${Object.values(SIDE_TITLES)[node - 1]}`,
  systemOf: ({ node }) => Object.values(SIDE_TITLES)[node - 1],
  buttons({ keys, counts }) {
    const limit = keys >= KEYS_MAX ? 'The figure has no room for more.' : undefined;
    const unavailable = counts ? limit : 'The trees are not open yet.';
    return [
      { action: loadOf('inserts', BATCH), label: `Add ${BATCH} random keys`, unavailable },
      { action: loadOf('in order', BATCH), label: `Add ${BATCH} keys in order`, unavailable },
    ];
  },
});

/** The sizes of tree that the figure offers. The largest has the page size of a real database. */
export const SCALES = [
  { keys: 16, pageBytes: SIZES.pageBytes, label: '16' },
  { keys: 320, pageBytes: SIZES.pageBytes, label: '320' },
  { keys: 1000, pageBytes: 4096, label: '1,000 in 4 KiB pages' },
] as const;

/** Returns the actions that build both trees at a scale, and then insert one more batch. */
export function atScale({ keys, pageBytes }: (typeof SCALES)[number]): BothAction[] {
  return [{ do: 'open', ...SIZES, pageBytes }, loadOf('inserts', keys), loadOf('inserts', BATCH)];
}
