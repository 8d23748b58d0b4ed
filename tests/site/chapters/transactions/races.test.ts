// Tests the figures of the chapter on races, and what the chapter says about FerrisDB.

import { expect, test } from 'vitest';
import { SqlConnection } from '../../../../engine/sql/drivers/store.ts';
import { lockMissingRow } from '../../../../src/chapters/transactions/races/predictions.ts';
import { PROGRAMS, type RaceId } from '../../../../src/chapters/transactions/races/programs.ts';
import { isCorrect, RaceRun } from '../../../../src/chapters/transactions/races/run.ts';
import {
  begin,
  duplicateRace,
  lostUpdateRace,
  overlap,
  step,
} from '../../../../src/chapters/transactions/races/scenario.ts';
import { ARRIVAL, tilesAt } from '../../../../src/chapters/transactions/races/tiles.ts';
import { Committer } from '../../../../src/kit/engine.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { scriptOf } from '../../../../src/kit/play/history.ts';
import { openDatabase } from '../../../../src/systems/sql/recorded-connection.ts';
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

const EXTENDED = { tags: 'extended' } as const;
const REPAIRS = (['lost-update', 'duplicate'] as const).flatMap((race) =>
  Object.keys(PROGRAMS[race]).map((repair) => [race, repair] as const),
);

/** Returns each distinct statement of every order, with the state before it. */
function everyStatement(race: RaceId, repair: string) {
  const start = new RaceRun(race, repair).view;
  const all = everyRun(race, repair).flatMap(({ events }) =>
    events.map((event, nth) => ({ ...event, before: events[nth - 1]?.view ?? start })),
  );
  return new Map(all.map((one) => [JSON.stringify(one), one])).values();
}

test.each(REPAIRS)('%s, %s: the tiles show what each statement did', EXTENDED, (race, repair) => {
  for (const { client, phrase, before, view } of everyStatement(race, repair)) {
    const tiles = tilesAt(race, before, view, 1).filter(({ opacity }) => opacity !== 0);
    const stored = tiles.filter(({ y, concept }) => y === 0 && concept === 'committed');
    expect(stored.map(({ text }) => text)).toEqual(
      view.rows.map(({ name, credit }) => String(name ?? credit)),
    );
    const own = tiles.filter(({ id }) => id.split('-')[1] === String(client));
    expect(own.some(({ y }) => 0 < y && y < 1)).toBe(phrase.startsWith('waits'));
    const read = phrase.match(/reads (\d+)/)?.[1];
    if (read) expect(own[0]).toMatchObject({ text: read, y: 1 });
    const total = phrase.match(/= (\d+)/)?.[1];
    const sent = tilesAt(race, before, view, 0).find(({ id }) => id === `write-${client}`);
    if (total) expect([sent?.text, own.at(-1)?.text]).toEqual([total, total]);
    if (/updates no row|violation|inserts nothing/.test(phrase))
      expect(own.at(-1)).toMatchObject({ concept: 'lost', y: 1 });
    const isLost = view.clients.every(({ status }) => status === 'committed');
    expect(tiles.some(({ label }) => label === 'overwritten')).toBe(
      race === 'lost-update' && isLost && !isCorrect(race, view),
    );
  }
});

test.each(REPAIRS)(
  '%s, %s: no tile covers another, except as a read leaves it',
  EXTENDED,
  (race, repair) => {
    for (const { before, view } of everyStatement(race, repair))
      for (let progress = 0; progress <= ARRIVAL; progress += 0.02) {
        const tiles = tilesAt(race, before, view, progress).filter(
          ({ id, y, opacity }) => opacity !== 0 && !(id.startsWith('read') && y < 0.4),
        );
        const covered = tiles.flatMap((a, nth) =>
          tiles
            .slice(nth + 1)
            .filter((b) => Math.abs(a.x - b.x) < 13.9 && Math.abs(a.y - b.y) < 0.35)
            .map((b) => `${a.id} and ${b.id}`),
        );
        expect(covered).toEqual([]);
      }
  },
);

test('the opening names the stale read, and the update that it overwrites', () => {
  expect(
    sentencesAfter(lostUpdateRace, (player) => player.act({ do: 'overlap' })),
  ).toMatchInlineSnapshot(`
    [
      "Each request reads 100, and computes the total.",
      "Ann writes 100 + 20 = 120 and commits.",
      "Bob writes 100 + 30 = 130, although the credit is now 120.",
      "Both transactions committed, but the credit is 130 instead of 150. Bob added to a stale 100, and overwrote Ann’s 20.",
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
