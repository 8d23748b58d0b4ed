// The replay of a shared win, played on a simulated clock.

import { afterEach, describe, expect, test, vi } from 'vitest';
import { checkSteps } from '../../../src/kit/play/check-scenario.ts';
import { scriptOf } from '../../../src/kit/play/history.ts';
import { instructionFor } from '../../../src/labs/challenges/buttons.ts';
import {
  CHALLENGES,
  type Challenge,
  challengeOf,
} from '../../../src/labs/challenges/challenges.ts';
import { CHECK, type Move, WAIT } from '../../../src/labs/challenges/moves.ts';
import { ChallengePlayer } from '../../../src/labs/challenges/player.svelte.ts';

const FRAME_MS = 16;

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

/** Opens the moves as a link does, and plays them to the end. */
function replay(challenge: Challenge, actions: readonly Move[]) {
  let nowMs = 0;
  const frames: FrameRequestCallback[] = [];
  vi.stubGlobal('requestAnimationFrame', (frame: FrameRequestCallback) => frames.push(frame));
  vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  const player = new ChallengePlayer(challenge);
  player.visit({ ...scriptOf(player.scenario), actions }, 1);
  const sentences = player.sentencesAhead();
  player.play();
  while (player.playing) {
    nowMs += FRAME_MS;
    frames.shift()!(nowMs);
  }
  return { player, sentences, playedMs: nowMs };
}

test('time is said to have stopped only at the end of a move', { tags: 'extended' }, () => {
  vi.stubGlobal('requestAnimationFrame', () => 0);
  const challenge = challengeOf('majority');
  const player = new ChallengePlayer(challenge);
  const instruction = () => instructionFor(player.state, player.clock);
  for (const move of challenge.solution.moves.slice(0, -1)) {
    player.act(move);
    player.seek(player.length);
    if (move.do === 'pay') expect(instruction()).toMatch(/^Time has stopped/);
  }
  player.act(CHECK);
  expect(instruction()).toMatch(/^Time is running/);
  player.seek(player.stepsAhead()[0]!.end);
  expect(instruction()).toMatch(/^This move is not over/);
});

describe('a shared win', { tags: 'extended' }, () => {
  test.each(CHALLENGES)('$id: has one step for each move, and takes under 20 s', (challenge) => {
    const { player, sentences, playedMs } = replay(challenge, challenge.solution.moves);
    expect(sentences).toHaveLength(challenge.solution.moves.length);
    expect(sentences.at(-1)).toMatch(/^Bob reads/);
    checkSteps(player.scenario, player.run);
    expect(player.win).toBeDefined();
    expect(player.hasEarnedWin).toBe(false);
    expect(playedMs).toBeLessThan(20_000);
  });

  test('takes under 20 s however many moves it has', () => {
    const challenge = challengeOf('fsync');
    const detour = Array.from({ length: 10 }, () => [CHECK, WAIT]).flat();
    const { player, playedMs } = replay(challenge, [...detour, ...challenge.solution.moves]);
    expect(player.win).toBeDefined();
    expect(playedMs).toBeLessThan(20_000);
  });
});
