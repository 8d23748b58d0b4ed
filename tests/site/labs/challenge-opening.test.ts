// Counts the banks that a challenge opens, because each opening blocks a phone noticeably.

import { afterEach, expect, test, vi } from 'vitest';
import { inspectAt } from '../../../src/kit/console/inspect-at.ts';
import { Bank } from '../../../src/labs/challenges/bank.ts';
import { challengeOf } from '../../../src/labs/challenges/challenges.ts';
import { CHECK } from '../../../src/labs/challenges/moves.ts';
import { prepareBank } from '../../../src/labs/challenges/opening.ts';
import { ChallengePlayer } from '../../../src/labs/challenges/player.svelte.ts';

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

test('neither hydration nor a first move opens a bank, if one is prepared', async () => {
  vi.stubGlobal('requestAnimationFrame', () => 1);
  const open = vi.spyOn(Bank.prototype, 'open');
  await prepareBank();
  open.mockClear();
  const player = new ChallengePlayer(challengeOf('fsync'));
  expect(open).not.toHaveBeenCalled();

  await prepareBank();
  player.act(CHECK);
  expect(open).toHaveBeenCalledTimes(1);

  const unprepared = new ChallengePlayer(challengeOf('fsync'));
  unprepared.act(CHECK);
  expect(player.hash).toBe(unprepared.hash);
});

test('the console finds the cluster although a bank is prepared', async () => {
  const { scenario, run, length } = new ChallengePlayer(challengeOf('fsync'));
  await prepareBank();
  const kinds = inspectAt(scenario, run, length, (systems) => systems.map(({ kind }) => kind));
  expect(kinds).toContain('cluster');
});
