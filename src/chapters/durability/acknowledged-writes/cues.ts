// The runs that the page's cues play.

import { acknowledgedWrites } from './scenario.ts';
import type { OrdersAction } from './world.ts';

const NONE = { do: 'write', sync: 'none' } as const;
const NORMAL = { do: 'write', sync: 'normal' } as const;
const FULL = { do: 'write', sync: 'full' } as const;
const LIE = { do: 'lie', lies: true } as const;
const FAILED_SYNC = [{ do: 'fail-sync' }, FULL, FULL] as const;
const CUT = { do: 'cut' } as const;
/** Interrupts a write between its append and its sync. */
const EARLY_CUT = { do: 'cut', after: 4 } as const;
const ALL_LOST = { do: 'restart', survive: 'nothing' } as const;
const ALL_KEPT = { do: 'restart', survive: 'everything' } as const;
/** Loses the first unsynced sector, and keeps the second. */
const GAP = { do: 'restart', survive: 'chance', luck: 9 } as const;

function cue(given: readonly OrdersAction[], ...play: OrdersAction[]) {
  return { of: acknowledgedWrites, given, play };
}

export const cues = {
  cut: cue(acknowledgedWrites.script, EARLY_CUT, ALL_LOST),
  none: cue([], NONE),
  normal: cue([], NORMAL),
  normalTimer: cue([], { ...NORMAL, pauses: true }),
  normalSync: cue([NORMAL, NORMAL], NORMAL),
  full: cue([], FULL),
  allFull: cue([FULL, FULL, FULL, FULL, EARLY_CUT], ALL_LOST),
  unacknowledgedKept: cue([FULL, FULL, FULL, FULL, EARLY_CUT], ALL_KEPT),
  coveredByLaterSync: cue([NONE, NONE], FULL),
  lie: cue([], LIE, FULL),
  lieThenCut: cue([LIE, FULL], CUT, ALL_LOST),
  lieDetected: cue([LIE, FULL, FULL, FULL, FULL, CUT], GAP),
  failedSync: cue([], ...FAILED_SYNC),
  failedSyncKept: cue([...FAILED_SYNC, CUT], ALL_KEPT),
};
