// The cues and the other controls of the Bloom filter chapter.

import { FIND, filterAsked } from '../../../../src/chapters/tree/bloom-and-compression/scenario.ts';
import type { FilterAction } from '../../../../src/chapters/tree/bloom-and-compression/world.ts';

export default (): (readonly FilterAction[])[] => [
  [...filterAsked(15, 8, 1), { do: 'ask', key: 'ghost 27' }],
  [...filterAsked(15, 8, 1), { do: 'add', key: 'maria' }, { do: 'add', key: 'maria' }, FIND],
  filterAsked(1024, 5, 10_000),
];
