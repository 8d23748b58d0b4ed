// Counts the banks that a challenge opens, because each opening blocks a phone noticeably.

import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { Bank } from '../../../src/labs/challenges/bank.ts';
import { CHALLENGES, challengeOf } from '../../../src/labs/challenges/challenges.ts';
import { ANN_PAYS, CHECK, type Move, WAIT } from '../../../src/labs/challenges/moves.ts';
import { prepareBank } from '../../../src/labs/challenges/opening.ts';
import { ChallengePlayer } from '../../../src/labs/challenges/player.svelte.ts';
import { record } from '../../../src/labs/challenges/recording.ts';
import { inspectAt } from '../../../src/tools/console/inspect-at.ts';
import { startSuggestion } from './challenge-suggestion.svelte.ts';

beforeEach(() => {
  vi.stubGlobal('requestAnimationFrame', () => 1);
});

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

/** Makes the moves, and returns the trace hash and the sentences of each. */
function outcomesOf(player: ChallengePlayer, moves: readonly Move[]) {
  return moves.map((move) => {
    player.act(move);
    const sentences = player.sentencesAhead();
    player.seek(player.length);
    return { hash: player.hash, sentences, win: player.win };
  });
}

describe.each(CHALLENGES)('$id', (challenge) => {
  const { id, solution } = challenge;

  test('starts and plays its suggested move without a bank', () => {
    const recording = record(id);
    const open = vi.spyOn(Bank.prototype, 'open');
    const apply = vi.spyOn(Bank.prototype, 'apply');
    const player = new ChallengePlayer(challenge, recording);
    player.act(solution.moves[0]!);
    expect(player.playing).toBe(true);
    expect(player.entries).toEqual(recording.entries);
    expect(open).not.toHaveBeenCalled();
    expect(apply).not.toHaveBeenCalled();
  });

  test('plays the same with and without its recording', { tags: 'extended' }, () => {
    for (const moves of [solution.moves, [CHECK, ANN_PAYS], [ANN_PAYS, WAIT, WAIT, ANN_PAYS]])
      expect(outcomesOf(new ChallengePlayer(challenge, record(id)), moves)).toEqual(
        outcomesOf(new ChallengePlayer(challenge), moves),
      );
  });
});

test('another first move uses the bank that was opened in advance', async () => {
  const recording = record('fsync');
  await prepareBank();
  const open = vi.spyOn(Bank.prototype, 'open');
  const player = new ChallengePlayer(challengeOf('fsync'), recording);
  player.act(CHECK);
  expect(player.playing).toBe(true);
  expect(open).not.toHaveBeenCalled();
});

test('a suggestion lets other tasks run while it opens its bank', async () => {
  const challenge = challengeOf('bit-flip');
  const player = new ChallengePlayer(challenge, record(challenge.id));
  player.act(challenge.solution.moves[0]!);
  player.seek(player.length);
  vi.stubGlobal('requestAnimationFrame', (frame: () => void) => setTimeout(frame));
  let nowMs = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 0.1));
  const { open } = Bank.prototype;
  const hasYielded = new Promise((resolve) => {
    vi.spyOn(Bank.prototype, 'open').mockImplementation(function* (this: Bank) {
      const timer = setTimeout(() => resolve(true));
      yield* open.call(this);
      clearTimeout(timer);
      resolve(false);
    });
  });
  onTestFinished(startSuggestion(challenge, player));
  expect(await hasYielded).toBe(true);
});

test('a recording adds little to its page', () => {
  expect(JSON.stringify(record('fsync')).length).toBeLessThan(30_000);
});

test('the console finds the cluster despite a recording and a prepared bank', async () => {
  const { scenario, run, length } = new ChallengePlayer(challengeOf('fsync'), record('fsync'));
  await prepareBank();
  const kinds = inspectAt(scenario, run, length, (systems) => systems.map(({ kind }) => kind));
  expect(kinds).toContain('cluster');
});
