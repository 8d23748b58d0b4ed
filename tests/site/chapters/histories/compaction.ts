// The cues of the compaction chapter's opening figure.

import {
  COMPACT_BOTH,
  DELETE_AFTER_SNAPSHOT,
  RELEASE_AND_COMPACT,
} from '../../../../src/chapters/tree/compaction/facts.ts';
import { PARTIAL_COMPACTION } from '../../../../src/chapters/tree/compaction/merge-scenario.ts';
import type { MergeAction } from '../../../../src/chapters/tree/compaction/merge-world.ts';

export default (): (readonly MergeAction[])[] => [
  [...PARTIAL_COMPACTION, { do: 'read' }, { do: 'compact' }],
  [...DELETE_AFTER_SNAPSHOT, COMPACT_BOTH, ...RELEASE_AND_COMPACT],
  [
    { do: 'write' },
    { do: 'put', key: 'kiwi' },
    { do: 'delete', key: 'apple' },
    { do: 'delete', key: 'jam' },
    ...['kiwi', 'egg', 'jam', 'lime', 'zoo'].map((key) => ({ do: 'get', key }) as const),
    { do: 'compact' },
  ],
  [...DELETE_AFTER_SNAPSHOT, { do: 'compact' }, { do: 'write' }, { do: 'compact' }],
];
