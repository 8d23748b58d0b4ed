// Cuts the power under SQLite, and compares the outcomes with its documentation:
// https://www.sqlite.org/pragma.html#pragma_synchronous and #pragma_journal_mode.

import { beforeAll, expect, test } from 'vitest';
import {
  CHECKPOINT,
  crash,
  SETUPS,
  set,
  TRANSFER,
} from '../../../../src/chapters/tree/page-recovery/histories.ts';
import { journal, overwrite, wal } from '../../../../src/chapters/tree/page-recovery/scenario.ts';
import { execute } from '../../../../src/chapters/tree/page-recovery/session.ts';
import { SURVIVORS, shownRange, TOTAL } from '../../../../src/chapters/tree/page-recovery/state.ts';
import { Random } from '../../../../src/kit/engine.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { type Fate, RecordingDisk } from '../../../../src/systems/sql/sqlite/disk.ts';
import { connectSqlite, machine } from '../../../support/sqlite-figures.ts';
import { eventCaptions, sentencesAfter } from '../sentences.ts';

beforeAll(connectSqlite);

const FATES: Fate[] = ['kept', 'lost', 'torn'];
const SAFE = ['committed', 'rolled back'];
const SCENARIOS = { overwrite, journal, wal };

test.for([
  ['overwrite', 'FULL', [...SAFE, 'wrong total', 'corrupt']],
  ['journal', 'EXTRA', SAFE],
  ['journal', 'FULL', [...SAFE, 'lost']],
  ['journal', 'OFF', [...SAFE, 'lost', 'wrong total', 'corrupt']],
  ['wal', 'FULL', SAFE],
  ['wal', 'NORMAL', [...SAFE, 'lost']],
  ['wal', 'OFF', [...SAFE, 'lost', 'wrong total']],
] as const)(
  '%s with %s: a cut at every call has only the documented outcomes',
  { tags: 'extended' },
  ([name, synchronous, expected]) => {
    const actions = [set(synchronous), TRANSFER, ...(name === 'wal' ? [CHECKPOINT] : [])];
    const outcomes = new Set<string>();
    for (const [last, events] of execute(machine, [SETUPS[name], ...actions]).entries())
      for (let after = 1; last > 1 && after <= events.length; after++)
        for (const survivors of SURVIVORS) {
          const { state } = resultOfRun(SCENARIOS[name], [
            ...actions.slice(0, last),
            ...crash(survivors, after),
          ]);
          outcomes.add(state.audit!.outcome);
        }
    expect(outcomes).toEqual(new Set(expected));
  },
);

test.for([
  ['journal', 'EXTRA'],
  ['wal', 'NORMAL'],
] as const)(
  '%s with %s: the total survives any mix of kept, lost and torn calls',
  { tags: 'extended' },
  ([name, synchronous]) => {
    execute(machine, [{ ...SETUPS[name], synchronous }, TRANSFER, CHECKPOINT, TRANSFER]);
    const { disk } = machine;
    const random = new Random(1);
    for (let count = 0; count <= disk.calls.length; count++)
      for (let trial = 0; trial < 20; trial++) {
        const survived = disk.rewoundTo(count).afterPowerCut(() => FATES[random.below(3)]!);
        const database = machine.boot(survived).exec('PRAGMA locking_mode = EXCLUSIVE');
        expect(database.selectValue('SELECT sum(balance) FROM accounts')).toBe(TOTAL);
        expect(database.selectValue('PRAGMA integrity_check')).toBe('ok');
      }
  },
);

test('a commit takes five syncs with a journal, and one with a log', () => {
  const syncsOf = (name: keyof typeof SETUPS) =>
    execute(machine, [SETUPS[name], TRANSFER, TRANSFER])
      .at(-1)!
      .filter((event) => 'op' in event && event.op.startsWith('sync'));
  expect([syncsOf('journal').length, syncsOf('wal').length]).toEqual([5, 1]);
});

test('a file’s sync covers neither its name nor an earlier file with that name', () => {
  const disk = new RecordingDisk(new Map([['a', Uint8Array.of(1, 2, 3, 4)]]));
  disk.change('a', { op: 'write', offset: 1, bytes: Uint8Array.of(8, 9) });
  expect(disk.afterPowerCut(() => 'torn').read('a')).toEqual(Uint8Array.of(1, 8, 3, 4));
  for (const op of ['delete', 'create', 'sync'] as const) disk.change('a', { op });
  expect(disk.afterPowerCut(() => 'lost').read('a')).toEqual(Uint8Array.of(1, 2, 3, 4));
  disk.change('a', { op: 'sync-directory' });
  expect(disk.afterPowerCut(() => 'lost').read('a')).toHaveLength(0);
});

test('the log grows with every transfer, and the latest frames are drawn', () => {
  const transfer = wal.buttons(wal.initial)[0]!.action;
  const transfers = Array(5).fill(transfer);
  const { state } = resultOfRun(wal, transfers);
  expect(wal.buttons(state)[0]!.unavailable).toBeUndefined();
  expect(eventCaptions(wal, transfers).at(-1)).toMatchInlineSnapshot(
    `"SQLite acknowledges the transfer, because the log on disk has its commit. The log has grown to 10 frames."`,
  );
  expect(shownRange(state.files.log.slots)).toEqual([6, 10]);
  const reused = resultOfRun(wal, [...transfers, CHECKPOINT, TRANSFER]).state;
  expect(shownRange(reused.files.log.slots)).toEqual([0, 4]);
});

test.for(['overwrite', 'wal'] as const)(
  '%s: only one sentence reports the commit’s sync',
  (name) => {
    const [synced, acknowledged] = sentencesAfter(SCENARIOS[name], (player) =>
      player.actInstead([TRANSFER]),
    ).slice(-2);
    expect(synced).toMatch(/^SQLite syncs/);
    expect(acknowledged).toMatch(/^SQLite acknowledges(?!.*sync)/);
  },
);

test('a tear ruins either account’s page, and the caption says when a tear is harmless', () => {
  const tornAt = (after: number) => [TRANSFER, ...crash('torn', after)];
  for (const after of [5, 6])
    expect(resultOfRun(overwrite, tornAt(after)).state.audit?.outcome).toBe('corrupt');
  expect(eventCaptions(overwrite, tornAt(4)).at(-2)).toMatchInlineSnapshot(
    `"The torn write happened to leave every page well formed. SQLite has no journal, so it uses the file as it is."`,
  );
});

test.for(['overwrite', 'journal', 'wal'] as const)(
  '%s: at every call, Disk shows the pages that remain if all unsynced writes are lost',
  { tags: 'extended' },
  (name) => {
    const scenario = SCENARIOS[name];
    const actions = [TRANSFER, ...(name === 'wal' ? [CHECKPOINT] : [])];
    for (const [last, events] of execute(machine, [SETUPS[name], ...actions]).entries())
      for (let after = 1; last > 0 && after <= events.length; after++) {
        const { entries } = resultOfRun(scenario, [
          ...actions.slice(0, last),
          ...crash('none', after),
        ]);
        const restart = entries.findIndex(({ event }) => event.type === 'bank.restart');
        const [drawn, found] = [restart, restart + 1].map((end) =>
          entries.slice(0, end).reduce(scenario.project, scenario.initial),
        );
        expect(drawn?.stored.database, `after ${after}`).toEqual(found?.files.database);
      }
  },
);
