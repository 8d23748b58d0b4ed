// The prediction of the block cache page. Its answer comes from running the engine.

import type { PredictionDeclaration } from '../../../kit/exercise/prediction.ts';
import { keptByScan } from './facts.ts';
import { blockCache } from './scenario.ts';

const { hot, room, scanned, kept, cursor } = keptByScan();

export const afterScan: PredictionDeclaration = {
  id: 'read-path/scan',
  question: `The S3-FIFO cache holds ${room} blocks, and ${hot} of them are used constantly. A report then scans all ${scanned} blocks of the database. How many of the ${hot} remain cached?`,
  choices: [
    {
      id: 'none',
      text: 'None, because the scan reads more blocks than the cache can hold.',
      why: 'That would happen under LRU eviction, because every scanned block was used more recently. This cache keeps new blocks in a separate small queue.',
    },
    {
      id: 'some',
      text: 'About half.',
      why: 'Eviction isn’t random. Reused blocks move to the main queue, and a scan uses each block only once.',
    },
    {
      id: 'all',
      text: 'All of them.',
      why: 'The scanned blocks are new, so they evict each other from the small queue and never reach the main queue.',
    },
  ],
  answer: kept === hot ? 'all' : kept === 0 ? 'none' : 'some',
  see: { figure: blockCache.id, cursor },
};
