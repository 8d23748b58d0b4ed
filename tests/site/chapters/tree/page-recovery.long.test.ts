// Runs random histories of transfers, checkpoints, settings and power cuts on SQLite.

import { beforeAll, expect, test } from 'vitest';
import {
  CHECKPOINT,
  crash,
  set,
  TRANSFER,
} from '../../../../src/chapters/tree/page-recovery/histories.ts';
import { journal, overwrite, wal } from '../../../../src/chapters/tree/page-recovery/scenario.ts';
import {
  type Action,
  SURVIVORS,
  SYNCHRONOUS,
} from '../../../../src/chapters/tree/page-recovery/state.ts';
import { Random } from '../../../../src/kit/engine.ts';
import { checkRun } from '../../../../src/kit/play/check-scenario.ts';
import { run, scriptOf } from '../../../../src/kit/play/history.ts';
import { connectSqlite } from '../../../support/sqlite-figures.ts';

beforeAll(connectSqlite);

function randomHistory(random: Random): Action[] {
  return Array.from(
    { length: 8 },
    () =>
      [
        [TRANSFER],
        [TRANSFER],
        [CHECKPOINT],
        [set(SYNCHRONOUS[random.below(4)]!)],
        crash(SURVIVORS[random.below(4)]!, random.below(25)),
        crash(SURVIVORS[random.below(4)]!, random.below(9)),
      ][random.below(6)]!,
  ).flat();
}

test.for([overwrite, journal, wal])(
  '$id: random histories are narrated, and the decoded files agree with SQLite',
  (scenario) => {
    for (let seed = 0; seed < 100; seed++) {
      const result = run(scenario, {
        ...scriptOf(scenario),
        actions: randomHistory(new Random(seed)),
      });
      expect(result.error, `seed ${seed}`).toBeUndefined();
      checkRun(scenario, result);
      let state = scenario.initial;
      let predicted: unknown[] = [];
      for (const entry of result.entries) {
        state = scenario.project(state, entry);
        const { database, log } = state.files;
        const newestFirst = [...database, ...log.slots.slice(0, log.validCount)].reverse();
        if (entry.event.type === 'bank.restart')
          predicted = database.map(
            (_, index) => newestFirst.find(({ page }) => page?.number === index + 1)!.page,
          );
        if (entry.event.type !== 'bank.audit') continue;
        const { memory, isIntact, total } = entry.event;
        expect(predicted, `seed ${seed}`).toEqual(memory);
        expect(
          memory.every(({ kind }) => kind !== 'corrupt'),
          `seed ${seed}`,
        ).toBe(isIntact);
        const balances = memory.flatMap(({ rows }) => rows.map((row) => Number(row[1])));
        if (isIntact) expect(balances.reduce((sum, one) => sum + one)).toBe(total);
      }
    }
  },
);
