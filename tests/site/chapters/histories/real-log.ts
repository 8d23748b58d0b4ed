// The buttons of the opening figure, pressed before and while B holds back its vote.

import {
  ask,
  crash,
  finishSync,
  HOLDING,
  RECOVER,
  restart,
} from '../../../../src/chapters/distribution/real-log/scenario.ts';

/** The position at which the figure opens. */
const REQUESTED = [{ ...HOLDING[0]!, events: 31 }];

export default () => [
  [...HOLDING, finishSync, crash, RECOVER],
  [...HOLDING, crash, restart],
  [...REQUESTED, ask, crash, restart],
];
