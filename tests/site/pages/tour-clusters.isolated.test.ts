// The tour's cluster stops play each message under a phrase that is true of the drawing.

import { expect, test, vi } from 'vitest';
import { Fold } from '../../../src/kit/engine.ts';
import { missingPhrases } from '../../../src/kit/play/check-scenario.ts';
import { run, scriptOf } from '../../../src/kit/play/history.ts';
import { Narration } from '../../../src/kit/play/narration.ts';
import { outliveLeader, replicateWrite } from '../../../src/site/tour/cluster-scenes.ts';
import { DEFAULT_WRITE, type Scene } from '../../../src/site/tour/scene.ts';
import type { RaftState } from '../../../src/systems/raft/projection/state.ts';

// Node cannot load a component.
vi.mock('../../../src/systems/raft/draw/logs/LogMap.svelte', () => ({ default: {} }));

/** Makes every press, and returns a function that finds the state at which a phrase appears. */
function play({ player: { scenario }, presses }: Scene): (phrase: string) => RaftState {
  const pressed = presses.flatMap(({ actionsOf }) => actionsOf(DEFAULT_WRITE));
  const actions = [...scenario.script, ...pressed];
  const result = run(scenario, { ...scriptOf(scenario), actions });
  expect(missingPhrases(scenario, result)).toEqual([]);
  const fold = new Fold(scenario.initial, scenario.project, result.entries);
  const narration = new Narration(scenario, result, (cursor) => fold.at(cursor));
  const steps = [...actions.keys()].flatMap((action) => narration.stepsOf(action));
  return (phrase) =>
    fold.at(narration.startOf(steps.find((step) => step.phrase === phrase)!)) as RaftState;
}

test('three servers have the write before the leader responds', () => {
  const stateUnder = play(replicateWrite(DEFAULT_WRITE));
  const copiesIn = ({ nodes }: RaftState) =>
    nodes.filter(({ log }) => log.entries[1]?.persisted).length;
  expect(copiesIn(stateUnder('B and C store copies, and confirm'))).toBe(0);
  const responding = stateUnder('With three copies, the leader responds');
  expect([copiesIn(responding), responding.operations[0]?.outcome]).toEqual([3, 'open']);
});

test('B leads before it is called the new leader', () => {
  const stateUnder = play(outliveLeader(DEFAULT_WRITE));
  expect(stateUnder('B, which has the write, requests votes').nodes[1]?.role).toBe('follower');
  expect(stateUnder('The new leader replicates its log').nodes[1]?.role).toBe('leader');
});
