// Scenarios for the rebalancing figures, in which an operator splits and moves ranges under load.

import { oneOf } from '../../../../kit/play/action-schema.ts';
import { defineScenario, type Scenario } from '../../../../kit/play/scenario.ts';
import { letterOf } from '../../../../kit/text/nodes.ts';
import { STORAGE } from '../../../../systems/database/small-cluster.ts';
import { LOADS, ORDER_KEYS, PRODUCT_KEYS } from './load.ts';
import { type MovingState, project } from './projection.ts';
import { choicesIn } from './rebalance.ts';
import { LOAD_NAMES, MOVING_EVENTS, narrate } from './story.ts';
import { type MovingAction, type MovingEvent, MovingWorld } from './world.ts';

type MovingScenario = Scenario<MovingWorld, MovingAction, MovingState, MovingEvent>;
type Options = Pick<MovingScenario, 'id' | 'opening' | 'buttons' | 'prompt'> & {
  /** The number of recent orders to draw in their ranges. */
  readonly ordersMax?: number;
};

/** The keys at which a range can be split. */
export const SPLIT_KEYS: readonly string[] = [...PRODUCT_KEYS, ...ORDER_KEYS];

/** Starts with one range on one server, and two idle servers. */
function movingScenario({ ordersMax = 0, ...options }: Options): MovingScenario {
  return defineScenario({
    ...options,
    version: 2,
    script: [{ do: 'wait' }, { do: 'wait' }, { do: 'wait' }],
    setupCount: 3,
    create: (context) => new MovingWorld(context),
    actions: {
      wait: 'Wait',
      split: { label: ({ key }) => `Split before ${key}`, fields: { key: oneOf(SPLIT_KEYS) } },
      move: {
        label: ({ key, to }) => `Move ${key} to ${letterOf(to)}`,
        fields: { key: oneOf(SPLIT_KEYS), to: oneOf(STORAGE) },
      },
      load: { label: ({ load }) => `Load: ${LOAD_NAMES[load]}`, fields: { load: oneOf(LOADS) } },
    },
    initial: {
      load: 'products',
      seconds: [],
      ranges: [],
      sentCount: 0,
      ordersMax,
      splits: 0,
      moves: 0,
    },
    project,
    narrate,
    events: MOVING_EVENTS,
  });
}

export const moving = movingScenario({
  id: 'moving',
  opening: 'There are three storage servers, but all keys are in one range on S1.',
  prompt:
    'S1 gets every request, because all the keys are in one range. Split the range, and then move one part to an idle server.',
  buttons: choicesIn,
  ordersMax: 7,
});

/** The exercise's variant, in which the workload can switch to increasing keys. */
export const balance = movingScenario({
  id: 'balance',
  opening: 'All keys are in one range again, on S1.',
  buttons: ({ load }) => [
    { action: { do: 'wait' } },
    {
      action: { do: 'load', load: 'orders' },
      label: 'Switch to orders',
      ...(load === 'orders' && { unavailable: 'This workload is already running.' }),
    },
  ],
});
