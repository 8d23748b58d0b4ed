// Histories of the acknowledged-writes figure that the page links to.

import type { OrdersAction } from './world.ts';

const FULL: OrdersAction = { do: 'write', sync: 'full' };

/** The power fails while an order waits for its sync. The order survives unacknowledged. */
export const KEPT_UNACKNOWLEDGED: readonly OrdersAction[] = [
  FULL,
  FULL,
  { do: 'cut', after: 5 },
  { do: 'restart', survive: 'everything' },
];

/** A lying disk persists later sectors but not earlier ones, and recovery detects the damage. */
export const LIE_DETECTED = {
  seed: 1,
  actions: [
    FULL,
    FULL,
    { do: 'lie', lies: true },
    FULL,
    FULL,
    FULL,
    FULL,
    { do: 'cut' },
    { do: 'restart', survive: 'chance' },
  ] as readonly OrdersAction[],
};
