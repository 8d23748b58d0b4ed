// The check for the balancing exercise: bring the busiest server below a limit, then see that
// splits do not help with monotonically increasing keys. It uses the load that the servers report.

import type { Verdict } from '../../../../kit/exercise/check.ts';
import type { HistoryResult } from '../../../../kit/exercise/history.ts';
import { correct, incorrect, undecided } from '../../../../kit/exercise/verdicts.ts';
import { plural } from '../../../../kit/text/format.ts';
import { PER_SECOND } from './load.ts';
import { type MovingState, requestRates } from './projection.ts';
import { balance } from './scenario.ts';
import type { MovingAction, MovingEvent } from './world.ts';

/** In requests per second. */
export const LIMIT = 16;
export const SPLITS = 3;
export const MOVES = 2;
/** The number of splits that suffices to show that more will not help. */
const ORDER_SPLITS_MIN = 2;
/** The load at which one server counts as having all requests, allowing for sampling boundaries. */
const WHOLE_LOAD = 0.85 * PER_SECOND;

export function balances({
  entries,
  state,
}: HistoryResult<MovingAction, MovingState, MovingEvent>): Verdict {
  const switchedAt = entries.findIndex(
    ({ event }) => event.type === 'load.begin' && event.load !== 'products',
  );
  if (switchedAt < 0) return checkBalancing(state);
  const before = entries.slice(0, switchedAt).reduce(balance.project, balance.initial);
  if (!isBalanced(before))
    return (
      overBudget(before) ??
      incorrect(
        `You switched the workload too early. The busiest server had ${busiest(before)} requests per second, and the goal is at most ${LIMIT}. Rewind and try again.`,
      )
    );
  const orderSplits = entries
    .slice(switchedAt)
    .flatMap(({ event }) => (event.type === 'range.split' ? [event.key] : []))
    .filter((key) => key.startsWith('order'));
  return checkOrders(state, new Set(orderSplits).size);
}

function overBudget({ splits, moves }: MovingState): Verdict | undefined {
  const excess = [
    ...(splits > SPLITS ? [plural(splits - SPLITS, 'split')] : []),
    ...(moves > MOVES ? [plural(moves - MOVES, 'move')] : []),
  ];
  if (excess.length === 0) return undefined;
  return incorrect(
    `You used ${excess.join(' and ')} too many. The limit is ${SPLITS} splits and ${MOVES} moves, so rewind and try again.`,
  );
}

function checkBalancing(state: MovingState): Verdict {
  const { splits, moves } = state;
  const most = busiest(state);
  if (isBalanced(state))
    return undecided(
      `The busiest server has ${most} requests per second. Now switch the workload to orders, and split their range.`,
    );
  if (splits === SPLITS && moves === MOVES)
    return incorrect(
      `After ${splits} splits and ${moves} moves, one server has ${most} requests per second. Rewind a few steps and split somewhere else.`,
    );
  return (
    overBudget(state) ??
    undecided(`One server has ${most} requests per second, more than ${LIMIT}.`)
  );
}

/** @param splits the number of splits between order keys since the workload changed */
function checkOrders(state: MovingState, splits: number): Verdict {
  const most = busiest(state);
  if (splits < ORDER_SPLITS_MIN)
    return undecided(
      `One server has ${most} requests per second again. Split the range of the new orders at two or more order keys. So far: ${splits}.`,
    );
  if (most < WHOLE_LOAD)
    return undecided(
      'During this second, the orders crossed from one range into the next. Wait another second.',
    );
  return correct(
    `After ${splits} splits between orders, one server still has ${most} requests per second, because consecutive orders go to the same range.`,
  );
}

function isBalanced(state: MovingState): boolean {
  return busiest(state) <= LIMIT && state.splits <= SPLITS && state.moves <= MOVES;
}

function busiest(state: MovingState): number {
  return Math.max(...requestRates(state));
}

/** A solution that splits at the keys that the servers propose. */
export const BALANCED: readonly MovingAction[] = [
  ...balance.script,
  { do: 'split', key: 'eel' },
  { do: 'split', key: 'dab' },
  { do: 'split', key: 'fly' },
  { do: 'move', key: 'dab', to: 12 },
  { do: 'move', key: 'fly', to: 13 },
];

export const SOLUTION: readonly MovingAction[] = [
  ...BALANCED,
  { do: 'load', load: 'orders' },
  { do: 'split', key: 'order 100' },
  { do: 'split', key: 'order 200' },
];
