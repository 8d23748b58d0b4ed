// The sentences of the rebalancing figures.

import type { Descriptions } from '../../../../kit/events/description.ts';
import type { Passage, StepDrafts } from '../../../../kit/play/steps.ts';
import { grouped, listText } from '../../../../kit/text/format.ts';
import { letterOf } from '../../../../kit/text/nodes.ts';
import { code, sentence } from '../../../../kit/text/sentence.ts';
import { rangeAt } from '../../../../systems/database/key-range.ts';
import { STORAGE } from '../../../../systems/database/small-cluster.ts';
import type { LoadName } from './load.ts';
import { isComplete, type MovingState, requestRates } from './projection.ts';
import type { MovingAction, MovingEvent } from './world.ts';

export const LOAD_NAMES: Readonly<Record<LoadName, string>> = {
  products: 'reads and writes of products',
  orders: 'new orders with sequential keys',
  'hashed orders': 'new orders whose keys have a hash prefix',
  'one key': 'reads of dab only',
};

const LOAD_LEADS: Readonly<Record<LoadName, string>> = {
  products: 'Requests follow their ranges, so',
  orders: 'Every new order goes to the last range, so',
  'hashed orders': 'With a hash prefix on each order,',
  'one key': 'With every client reading dab,',
};

/** A change is one step, and the load that the servers report afterward is the other. */
export function narrate(passage: Passage<MovingAction, MovingState, MovingEvent>): StepDrafts {
  const { entries, after } = passage;
  const change = entries.find(({ event }) => event.type !== 'load.second');
  const key = change && 'key' in change.event ? change.event.key : '';
  const range = rangeAt(after.ranges, key);
  const isSplit = change?.event.type === 'range.split';
  const changed = after.ranges.filter((one) => one === range || (isSplit && one.end === key));
  const rates = requestRates(after);
  return [
    passage.stepAt(
      change,
      (key ? changed : after.ranges).map(({ start }) => `range-${start}`),
    ),
    passage.stepAt(
      entries.at(-1),
      STORAGE.filter((_, i) => rates[i]).map((node) => `load-${node}`),
    ),
  ];
}

export const MOVING_EVENTS: Descriptions<MovingEvent, MovingState> = {
  'load.begin': ({ load }) => `The workload is now ${LOAD_NAMES[load]}.`,
  'load.second': ({ ranges }, { state }) =>
    isComplete(ranges) ? loadText(state) : 'The servers are measuring the load on their ranges.',
  'range.split': ({ key, bytes }) =>
    sentence`The range is split before ${code(key)}, which takes one log entry and copies ${bytes} bytes.`,
  'range.move': ({ key, from, to, bytes }) =>
    sentence`The range of ${code(key)} moves from ${letterOf(from)} to ${letterOf(to)}, which copies ${grouped(bytes)} bytes.`,
};

function loadText(state: MovingState): string {
  const rates = requestRates(state);
  const most = Math.max(...rates);
  const busiest = STORAGE[rates.indexOf(most)] as number;
  if (
    state.load === 'products' &&
    state.ranges.length > 1 &&
    state.ranges.every(({ node }) => node === busiest)
  )
    return `${letterOf(busiest)} still gets every request, because it has every range. Move one of them to an idle server.`;
  const lead = LOAD_LEADS[state.load];
  if (rates.filter((rate) => rate > 0).length === 1)
    return `${lead} ${letterOf(busiest)} gets all ${most} requests per second, while the other servers are idle.`;
  const shares = STORAGE.map((node, i) => `${letterOf(node)} gets ${rates[i]}`);
  return `${lead} ${listText(shares)} per second.`;
}
