// The prediction of the memtable page. Its answer comes from comparing the table's bytes before and
// after the delete.

import type { PredictionDeclaration } from '../../../kit/exercise/prediction.ts';
import { DELETED_KEY, FLUSHED, isTableChanged, LOOKUP_CURSOR } from './facts.ts';
import { memtable } from './scenario.ts';

export const deleteInTable: PredictionDeclaration = {
  id: 'memtable/delete',
  question: `The value of ${DELETED_KEY} is in table ${FLUSHED.table}. You delete ${DELETED_KEY}, and the memtable is flushed. What happens in table ${FLUSHED.table}?`,
  choices: [
    {
      id: 'removed',
      text: 'The entry is removed.',
      why: 'Tables are immutable. Removing an entry from a sorted file would mean rewriting the whole file.',
    },
    {
      id: 'marked',
      text: 'The entry is marked as deleted.',
      why: 'Even setting one bit would overwrite part of a synced file, and a power failure during that write could corrupt durable data. Tables are therefore immutable.',
    },
    {
      id: 'nothing',
      text: 'Nothing.',
      why: 'The delete is a separate entry in a newer table. A lookup finds that entry first and stops. The figure strikes out the hidden value, but its file is unchanged.',
    },
  ],
  answer: isTableChanged() ? 'removed' : 'nothing',
  see: { figure: memtable.id, cursor: LOOKUP_CURSOR },
};
