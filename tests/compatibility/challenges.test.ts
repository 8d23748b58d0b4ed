// An attempt at a challenge is the reader's work, so a link to a win that a release shared still
// opens with all its moves, and still wins. A saved win always counts.

import { assert, describe, expect, test } from 'vitest';
import { resultOfRun } from '../../src/kit/exercise/history.ts';
import { run } from '../../src/kit/play/history.ts';
import { decodeLink } from '../../src/kit/play/link.ts';
import { challengeOf, progressIdOf } from '../../src/labs/challenges/challenges.ts';
import { ANN_PAYS, CHECK, type Move, REPAIR, WAIT } from '../../src/labs/challenges/moves.ts';
import { challengeScenario, winOf } from '../../src/labs/challenges/scenario.ts';
import { readFixture, releasesWithDistinct } from './fixtures.ts';
import { contentsOf } from './link-version.ts';

describe.each(releasesWithDistinct('challenges.json'))('release %s', (release) => {
  for (const { id, progressId, link, moves, balances } of readFixture(release, 'challenges.json'))
    test(`the link to ${id} wins`, () => {
      const challenge = challengeOf(id);
      expect(progressIdOf(challenge)).toBe(progressId);
      const scenario = challengeScenario(challenge);
      const opened = decodeLink(link, scenario);
      assert(opened.ok, 'A released attempt must open. Do not raise the version of challenges.');
      expect(opened.shared.history.actions).toEqual(contentsOf(link).actions);
      const { entries } = run(scenario, opened.shared.history);
      const state = entries.reduce(scenario.project, scenario.initial);
      expect(winOf(challenge, state)).toMatchObject({ moves, balances });
    });
});

// The fixtures hold only the solutions, whose moves do not depend on the winner of an election.
test('a win of version 0.7.0 that names the second leader still wins', () => {
  const challenge = challengeOf('double-payment');
  const moves: Move[] = [
    ...[{ do: 'kill', node: 1 } as const, ANN_PAYS, WAIT],
    { do: 'cable', from: 3, to: 100, isCut: true },
    ...[REPAIR, WAIT, WAIT, WAIT, CHECK],
  ];
  expect(winOf(challenge, resultOfRun(challengeScenario(challenge), moves).state)).toBeDefined();
});
