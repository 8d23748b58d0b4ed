// Scenario: a two-phase commit between two servers, in which any server can crash and any message
// can be lost.

import { defineScenario } from '../../../../kit/play/scenario.ts';
import { ms } from '../../../../kit/text/time.ts';
import { shortenRaft } from '../../../../systems/raft/actions.ts';
import {
  COORDINATOR,
  labelTwoPhase,
  OTHER_PAYMENT,
  PAYMENT,
  parseTwoPhase,
  switchOf,
  WAIT,
} from './actions.ts';
import { INITIAL, isDown, isQuiet, project, type TwoPhaseState } from './projection.ts';
import { narrateTwoPhase } from './story.ts';
import { type FigureEvent, type TwoPhaseAction, TwoPhaseWorld } from './world.ts';

export const START: TwoPhaseAction = { do: 'run', ticks: ms(50) };

/** Both participants have voted, and the coordinator crashes before it receives the votes. */
export const BLOCKED: readonly TwoPhaseAction[] = [
  START,
  { ...PAYMENT, forTicks: ms(90) },
  switchOf(COORDINATOR, false).action,
];

export const twoPhase = defineScenario<TwoPhaseWorld, TwoPhaseAction, TwoPhaseState, FigureEvent>({
  id: 'two-phase',
  version: 2,
  setupCount: 1,
  seed: 7,
  script: [START, PAYMENT],
  create: (context) => new TwoPhaseWorld(context),
  actions: { parse: parseTwoPhase, label: labelTwoPhase },
  shorten: shortenRaft,
  atOnce: (action) => action.do !== 'run' && action.do !== 'pay',
  isInVirtualTime: true,
  initial: INITIAL,
  project,
  opening:
    'Ann’s account is on A, and Bob’s is on B. A transfer must commit on both servers or on neither.',
  narrate: narrateTwoPhase,
  events: { flight: () => 'Messages are in flight. Press one to drop it.' },
  buttons(state) {
    const isOff = isDown(state, COORDINATOR);
    const isSuggested = isOff && (state.latest?.node !== COORDINATOR || state.doubts.length === 0);
    return [
      { action: isOff ? OTHER_PAYMENT : PAYMENT },
      { ...switchOf(COORDINATOR, isOff), isSuggested },
      { action: WAIT, unavailable: isQuiet(state) ? 'Nothing is in flight.' : undefined },
    ];
  },
  poster: (entries) => entries.findIndex(({ event }) => event.type === 'two-phase.ask'),
  prompt:
    'Send $30 from Ann to Bob. At any moment, press a server to crash it, or a message to drop it.',
});
