// The challenges: their solutions, the moves that must not win, and the replay with the safeguard on.

import { existsSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { resultOfRun } from '../../../src/kit/exercise/history.ts';
import { checkRewind, checkSteps } from '../../../src/kit/play/check-scenario.ts';
import { run, scriptOf } from '../../../src/kit/play/history.ts';
import { captionText } from '../../../src/kit/text/caption.ts';
import { audit, expectedBalances, type Request } from '../../../src/labs/challenges/audit.ts';
import { buttonsOf } from '../../../src/labs/challenges/buttons.ts';
import { CHALLENGES, challengeOf } from '../../../src/labs/challenges/challenges.ts';
import { costOf } from '../../../src/labs/challenges/cost.ts';
import { holdingsText } from '../../../src/labs/challenges/holdings-text.ts';
import {
  CHECK,
  CY_PAYS,
  MOVES,
  type Move,
  NODES,
  nameOf,
  ANN_PAYS as PAY,
  REPAIR,
  WAIT,
} from '../../../src/labs/challenges/moves.ts';
import { Rehearsal } from '../../../src/labs/challenges/rehearsal.ts';
import { replayOf } from '../../../src/labs/challenges/replay.ts';
import { challengeScenario, winOf } from '../../../src/labs/challenges/scenario.ts';
import { leaderFor, leadersIn } from '../../../src/labs/challenges/state.ts';
import { cutsText } from '../../../src/systems/database/draw/cuts-text.ts';
import { placesOf } from '../../../src/systems/database/draw/layout.ts';
import { lastSentence, rescueOf, suggestionsAfter } from './challenge-run.ts';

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

const EXPECTED: Record<string, [loss: number[], safe: number[], cost: RegExp]> = {
  'lost-update': [[70, 120, 80], [70, 150, 80], /663 ms instead of 415/],
  fsync: [[100, 100, 100], [70, 130, 100], /248 ms instead of 240/],
  majority: [[100, 100, 100], [70, 130, 100], /248 ms instead of 208/],
  'double-payment': [[40, 160, 100], [70, 130, 100], /adds 0 ms .* has 3/],
  'stale-read': [[100, 100, 100], [70, 130, 100], /120 ms instead of 80/],
  'bit-flip': [[100, 0, 100], [100, 100, 100], /of which 8 are checksums/],
};

describe.each(CHALLENGES)('$id', (challenge) => {
  const { id, safeguard, solution } = challenge;
  const [loss, safe, cost] = EXPECTED[id]!;

  test('its solution wins with its last move, and is narrated', { tags: 'extended' }, () => {
    const rehearsal = new Rehearsal(safeguard);
    rehearsal.run(...solution.moves);
    expect(winOf(challenge, rehearsal.state)).toMatchObject({
      balances: loss,
      expected: safe,
      moves: solution.moves,
    });
    const scenario = challengeScenario(challenge);
    checkRewind(scenario, { ...scriptOf(scenario), actions: solution.moves });
  });

  test('its buttons are enough to win, and only the reader chooses the decisive move', {
    tags: 'extended',
  }, () => {
    const rehearsal = new Rehearsal(safeguard);
    for (const action of solution.moves) {
      const available = buttonsOf(challenge, rehearsal.state).filter((one) => !one.unavailable);
      expect(available.map((one) => one.action)).toContainEqual(action);
      rehearsal.run(action);
    }
    const first = suggestionsAfter(challenge, []);
    expect(first).toEqual(solution.moves.slice(0, 1));
    expect(suggestionsAfter(challenge, first)).toEqual([]);
    expect(suggestionsAfter(challenge, solution.moves.slice(0, -1))).toEqual([CHECK]);
  });

  test('with the safeguard on, the same moves are harmless', {
    tags: 'extended',
  }, () => {
    const replay = replayOf(challenge, solution.moves);
    expect(replay.scenario.script.slice(0, solution.moves.length)).toEqual(solution.moves);
    expect(replay.balances).toEqual(safe);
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

const KILL: Move = { do: 'kill', node: 1 };
const ISOLATE: Move = { do: 'isolate', node: 1 };
const STOP: Move = { do: 'clock', node: 1, isStopped: true };
const CUT: Move = { do: 'cable', from: 1, to: 100, isCut: true };
const FLIP: Move = { do: 'flip', node: 11, account: 1 };
const BLACKOUT: Move = { do: 'blackout' };
const PAID = [PAY, WAIT, WAIT];

test('each replay opens on the work of its safeguard', { tags: 'extended' }, () => {
  const rescues = CHALLENGES.map((challenge) => {
    const { scenario } = replayOf(challenge, challenge.solution.moves);
    return `${challenge.id}: ${captionText(rescueOf(scenario))}`;
  });
  expect(rescues).toMatchInlineSnapshot(`
    [
      "lost-update: Bob’s balance changed after it was read, so A aborts Cy’s $20. The laptop will read the new balance and try again.",
      "fsync: A restarts and finds Ann’s $30 on its disk, because it synced its log before it acknowledged the transfer.",
      "majority: B confirms Ann’s $30 only now that a majority has it on disk, so it survives the loss or isolation of any one coordinator.",
      "double-payment: A recognizes the retry by its session and sequence number, and repeats its decision without moving Ann’s $30 again.",
      "stale-read: Bob asks A, which must first hear from a majority that it is still the leader. It cannot, so it gives Bob no old balance.",
      "bit-flip: S1 reads its disk, and the damaged record does not match its checksum. S1 rejects the record instead of serving it.",
    ]
  `);
});

const verdictAfter = (id: string, moves: Move[]) =>
  lastSentence(challengeScenario(challengeOf(id)), [...moves, CHECK]);

describe('a correct check says why the bank survived', { tags: 'extended' }, () => {
  const unplug = (node: number): Move => ({ do: 'unplug', node });

  /** Each list of moves is harmless for another reason. */
  function reasons(id: string, ...attempts: Move[][]): string[] {
    const verdicts = attempts.map((moves) => verdictAfter(id, moves));
    expect(new Set(verdicts).size).toBe(attempts.length);
    return verdicts;
  }

  test('lost-update', () => {
    const verdicts = reasons('lost-update', [], PAID, [...PAID, CY_PAYS, WAIT, WAIT]);
    expect(verdicts).toMatchInlineSnapshot(`
   [
     "The bank survived: no customer has paid yet, so there was no transfer to go wrong.",
     "The bank survived: Ann’s $30 was the only transfer, so nothing changed Bob’s balance between its read and its commit.",
     "The bank survived: the transfers did not overlap. Cy’s laptop read $130 for Bob, which already included the earlier payment.",
   ]
 `);
  });

  test('fsync', () => {
    const verdicts = reasons(
      'fsync',
      PAID,
      [...PAID, KILL],
      [...PAID, unplug(1)],
      [...PAID, ...[1, 2, 3].map(unplug), REPAIR],
      [PAY, BLACKOUT, REPAIR, WAIT, WAIT],
    );
    expect(verdicts).toMatchInlineSnapshot(`
      [
        "The bank survived: no server has lost power since Ann’s $30 was confirmed, so the transfer is still in memory.",
        "The bank survived: killing A did not cut its power, so the operating system still wrote Ann’s $30 to disk.",
        "The bank survived: B, C, S1 and S2 never lost power, and so kept Ann’s $30 in memory.",
        "Bob’s laptop is still waiting. No storage server that can serve the balances is connected to the leader.",
        "The bank survived: the power failed before Ann’s $30 was confirmed, so the laptop was still trying, and succeeded afterward.",
      ]
    `);
  });

  test('majority', () => {
    const verdicts = reasons(
      'majority',
      PAID,
      [PAY, WAIT, KILL, WAIT],
      [PAY, KILL, WAIT, WAIT],
      [...PAID, ISOLATE],
      [PAY, ISOLATE, WAIT, WAIT, REPAIR],
    );
    expect(verdicts).toMatchInlineSnapshot(`
   [
     "The bank survived: just after A confirmed Ann’s $30, its copies reached B and C, because nothing stopped them.",
     "The bank survived: A’s copies of Ann’s $30 were already on the cables when A went down, and they still reached B and C.",
     "The bank survived: Ann had no confirmation when the fault came, so the laptop sent the transfer again, and B copied it to C.",
     "The bank survived: A had already copied Ann’s $30 to B and C before the fault, so a new leader would have it too.",
     "The bank survived: no leader was elected without Ann’s $30, so A was able to copy it to the others later.",
   ]
 `);
  });

  test('double-payment', () => {
    const verdicts = reasons(
      'double-payment',
      PAID,
      [PAY, WAIT, KILL, WAIT],
      [PAY, CUT, REPAIR, WAIT, WAIT],
      [PAY, WAIT, CUT, ...Array<Move>(6).fill(WAIT)],
    );
    expect(verdicts).toMatchInlineSnapshot(`
   [
     "The bank survived: Ann’s laptop received the confirmation of its first commit, so it had no reason to retry.",
     "The bank survived: the confirmation was already on Ann’s cable, and it still arrived, so the laptop had no reason to retry.",
     "The bank survived: Ann’s laptop retried, but its first commit had never taken effect, so only the retry moved money.",
     "The bank survived: Ann’s laptop gave up before it got a confirmation, so the bank has promised nothing about Ann’s $30.",
   ]
 `);
  });

  test('stale-read', () => {
    const verdicts = reasons(
      'stale-read',
      PAID,
      [ISOLATE, ...PAID],
      [STOP, CUT, ...PAID],
      [KILL, ...PAID],
      [STOP, ISOLATE, PAY, WAIT],
      [...PAID, STOP, ISOLATE],
    );
    expect(verdicts).toMatchInlineSnapshot(`
      [
        "The bank survived: Bob asked A, which is the only leader and has Ann’s $30. No leader was out of date.",
        "The bank survived: A stepped down when its clock showed that the others had gone silent. Bob asked the new leader, C.",
        "The bank survived: A stepped down when it heard of the election over its cables. Bob asked the new leader, C.",
        "The bank survived: A went down, and a server that is down or restarted no longer leads. Bob asked the new leader, C.",
        "The bank survived: Bob asked A, but so did Ann. Without a majority, A cannot confirm Ann’s $30, so the old balance is still correct.",
        "The bank survived: Bob asked A, which has no majority, but no newer leader had confirmed a transfer, so A was not out of date.",
      ]
    `);
  });

  test('bit-flip', () => {
    const verdicts = reasons(
      'bit-flip',
      [],
      [FLIP],
      [FLIP, unplug(11)],
      [FLIP, ...PAID],
      [FLIP, FLIP],
    );
    expect(verdicts).toMatchInlineSnapshot(`
   [
     "The bank survived: no bit has been flipped, so both replicas are intact.",
     "The bank survived: S1 has a wrong balance on its disk, but it serves reads from its memory, which is intact.",
     "The bank survived: S1 has the wrong balance on its disk, but it is off, so Bob read from S2.",
     "The bank survived: a payment has written a newer record of the flipped balance, which replaces the damaged one.",
     "The bank survived: the second flip restored the bit, so both replicas are intact.",
   ]
 `);
  });
});

test('a check during a payment does not say that the bank survived', { tags: 'extended' }, () => {
  const verdicts = [
    verdictAfter('lost-update', [PAY, CY_PAYS]),
    verdictAfter('double-payment', [PAY, WAIT, CUT, REPAIR, WAIT]),
  ];
  expect(verdicts).toMatchInlineSnapshot(`
    [
      "Bob checked too early: he started his check while Cy’s $20 was still in progress. It has now ended, so check again.",
      "Bob checked too early: he started his check while Ann’s $30 was still in progress. It has now ended, so check again.",
    ]
  `);
  for (const verdict of verdicts) expect(verdict.length).toBeLessThanOrEqual(140);
});

test('fsync: a second power cut can still win', () => {
  const moves = [PAY, BLACKOUT, REPAIR, WAIT, WAIT, BLACKOUT, REPAIR, CHECK];
  const challenge = challengeOf('fsync');
  expect(winOf(challenge, resultOfRun(challengeScenario(challenge), moves).state)).toBeDefined();
});

test('a win tells a stale read from lost money', { tags: 'extended' }, () => {
  const winAfter = (id: string, ...delay: Move[]) => {
    const challenge = challengeOf(id);
    const moves = challenge.solution.moves.toSpliced(-1, 0, ...delay);
    return lastSentence(challengeScenario(challenge), moves);
  };
  expect(winAfter('stale-read')).toMatchInlineSnapshot(
    `"Bob reads an old balance, $100. The $30 is safe in the newer log, but the old leader, A, is behind that log, and so is S1."`,
  );
  expect(winAfter('stale-read', WAIT, WAIT)).toMatchInlineSnapshot(
    `"Bob reads an old balance, $100. S1 has $130, but the old leader, A, told him to read an earlier version."`,
  );
  expect(winAfter('majority')).toMatchInlineSnapshot(
    `"Bob reads Ann $100, Bob $100 and Cy $100 from S1. The $30 that the bank confirmed to Ann is not there."`,
  );
});

test('extra checks do not lose a flipped bit', { tags: 'extended' }, () => {
  const challenge = challengeOf('bit-flip');
  const steps = challenge.solution.moves.slice(0, -1);
  for (let place = 0; place < steps.length; place++)
    for (const extra of [[CHECK], [CHECK, CHECK]]) {
      const rehearsal = new Rehearsal(challenge.safeguard);
      rehearsal.run(...steps.toSpliced(place, 0, ...extra), CHECK);
      expect(winOf(challenge, rehearsal.state), `${extra.length} at ${place}`).toBeDefined();
    }
});

describe('the map', () => {
  test('shows the leader that a laptop keeps asking, and describes every fault', () => {
    const moves = [PAY, STOP, ISOLATE, WAIT];
    const rehearsal = new Rehearsal('leadership check');
    rehearsal.run(...moves);
    expect(leadersIn(rehearsal.state)).toEqual([2, 1]);
    expect(leaderFor(rehearsal.state, 100)).toBe(1);
    expect(lastSentence(challengeScenario(challengeOf('stale-read')), moves)).toMatchInlineSnapshot(
      `"Ann’s laptop is still waiting. It keeps asking A, which still responds as the leader but cannot commit without a majority."`,
    );

    rehearsal.run(CUT, WAIT);
    const { state } = rehearsal;
    expect(NODES.clients.map((laptop) => leaderFor(state, laptop))).toEqual([2, 1, 1]);
    const describe = (node: number) => [
      ...cutsText(node, placesOf(NODES), state.database.cluster.network.severed, nameOf),
      ...holdingsText(state, node),
    ];
    expect(describe(1)).toEqual([
      'isolated from the other servers',
      'cable to Ann’s laptop cut',
      'clock stopped',
      'Ann’s $30 on disk',
    ]);
    expect(describe(11)).toEqual(['cable to A cut']);
  });

  test('tells a killed process from a machine without power', () => {
    const rehearsal = new Rehearsal('sync');
    rehearsal.run(...PAID, KILL, { do: 'unplug', node: 2 });
    const logs = () => NODES.coordinators.flatMap((node) => holdingsText(rehearsal.state, node));
    expect(rehearsal.state.killed).toEqual([1]);
    expect(logs()).toEqual(['Ann’s $30 on disk', 'Ann’s $30 lost', 'Ann’s $30 only in memory']);
    rehearsal.run(BLACKOUT);
    expect(rehearsal.state.killed).toEqual([]);
    expect(logs()).toEqual(['Ann’s $30 on disk', 'Ann’s $30 lost', 'Ann’s $30 lost']);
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
  const [UNPAID, ONCE, TWICE] = [
    [100, 100, 100],
    [70, 130, 100],
    [40, 160, 100],
  ];

  test('requires a payment that was confirmed before the check began', () => {
    expect([UNPAID, ONCE, TWICE].map((seen) => verdict(seen, payment('confirmed', 5)))).toEqual([
      'missing',
      undefined,
      'repeated',
    ]);
  });

  test.each([payment('confirmed', 15), payment('unknown', 5), payment('pending')])(
    'allows, once, a payment that is $outcome at $endedAt',
    (one) => {
      expect([UNPAID, ONCE, TWICE].map((seen) => verdict(seen, one))).toEqual([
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

  test('expects the correct balances that are closest to the result', () => {
    const expected = (balances: number[], ...payments: Request[]) =>
      expectedBalances(
        { ...payment('confirmed', 20), account: 1, beganAt: 10, balances },
        payments,
      );
    expect(expected(UNPAID, payment('confirmed', 5))).toEqual(ONCE);
    expect(expected(TWICE, payment('unknown', 5))).toEqual(ONCE);
    expect(expected([100, 0, 100], payment('pending'))).toEqual(UNPAID);
    expect(expected([])).toEqual(UNPAID);
  });

  test('rejects a payment that failed, and balances that no payments explain', () => {
    expect(verdict(ONCE, payment('failed', 5))).toBe('repeated');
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
