// The world of the validation figure: one transaction reads a calendar, and books an hour if it finds
// the morning free. Other transactions book hours before it, during it or after it.

import {
  Batch,
  Committer,
  type EngineEvent,
  MemoryFiles,
  Store,
  StoreTransaction,
  someRead,
  utf8,
} from '../../../kit/engine.ts';
import type { Context } from '../../../kit/play/scenario.ts';
import {
  BOOKED_HOUR,
  type HourSpan,
  hourSpan,
  keyOf,
  NOON,
  READS,
  type ReadName,
  WANTED_HOUR,
} from './reads.ts';

export const BOOKING_METHODS = ['declaring a write conflict', 'deleting its vacancy'] as const;

/** The time of a booking, relative to the figure's transaction. */
export const TIMES = ['before', 'during', 'after'] as const;
export type Time = (typeof TIMES)[number];

export interface ValidationAction {
  readonly do: 'run';
  readonly read: ReadName;
  /** The hours that other transactions book, in order. */
  readonly others: readonly number[];
  /** The time of each of those bookings. By default, it is `during`. */
  readonly times?: readonly Time[];
  /** The way in which the others book an hour. By default, they put its key. */
  readonly by?: (typeof BOOKING_METHODS)[number];
}

type Decision = Extract<
  EngineEvent,
  { type: 'transaction.check' | 'transaction.commit' | 'transaction.conflict' }
>;

/** The figure's own events. */
export type BookingEvent =
  | { readonly type: 'client.begin'; readonly plan: ValidationAction; readonly since: number }
  /** `spans` is the read set. */
  | { readonly type: 'client.read'; readonly found: number; readonly spans: readonly HourSpan[] }
  | { readonly type: 'client.other'; readonly hour: number; readonly version: number }
  | { readonly type: 'client.ask' | 'client.leave' };

export type ValidationEvent = BookingEvent | Decision;

export function hoursAt({ others, times }: ValidationAction, time: Time): number[] {
  return others.filter((_, nth) => (times?.[nth] ?? 'during') === time);
}

/** Runs a plan on a fresh calendar. */
export function runPlan({ trace }: Context<ValidationEvent>, plan: ValidationAction): void {
  const { read, others, by } = plan;
  const store = calendar();
  if (by === 'deleting its vacancy')
    for (const hour of others) store.write(new Batch().put(utf8(keyOf(hour)), utf8('')));
  let hasAsked = false;
  const committer = new Committer(store, (event) => {
    if (hasAsked && event.type.startsWith('transaction.')) trace(event as Decision);
  });
  const book = (hour: number): void => {
    const other = new StoreTransaction(store, committer);
    const key = utf8(keyOf(hour));
    if (by === 'declaring a write conflict')
      other.state.addTouched({ start: key, end: utf8(keyOf(hour + 1)) });
    if (by === 'deleting its vacancy') other.writes.delete(key);
    else other.writes.put(by ? utf8('diary') : key, utf8('another'));
    other.commit();
    trace({ type: 'client.other', hour, version: store.lastSequence });
  };
  hoursAt(plan, 'before').forEach(book);
  const transaction = new StoreTransaction(store, committer);
  trace({ type: 'client.begin', plan, since: transaction.since });
  const found = READS[read](transaction);
  trace({ type: 'client.read', found: found.length, spans: spansOf(transaction) });
  hoursAt(plan, 'during').forEach(book);
  hasAsked = found.every((hour) => hour >= NOON);
  if (hasAsked) transaction.writes.put(utf8(keyOf(WANTED_HOUR)), utf8('ann'));
  trace({ type: hasAsked ? 'client.ask' : 'client.leave' });
  transaction.commit();
  hasAsked = false;
  hoursAt(plan, 'after').forEach(book);
  store.close();
}

function calendar(): Store {
  const store = Store.open({ files: new MemoryFiles() });
  store.write(new Batch().put(utf8(keyOf(BOOKED_HOUR)), utf8('cy')));
  return store;
}

function spansOf({ state }: StoreTransaction): HourSpan[] {
  const spans: HourSpan[] = [];
  someRead(state.commit.reads, (key, span) => {
    spans.push(hourSpan(key, span ? span.end : 'alone'));
    return false;
  });
  return spans;
}
