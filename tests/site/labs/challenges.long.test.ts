// Plays the challenges with short series of presses, with random moves, and with variations of their solutions.

import { describe, expect, test } from 'vitest';
import { Random } from '../../../engine/index.ts';
import { resultOfRun } from '../../../src/kit/exercise/history.ts';
import { checkSteps } from '../../../src/kit/play/check-scenario.ts';
import { run, scriptOf } from '../../../src/kit/play/history.ts';
import { captionText } from '../../../src/kit/text/caption.ts';
import { peersOf } from '../../../src/labs/challenges/bank.ts';
import { buttonsOf } from '../../../src/labs/challenges/buttons.ts';
import { CHALLENGES, type Challenge } from '../../../src/labs/challenges/challenges.ts';
import { CHECK, type Move, NODES, SERVERS } from '../../../src/labs/challenges/moves.ts';
import { Rehearsal } from '../../../src/labs/challenges/rehearsal.ts';
import { replayOf } from '../../../src/labs/challenges/replay.ts';
import { challengeScenario, winOf } from '../../../src/labs/challenges/scenario.ts';
import { lastSentence, rescueOf, suggestionsAfter } from './challenge-run.ts';

const RUNS = 40;
/** One of this many short series is played. All of them take about three minutes. */
const STRIDE = Number(process.env['CHALLENGE_STRIDE'] ?? 5);

function randomMove(random: Random): Move {
  const pick = <T>(items: readonly T[]) => items[random.below(items.length)]!;
  const node = pick(SERVERS);
  const coordinator = pick(NODES.coordinators);
  const to = pick([...peersOf(coordinator), ...NODES.clients]);
  return pick<Move>([
    { do: 'pay', account: 0 },
    { do: 'pay', account: 2 },
    { do: 'check' },
    ...Array<Move>(4).fill({ do: 'wait' }),
    { do: 'kill', node: coordinator },
    { do: 'unplug', node },
    { do: 'start', node },
    { do: 'blackout' },
    { do: 'cable', from: coordinator, to, isCut: true },
    { do: 'isolate', node },
    { do: 'clock', node: coordinator, isStopped: true },
    { do: 'flip', node: pick(NODES.storage), account: random.below(3) },
    { do: 'repair' },
    { do: 'repair' },
  ]);
}

/** Inserts random moves among the given ones. */
function mixed(seed: number, moves: readonly Move[], count: number): Move[] {
  const random = new Random(seed);
  const all = [...moves];
  for (let i = 0; i < count; i++) all.splice(random.below(all.length + 1), 0, randomMove(random));
  return [...all, { do: 'wait' }, { do: 'check' }];
}

/** Returns the series of buttons, by position, in which two others interrupt a payment. */
function shortSeries(): number[][] {
  const [ANN, CY, CONTINUE, FAULTS] = [0, 1, 2, [3, 4, 5]];
  const insert = (series: number[], button: number) =>
    [...series.keys(), series.length].map((place) => series.toSpliced(place, 0, button));
  const ones = [CY, ...FAULTS].flatMap((button) => insert([ANN, CONTINUE, CONTINUE], button));
  const twos = ones.flatMap((series) => FAULTS.flatMap((button) => insert(series, button)));
  const prefixes = twos.flatMap((series) => series.map((_, end) => series.slice(0, end + 1)));
  return [...new Map(prefixes.map((series) => [series.join(), series])).values()];
}

/** Returns undefined if one of the buttons is unavailable. */
function pressAll(challenge: Challenge, series: readonly number[]): Rehearsal | undefined {
  const rehearsal = new Rehearsal(challenge.safeguard);
  for (const place of series) {
    const { action, unavailable } = buttonsOf(challenge, rehearsal.state)[place]!;
    if (unavailable) return undefined;
    rehearsal.run(action);
  }
  return rehearsal;
}

test('with every safeguard on, no moves produce an anomaly', () => {
  let checks = 0;
  for (let seed = 0; seed < 5 * RUNS; seed++) {
    const rehearsal = new Rehearsal(undefined);
    rehearsal.run(...mixed(seed, CHALLENGES[seed % CHALLENGES.length]!.solution.moves, 10));
    expect(rehearsal.state.findings, `seed ${seed}`).toEqual([]);
    checks += rehearsal.state.requests.filter(({ balances }) => balances).length;
  }
  expect(checks).toBeGreaterThan(RUNS);
});

describe.each(CHALLENGES)('$id', (challenge) => {
  const scenario = challengeScenario(challenge);

  test('after any short series of presses, the suggestions win or a check is explained', () => {
    let explained = 0;
    for (const series of shortSeries().filter((_, index) => index % STRIDE === 0)) {
      const rehearsal = pressAll(challenge, series);
      if (rehearsal === undefined) continue;
      const where = JSON.stringify(rehearsal.state.moves);
      const suggested = suggestionsAfter(challenge, rehearsal.state.moves);
      for (const move of suggested) {
        const available = buttonsOf(challenge, rehearsal.state).filter((one) => !one.unavailable);
        expect(
          available.map(({ action }) => action),
          where,
        ).toContainEqual(move);
        rehearsal.run(move);
      }
      if (suggested.length > 0) {
        expect(winOf(challenge, rehearsal.state), where).toBeDefined();
        continue;
      }
      rehearsal.run(CHECK);
      if (winOf(challenge, rehearsal.state)) continue;
      const sentence = lastSentence(scenario, rehearsal.state.moves);
      expect(sentence, where).toMatch(
        /^(The bank survived|Bob checked too early): |is still waiting\. /,
      );
      expect(sentence.length, sentence).toBeLessThanOrEqual(140);
      explained++;
    }
    expect(explained).toBeGreaterThan(50 / STRIDE);
  });

  test('any moves are narrated, and every win is replayed with a rescue', () => {
    let wins = 0;
    for (let seed = 0; seed < RUNS; seed++) {
      const actions = mixed(seed, challenge.solution.moves, 1 + (seed % 8));
      const played = run(scenario, { ...scriptOf(scenario), actions });
      expect(played.error, `seed ${seed}`).toBeUndefined();
      checkSteps(scenario, played);
      expect(lastSentence(scenario, actions), `seed ${seed}`).not.toMatch(/result is correct/);
      const win = winOf(challenge, resultOfRun(scenario, actions).state);
      if (win === undefined) continue;
      wins++;
      const replay = replayOf(challenge, win.moves);
      const where = `seed ${seed}: ${JSON.stringify(win.moves)}`;
      expect
        .soft(resultOfRun(replay.scenario, replay.scenario.script).state.findings, where)
        .toEqual([]);
      const isRuined = NODES.storage.every((node) =>
        win.moves.some((move) => move.do === 'flip' && move.node === node),
      );
      if (!isRuined) expect.soft(replay.balances, where).toHaveLength(3);
      expect.soft(captionText(rescueOf(replay.scenario)), where).not.toMatch(/^Bob reads/);
    }
    expect(wins).toBeGreaterThan(RUNS / 6);
  });
});
