// A store that has applied commits which the coordinators' log has lost
// (coordinator/divergence-check.ts). It may hold the only copy of those commits, so it is neither
// served nor rebuilt. The verdict is kept in a file, because a later leader could not repeat it.

import { FerrisError } from '../../base/errors.ts';
import type { Files } from '../../env/files.ts';
import { createMarker } from '../../env/sync.ts';

const MARKER = 'diverged';

export const DIVERGENCE_REASON =
  'the store has commits that the log has lost, because coordinators were restored from older copies; stop the server, save the data with "ferrisdb recover" if you need those commits, and move its storage directory away';

export class DivergenceError extends FerrisError {
  constructor() {
    super('FERRIS_CORRUPTION', DIVERGENCE_REASON);
  }
}

export function markDiverged(directory: Files): void {
  createMarker(directory, MARKER, DIVERGENCE_REASON);
}

export function hasDiverged(directory: Files): boolean {
  return directory.exists(MARKER);
}
