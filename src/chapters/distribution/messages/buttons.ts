// The buttons that pause, slow down and crash a server of the failure detector.

import type { ActionButton } from '../../../kit/play/scenario.ts';
import type { NodeView } from '../../../kit/worlds/projections/cluster-node.ts';
import { ms } from '../../../kit/worlds/time.ts';
import type { MessagesAction } from './actions.ts';

/** The virtual time that runs after a button press. */
export const FOR_TICKS = ms(300);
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
