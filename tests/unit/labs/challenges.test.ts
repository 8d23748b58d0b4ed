// The challenges: their solutions, the moves that must not win, and the replay with the safeguard on.

import { existsSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { captionText } from '../../../src/kit/play/caption.ts';
import { checkRewind, checkSteps } from '../../../src/kit/play/check-scenario.ts';
import { run, scriptOf } from '../../../src/kit/play/history.ts';
import { audit, type Request } from '../../../src/labs/challenges/audit.ts';
import { CHALLENGES, challengeOf } from '../../../src/labs/challenges/challenges.ts';
import { costOf } from '../../../src/labs/challenges/cost.ts';
import { MOVES, type Move } from '../../../src/labs/challenges/moves.ts';
import { Rehearsal } from '../../../src/labs/challenges/rehearsal.ts';
import { replayOf } from '../../../src/labs/challenges/replay.ts';
import { challengeScenario, winOf } from '../../../src/labs/challenges/scenario.ts';
import { leadersIn } from '../../../src/labs/challenges/state.ts';
import { lastSentence, rescueOf } from './challenge-run.ts';

const PAY: Move = { do: 'pay', account: 0 };
const WAIT: Move = { do: 'wait' };
const CHECK: Move = { do: 'check' };
const REPAIR: Move = { do: 'repair' };

/** Plays the moves, lets every request finish and checks the balances. */
function findingsAfter(id: string, ...moves: Move[]) {
  const rehearsal = new Rehearsal(challengeOf(id).safeguard);
  rehearsal.run(...moves);
  rehearsal.finish();
  rehearsal.run(CHECK);
  rehearsal.finish();
  expect(rehearsal.state.requests.at(-1)?.balances).toHaveLength(3);
  return rehearsal.state.findings;
}

const EXPECTED: Record<string, [loss: number[], safe: number[], rescue: RegExp, cost: RegExp]> = {
  'lost-update': [[70, 120, 80], [70, 150, 80], /A aborts Cy’s \$20/, /663 ms instead of 415/],
  fsync: [[100, 100, 100], [70, 130, 100], /finds Ann’s \$30 on its disk/, /248 ms instead of 240/],
  majority: [[100, 100, 100], [70, 130, 100], /B confirms .* a majority/, /248 ms instead of 208/],
  'double-payment': [[40, 160, 100], [70, 130, 100], /recognizes the retry/, /adds 0 ms .* has 3/],
  'stale-read': [[100, 100, 100], [70, 130, 100], /Bob asks A/, /120 ms instead of 80/],
  'bit-flip': [[100, 0, 100], [100, 100, 100], /S1 rejects the record/, /of which 8 are checksums/],
};

describe.each(CHALLENGES)('$id', (challenge) => {
  const { id, safeguard, solution } = challenge;
  const [loss, safe, rescue, cost] = EXPECTED[id]!;

  test('its solution wins with its last move, and is narrated', () => {
    const rehearsal = new Rehearsal(safeguard);
    rehearsal.run(...solution.moves);
    expect(winOf(challenge, rehearsal.state)).toMatchObject({
      balances: loss,
      moves: solution.moves,
    });
    const scenario = challengeScenario(challenge);
    checkRewind(scenario, { ...scriptOf(scenario), actions: solution.moves });
  });

  test('with the safeguard on, the same moves are harmless, and the replay shows why', {
    tags: 'extended',
  }, () => {
    const replay = replayOf(challenge, solution.moves);
    expect(replay.scenario.script.slice(0, solution.moves.length)).toEqual(solution.moves);
    expect(replay.balances).toEqual(safe);
    expect(captionText(rescueOf(replay.scenario))).toMatch(rescue);
    checkSteps(replay.scenario, run(replay.scenario, scriptOf(replay.scenario)));
    expect(costOf(safeguard)).toMatch(cost);
  });

  test('waiting and killing the leader do not win', { tags: 'extended' }, () => {
    const rehearsal = new Rehearsal(safeguard);
    for (const account of [0, 2, 0]) {
      rehearsal.run({ do: 'pay', account });
      rehearsal.finish();
      rehearsal.run({ do: 'kill', node: leadersIn(rehearsal.state)[0]! }, WAIT, CHECK);
      rehearsal.finish();
      rehearsal.run(REPAIR, WAIT);
    }
    expect(rehearsal.state.requests.at(-1)?.balances).toEqual([40, 180, 80]);
    expect(rehearsal.state.findings).toEqual([]);
  });

  test('its page and its chapter exist under the titles that it uses', () => {
    const { title, page } = challenge.chapter;
    const chapter = `content/docs/${page.replace(/\/(#.*)?$/, '')}.mdx`;
    expect(existsSync(chapter) && readFileSync(chapter, 'utf8')).toContain(`title: ${title}\n`);
    expect(readFileSync(`content/docs/challenges/${id}.mdx`, 'utf8')).toContain(
      `title: ${challenge.title}\n`,
    );
  });
});

describe('moves without the right idea do not win', () => {
  const unplug = (node: number): Move => ({ do: 'unplug', node });
  const cut: Move = { do: 'cable', from: 1, to: 100, isCut: true };
  const isolate: Move = { do: 'isolate', node: 1 };

  test.each<[string, string, Move[]]>([
    ['lost-update', 'transfers that do not overlap', [PAY, WAIT, WAIT, { do: 'pay', account: 2 }]],
    ['fsync', 'a power cut before the confirmation', [PAY, { do: 'blackout' }, REPAIR]],
    ['fsync', 'a power cut on one server', [PAY, WAIT, WAIT, unplug(1)]],
    ['majority', 'isolation after replication', [PAY, WAIT, WAIT, isolate]],
    ['majority', 'replication that is only late', [PAY, isolate, WAIT, WAIT, REPAIR]],
    ['double-payment', 'a lost commit', [PAY, cut, WAIT, REPAIR]],
    ['stale-read', 'an old leader with a running clock', [isolate, cut, PAY]],
    ['bit-flip', 'a flip without a restart', [{ do: 'flip', node: 11, account: 1 }, unplug(12)]],
  ])('%s: %s', (id, _name, moves) => {
    expect(findingsAfter(id, ...moves)).toEqual([]);
  });

  test('a solution does not work while another safeguard is off', () => {
    const { moves } = challengeOf('fsync').solution;
    expect(findingsAfter('bit-flip', ...moves)).toEqual([]);
  });
});

describe('a near miss is explained', () => {
  const unplug = (node: number): Move => ({ do: 'unplug', node });
  const flip: Move = { do: 'flip', node: 11, account: 1 };

  test.each<[string, Move[], RegExp]>([
    [
      'lost-update',
      [PAY, { do: 'pay', account: 2 }, CHECK],
      /began before Cy’s \$20 was confirmed/,
    ],
    [
      'fsync',
      [PAY, WAIT, WAIT, ...[1, 2, 3].map(unplug), REPAIR, CHECK],
      /storage servers had already/,
    ],
    ['majority', [PAY, WAIT, unplug(1)], /already on the cables will still arrive/],
    ['bit-flip', [flip, CHECK], /serves reads from its memory/],
    [
      'bit-flip',
      [{ ...flip, node: 12 }, { do: 'blackout' }, REPAIR, CHECK],
      /either replica, and it used S1/,
    ],
  ])('%s, case %#', (id, actions, sentence) => {
    expect(lastSentence(challengeScenario(challengeOf(id)), actions)).toMatch(sentence);
  });
});

describe('the judge', () => {
  const payment = (outcome: Request['outcome'], endedAt?: number): Request => ({
    account: 0,
    beganAt: 1,
    endedAt,
    outcome,
  });
  const verdict = (balances: number[], ...payments: Request[]) =>
    audit({ account: 1, beganAt: 10, endedAt: 20, outcome: 'confirmed', balances }, payments)[0]
      ?.kind;
  const [UNPAID, PAID, TWICE] = [
    [100, 100, 100],
    [70, 130, 100],
    [40, 160, 100],
  ];

  test('requires a payment that was confirmed before the check began', () => {
    expect([UNPAID, PAID, TWICE].map((seen) => verdict(seen, payment('confirmed', 5)))).toEqual([
      'missing',
      undefined,
      'repeated',
    ]);
  });

  test.each([payment('confirmed', 15), payment('unknown', 5), payment('pending')])(
    'allows, once, a payment that is $outcome at $endedAt',
    (one) => {
      expect([UNPAID, PAID, TWICE].map((seen) => verdict(seen, one))).toEqual([
        undefined,
        undefined,
        'repeated',
      ]);
    },
  );

  test('reports a missing payment even if the total is wrong too', () => {
    const check = {
      ...payment('confirmed', 20),
      account: 1,
      beganAt: 10,
      balances: [100, 130, 100],
    };
    expect(audit(check, [payment('confirmed', 5)])).toEqual([
      { kind: 'altered', amount: 30 },
      { kind: 'missing', amount: 30, payer: 0 },
    ]);
  });

  test('rejects a payment that failed, and balances that no payments explain', () => {
    expect(verdict(PAID, payment('failed', 5))).toBe('repeated');
    expect(verdict([70, 100, 100], payment('confirmed', 5))).toBe('altered');
    expect(verdict([90, 110, 100], payment('confirmed', 5))).toBe('altered');
    expect(verdict([])).toBe('altered');
  });
});

test('a link cannot name a node or an account that the cluster lacks', () => {
  expect(MOVES.parse({ do: 'unplug', node: 100 })).toBeUndefined();
  expect(MOVES.parse({ do: 'pay', account: 1 })).toBeUndefined();
  expect(MOVES.parse({ do: 'flip', node: 1, account: 0 })).toBeUndefined();
  expect(MOVES.parse({ do: 'wait', ticks: 1e12 })).toEqual(WAIT);
});
