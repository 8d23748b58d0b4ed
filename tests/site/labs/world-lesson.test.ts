// Tests what the Raft lab's controls do, and that its drawing and captions agree with the servers.

import { describe, expect, test } from 'vitest';
import { type ReplicaView, text, utf8 } from '../../../src/kit/engine.ts';
import { resultOfRun } from '../../../src/kit/exercise/history.ts';
import { checkRun } from '../../../src/kit/play/check-scenario.ts';
import { run, scriptOf } from '../../../src/kit/play/history.ts';
import { clusterOfSize } from '../../../src/labs/world/scenario.ts';
import type { RaftAction } from '../../../src/systems/raft/actions.ts';
import {
  appliedOn,
  noteOf,
  recentlyDiscarded,
} from '../../../src/systems/raft/draw/logs/layout.ts';
import { parcelsOf } from '../../../src/systems/raft/draw/logs/traffic.ts';
import {
  crash,
  ELECT_A,
  request,
  requestIn,
  restart,
  WAIT,
} from '../../../src/systems/raft/moves.ts';
import { leadersOf } from '../../../src/systems/raft/projection/state.ts';
import { oneIn, sampleSize } from '../../support/tiers.ts';
import { sentencesOf } from '../chapters/distribution/cluster-sentences.ts';
import { lessonOf, randomActions } from './world-histories.ts';

const five = clusterOfSize(5);
const after = (...actions: RaftAction[]) => resultOfRun(five, [...five.script, ...actions]).state;
const seeds = (length: number) => Array.from({ length }, (_, at) => at + 1);

describe('the suggested button', () => {
  for (const size of oneIn(3, [3, 5, 7]))
    test(`leads ${size} servers to a discarded write and a refused vote`, () => {
      const { labels, entries } = lessonOf(clusterOfSize(size));
      expect(labels.join(', ')).toMatch(
        /^Put Ada = 1815, Crash the leader, Wait for an election, Restart A, Isolate the leader, Write to cut-off ., Wait for an election, Heal the network, Crash a follower/,
      );
      const events = entries.map(({ event }) => event);
      expect(events.some(({ type }) => type === 'raft.truncate')).toBe(true);
      expect(events.some((one) => 'reason' in one && one.reason === 'log is behind')).toBe(true);
    });

  test.each(seeds(sampleSize(3, 30)))(
    'reaches its end from random state %i',
    { tags: 'extended' },
    (seed) => {
      const scenario = clusterOfSize(1 + (seed % 5));
      const { state } = lessonOf(scenario, randomActions(scenario, seed, 12));
      expect(leadersOf(state)).not.toEqual([]);
    },
  );
});

describe('a request to one server', () => {
  test('is drawn with its whole key on its way to the leader and to the followers', () => {
    const key = 'a key that a message’s note cuts';
    const carried = (forTicks: number) =>
      parcelsOf(after({ ...request(1, key, 'é'), forTicks })).filter(
        ({ contents }) => typeof contents === 'object' && contents.key === key,
      );
    expect(carried(1000).map(({ message }) => message.to)).toEqual([1]);
    expect(carried(14_000).map(({ message }) => message.to)).toEqual([2, 3, 4, 5]);
  });

  test('fails on a follower, without a retry', () => {
    expect(after(request(2, 'a', '1')).operations).toMatchObject([
      { outcome: 'failed', attempts: [{ to: 2 }] },
    ]);
  });

  test('is discarded by a cut-off leader, and never reaches the next one', () => {
    const put = { ...request(1, 'a', '1'), forTicks: 30_000 };
    const state = after({ do: 'isolate', node: 1 }, put, WAIT, { do: 'heal' }, WAIT);
    expect(recentlyDiscarded(state, state.nodes[0]!)).toMatchObject([{ index: 2, term: 1 }]);
    expect(state.nodes.map((node) => appliedOn(state, node, 'a'))).toEqual(Array(5).fill('none'));
    expect(state.operations).toMatchObject([{ outcome: 'open', attempts: [{ to: 1 }] }]);
  });

  test('replaces one that is still pending', () => {
    const pending = { ...request(2, 'a', '1'), forTicks: 30_000 };
    const { operations } = after(crash(2), pending, request(1, 'a', '2'));
    expect(operations.map(({ outcome }) => outcome)).toEqual(['unknown', 'ok']);
  });
});

test.each([
  [false, 'no: just heard a leader', 1],
  [true, 'no: E’s log is behind', 2],
])('with basic Raft %s, a restarted server with an old log hears “%s”', (isOn, note, term) => {
  const behind = [crash(5), request(1, 'a', '1'), restart(5)];
  const state = after({ do: 'basic', isOn }, ...behind, { do: 'timeout', node: 5 });
  expect(noteOf(state.nodes[1]!, state.nowTicks)?.text).toBe(note);
  expect(state.nodes[1]?.term).toBe(term);
});

