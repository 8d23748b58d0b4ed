// The predictions of the compaction page. Their answers come from running the engine.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import type { PredictionDeclaration } from '../../../kit/exercise/prediction.ts';
import { run, scriptOf } from '../../../kit/play/history.ts';
import { linkToRun } from '../../../kit/play/show-run.ts';
import { COMPACT_BOTH, DELETE_AFTER_SNAPSHOT, RELEASE_AND_COMPACT } from './facts.ts';
import { merge } from './merge-scenario.ts';
import { compaction, treesAfter } from './trees-scenario.ts';

const sequential = treesAfter({ workload: 'sequential' });
const [leveled = 1, tiered = 1] = resultOfRun(compaction, sequential).state.factors;
/** The ratio of the bytes written by the leveled store to those written by the tiered store. */
const ratio = leveled / tiered;

export const inOrder: PredictionDeclaration = {
  id: 'compaction/in-order',
  question: 'If the keys keep arriving in order, which store writes more bytes?',
  choices: [
    {
      id: 'leveled',
      text: 'Leveled: it always rewrites more.',
      why: 'Leveled compaction rewrites only overlapping tables, and these tables don’t overlap. They move from level to level without being rewritten.',
    },
    {
      id: 'tiered',
      text: 'Tiered: it merges by size, regardless of the keys.',
      why: 'Tiered compaction considers only the number and size of the runs, so it rewrites data that is already in order. Leveled compaction moves the tables down and rewrites almost nothing.',
    },
    {
      id: 'same',
      text: 'About the same: there is nothing to drop.',
      why: 'There is nothing to drop, but tiered compaction merges anyway, because it ignores key ranges. Leveled compaction detects that the tables don’t overlap, and moves them.',
    },
  ],
  answer: ratio > 1.2 ? 'leveled' : ratio < 1 / 1.2 ? 'tiered' : 'same',
  see: linkToRun(compaction.id, { ...scriptOf(compaction), actions: sequential }),
};

const actions = [...DELETE_AFTER_SNAPSHOT, COMPACT_BOTH, ...RELEASE_AND_COMPACT];
const deletion = { ...scriptOf(merge), actions };
/** The decisions on the tombstone while the snapshot is held, and after its release. */
const [held, released] = run(merge, deletion).entries.flatMap(({ event, index }) =>
  event.type === 'merge.key' && event.key === 'fig' ? { kept: event.kept, cursor: index + 1 } : [],
);

export const tombstone: PredictionDeclaration = {
  id: 'compaction/tombstone',
  question:
    'While a snapshot is held, the key fig is deleted and all tables are compacted into one run. What happens to the tombstone?',
  choices: [
    {
      id: 'at-once',
      text: 'It is dropped, because no older run can hold the key.',
      why: 'There is no older run, but the old value is kept in this run for the snapshot. Without the tombstone, every other reader would see that value too.',
    },
    {
      id: 'after-release',
      text: 'It is kept until a compaction after the snapshot is released.',
      why: 'The old value is kept for the snapshot, so the tombstone must hide it from other readers. After the snapshot is released, the next compaction drops both.',
    },
    {
      id: 'never',
      text: 'It is kept forever, because there is nothing left to merge it with.',
      why: 'It is kept for now, but its table is compacted again when newer data arrives or when you request a compaction.',
    },
  ],
  answer: !held?.kept ? 'at-once' : released?.kept ? 'never' : 'after-release',
  see: linkToRun(merge.id, deletion, held?.cursor),
};
