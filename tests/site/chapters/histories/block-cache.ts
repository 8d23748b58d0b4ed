// Points of the block cache's plot, each followed by both buttons and a press on a block.

import { GET_HOT, SCAN } from '../../../../src/chapters/tree/block-cache/scenario.ts';
import { readsByCache } from '../../../../src/chapters/tree/block-cache/sweep.ts';

const GET_ONE = { do: 'get', key: 'order 010' };

export default () =>
  [0, 2, 28].map((cacheBlocks) => [
    ...readsByCache.actions({ cacheBlocks }),
    SCAN,
    GET_HOT,
    GET_ONE,
  ]);
