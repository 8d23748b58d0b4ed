// Computes the answer to the page's first prediction by running the engine.

import { madeBy } from '../../../kit/exercise/history.ts';
import { type DiskAction, disk, RECORD_BYTES } from '../../../kit/worlds/disk/scenario.ts';

/** The figure's script, followed by a power cut and a restart. */
export const CUT: readonly DiskAction[] = [
  ...disk.script,
  { do: 'cut' },
  { do: 'restart', luck: 'any' },
];

/** Returns the correct choice for this power cut, based on the size of the surviving file. */
export function survivors(): 'all' | 'synced' | 'some' {
  const size = madeBy(disk, CUT).state.files[0]?.size ?? 0;
  if (size === 4 * RECORD_BYTES) return 'all';
  return size === 2 * RECORD_BYTES ? 'synced' : 'some';
}
