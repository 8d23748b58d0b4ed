// State of the hero figure: the customers' acknowledgments and the contents of memory and disk.
//
//     customers   requested ──────────────────────────────────> confirmed
//     log            appended ──> durable      after a power cut: replayed or lost
//     memory                             inserted      on replay: inserted again
//
// 1. A record is `volatile` until the file system reports that the log is durable up to its end.
// 2. A power cut empties memory and leaves the log in place.
// 3. When recovery ends, any record that it did not replay is lost.

import { type EventOf, type Recorded, text } from '../../../kit/engine.ts';
import type { StoreFigureEvent } from '../../../kit/worlds/store/world.ts';

/** The status of a customer's request. `none` means that no response will ever arrive. */
export type Answer = 'waiting' | 'confirmed' | 'none';

/** The state of an order's record. `sent` means not yet appended, and `torn` partly persisted. */
export type Place = 'sent' | 'volatile' | 'durable' | 'lost' | 'torn';

/** The state of one order, from the request to its log record. */
export interface OrderState {
  readonly number: number;
  readonly key: string;
  readonly value: string;
  readonly answer: Answer;
  readonly place: Place;
  /** The number of the log that holds the record, or 0 before it is appended. */
  readonly log: number;
  readonly offset: number;
  readonly size: number;
  /** True if the current or most recent recovery replayed the record. */
  readonly replayed: boolean;
  /** True if the order is in the memtable. */
  readonly inMemory: boolean;
}

export type Phase = 'running' | 'off' | 'dark' | 'recovering';

export interface CrashState {
  /** `dark` means that the power is back but the store has not been opened yet. */
  readonly phase: Phase;
  readonly orders: readonly OrderState[];
  /** The number of power cuts so far. */
  readonly cuts: number;
}

export const NO_ORDERS: CrashState = { phase: 'running', orders: [], cuts: 0 };

/** Folds one event into the state without mutating it. Other event types are ignored. */
export function projectCrash(state: CrashState, { event }: Recorded<StoreFigureEvent>): CrashState {
  switch (event.type) {
    case 'client.write':
      return { ...state, orders: [...state.orders, asked(event)] };
    case 'wal.append':
      return appended(state, event);
    case 'file.durable':
      return each(state, (order) => settled(order, event));
    case 'memtable.insert':
      return inserted(state, text(event.key));
    case 'store.write.acknowledge':
      return each(state, (order) =>
        order.answer === 'waiting' ? { ...order, answer: 'confirmed' } : order,
      );
    default:
      return projectPower(state, event);
  }
}

/** Returns the order whose record starts at `offset` in `log`. */
export function orderAt(state: CrashState, log: number, offset: number): OrderState | undefined {
  return state.orders.findLast((order) => order.log === log && order.offset === offset);
}

/** Returns the orders that were acknowledged. */
export function confirmed(state: CrashState): OrderState[] {
  return state.orders.filter(({ answer }) => answer === 'confirmed');
}

function projectPower(state: CrashState, event: StoreFigureEvent): CrashState {
  switch (event.type) {
    case 'power.cut':
      return { ...each(state, cutShort), phase: 'off', cuts: state.cuts + 1 };
    case 'power.file':
      return each(state, (order) => inDoubt(order, event));
    case 'power.restored':
      return { ...state, phase: 'dark' };
    case 'store.open.begin':
      return { ...each(state, (order) => ({ ...order, replayed: false })), phase: 'recovering' };
    case 'wal.replay.record':
      return replayed(state, event);
    case 'store.open.end':
      return { ...each(state, judged), phase: 'running' };
    default:
      return state;
  }
}

function asked(event: Extract<StoreFigureEvent, { type: 'client.write' }>): OrderState {
  const [key, value] = event.operations[0] as readonly [string, string];
  return {
    number: event.write + 1,
    key,
    value,
    answer: 'waiting',
    place: 'sent',
    log: 0,
    offset: 0,
    size: 0,
    replayed: false,
    inMemory: false,
  };
}

function appended(state: CrashState, { log, offset, size }: EventOf<'wal.append'>): CrashState {
  return each(state, (order) =>
    order.place === 'sent' && order.answer === 'waiting'
      ? { ...order, place: 'volatile', log, offset, size }
      : order,
  );
}

function settled(order: OrderState, { file, durableBytes }: EventOf<'file.durable'>): OrderState {
  const within = logOf(file) === order.log && order.offset + order.size <= durableBytes;
  return order.place === 'volatile' && within ? { ...order, place: 'durable' } : order;
}

function inserted(state: CrashState, key: string): CrashState {
  return each(state, (order) => (order.key === key ? { ...order, inMemory: true } : order));
}

function cutShort(order: OrderState): OrderState {
  const answer = order.answer === 'waiting' ? 'none' : order.answer;
  const place = order.place === 'sent' ? 'lost' : order.place;
  return { ...order, answer, place, inMemory: false };
}

/** Applies the effect of a power cut to a record that was not yet durable. */
function inDoubt(order: OrderState, { file, sectors }: EventOf<'power.file'>): OrderState {
  if (order.place !== 'volatile' || logOf(file) !== order.log) return order;
  const end = order.offset + order.size;
  const fates = sectors
    .filter(({ offset, size }) => offset < end && order.offset < offset + size)
    .map(({ fate }) => fate);
  if (fates.includes('torn')) return { ...order, place: 'torn' };
  return fates.includes('lost') ? { ...order, place: 'lost' } : order;
}

function replayed(state: CrashState, { log, offset }: EventOf<'wal.replay.record'>): CrashState {
  const found = orderAt(state, log, offset);
  return each(state, (order) => (order === found ? { ...order, replayed: true } : order));
}

/** Settles an order after recovery. A replayed record is durable because recovery syncs the log. */
function judged(order: OrderState): OrderState {
  if (order.replayed) return { ...order, place: 'durable' };
  return order.place === 'torn' ? order : { ...order, place: 'lost' };
}

/** Parses a log's number from its file name: `000002.wal` is log 2. */
function logOf(file: string): number {
  return Number.parseInt(file, 10);
}

function each(state: CrashState, change: (order: OrderState) => OrderState): CrashState {
  return { ...state, orders: state.orders.map(change) };
}
