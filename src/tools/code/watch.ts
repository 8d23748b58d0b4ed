// The recording in progress. There is one only in the sandbox, while it looks for a step's calls.

import type { Recording } from './recording.ts';

export const watch: { recording: Recording | undefined } = { recording: undefined };

/** A scenario that caches results must compute them again if this is true, or no code would run. */
export function isWatched(): boolean {
  return watch.recording?.isInWindow === true;
}
