// What is on a server's disk when it sends its vote? A run supplies the answer.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import type { PredictionDeclaration } from '../../../kit/exercise/prediction.ts';
import { scriptOf } from '../../../kit/play/history.ts';
import { linkToRun } from '../../../kit/play/show-run.ts';
import { FACTS } from './facts.ts';
import { B, realLog } from './scenario.ts';

const stored = resultOfRun(realLog, realLog.script).entries.findIndex(
  ({ node, event }) => node === B && event.type === 'raft.persisted',
);

export const beforeAVote: PredictionDeclaration = {
  id: 'real-log/before-a-vote',
  question: 'What must be on B’s disk before it sends its vote for A?',
  choices: [
    {
      id: 'nothing',
      text: 'Nothing. If B crashes, the term just has one fewer voter.',
      why: 'B would restart with no record of its vote, and could vote for another candidate in the same term.',
    },
    {
      id: 'term',
      text: 'The term, so that B never votes in an older one.',
      why: 'B could still vote for a second candidate in the current term.',
    },
    {
      id: 'both',
      text: 'The term, and which server it voted for.',
      why: 'B writes both in one atomic record, and sends its vote only when that record is durable.',
    },
    {
      id: 'log',
      text: 'The candidate’s log, so that B can follow it.',
      why: 'B receives log entries later, from the elected leader. At this point, it only needs to persist the term and its vote.',
    },
  ],
  answer: FACTS.persisted === undefined ? 'nothing' : FACTS.persisted.vote > 0 ? 'both' : 'term',
  see: linkToRun(realLog.id, scriptOf(realLog), stored + 1),
};
