// Presses the membership figure's buttons in random orders and at random moments, and compares what
// the figure draws and says with the servers' own state.

import { expect, test } from 'vitest';
import { changeOf } from '../../../../../src/chapters/distribution/membership/quorums.ts';
import {
  configure,
  ELECT,
  GROW_PARTITIONED,
  membership,
  serverButtons,
} from '../../../../../src/chapters/distribution/membership/scenario.ts';
import { Fold, Random, type ReplicaView } from '../../../../../src/kit/engine.ts';
import { checkRun } from '../../../../../src/kit/play/check-scenario.ts';
import { run, scriptOf } from '../../../../../src/kit/play/history.ts';
import { Narration } from '../../../../../src/kit/play/narration.ts';
import { captionOf, captionText } from '../../../../../src/kit/text/caption.ts';
import { lettersText } from '../../../../../src/kit/text/nodes.ts';
import type { RaftAction } from '../../../../../src/systems/raft/actions.ts';
import type { RaftWorld } from '../../../../../src/systems/raft/world.ts';

const crash = (node: number): RaftAction => ({ do: 'crash', node, forTicks: 700_000 });

/** Runs the actions, and returns the figure's view of the last one beside the engine's. */
function play(actions: readonly RaftAction[]) {
  let world!: RaftWorld;
  const create: typeof membership.create = (context) => (world = membership.create(context));
  const scenario = { ...membership, create };
  const result = run(scenario, { ...scriptOf(membership), actions });
  const fold = new Fold(scenario.initial, scenario.project, result.entries);
  const steps = new Narration(scenario, result, (at) => fold.at(at)).stepsOf(actions.length - 1);
  const statusOf = (id: number) =>
    (world.simulator.node(id).program as Partial<ReplicaView> | undefined)?.raft?.status();
  return {
    result,
    steps,
    state: fold.at(result.entries.length),
    said: steps.map(({ caption }) => captionText(caption)).join(' '),
    leader: world.leaders().map(statusOf)[0],
    running: world.servers.filter((id) => world.simulator.node(id).state === 'up'),
  };
}

function check(actions: readonly RaftAction[]): void {
  const { result, steps, state, said, leader, running } = play(actions);
  const where = `${JSON.stringify(actions)}: ${said}`;
  const { old, next, isPending } = changeOf(state);
  const changes = result.entries.flatMap(({ event }) =>
    event.type === 'raft.configuration' ? event : [],
  );
  const commits = result.entries.map(({ event }) =>
    event.type === 'raft.commit' ? event.index : 0,
  );
  const drawn = { voters: next.voters, outgoing: old?.voters ?? [] };
  const isCommitted = changes.every(({ index }) => index <= Math.max(...commits));
  const newest = changes.toSorted((a, b) => a.index - b.index).at(-1)?.configuration;

  if (leader) expect(leader.configuration, where).toMatchObject(drawn);
  else if (isCommitted && newest) expect(newest, where).toMatchObject(drawn);
  if (isCommitted && !old) expect(isPending, where).toBe(false);
  if (!leader) expect(next.counted).toEqual(next.voters.filter((id) => running.includes(id)));

  const voters = /The voters are now (.*?), and a majority/.exec(said)?.[1];
  if (voters) {
    expect(voters, where).toBe(lettersText(leader?.configuration.voters ?? []));
    expect(leader?.configuration.outgoing, where).toEqual([]);
  }
  const rejected = /rejects the change, because the new set of (.*?) would/.exec(said)?.[1];
  if (rejected) {
    // Only a request that the reader has interrupted may end during a later press.
    const nth = actions.findLastIndex((action) => action.do === 'command');
    const { command } = actions[nth] as { command: { voters: number[] } };
    expect(rejected, where).toBe(lettersText(command.voters));
    expect(
      actions.slice(nth, -1).every(({ events }) => events !== undefined),
      where,
    ).toBe(true);
  }
  for (const { isDetail, phrase, motionMs } of steps)
    if (!isDetail && motionMs !== 0) expect(captionOf(phrase ?? ''), where).not.toEqual(['']);
  checkRun(membership, result);
}

function checkOrder(seed: number, presses: number): void {
  const random = new Random(seed);
  const actions = [ELECT];
  for (let press = 0; press < presses; press++) {
    const { state } = play(actions);
    const buttons = [...membership.buttons(state), ...serverButtons(state, random.between(1, 5))];
    const { action } = random.pick(buttons.filter(({ unavailable }) => !unavailable));
    actions.push(random.chance(1, 3) ? { ...action, events: random.between(1, 80) } : action);
    check(actions);
  }
}

test('committed voters are not drawn as a new set when the cluster has no leader', () => {
  const changes = [configure({ voters: [1, 2] }), configure({ voters: [1, 2, 4] })];
  check([ELECT, ...changes, crash(1), crash(2)]);
});

test('an unanswered request is not rejected during a later press', () => {
  const actions = [ELECT, GROW_PARTITIONED, crash(3), configure({ voters: [1, 2] })];
  check(actions);
  expect(play(actions).said).toContain('The voters are now A and B');
});

test('the figure agrees with the engine in any order of presses', () => {
  for (let seed = 1; seed <= 3; seed++) checkOrder(seed, 6);
});

test('and in many longer orders', { tags: 'extended' }, () => {
  for (let seed = 4; seed <= 40; seed++) checkOrder(seed, 9);
});