describe.each([3, 4, 5, 6, 7])('with %i servers, the preset', (size) => {
  const statesOf = (stage: string) =>
    seeds(sampleSize(1, 20)).map((seed) => {
      const scenario = { ...clusterOfSize(size), seed };
      const earlier = seed % 2 === 0 ? randomActions(scenario, seed, 8) : scenario.script;
      return resultOfRun(scenario, [...earlier, { do: 'stage', stage }]).state;
    });

  test('“Split vote” leaves rival candidates', () => {
    for (const { terms } of statesOf('Split vote')) {
      expect(terms.at(-1)?.leader).toBe(0);
      expect(terms.at(-1)?.candidates.length).toBeGreaterThan(1);
    }
  });

  test('“Stale leader” leaves two leaders', () => {
    for (const state of statesOf('Stale leader')) expect(leadersOf(state)).toHaveLength(2);
  });

  test('“Divergent logs” leaves each leader with its own write', () => {
    for (const state of statesOf('Divergent logs')) {
      const [newer, older] = leadersOf(state);
      expect(appliedOn(state, newer!, 'x')).toMatchObject({ value: 'new' });
      expect(older?.log.entries.at(-1)).toMatchObject({ kind: 'command', term: older?.term });
    }
  });
});

for (const seed of oneIn(100, seeds(sampleSize(6, 60))))
  test(`random run ${seed} is narrated, and drawn with the servers’ own values`, () => {
    const scenario = clusterOfSize(2 + (seed % 6));
    const actions = randomActions(scenario, seed, 18);
    const result = run(scenario, { ...scriptOf(scenario), actions });
    checkRun(scenario, result);
    const world = scenario.create({ seed: scenario.seed, trace() {}, stamp() {} });
    for (const [at, action] of actions.entries()) {
      world.apply(action);
      const entries = result.entries.slice(0, result.spans[at]?.end);
      const state = entries.reduce(scenario.project, scenario.initial);
      for (const node of state.nodes) {
        const real = world.simulator.node(node.id).program as ReplicaView | undefined;
        if (!real?.raft) continue;
        const value = real.machine?.get(utf8('a'));
        expect(appliedOn(state, node, 'a')).toEqual(
          value ? expect.objectContaining({ value: text(value) }) : 'none',
        );
        expect(node.peers).toMatchObject(
          real.raft.status().peers.map(({ matchIndex, nextIndex }) => ({ matchIndex, nextIndex })),
        );
      }
    }
  });

test('a timeout waits for a server that is still restarting', () => {
  const restarting = { ...restart(5), events: 1 };
  const state = after({ do: 'basic', isOn: true }, crash(5), restarting, {
    do: 'timeout',
    node: 5,
  });
  expect(state.nodes[4]?.term).toBe(2);
});

test('a server shows its last applied write while another key is on its way', () => {
  const state = after(request(1, 'a', '1'), { ...request(1, 'b', '2'), forTicks: 1000 });
  expect(appliedOn(state, state.nodes[0]!)).toMatchObject({ key: 'a', value: '1' });
});

test('a new run has no pre-votes, and a history without the switch still has them', () => {
  const hasPreVote = (actions: readonly RaftAction[]) =>
    resultOfRun(five, [...actions, crash(1), WAIT]).entries.some(
      ({ event }) => event.type === 'raft.role' && event.role === 'pre-candidate',
    );
  expect(hasPreVote(five.script)).toBe(false);
  expect(hasPreVote(ELECT_A)).toBe(true);
});

test('a follower’s timeout deposes the leader only in basic Raft', () => {
  const first: RaftAction = { do: 'timeout', node: 2 };
  const state = after(first, { do: 'basic', isOn: false }, { do: 'timeout', node: 3 });
  for (const one of [after(first), state])
    expect(leadersOf(one)).toMatchObject([{ id: 2, term: 2 }]);
});

test('a get that returns an older value than the servers show names the write that it overlaps', () => {
  const get = request(1, 'dev');
  const outage = [request(1, 'dev', '42'), crash(3), crash(4), crash(5)];
  const put = requestIn(after(...outage), 1, 'dev', '99');
  expect(sentencesOf(five, ...outage, put, restart(5), get).at(-1)).toMatchInlineSnapshot(
    `"The get returns 42. It began before dev = 99 was acknowledged, so the older value is also correct."`,
  );
  expect(sentencesOf(five, ...outage, put, restart(5), get, get).at(-1)).toMatchInlineSnapshot(
    `"The get returns 99. A read adds nothing to the log."`,
  );
});
