// Lays out the in-doubt bars of the space-time diagram. A bar runs under a participant's lane from
// its yes vote until it learns the decision.
//
//     A ━━━━━━━━━━━━━━━━━━━━━━━
//             ╌╌╌╌╌╌╌╌╌╌╌╌╌
//             in doubt

import { lanePlace, type Sheet } from '../../../../kit/draw/space-time.ts';
import type { Doubt } from './projection.ts';

export interface DoubtLine {
  readonly key: string;
  /** Positions along and across the time axis, in sheet units. */
  readonly from: number;
  readonly to: number;
  readonly lane: number;
  /** The start of the label, which is visible whenever the bar is. */
  readonly nameAt: number;
}

const BELOW_LANE = 12;
/** Keeps the label clear of the vote message at the start of the bar. */
const NAME_GAP = 24;

export function doubtLines(doubts: readonly Doubt[], sheet: Sheet, nowTicks: number): DoubtLine[] {
  const seenTicks = nowTicks - sheet.pastTicks;
  return doubts
    .filter((doubt) => !doubts.some((other) => covers(other, doubt)))
    .map(({ node, fromTicks, toTicks }) => ({
      key: `${node} ${fromTicks}`,
      from: fromTicks * sheet.scale,
      to: (toTicks ?? nowTicks) * sheet.scale,
      lane: lanePlace(sheet, node) + BELOW_LANE,
      nameAt: Math.max(fromTicks, seenTicks) * sheet.scale + NAME_GAP,
    }))
    .filter(({ to }) => to > seenTicks * sheet.scale);
}

/** Reports whether `other` encloses this interval on the same node, so that one bar is enough. */
function covers(other: Doubt, { node, fromTicks, toTicks }: Doubt): boolean {
  if (other.node !== node || other.fromTicks >= fromTicks) return false;
  return (other.toTicks ?? Infinity) >= (toTicks ?? Infinity);
}
