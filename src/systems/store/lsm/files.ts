// The bytes of the files at a position in a run. They are not part of the state, because every
// press would then pay for them.

import type { Recorded } from '../../../kit/engine.ts';
import { type FileState, NO_FILES, projectFiles } from '../../disk/projection.ts';
import type { LsmEvent } from './world.ts';

export function filesAt(entries: readonly Recorded<LsmEvent>[], cursor: number): FileState[] {
  const { files } = (entries.slice(0, cursor) as Recorded[]).reduce(projectFiles, NO_FILES);
  return files.filter(({ named }) => named !== 'deleted');
}
