// A link from an earlier release either replays the same run or is refused with an explanation.

import { expect, test } from 'vitest';
import { shareLink } from '../../../../engine/console/share-link.ts';
import { BEHAVIOR_VERSION } from '../../../../engine/sim/behavior.ts';
import { election } from '../../../../src/chapters/distribution/election/scenario.ts';
import { run } from '../../../../src/kit/play/history.ts';
import { decodeLink } from '../../../../src/kit/play/link.ts';
import { openLiveLink, SWARM_ID } from '../../../../src/labs/live/run/live-link.ts';
import { replaySetup } from '../../../../src/labs/live/run/replays.ts';
import { clusterOfSize } from '../../../../src/labs/world/scenario.ts';
import { behaviorHash } from '../../../support/behavior-hash.ts';

/** Three servers; a put, the leader crashes, another put. */
const CRASH =
  '#f=world-3.WzEsMSw5LFt7ImRvIjoicnVuIiwidGlja3MiOjUwMDAwMH0seyJkbyI6InB1dCIsImNsaWVudCI6MTAwLCJrZXkiOiJhIiwidmFsdWUiOiIxIiwiZm9yVGlja3MiOjQ5NDQyfSx7ImRvIjoiY3Jhc2giLCJub2RlIjozLCJzdXJ2aXZlIjoibm90aGluZyJ9LHsiZG8iOiJydW4iLCJ0aWNrcyI6NzAwMDAwfSx7ImRvIjoicHV0IiwiY2xpZW50IjoxMDAsImtleSI6ImEiLCJ2YWx1ZSI6IjIiLCJmb3JUaWNrcyI6MjkzNTM5fV0sMzcwXQ';
/** The behavior hash of the run in the release that created the link. */
const CRASH_HASH = '683d1c3b';

/** Three servers; the leader's disk hangs, and it leads on. */
const HANGS =
  '#f=world-3.WzEsMSw5LFt7ImRvIjoicnVuIiwidGlja3MiOjUwMDAwMH0seyJkbyI6ImRpc2siLCJub2RlIjozLCJmYXVsdCI6InN0dWNrIn0seyJkbyI6InB1dCIsImNsaWVudCI6MTAwLCJrZXkiOiJhIiwidmFsdWUiOiIxIiwiZm9yVGlja3MiOjE1MDAwMDB9LHsiZG8iOiJydW4iLCJ0aWNrcyI6MTAwMDAwMH1dLDg2N10';

// Only version 2 recognizes the runs that it left unchanged.
test.skipIf(BEHAVIOR_VERSION > 2)('a link whose run is unchanged opens', () => {
  const world = clusterOfSize(3);
  const opened = decodeLink(CRASH, world);
  if (!opened.ok) throw new Error(opened.refusal.message);
  expect(opened.shared.history.version, 'shared again, it is a link of today').toBe(world.version);
  const remedy = 'the figure world-3 changed; restore its run, or see engine/sim/behavior.ts';
  expect(behaviorHash(run(world, opened.shared.history).entries), remedy).toBe(CRASH_HASH);
});

test('a link whose run has changed is refused with an explanation', () => {
  const opened = decodeLink(HANGS, clusterOfSize(3));
  expect(opened).toMatchObject({ ok: false, refusal: { kind: 'other version' } });
});

test('a version 2 link to the database is refused, whatever the version of Raft clusters', () => {
  const history = { version: 2, seed: 1, actions: [{ do: 'run', ticks: 500_000 }], cursor: 0 };
  const [database, cluster] = [replaySetup(SWARM_ID, 1), clusterOfSize(3)];
  expect(openLiveLink(shareLink(database.id, history), database)).toContain('another version');
  expect(decodeLink(shareLink(cluster.id, history), cluster).ok).toBe(cluster.version === 2);
});

test('a link from before the election figure stopped using pre-vote is refused', () => {
  const history = { seed: 6, actions: [{ do: 'run', ticks: 420_000 }], cursor: 0 };
  const opens = (version: number) =>
    decodeLink(shareLink(election.id, { ...history, version }), election).ok;
  expect([opens(1), opens(election.version)]).toEqual([false, true]);
});
