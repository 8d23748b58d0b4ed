// Tests the figures of the chapter on races, and what the chapter says about FerrisDB.

import { expect, test } from 'vitest';
import { SqlConnection } from '../../../../engine/sql/drivers/store.ts';
import { lockMissingRow } from '../../../../src/chapters/transactions/races/predictions.ts';
import { PROGRAMS, type RaceId } from '../../../../src/chapters/transactions/races/programs.ts';
import {
  begin,
  duplicateRace,
  isCorrect,
  lostUpdateRace,
  overlap,
  step,
} from '../../../../src/chapters/transactions/races/scenario.ts';
import { Committer } from '../../../../src/kit/engine.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { scriptOf } from '../../../../src/kit/play/history.ts';
import { openDatabase } from '../../../../src/kit/worlds/sql/recorded-connection.ts';
import { sentencesAfter } from '../sentences.ts';
import { everyRun } from './race-orders.ts';

const SCENARIOS = { 'lost-update': lostUpdateRace, duplicate: duplicateRace };

test.each<[RaceId, string, boolean]>([
  ['lost-update', 'None', false],
  ['lost-update', 'Atomic update', true],
  ['lost-update', 'Row lock', true],
  ['lost-update', 'Version column', true],
  ['duplicate', 'None', false],
  ['duplicate', 'Row lock', false],
  ['duplicate', 'Unique constraint', true],
  ['duplicate', 'Upsert', true],
])(
  '%s with the repair %s is correct in every order: %s',
  { tags: 'extended' },
  (race, repair, isRepaired) => {
    const verdicts = everyRun(race, repair).map(({ view }) => isCorrect(race, view));
    expect(verdicts).toContain(true);
    expect(verdicts.every(Boolean)).toBe(isRepaired);
    checkRewind(SCENARIOS[race], { ...scriptOf(SCENARIOS[race]), actions: overlap(repair) });
  },
);

test('a commit resumes the statement that was waiting for it', () => {
  const actions = [begin('Row lock'), ...[1, 0, 1, 1].map(step)];
  expect(
    sentencesAfter(lostUpdateRace, (player) => player.actInstead(actions)),
  ).toMatchInlineSnapshot(`
    [
      "Bob commits.",
      "Ann locks and reads 130.",
    ]
  `);
});

test('the prediction’s answer is the duplicate', () => {
  expect(lockMissingRow.answer).toBe('duplicate');
});

test.each([
  [
    'lost-update',
    'SELECT credit FROM customers WHERE id = 1',
    'UPDATE customers SET credit = 120 + ? WHERE id = 1',
  ],
  ['duplicate', "SELECT id FROM users WHERE name = 'crab'", "INSERT INTO users VALUES (?, 'crab')"],
] as const)('without the model, FerrisDB aborts the second commit: %s', (race, read, write) => {
  const store = openDatabase(PROGRAMS[race].None.schema.split(';'));
  const committer = new Committer(store);
  const connections = [0, 1].map(() => new SqlConnection(store, committer));
  for (const [id, connection] of connections.entries()) {
    connection.exec(`BEGIN; ${read}`);
    connection.run(write, [BigInt(id)]);
  }
  connections[0]!.run('COMMIT');
  expect(() => connections[1]!.run('COMMIT')).toThrow(
    expect.objectContaining({ code: 'FERRIS_CONFLICT' }),
  );
});
