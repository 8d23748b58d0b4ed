// A consumer that repairs a missed write, and kills while each kind of card is in flight.

import {
  CHANGE,
  CHANGE_TWICE,
  FINISH,
  KILL,
  STREAM,
} from '../../../../src/chapters/operation/change-streams/scenario.ts';

const killAfter = (after: number) => ({ ...KILL, after });

export default () => [
  [CHANGE_TWICE, KILL, STREAM, CHANGE, KILL, CHANGE, FINISH],
  [CHANGE_TWICE, killAfter(1), CHANGE, FINISH, killAfter(1), STREAM, killAfter(2)],
];
