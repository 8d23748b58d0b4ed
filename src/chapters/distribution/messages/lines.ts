// Pure helpers for the failure detector stage: the layout of suspicion bars in the space-time
// diagram, and the available actions.
//
//     A ━━━━━━━━━━━━━━━━━━━━━━━
//             ╌╌╌╌╌╌╌ C?          under the suspecting server's lane, for the suspicion's duration

import { lanePlace, type Sheet } from '../../../kit/draw/space-time.ts';
import type { ActionButton } from '../../../kit/play/scenario.ts';
import type { NodeView } from '../../../kit/worlds/projections/cluster-node.ts';
import type { MessagesAction } from './actions.ts';
import type { MessagesState } from './projection.ts';
import { FOR_TICKS } from './scenario.ts';

export interface SuspicionLine {
  readonly key: string;
  readonly of: number;
  readonly isFalse: boolean;
  /** Positions along and across the time axis, in sheet units. */
  readonly from: number;
  readonly to: number;
  readonly lane: number;
  /** The start of the label. It is visible whenever the bar is, and offset per suspected peer. */
  readonly nameAt: number;
}

/** Offsets from the lane. A server can suspect two peers at once, so each has its own track. */
const FIRST_LANE = 11;
const NEXT_LANE = 7;
/** The width of a two-character label, and its distance from the start of the bar. */
const NAME_LENGTH = 18;
const NAME_GAP = 5;
/** The minimum length of a bar, so that a very brief suspicion is still visible. */
const LENGTH_MIN = 3;

export function suspicionLines(
  { suspicions, cluster }: MessagesState,
  sheet: Sheet,
): SuspicionLine[] {
  const seen = (cluster.nowTicks - sheet.pastTicks) * sheet.scale;
  return suspicions.map(({ by, of, fromTicks, toTicks, isFalse }) => {
    const from = fromTicks * sheet.scale;
    const to = Math.max((toTicks ?? cluster.nowTicks) * sheet.scale, from + LENGTH_MIN);
    const others = sheet.lanes.filter((id) => id !== by);
    return {
      key: `${by}-${of}-${fromTicks}`,
      of,
      isFalse,
      from,
      to,
      lane: lanePlace(sheet, by) + FIRST_LANE + NEXT_LANE * others.indexOf(of),
      nameAt:
        (to > seen ? Math.max(from, seen) : from) + NAME_GAP + NAME_LENGTH * others.indexOf(of),
    };
  });
}

/** The duration of each step of a slow server, which is too long for it to keep up. */
const SLOW_STEP_TICKS = 60_000;
const SLOW_FOR_TICKS = 2 * FOR_TICKS;

/** Lists the buttons for a server. */
export function serverButtons({
  id: node,
  machine,
  slowTicks,
}: NodeView): ActionButton<MessagesAction>[] {
  const forTicks = FOR_TICKS;
  const fault = {
    kind: 'fault',
    unavailable: machine === 'down' ? 'The server is down.' : undefined,
  } as const;
  return [
    machine === 'paused'
      ? { action: { do: 'resume', node, forTicks } }
      : { action: { do: 'pause', node, forTicks }, ...fault },
    slowTicks > 0
      ? { action: { do: 'slow', node, stepTicks: 0, forTicks } }
      : {
          action: { do: 'slow', node, stepTicks: SLOW_STEP_TICKS, forTicks: SLOW_FOR_TICKS },
          ...fault,
        },
    machine === 'down'
      ? { action: { do: 'restart', node, forTicks } }
      : { action: { do: 'crash', node, forTicks }, ...fault },
  ];
}

/** Formats the time since a peer's last heartbeat (`12 ms`), or says that it is suspected. */
export function opinionText(
  { heardTicks, suspectedTicks }: MessagesState['opinions'][number],
  nowTicks: number,
): string {
  if (suspectedTicks !== undefined) return 'suspected';
  return heardTicks === undefined
    ? 'not heard'
    : `${Math.round((nowTicks - heardTicks) / 1000)} ms ago`;
}
