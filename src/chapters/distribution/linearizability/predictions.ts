// Is the history in the opening figure linearizable? The checker supplies the answer.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import type { PredictionDeclaration } from '../../../kit/exercise/prediction.ts';
import { editor } from './scenario.ts';

/** The history as loaded and checked, before any edits. */
const { state, entries } = resultOfRun(editor, editor.script.slice(0, 2));

export const newThenOld: PredictionDeclaration = {
  id: 'linearizability/new-then-old',
  question:
    'While a’s put of 2 is in flight, b reads 2. After that, but before the put returns, c reads 1. Is that allowed?',
  choices: [
    {
      id: 'yes',
      text: 'Yes: the put hasn’t finished, so a read may return either value.',
      why: 'A single read could return either value. But b’s result shows that the put has taken effect, and c’s read started after b’s finished.',
    },
    {
      id: 'no',
      text: 'No: once a client has read 2, no later read may return 1.',
      why: 'Each read is valid on its own. But b’s result shows that the put has taken effect, and c’s read started after b’s finished.',
    },
    {
      id: 'clients',
      text: 'It depends on whether b and c communicate.',
      why: 'The store can’t know whether its clients communicate through another channel, so it must assume that they do.',
    },
  ],
  answer: state.verdict?.verdict === 'linearizable' ? 'yes' : 'no',
  see: { figure: editor.id, cursor: entries.length },
};
