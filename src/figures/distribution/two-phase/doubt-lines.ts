// Doubts along the lanes of a space-time diagram: a bar below the lane of a participant, from its
// yes until it is told. Pure.
//
//     A ━━━━━━━━━━━━━━━━━━━━━━━
//             ╌╌╌╌╌╌╌╌╌╌╌╌╌
//             in doubt

import { lanePlace, type Sheet } from '../../../marks/space-time.ts';
import type { Doubt } from './projection.ts';

export interface DoubtLine {
  readonly key: string;
  /** Along the time, and across it, in the sheet's units. */
  readonly from: number;
  readonly to: number;
  readonly lane: number;
  /** Where its name begins: in sight, if the bar is. */
  readonly nameAt: number;
}

const BELOW_LANE = 12;
/** Clear of the line of the yes, with which the bar begins. */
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

/** A participant may be in doubt about several transactions; one bar says so. */
function covers(other: Doubt, { node, fromTicks, toTicks }: Doubt): boolean {
  if (other.node !== node || other.fromTicks >= fromTicks) return false;
  return (other.toTicks ?? Infinity) >= (toTicks ?? Infinity);
}
