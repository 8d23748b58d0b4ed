// Scenario: a two-phase commit between two servers, whose coordinator can crash at any message.

import type { WorldEvent } from '../../../../kit/engine.ts';
import { defineScenario } from '../../../../kit/play/scenario.ts';
import { sentence } from '../../../../kit/play/sentence.ts';
import { nodeOf } from '../../../../kit/worlds/projections/cluster.ts';
import { shortenCluster } from '../../../../kit/worlds/raft/actions.ts';
import { ms } from '../../../../kit/worlds/time.ts';
import { labelTwoPhase, PAYMENTS, parseTwoPhase, switchOf, WAIT } from './actions.ts';
import { isQuiet, NOTHING_PAID, projectTwoPhase, type TwoPhaseState } from './projection.ts';
import { narrateTwoPhase } from './story.ts';
import { COORDINATORS, type TwoPhaseAction, TwoPhaseWorld } from './world.ts';

/** Virtual ticks per millisecond of playback, so that a transfer lasts one or two seconds. */
const TICKS_PER_PLAYED_MS = 25;

const [coordinator = 0] = COORDINATORS;
const [payment] = PAYMENTS as [TwoPhaseAction];
const beginning: TwoPhaseAction = { do: 'run', ticks: ms(10) };

/** Both participants have voted, and the coordinator crashes before it receives the votes. */
export const BLOCKED: readonly TwoPhaseAction[] = [
  beginning,
  { ...payment, forTicks: ms(32) },
  { do: 'crash', node: coordinator, forTicks: ms(160) },
];

export const twoPhase = defineScenario<TwoPhaseWorld, TwoPhaseAction, TwoPhaseState, WorldEvent>({
  id: 'two-phase',
  seed: 7,
  script: [beginning, payment],
  create: (context) => new TwoPhaseWorld(context),
  actions: { parse: parseTwoPhase, label: labelTwoPhase },
  shorten: shortenCluster,
  atOnce: (action) => action.do !== 'run',
  ticksPerMs: TICKS_PER_PLAYED_MS,
  initial: NOTHING_PAID,
  project: projectTwoPhase,
  opening:
    'Two servers hold two accounts each. A transfer must commit on both servers or on neither.',
  narrate: narrateTwoPhase,
  buttons: (state) => [
    ...PAYMENTS.map((action) => ({ action })),
    switchOf(coordinator, nodeOf(state.cluster, coordinator)?.machine === 'down'),
    { action: WAIT, unavailable: isQuiet(state) ? 'Nothing is in flight.' : undefined },
  ],
  prompt: sentence`The transfer is ${{ concept: 'committed' }}. A and B were in doubt until C sent its decision. What if C had crashed first?`,
});
