// Counts the entries that cursors step over in all memtables of this process.

import { vi } from 'vitest';
import { SkipList } from '../../engine/lsm/memtable/skip-list.ts';

/** Returns the number of steps, in either direction, that were taken while `work` ran. */
export async function countMemtableSteps(work: () => unknown): Promise<number> {
  using forward = vi.spyOn(SkipList.prototype, 'after');
  using backward = vi.spyOn(SkipList.prototype, 'before');
  await work();
  return forward.mock.calls.length + backward.mock.calls.length;
}
