// The check of the conflict exercise: the engine must commit both transactions.

import type { Verdict } from '../../../../kit/exercise/check.ts';
import type { HistoryResult } from '../../../../kit/exercise/history.ts';
import { correct, incorrect } from '../../../../kit/exercise/verdicts.ts';
import { keysRead } from '../../../../systems/sql/events.ts';
import { type RaceAction, race } from './scenario.ts';
import { overlaps, type RaceState, writtenOrders } from './state.ts';
import type { RaceEvent } from './world.ts';

export const SOLUTION = [race('edits', 'status', 'day')];

export function bothCommit({ state }: HistoryResult<RaceAction, RaceState, RaceEvent>): Verdict {
  const {
    Ann,
    race: { columns },
  } = state;
  const scans = Ann.reads.filter(({ kind }) => kind === 'scan');
  const scanned = keysRead(scans);
  if (Ann.outcome === 'committed')
    return correct(
      `Both commit. Ann scans ${scanned} index entries, and changes ${writtenOrders(Ann.writes)}.`,
    );
  const conflict = writtenOrders(overlaps(state));
  if (scans.some(({ source }) => source.kind === 'index'))
    return incorrect(
      `Ann aborts. Her index scan covers ${scanned} orders, including Bob’s ${conflict}, which her statement then discards.`,
    );
  const why = columns.length === 0 ? 'There is no index' : 'Her statement cannot use this index';
  return incorrect(
    `Ann aborts. ${why}, so she scans all ${scanned} orders, including Bob’s ${conflict}.`,
  );
}
