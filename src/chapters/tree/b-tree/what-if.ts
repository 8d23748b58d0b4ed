// Updates random rows of several sizes in the engine and in SQLite, and counts all written bytes.
// The total size of the rows is the same in every run.

import { recordedLong } from '../../../kit/recorded.ts';
import { measureStore } from '../../../systems/store/large.ts';
import { measureSqlite } from './large.ts';

/** `lsm` and `btree` are the bytes written per byte of rows. */
async function measure(rowBytes: number) {
  const lsm = measureStore('leveled', 4, 'random', rowBytes).write;
  const { write: btree, logWrite: btreeLog } = await measureSqlite('random', rowBytes);
  return { rowBytes, lsm, btree, btreeLog };
}

export const RUNS = await recordedLong('what-if/row-size', () =>
  Promise.all([50, 200, 500, 1000].map(measure)),
);
