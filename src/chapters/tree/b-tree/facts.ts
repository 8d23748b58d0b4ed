// Numbers and link targets for the B-tree page, computed by running the engine.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import { run, scriptOf } from '../../../kit/play/history.ts';
import { recorded } from '../../../kit/recorded.ts';
import { measureAll, type Values } from '../../../kit/sweep/sweep.ts';
import { BATCH, both, loadAt, loadOf, SIZES } from './scenario.ts';
import { VACUUM_AT } from './sides.ts';
import { readShare } from './sweep.ts';
import { SCAN_KEYS } from './workload.ts';
import type { BothAction } from './world.ts';

export { BATCH, SCAN_KEYS, VACUUM_AT };

export const KNOWN_SHARE: readonly Values[] = recorded('b-tree/share', () => measureAll(readShare));

const whole = run(both, scriptOf(both));

const inserted = resultOfRun(both, both.script.slice(0, 2)).state;
const last = inserted.points.at(-1);

/** Measurements taken after the script's inserts. */
export const INSERTED = {
  cursor: loadAt(whole.entries, 1),
  operations: last?.operations ?? 0,
  lsmWritten: last?.lsm.writtenBytes ?? 0,
  btreeWritten: last?.btree.writtenBytes ?? 0,
  commits: inserted.tree.commits,
  pages: inserted.tree.pages,
  livePages: inserted.tree.live.size,
} as const;

/** The ratio of the bytes written by the B-tree to those written by the LSM tree. */
export const RATIO =
  Math.round((INSERTED.btreeWritten * 10) / Math.max(INSERTED.lsmWritten, 1)) / 10;

/** The same ratio for each batch size. */
export const RATIOS = recorded('b-tree/ratios', () =>
  [1, 8, 32, 100].map((batch) => {
    const { lsm, btree } = writtenBy([loadOf('inserts', INSERTED.operations, 0, batch)]);
    return { batch, lsm, btree, ratio: (btree / lsm).toFixed(1) };
  }),
);

/** Point lookups and scans in the trees that the script's inserts build. */
export const READS: readonly BothAction[] = [...both.script.slice(0, 2), loadOf('reads', 96)];
export const SCANS: readonly BothAction[] = [...both.script.slice(0, 2), loadOf('scans', 12)];

/** The cursor at the first leaf split. */
export const SPLIT_CURSOR = cursorOf('btree.split');
export const VACUUM_CURSOR = cursorOf('btree.vacuum');

/**
 * The lowest measured read percentage from which the B-tree transfers no more bytes than the LSM.
 */
export const CROSSING: number = (() => {
  const { values } = readShare.x;
  const at = values.findLastIndex((_, i) => {
    const { lsm = 0, btree = 0 } = KNOWN_SHARE[i] ?? {};
    return lsm < btree;
  });
  return values[at + 1] ?? 100;
})();

/** Bytes written for the same number of inserts in sequential and in random order. */
export const IN_ORDER = writtenBy([loadOf('in order', INSERTED.operations)]);
export const AT_RANDOM = writtenBy([loadOf('inserts', INSERTED.operations)]);

function writtenBy(loads: readonly BothAction[]): { lsm: number; btree: number } {
  const end = resultOfRun(both, [{ do: 'open', ...SIZES }, ...loads]).state.points.at(-1);
  return { lsm: end?.lsm.writtenBytes ?? 0, btree: end?.btree.writtenBytes ?? 0 };
}

function cursorOf(type: string): number {
  return whole.entries.findIndex(({ event }) => event.type === type) + 1;
}
