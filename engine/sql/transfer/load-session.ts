// The session of a load or an import, which marks the tables and views that it creates as
// unfinished (storage/load-marks.ts), and removes the marks at its end.

import { isFerrisError } from '../../base/errors.ts';
import { DISCARD } from '../api/collector.ts';
import type { SqlDatabase } from '../api/types.ts';
import { driverOf } from '../database.ts';
import type { TransactDriver } from '../drivers/transact.ts';
import { isMarked } from '../storage/load-marks.ts';
import { parse } from '../syntax/parse.ts';
import { quoteName } from './quote.ts';
import { readRelations } from './snapshot.ts';

/** The number of times that a load repeats a commit whose outcome is unknown. */
export const UNKNOWN_OUTCOMES_MAX = 5;

/**
 * Calls `fill` with a new session, in which INSERT and DROP affect only the session's own tables.
 * @param namesOf returns the tables and views that `fill` created
 */
export async function withLoadSession<T>(
  sql: SqlDatabase,
  fill: (driver: TransactDriver) => Promise<T>,
  namesOf: (result: T) => readonly string[],
): Promise<T> {
  const driver = driverOf(sql).newSession();
  const { env, session, runningLoads } = driver.context;
  const id = `${env.random()}-${env.random()}`;
  session.load = { id, started: new Date(env.now()).toISOString() };
  runningLoads.add(id);
  try {
    const result = await fill(driver);
    await removeMarks(sql, driver, namesOf(result)).catch((error: Error) => {
      error.message += ' (before you retry, drop the tables that PRAGMA unfinished_loads lists)';
      throw error;
    });
    return result;
  } finally {
    runningLoads.delete(id);
  }
}

/** Uses one transaction, unless the descriptors exceed its limits. */
async function removeMarks(
  sql: SqlDatabase,
  driver: TransactDriver,
  names: readonly string[],
): Promise<void> {
  const statements = names.map((name) => ({
    statement: parse(`PRAGMA finish_load(${quoteName(name)})`),
    parameters: [],
  }));
  for (let repeats = 0; ; repeats++) {
    try {
      return await driver.runTogether(statements, DISCARD);
    } catch (error) {
      if (!isFerrisError(error)) throw error;
      const { code } = error;
      if (code === 'FERRIS_UNKNOWN_OUTCOME' && repeats < UNKNOWN_OUTCOMES_MAX) continue;
      // If the earlier attempt committed, this one has failed because the marks are gone.
      if (repeats > 0 && (await areFinished(sql, names))) return;
      if (names.length < 2 || (code !== 'FERRIS_TOO_LARGE' && code !== 'FERRIS_TOO_OLD'))
        throw error;
      await removeMarks(sql, driver, names.slice(0, names.length >> 1));
      return removeMarks(sql, driver, names.slice(names.length >> 1));
    }
  }
}

async function areFinished(sql: SqlDatabase, names: readonly string[]): Promise<boolean> {
  const finished = (await readRelations(sql)).filter((relation) => !isMarked(relation));
  return names.every((name) => finished.some((relation) => relation.name === name));
}
