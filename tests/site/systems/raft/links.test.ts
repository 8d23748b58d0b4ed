// A link from an earlier release opens in the Raft lab. A figure whose run has changed refuses it
// with an explanation.

import { expect, test } from 'vitest';
import { shareLink } from '../../../../engine/console/share-link.ts';
import { BEHAVIOR_VERSION } from '../../../../engine/sim/behavior.ts';
import { election } from '../../../../src/chapters/distribution/election/scenario.ts';
import { onePut } from '../../../../src/chapters/operation/one-put/scenario.ts';
import { run } from '../../../../src/kit/play/history.ts';
import { decodeLink } from '../../../../src/kit/play/link.ts';
import { openLiveLink, SWARM_ID } from '../../../../src/labs/live/run/live-link.ts';
import { replaySetup } from '../../../../src/labs/live/run/replays.ts';
import { clusterOfSize } from '../../../../src/labs/world/scenario.ts';
import { contentsOf } from '../../../compatibility/link-version.ts';
import { behaviorHash } from '../../../support/behavior-hash.ts';

/** Three servers; a put, the leader crashes, another put. */
const CRASH =
  '#f=world-3.WzEsMSw5LFt7ImRvIjoicnVuIiwidGlja3MiOjUwMDAwMH0seyJkbyI6InB1dCIsImNsaWVudCI6MTAwLCJrZXkiOiJhIiwidmFsdWUiOiIxIiwiZm9yVGlja3MiOjQ5NDQyfSx7ImRvIjoiY3Jhc2giLCJub2RlIjozLCJzdXJ2aXZlIjoibm90aGluZyJ9LHsiZG8iOiJydW4iLCJ0aWNrcyI6NzAwMDAwfSx7ImRvIjoicHV0IiwiY2xpZW50IjoxMDAsImtleSI6ImEiLCJ2YWx1ZSI6IjIiLCJmb3JUaWNrcyI6MjkzNTM5fV0sMzcwXQ';
/** The behavior hash of the run in the release that created the link. */
const CRASH_HASH = '683d1c3b';

/** Three servers; the leader's disk hangs, and it leads on. */
const HANGS =
  '#f=world-3.WzEsMSw5LFt7ImRvIjoicnVuIiwidGlja3MiOjUwMDAwMH0seyJkbyI6ImRpc2siLCJub2RlIjozLCJmYXVsdCI6InN0dWNrIn0seyJkbyI6InB1dCIsImNsaWVudCI6MTAwLCJrZXkiOiJhIiwidmFsdWUiOiIxIiwiZm9yVGlja3MiOjE1MDAwMDB9LHsiZG8iOiJydW4iLCJ0aWNrcyI6MTAwMDAwMH1dLDg2N10';

test('a link to the lab from version 1 replays the same run', () => {
  const world = clusterOfSize(3);
  const opened = decodeLink(CRASH, world);
  if (!opened.ok) throw new Error(opened.refusal.message);
  expect(opened.shared.history.version, 'shared again, it is a link of today').toBe(world.version);
  const remedy =
    'the figure world-3 changed; restore its run, or see tests/compatibility/README.md';
  expect(behaviorHash(run(world, opened.shared.history).entries), remedy).toBe(CRASH_HASH);
});

test('the lab opens an older link whose run has changed, but no link of a later version', () => {
  const world = clusterOfSize(3);
  const { actions } = contentsOf(HANGS);
  expect(decodeLink(HANGS, world)).toMatchObject({ shared: { history: { actions } } });
  const later = shareLink(world.id, { ...contentsOf(HANGS), version: BEHAVIOR_VERSION + 1 });
  expect(decodeLink(later, world)).toMatchObject({ refusal: { kind: 'other version' } });
});

test('a version 2 link to the database is refused', () => {
  const history = { version: 2, seed: 1, actions: [{ do: 'run', ticks: 500_000 }], cursor: 0 };
  const database = replaySetup(SWARM_ID, 1);
  expect(openLiveLink(shareLink(database.id, history), database)).toContain('another version');
});

test('an older link names the version as the reason, even if its action no longer exists', () => {
  const history = { version: 1, seed: 7, actions: [{ do: 'put', key: 'crab' }], cursor: 0 };
  const opened = decodeLink(shareLink(onePut.id, history), onePut);
  expect(opened).toMatchObject({ refusal: { kind: 'other version' } });
});

test('a link from before the election figure stopped using pre-vote is refused', () => {
  const history = { seed: 6, actions: [{ do: 'run', ticks: 420_000 }], cursor: 0 };
  const opens = (version: number) =>
    decodeLink(shareLink(election.id, { ...history, version }), election).ok;
  expect([opens(1), opens(election.version)]).toEqual([false, true]);
});
