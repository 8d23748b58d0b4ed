// The predictions of the log chapter. The engine computes the answers, and the figure shows them.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import type { PredictionDeclaration } from '../../../kit/exercise/prediction.ts';
import { linkToRun } from '../../../kit/play/show-run.ts';
import { flip } from './facts.ts';
import { keptWrites } from './outcome.ts';
import { recoveryOf } from './projection.ts';
import { APPEND, logBytes, SCRIPT } from './scenario.ts';
import { DEFAULT_MODE, type LogAction } from './world.ts';

/** The answer is `refuses`, or `opens-N` for N recovered writes. */
function outcomeOf(...damage: LogAction[]): Pick<PredictionDeclaration, 'answer' | 'see'> {
  const { history, state } = resultOfRun(logBytes, [...SCRIPT, ...damage]);
  const recovery = recoveryOf(state, DEFAULT_MODE);
  return {
    answer: recovery.phase === 'refused' ? 'refuses' : `opens-${keptWrites(recovery, state.log)}`,
    see: linkToRun(logBytes.id, history),
  };
}

/** An offset inside the frame of the sixth record. */
const IN_SIXTH_FRAME = resultOfRun(logBytes, SCRIPT).state.log.bytes.length + 6;
export const TEAR_SIXTH: LogAction = {
  ...APPEND,
  do: 'interrupt',
  reached: 'cache',
  end: IN_SIXTH_FRAME,
};

export const flipSecond: PredictionDeclaration = {
  id: 'log-bytes/flip-second',
  question:
    'Every write was synced, and then one bit in record 2 flips. What happens when you open the store with its default settings?',
  choices: [
    {
      id: 'opens-5',
      text: 'It opens with all five writes, because the checksum identifies the wrong bit.',
      why: 'The store uses the checksum only to detect damage, and can’t repair it.',
    },
    {
      id: 'opens-4',
      text: 'It opens with four writes, skipping record 2.',
      why: 'That would leave a gap, and later writes might depend on the missing one. The store does this only on request.',
    },
    {
      id: 'opens-1',
      text: 'It opens with one write, ending the log before record 2.',
      why: 'That would silently discard four writes that the store had acknowledged as durable.',
    },
    {
      id: 'refuses',
      text: 'It refuses to open.',
      why: 'Each record notes how much of the log was already durable. Record 5’s note covers record 2, so a power cut can’t explain the damage.',
    },
  ],
  ...outcomeOf(flip(2)),
};

export const flipLast: PredictionDeclaration = {
  id: 'log-bytes/flip-last',
  question: 'Record 5 is damaged, and record 6 is torn. What happens when you open the store?',
  choices: [
    {
      id: 'opens-5',
      text: 'It opens with five writes.',
      why: 'Record 5 no longer matches its checksum, so recovery can’t replay it.',
    },
    {
      id: 'opens-4',
      text: 'It opens with four writes.',
      why: 'Only the torn frame could have shown that record 5 was durable, so recovery takes both records for a torn tail.',
    },
    {
      id: 'refuses',
      text: 'It refuses to open.',
      why: 'Recovery would need to know that record 5 was durable. Only the frame of record 6 could have shown that, and it is torn.',
    },
  ],
  ...outcomeOf(TEAR_SIXTH, flip(5)),
};
