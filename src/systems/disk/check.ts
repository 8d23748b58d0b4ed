// The check for the exercise of losing synced bytes on a disk that honors every sync.

import type { EngineEvent } from '../../kit/engine.ts';
import type { Verdict } from '../../kit/exercise/check.ts';
import type { HistoryResult } from '../../kit/exercise/history.ts';
import { correct, incorrect, undecided } from '../../kit/exercise/verdicts.ts';
import { DURABLE } from '../../kit/text/concepts.ts';
import { code, sentence } from '../../kit/text/sentence.ts';
import type { FilesState } from './projection.ts';
import type { DiskAction } from './world.ts';
import { FILE_NAME } from './world.ts';

type Made = HistoryResult<DiskAction, FilesState, EngineEvent>;

export function losesSynced({ entries }: Made): Verdict {
  let synced = 0;
  let restarts = 0;
  for (const { event } of entries) {
    if (event.type === 'file.durable') synced = event.durableBytes;
    if (event.type === 'power.restored') restarts++;
    if (event.type !== 'power.file') continue;
    if (event.outcome === 'vanished' && synced > 0) return lost(synced);
  }
  if (restarts === 0)
    return undecided('Nothing is lost yet. Cut the power and restart to see what survives.');
  if (synced === 0)
    return incorrect('No bytes had been synced, so none were guaranteed to survive.');
  return incorrect(
    sentence`${synced} bytes were synced, and they survived because the file name ${code(FILE_NAME)} was also on disk.`,
  );
}

function lost(synced: number): Verdict {
  return correct(
    sentence`${synced} bytes were ${DURABLE} but are lost, because the file name ${code(FILE_NAME)} was never synced.`,
  );
}

/** The complete action list of a run that passes the check. */
export const SOLUTION: readonly DiskAction[] = [
  { do: 'append' },
  { do: 'sync' },
  { do: 'cut' },
  { do: 'restart', luck: 'worst' },
];
