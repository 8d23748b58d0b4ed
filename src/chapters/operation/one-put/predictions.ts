// The prediction of the one-put page. The answer comes from searching all disks.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import type { PredictionDeclaration } from '../../../kit/exercise/prediction.ts';
import { EVENTS_MAX } from '../../../kit/play/history.ts';
import { onePut } from './scenario.ts';

const { entries } = resultOfRun(onePut, onePut.script);
const counted = entries.findLast(({ event }) => event.type === 'put.count')?.event;

export const copies: PredictionDeclaration = {
  id: 'one-put/copies',
  question: 'You put one key. One second later, how many files on the six disks contain it?',
  choices: [
    {
      id: '1',
      text: 'One.',
      why: 'With only one copy, a single disk failure would lose the write.',
    },
    {
      id: '3',
      text: 'Three: it has three replicas.',
      why: 'Each of the three replicas has the key in a table, but the coordinators also have it in their logs.',
    },
    {
      id: '6',
      text: 'Six: in three logs and three tables.',
      why: 'The key is in the logs of the three coordinators, and in one table on each of the three storage servers. Six more copies were written and then deleted.',
    },
    {
      id: '12',
      text: 'Twelve: each server has it in a log and in a table.',
      why: 'It was written twelve times, but the storage servers deleted their logs and their first tables once a newer file contained the key.',
    },
  ],
  answer: counted?.type === 'put.count' ? String(counted.files) : '',
  see: { figure: onePut.id, cursor: EVENTS_MAX },
};
