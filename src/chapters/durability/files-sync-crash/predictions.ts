// The chapter's power cut, and the prediction about it, whose answer comes from running the engine.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import type { PredictionDeclaration } from '../../../kit/exercise/prediction.ts';
import { linkToRun } from '../../../kit/play/show-run.ts';
import { disk } from '../../../systems/disk/scenario.ts';

export const CUT = { do: 'cut' } as const;
export const RESTART = { do: 'restart', luck: 'any' } as const;
export const RESTART_WITH_GAP = { do: 'restart', luck: 'gap' } as const;

const { history, state } = resultOfRun(disk, [...disk.script, CUT, RESTART_WITH_GAP]);
const isIntact = state.files[0]?.segments.every((segment) => segment.state === 'durable');

export const afterTheCut: PredictionDeclaration = {
  id: 'files-sync-crash/after-the-cut',
  question:
    'Suppose that D is intact after a power cut. What does that tell you about C, which was appended before it?',
  choices: [
    {
      id: 'intact',
      text: 'C is intact too.',
      why: 'Unsynced data can reach the disk in any order. Here, D reached the disk, but the first part of C did not.',
    },
    {
      id: 'intact-or-error',
      text: 'C is intact, or else reading it returns an error.',
      why: 'The file system does not know what C should contain, so it returns whatever is on the disk.',
    },
    {
      id: 'unknown',
      text: 'Nothing: a read of C may return wrong bytes.',
      why: 'Unsynced data can reach the disk in any order, and the file system does not report the gap.',
    },
  ],
  answer: isIntact ? 'intact' : 'unknown',
  see: linkToRun(disk.id, history),
};
