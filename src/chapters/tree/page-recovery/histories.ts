// The histories that the cues show and that are recorded, so that they need not wait for SQLite.

import type { Action, Open, Survivors, Synchronous } from './state.ts';

export const SETUPS = {
  overwrite: { do: 'open', mode: 'OFF', synchronous: 'FULL' },
  journal: { do: 'open', mode: 'DELETE', synchronous: 'EXTRA' },
  wal: { do: 'open', mode: 'WAL', synchronous: 'FULL' },
} satisfies Record<string, Open>;

export const TRANSFER: Action = { do: 'transfer' };
export const CHECKPOINT: Action = { do: 'checkpoint' };

export const set = (synchronous: Synchronous): Action => ({ do: 'set', synchronous });

/** Cuts the power after an event of the previous action, or else after its end, and restarts. */
export function crash(survivors: Survivors, after?: number): Action[] {
  return [
    { do: 'cut', ...(after && { after }) },
    { do: 'restart', survivors },
  ];
}

/** A cue plays the last action of its history. The build checks the outcome of each cut. */
const cue = (...actions: Action[]) => ({ given: actions.slice(0, -1), play: actions.at(-1)! });

export const SOLUTION: readonly Action[] = [
  set('NORMAL'),
  TRANSFER,
  ...crash('none'),
  set('OFF'),
  TRANSFER,
  CHECKPOINT,
  ...crash('database', 2),
];

const THREE_TRANSFERS = [TRANSFER, TRANSFER, TRANSFER];

export const CUES = {
  overwrite: {
    transfer: cue(TRANSFER),
    half: cue(TRANSFER, ...crash('all', 5)),
    torn: cue(TRANSFER, ...crash('torn', 6)),
  },
  journal: {
    transfer: cue(TRANSFER),
    undo: cue(TRANSFER, ...crash('all', 20)),
    torn: cue(TRANSFER, ...crash('torn', 21)),
    beforeDeletion: cue(TRANSFER, ...crash('all', 22)),
    withoutSyncs: cue(set('OFF'), TRANSFER),
    unsynced: cue(set('OFF'), TRANSFER, ...crash('database', 16)),
    deletionLost: cue(set('FULL'), TRANSFER, ...crash('none')),
  },
  wal: {
    transfer: cue(TRANSFER),
    redo: cue(TRANSFER, ...crash('all')),
    uncommitted: cue(TRANSFER, ...crash('all', 8)),
    grown: cue(...THREE_TRANSFERS),
    checkpoint: cue(...THREE_TRANSFERS, CHECKPOINT),
    reuse: cue(...THREE_TRANSFERS, CHECKPOINT, TRANSFER),
    interrupted: cue(TRANSFER, CHECKPOINT, ...crash('all', 3)),
    solution: cue(...SOLUTION),
  },
};
