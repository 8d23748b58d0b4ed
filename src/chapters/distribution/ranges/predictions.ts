// The predictions of the ranges page. Engine runs supply the answers.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import type { PredictionDeclaration } from '../../../kit/exercise/prediction.ts';
import { scriptOf } from '../../../kit/play/history.ts';
import { linkToRun } from '../../../kit/play/show-run.ts';
import { recorded } from '../../../kit/recorded.ts';
import { AFTER_SPLIT, MOVE, READ } from './facts.ts';
import { moving } from './moving/scenario.ts';
import { ranges } from './scenario.ts';

const { history, state } = resultOfRun(ranges, [
  ...ranges.script,
  MOVE,
  { do: 'write' },
  { do: 'move', to: 11 },
  READ,
]);
const isRedirected = state.requests.some(({ response }) => response === 'moved');

export const oldMap: PredictionDeclaration = {
  id: 'ranges/old-map',
  question:
    'The range then moves back to S1, which client k has had cached all along. What does S1 respond when k reads cod?',
  choices: [
    {
      id: 'ten',
      text: '10, because S1 missed the write.',
      why: 'To own the range again, S1 had to copy it from S2, including the new value.',
    },
    {
      id: 'moved',
      text: '“Moved”, because k’s cache is two moves old.',
      why: 'S1 doesn’t know the age of a client’s cache. It checks only that it owns the range at the read version.',
    },
    {
      id: 'eleven',
      text: '11, the latest value.',
      why: 'S1 has copied the range back from S2, and owns it at the read version. The age of the cache is irrelevant.',
    },
  ],
  answer: isRedirected ? 'moved' : state.read?.isOld ? 'ten' : 'eleven',
  see: linkToRun(ranges.id, history),
};

const split = recorded('moving/split', () => {
  const { entries } = resultOfRun(moving, AFTER_SPLIT);
  const [sent] = entries.flatMap(({ event }) => (event.type === 'range.split' ? [event] : []));
  return { bytes: sent?.bytes, versions: sent?.versions };
});

export const splitCost: PredictionDeclaration = {
  id: 'moving/split',
  question:
    'One range holds all the keys. You split it in the middle. How much data moves between servers?',
  choices: [
    {
      id: 'half',
      text: 'Half of it.',
      why: 'Both halves are on the same server as before. A split only makes it possible to move one of them.',
    },
    {
      id: 'all',
      text: 'All of it, because both new ranges have to be written.',
      why: 'A range isn’t a file. It is an entry in the range map, and its keys stay where they are in the server’s store.',
    },
    {
      id: 'none',
      text: 'None.',
      why: 'A split is one entry in the coordinators’ log. It changes only the range map.',
    },
  ],
  answer: split.bytes === 0 ? 'none' : 'half',
  see: linkToRun(moving.id, { ...scriptOf(moving), actions: AFTER_SPLIT }),
};
