// The prediction of the table format page. Its answer comes from running the engine.

import type { PredictionDeclaration } from '../../../kit/exercise/prediction.ts';
import { readsOf } from './facts.ts';
import { tableLookup } from './scenario.ts';

const { blocks, cursor, key } = readsOf();

export const readsOfOneKey: PredictionDeclaration = {
  id: 'table/reads-of-one-key',
  question: `The table is open, and you look up ${key}, which is near the middle. What does the lookup read from the file?`,
  choices: [
    {
      id: 'entry',
      text: 'The bytes of that entry.',
      why: 'The index locates blocks, not entries. The lookup also needs the whole block to verify its checksum.',
    },
    {
      id: 'one',
      text: 'One block.',
      why: 'The in-memory index identifies the only block that can contain the key. The lookup reads that block and finishes the search in memory.',
    },
    {
      id: 'up-to',
      text: 'The middle block, then the middle of the remaining half, and so on.',
      why: 'A binary search on disk would cost one read per step. The lookup searches the in-memory index instead.',
    },
  ],
  answer: ['entry', 'one'][blocks] ?? 'up-to',
  see: { figure: tableLookup.id, cursor },
};
