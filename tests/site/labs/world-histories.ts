// Histories of the Raft lab: its suggested presses, and random uses of all of its controls.

import { Random } from '../../../src/kit/engine.ts';
import { resultOfRun } from '../../../src/kit/exercise/history.ts';
import { suggest } from '../../../src/labs/world/suggestion.ts';
import type { RaftAction } from '../../../src/systems/raft/actions.ts';
import { crash, moveServer, requestIn, restart, WAIT } from '../../../src/systems/raft/moves.ts';
import type { RaftScenario } from '../../../src/systems/raft/scenario.ts';

const PRESSES_MAX = 30;
const TEXTS = ['a', 'Zoë', '', '"q" = 1', '東京', 'a long text of 32 characters....'];

/** Follows the suggested button to the end of its lesson. */
export function lessonOf(scenario: RaftScenario, start = scenario.script) {
  const actions = [...start];
  const labels: string[] = [];
  while (labels.length < PRESSES_MAX) {
    const result = resultOfRun(scenario, [...actions]);
    const next = suggest(result.state, actions, { key: 'Ada', value: '1815' });
    if (!next) return { ...result, actions, labels };
    labels.push(next.label);
    actions.splice(actions.length - (next.isRetry ? 1 : 0), 0, next.action);
  }
  throw new Error(`the lesson does not end: ${labels.join(', ')}`);
}

export function randomActions(scenario: RaftScenario, seed: number, count: number) {
  const random = new Random(seed);
  const actions = [...scenario.script];
  while (actions.length < count) {
    const { state } = resultOfRun(scenario, [...actions]);
    const { id, machine } = random.pick(state.nodes);
    const via = state.nodes.find(({ role }) => role === 'leader')?.id ?? id;
    const action = random.pick<RaftAction>([
      machine === 'down' ? restart(id) : crash(id),
      moveServer(state, random.pick([id, via])),
      { do: 'heal' },
      { do: 'timeout', node: id },
      { do: 'basic', isOn: random.chance(1, 2) },
      requestIn(state, via, random.pick(TEXTS), random.pick(TEXTS)),
      requestIn(state, via, 'a', String(actions.length)),
      requestIn(state, random.pick([id, via]), 'a'),
      WAIT,
    ]);
    actions.push(random.chance(1, 5) ? { ...action, events: random.between(1, 30) } : action);
  }
  return actions;
}
