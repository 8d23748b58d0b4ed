import { TICKS_PER_MS } from '../../../../engine/index.ts';
import { SETUP } from '../../../../src/chapters/distribution/commit/bank.ts';
import {
  STOPPED,
  stopsLog,
  stopTheLog,
} from '../../../../src/chapters/distribution/commit/stop-scenario.ts';
import { switchOf } from '../../../../src/chapters/distribution/commit/two-phase/actions.ts';
import { blocksTwoPhase } from '../../../../src/chapters/distribution/commit/two-phase/check.ts';
import {
  BLOCKED,
  twoPhase,
} from '../../../../src/chapters/distribution/commit/two-phase/scenario.ts';
import {
  COORDINATORS,
  type TwoPhaseAction,
} from '../../../../src/chapters/distribution/commit/two-phase/world.ts';
import type { DatabaseAction } from '../../../../src/systems/database/actions.ts';
import { answers, byRun } from './table.ts';

const [coordinator = 0] = COORDINATORS;
const [start, pay] = twoPhase.script as [TwoPhaseAction, TwoPhaseAction];
const after = (ms: number): TwoPhaseAction => ({ ...pay, forTicks: ms * TICKS_PER_MS });
const crashed = (node: number) => switchOf(node, false).action;

export const blocks = answers<readonly TwoPhaseAction[]>({
  id: 'commit/block-two-phase',
  judge: byRun(twoPhase, blocksTwoPhase),
  right: {
    'the solution': BLOCKED,
    'another transfer is refused meanwhile': [...BLOCKED, pay],
  },
  wrong: {
    'nothing is crashed': [
      twoPhase.script,
      'Every server is up. The latest transfer is committed.',
    ],
    'a transfer through the crashed coordinator': [
      [...twoPhase.script, crashed(coordinator), pay],
      'no response to its latest transfer',
    ],
    'too late': [[...twoPhase.script, crashed(coordinator)], 'No participant is waiting for C'],
    'too early': [[start, after(5), crashed(coordinator)], 'No participant is waiting for C'],
    'a participant': [[start, after(90), crashed(1)], 'A is down. The goal is'],
    'it comes back': [[...BLOCKED, switchOf(coordinator, true).action], 'Every server is up.'],
  },
});

const attempt = STOPPED.at(-1) as DatabaseAction;
const crash = (...nodes: number[]) =>
  nodes.map((node): DatabaseAction => ({ do: 'crash', node, forTicks: 20 * TICKS_PER_MS }));
const judging = byRun(stopTheLog, stopsLog);

export const stops = answers<readonly DatabaseAction[]>({
  id: 'commit/stop-the-log',
  judge: (actions) => judging([...SETUP, ...actions]),
  right: {
    'the solution': STOPPED.slice(SETUP.length),
    'two that don’t lead': [...crash(2, 3), attempt],
    'one too many, until it restarts': [
      ...[...crash(1, 2, 11), attempt],
      ...[{ do: 'restart', node: 11, forTicks: 20 * TICKS_PER_MS } as const, attempt],
    ],
    'both servers of an account': [...crash(11, 12), attempt],
  },
  wrong: {
    'nothing is crashed': [[attempt], 'Every server is up.'],
    'nothing is tried': [crash(1, 2), 'Now try a transfer.'],
    'the leader alone': [[...crash(1), attempt], 'A is down, but the transfer still committed'],
    'a storage server of each account': [
      [...crash(11, 13), attempt],
      'the transfer still committed',
    ],
    'every server': [[...crash(1, 2, 3, 11, 12, 13, 14), attempt], 'Fewer are enough'],
    'one server too many': [[...crash(1, 2, 11), attempt], 'Fewer are enough'],
    'Ann runs out of money': [
      [...crash(11, 13, 2), attempt, attempt, attempt, attempt],
      'only because Ann has 10 left',
    ],
    'tried before the crash': [[attempt, ...crash(1, 2)], 'Now try a transfer.'],
  },
});
