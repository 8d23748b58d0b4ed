// State of the order figure: the contents of both structures and the cost of the current call.

import { type Recorded, text } from '../../../kit/engine.ts';
import {
  emptyHash,
  type HashState,
  isHashEvent,
  projectHash,
} from '../../../kit/worlds/projections/hash.ts';
import { compareKeys, type Range, type Side } from './keys.ts';
import type { LargeScan } from './scale.ts';
import { BUCKETS, type OrderEvent } from './world.ts';

/** The highlight of an entry in the current call: part of the result, or only examined. */
export type Tone = 'taken' | 'touched';

/** The cost and result of the current call in one structure. */
export interface Effort {
  readonly tones: ReadonlyMap<string, Tone>;
  /** The number of keys hashed. */
  readonly hashed: number;
  readonly buckets: ReadonlySet<number>;
  /** The number of hash table probes, or of key comparisons in a search. */
  readonly compared: number;
  /** The number of entries that the client examined. */
  readonly looked: number;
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
  readonly efforts: Readonly<Record<Side, Effort>>;
  /** The key in the sorted list that the current event refers to. */
  readonly at: string | undefined;
}

const NO_EFFORT: Effort = {
  tones: new Map(),
  hashed: 0,
  buckets: new Set(),
  compared: 0,
  looked: 0,
  answer: undefined,
};

export const NO_ORDER: OrderState = {
  hash: emptyHash(BUCKETS),
  sorted: [],
  large: undefined,
  range: undefined,
  efforts: { hash: NO_EFFORT, sorted: NO_EFFORT },
  at: undefined,
};

export function projectOrder(state: OrderState, { event }: Recorded<OrderEvent>): OrderState {
  if (isHashEvent(event)) return hashed({ ...state, hash: projectHash(state.hash, event) }, event);
  switch (event.type) {
    case 'client.call':
      return {
        ...NO_ORDER,
        hash: { ...state.hash, look: undefined, at: undefined },
        sorted: state.sorted,
        range: event.range,
      };
    case 'memtable.insert':
      return inserted(state, text(event.key));
    case 'sorted.compare':
      return { ...compared(state, 'sorted', event.key), at: event.key };
    case 'client.look':
      return looked(state, event);
    case 'scale.begin':
      return { ...state, large: event.scan };
    case 'scale.progress':
      return spent(state, event.side, { looked: event.checked });
    case 'client.answer': {
      const answered = spent(state, event.side, { answer: event.keys });
      return event.side === 'hash'
        ? { ...answered, hash: { ...answered.hash, at: undefined } }
        : { ...answered, at: undefined };
    }
    default:
      return state;
  }
}

/** Returns the number of entries that the current call has checked in one structure. */
export function checkedIn({ efforts, large }: OrderState, side: Side): number {
  return large ? efforts[side].looked : efforts[side].tones.size;
}

function spent(state: OrderState, side: Side, more: Partial<Effort>): OrderState {
  const effort = { ...state.efforts[side], ...more };
  return { ...state, efforts: { ...state.efforts, [side]: effort } };
}

function toned(effort: Effort, key: string, tone: Tone): ReadonlyMap<string, Tone> {
  if (effort.tones.get(key) === 'taken') return effort.tones;
  return new Map(effort.tones).set(key, tone);
}

function hashed(state: OrderState, event: OrderEvent): OrderState {
  const effort = state.efforts.hash;
  switch (event.type) {
    case 'hash.pick':
      return spent(state, 'hash', {
        hashed: effort.hashed + 1,
        buckets: new Set(effort.buckets).add(event.bucket),
      });
    case 'hash.visit':
      return spent(state, 'hash', { buckets: new Set(effort.buckets).add(event.bucket) });
    case 'hash.probe':
      return compared(state, 'hash', text(event.key));
    case 'hash.get':
      return event.value === undefined ? state : took(state, 'hash', text(event.key));
    case 'hash.put':
      return took(state, 'hash', text(event.key));
    default:
      return state;
  }
}

function compared(state: OrderState, side: Side, key: string): OrderState {
  const effort = state.efforts[side];
  return spent(state, side, {
    compared: effort.compared + 1,
    tones: toned(effort, key, 'touched'),
  });
}

function took(state: OrderState, side: Side, key: string): OrderState {
  return spent(state, side, { tones: toned(state.efforts[side], key, 'taken') });
}

function looked(
  state: OrderState,
  { side, key, taken }: { side: Side; key: string; taken: boolean },
): OrderState {
  const effort = state.efforts[side];
  const next = spent(state, side, {
    looked: effort.looked + 1,
    tones: toned(effort, key, taken ? 'taken' : 'touched'),
  });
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
  return { ...took(state, 'sorted', key), sorted, at: key };
}
