// The prediction of the block cache page. Its answer comes from running the engine.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import type { PredictionDeclaration } from '../../../kit/exercise/prediction.ts';
import { linkToRun } from '../../../kit/play/show-run.ts';
import { hotKept } from '../../../systems/store/reads/projection.ts';
import { blockCache, SCANNED } from './scenario.ts';

const SMALL_BLOCKS = 5;

const usual = resultOfRun(blockCache, SCANNED).state;
const { state, history } = resultOfRun(
  blockCache,
  SCANNED.with(0, { do: 'open', cacheBlocks: SMALL_BLOCKS, bitsPerKey: 10 }),
);
const { hot, fifo: kept } = hotKept(state);

export const afterScan: PredictionDeclaration = {
  id: 'read-path/scan',
  question: `With room for ${usual.setup.cacheBlocks} blocks, S3-FIFO keeps all ${hotKept(usual).fifo} hot blocks through the scan. How many does it keep with room for only ${SMALL_BLOCKS}?`,
  choices: [
    {
      id: 'keeps-none',
      text: 'None, because the scan needs their space.',
      why: 'The scan uses each block only once, so its blocks can take turns in the one spare slot.',
    },
    {
      id: 'keeps-half',
      text: 'About half.',
      why: 'Eviction isn’t random. Reused blocks move to the main queue, and a scan uses each block only once.',
    },
    {
      id: 'keeps-all',
      text: 'All of them.',
      why: 'The scanned blocks are new, so they evict each other from the small queue, even if it holds only one of them.',
    },
  ],
  answer: kept === hot ? 'keeps-all' : kept === 0 ? 'keeps-none' : 'keeps-half',
  see: linkToRun(blockCache.id, history),
};
