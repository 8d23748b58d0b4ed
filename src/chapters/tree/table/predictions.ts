// The prediction of the SSTable page. Its answer comes from running the engine.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import type { PredictionDeclaration } from '../../../kit/exercise/prediction.ts';
import { linkToRun } from '../../../kit/play/show-run.ts';
import { sizeText } from '../../../kit/text/format.ts';
import { largeTable } from './large.ts';
import { getStored, tableLookup } from './scenario.ts';

const { history } = resultOfRun(tableLookup, [{ do: 'open' }, getStored(100_000)]);
const { table, indexBytes } = largeTable(100_000);
const share = indexBytes / table.fileBytes;

export const readsOfOneKey: PredictionDeclaration = {
  id: 'table/reads-of-one-key',
  question: `A table of 100,000 keys takes ${sizeText(table.fileBytes)}, in blocks of 4 KiB. How large is the index that leads a lookup to the right block?`,
  choices: [
    {
      id: 'half',
      text: 'About half the size of the file.',
      why: `An index of every key would be at least that large. This one locates only the ${table.blocks} blocks, and takes ${sizeText(indexBytes)}.`,
    },
    {
      id: 'tenth',
      text: 'About a tenth of the file.',
      why: `A block holds about 400 of these keys, and needs only one index entry. The index takes ${sizeText(indexBytes)}.`,
    },
    {
      id: 'hundredth',
      text: 'Less than 1% of the file.',
      why: `The index has one entry for each of the ${table.blocks} blocks, and takes ${sizeText(indexBytes)}. It fits in memory even when the table doesn’t.`,
    },
  ],
  answer: share < 0.01 ? 'hundredth' : share < 0.3 ? 'tenth' : 'half',
  see: linkToRun(tableLookup.id, history),
};
