// Pure helpers for the failure detector stage: the layout of suspicion bars in the space-time
// diagram, and the available actions.
//
//     A ━━━━━━━━━━━━━━━━━━━━━━━
//             ╌╌╌╌╌╌╌ C?          under the suspecting server's lane, for the suspicion's duration

import { lanePlace, type Sheet } from '../../../kit/draw/space-time.ts';
import type { MessageView } from '../../../kit/worlds/projections/cluster-network.ts';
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

export interface NamedAction {
  readonly label: string;
  readonly action: MessagesAction;
  readonly isFault: boolean;
  readonly unavailable?: string;
}

/** The duration of each step of a slow server, which is too long for it to keep up. */
const SLOW_STEP_TICKS = 60_000;
const SLOW_FOR_TICKS = 2 * FOR_TICKS;
const DELAY_TICKS = 100_000;

/** Lists the actions available for a server. */
export function serverActions({ id: node, machine, slowTicks }: NodeView): NamedAction[] {
  const forTicks = FOR_TICKS;
  const down = machine === 'down' ? { unavailable: 'The server is down.' } : {};
  return [
    machine === 'paused'
      ? { label: 'Resume', action: { do: 'resume', node, forTicks }, isFault: false }
      : { label: 'Pause', action: { do: 'pause', node, forTicks }, isFault: true, ...down },
    slowTicks > 0
      ? { label: 'Fast', action: { do: 'slow', node, stepTicks: 0, forTicks }, isFault: false }
      : {
          label: 'Slow',
          action: { do: 'slow', node, stepTicks: SLOW_STEP_TICKS, forTicks: SLOW_FOR_TICKS },
          isFault: true,
          ...down,
        },
    machine === 'down'
      ? { label: 'Restart', action: { do: 'restart', node, forTicks }, isFault: false }
      : { label: 'Crash', action: { do: 'crash', node, forTicks }, isFault: true },
  ];
}

/** Lists the actions available for a message. */
export function messageActions({
  id: message,
  fate,
  sentAtTicks,
  endedAtTicks,
}: MessageView): NamedAction[] {
  const forTicks = FOR_TICKS;
  const never = fate === 'dropped' && endedAtTicks === sentAtTicks;
  const why = never ? { unavailable: 'The message was dropped as soon as it was sent.' } : {};
  return [
    { label: 'Drop it', action: { do: 'drop', message, forTicks }, isFault: true, ...why },
    {
      label: 'Delay it by 100 ms',
      action: { do: 'delay', message, ticks: DELAY_TICKS, forTicks },
      isFault: true,
      ...why,
    },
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
