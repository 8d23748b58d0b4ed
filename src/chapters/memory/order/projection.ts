// State of the order figure: the contents of both structures and the cost of the current call.

import { type Recorded, text } from '../../../kit/engine.ts';
import {
  emptyHash,
  type HashEvent,
  type HashState,
  isHashEvent,
  projectHash,
} from '../../../systems/store/projections/hash.ts';
import { compareKeys, type Range, type Side } from './keys.ts';
import type { LargeScan } from './large-scan.ts';
import { BUCKETS, type OrderEvent } from './world.ts';

/** The cost and result of the current call in one structure. */
export interface Cost {
  /** The keys that the call has examined. */
  readonly checked: ReadonlySet<string>;
  readonly buckets: ReadonlySet<number>;
  /** The number of entries examined in a large structure, whose keys are not listed. */
  readonly checkedInLarge: number;
  /** The result, once the call has returned. */
  readonly answer: readonly string[] | undefined;
}

export interface OrderState {
  readonly hash: HashState;
  /** The keys of the sorted list, in order. */
  readonly sorted: readonly string[];
  /** Set while the figure shows a scan of large structures instead of its own. */
  readonly large: LargeScan | undefined;
  readonly range: Range | undefined;
  readonly costs: Readonly<Record<Side, Cost>>;
  /** The key in the sorted list that the current event refers to. */
  readonly at: string | undefined;
}

const NO_COST: Cost = {
  checked: new Set(),
  buckets: new Set(),
  checkedInLarge: 0,
  answer: undefined,
};

export const NO_ORDER: OrderState = {
  hash: emptyHash(BUCKETS),
  sorted: [],
  large: undefined,
  range: undefined,
  costs: { hash: NO_COST, sorted: NO_COST },
  at: undefined,
};

export function projectOrder(state: OrderState, { event }: Recorded<OrderEvent>): OrderState {
  if (isHashEvent(event)) return hashChanged(state, event);
  switch (event.type) {
    case 'client.call':
      return {
        ...NO_ORDER,
        hash: { ...state.hash, lookup: undefined, at: undefined },
        sorted: state.sorted,
        range: event.range,
      };
    case 'memtable.insert':
      return inserted(state, text(event.key));
    case 'sorted.compare':
      return { ...check(state, 'sorted', event.key), at: event.key };
    case 'client.look':
      return examined(state, event.side, event.key);
    case 'scale.begin':
      return { ...state, large: event.scan };
    case 'scale.progress':
      return withCost(state, event.side, { checkedInLarge: event.checked });
    case 'client.answer': {
      const answered = withCost(state, event.side, { answer: event.keys });
      return event.side === 'hash'
        ? { ...answered, hash: { ...answered.hash, at: undefined } }
        : { ...answered, at: undefined };
    }
    default:
      return state;
  }
}

/** Returns the number of entries that the current call has checked in one structure. */
export function checkedIn({ costs, large }: OrderState, side: Side): number {
  return large ? costs[side].checkedInLarge : costs[side].checked.size;
}

function withCost(state: OrderState, side: Side, more: Partial<Cost>): OrderState {
  const cost = { ...state.costs[side], ...more };
  return { ...state, costs: { ...state.costs, [side]: cost } };
}

function check(state: OrderState, side: Side, key: string): OrderState {
  return withCost(state, side, { checked: new Set(state.costs[side].checked).add(key) });
}

function hashChanged(state: OrderState, event: HashEvent): OrderState {
  const next = { ...state, hash: projectHash(state.hash, event) };
  switch (event.type) {
    case 'hash.pick':
    case 'hash.visit':
      return withCost(next, 'hash', {
        buckets: new Set(next.costs.hash.buckets).add(event.bucket),
      });
    case 'hash.probe':
    case 'hash.put':
      return check(next, 'hash', text(event.key));
    default:
      return next;
  }
}

/** Records that a scan has examined an entry, which becomes the current one. */
function examined(state: OrderState, side: Side, key: string): OrderState {
  const next = check(state, side, key);
  if (side === 'sorted') return { ...next, at: key };
  const bucket = state.hash.at?.bucket ?? 0;
  const position = state.hash.buckets[bucket]?.findIndex((entry) => entry.key === key) ?? 0;
  return { ...next, hash: { ...next.hash, at: { bucket, position } } };
}

/** Adds a key to the sorted list. A new version of an existing key is not shown separately. */
function inserted(state: OrderState, key: string): OrderState {
  const sorted = state.sorted.includes(key)
    ? state.sorted
    : [...state.sorted, key].sort(compareKeys);
  return { ...check(state, 'sorted', key), sorted, at: key };
}
