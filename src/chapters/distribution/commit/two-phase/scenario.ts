// Scenario: a two-phase commit between two servers, whose coordinator can crash at any message.

import { letterOf } from '../../../../kit/draw/nodes.ts';
import type { Recorded, WorldEvent } from '../../../../kit/engine.ts';
import type { Mark, Scenario } from '../../../../kit/play/scenario.ts';
import { sentence } from '../../../../kit/play/sentence.ts';
import { nodeOf } from '../../../../kit/worlds/projections/cluster.ts';
import { ms } from '../../../../kit/worlds/time.ts';
import {
  labelTwoPhase,
  PAYMENTS,
  parseTwoPhase,
  shortenTwoPhase,
  switchOf,
  type TwoPhaseAction,
  WAIT,
} from './actions.ts';
import { narrateTwoPhase, twoPhaseCaption } from './caption.ts';
import { COORDINATORS, TwoPhaseMachine } from './machine.ts';
import { isQuiet, NOTHING_PAID, projectTwoPhase, type TwoPhaseState } from './projection.ts';

export type TwoPhaseScenario = Scenario<TwoPhaseMachine, TwoPhaseAction, TwoPhaseState, WorldEvent>;

/** Virtual ticks per millisecond of playback, so that a transfer lasts one or two seconds. */
const TICKS_PER_PLAYED_MS = 25;

const [coordinator = 0] = COORDINATORS;
const [ours] = PAYMENTS as [TwoPhaseAction];
const beginning: TwoPhaseAction = { do: 'run', ticks: ms(10) };

/** Both participants have voted, and the coordinator crashes before it receives the votes. */
export const BLOCKED: readonly TwoPhaseAction[] = [
  beginning,
  { ...ours, forTicks: ms(32) },
  { do: 'crash', node: coordinator, forTicks: ms(160) },
];

export const twoPhase: TwoPhaseScenario = {
  id: 'two-phase',
  version: 1,
  seed: 7,
  script: [beginning, ours],
  create: (context) => new TwoPhaseMachine(context),
  apply: (machine, action) => machine.apply(action),
  shorten: shortenTwoPhase,
  atOnce: (action) => action.do !== 'run',
  ticksPerMs: TICKS_PER_PLAYED_MS,
  initial: NOTHING_PAID,
  project: projectTwoPhase,
  opening: [
    'Two servers hold two accounts each. A transfer must commit on both servers or on neither.',
  ],
  narrate: narrateTwoPhase,
  caption: twoPhaseCaption,
  mark,
  label: labelTwoPhase,
  buttons: (state) => [
    ...PAYMENTS.map((action) => ({ action })),
    switchOf(coordinator, nodeOf(state.cluster, coordinator)?.machine === 'down'),
    { action: WAIT, unavailable: isQuiet(state) ? 'Nothing is in flight.' : undefined },
  ],
  parse: parseTwoPhase,
  prompt: () =>
    sentence`The transfer is ${{ concept: 'committed' }}. A and B were in doubt until C sent its decision. What if C had crashed first?`,
};

function mark({ event, node }: Recorded<WorldEvent>): Mark | undefined {
  const who = letterOf(node);
  switch (event.type) {
    case 'two-phase.commit':
      return { kind: 'sync', label: 'committed' };
    case 'two-phase.decide':
      return event.commit ? undefined : { kind: 'error', label: 'aborted' };
    case 'node.crash':
      return { kind: 'crash', label: `${who} is down` };
    case 'node.start':
      return event.boot > 1 ? { kind: 'fork', label: `${who} is back` } : undefined;
    default:
      return undefined;
  }
}
