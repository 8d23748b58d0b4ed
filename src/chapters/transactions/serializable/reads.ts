// A meeting room's calendar, with one key per booked hour, and the ways in which a transaction can
// read it before booking.

import { type StoreTransaction, text, utf8 } from '../../../kit/engine.ts';

export const FIRST_HOUR = 9;
export const HOURS: readonly number[] = [9, 10, 11, 12, 13, 14, 15, 16];
/** The hour that is booked initially. */
export const BOOKED_HOUR = 14;
/** The hour that the figure's transaction books. */
export const WANTED_HOUR = 10;
/** The transaction books only if it finds no booking before this hour. */
export const NOON = 12;

export const clock = (hour: number): string => `${hour}:00`;
export const keyOf = (hour: number): string => `room ${clock(hour).padStart(5, '0')}`;

const range = (from: number, to: number) => ({ gte: utf8(keyOf(from)), lt: utf8(keyOf(to)) });

type Read = (tx: StoreTransaction) => number[];

/** An empty value marks a vacancy, and is not a booking. */
const scan = (tx: StoreTransaction, bounds: Parameters<StoreTransaction['scan']>[0]): number[] =>
  [...tx.scan(bounds)].filter(([, value]) => value.length > 0).map(([key]) => hourAt(key));
const get = (tx: StoreTransaction, ...hours: number[]): number[] =>
  hours.filter((hour) => tx.get(utf8(keyOf(hour)))?.length);

/** Each function reads through the transaction and returns the hours that it finds booked. */
const MENU_READS = {
  nothing: () => [],
  'get 10:00': (tx) => get(tx, WANTED_HOUR),
  'scan 9:00 to 12:00': (tx) => scan(tx, range(9, NOON)),
  'scan to the first booking': (tx) => scan(tx, { ...range(9, 17), limit: 1 }),
  'scan the whole day': (tx) => scan(tx, range(9, 17)),
} as const satisfies Readonly<Record<string, Read>>;

/** The reads of the figure's menu, and those that only the trial uses. */
export const READS = {
  ...MENU_READS,
  'get 9:00, 10:00 and 11:00': (tx) => get(tx, 9, 10, 11),
  'get 10:00, scan the afternoon': (tx) => [...get(tx, 10), ...scan(tx, range(12, 17))],
  'get 14:00, scan 9:00 to 11:00': (tx) => [...get(tx, 14), ...scan(tx, range(9, 11))],
  'scan from 10:00 onward': (tx) => scan(tx, { gte: utf8(keyOf(10)) }),
} as const satisfies Readonly<Record<string, Read>>;

export type ReadName = keyof typeof READS;
export const READ_NAMES = Object.keys(MENU_READS) as ReadName[];
export const ALL_READ_NAMES = Object.keys(READS) as ReadName[];

/** A key range as calendar hours, from `from` up to but excluding `to`. */
export interface HourSpan {
  readonly from: number;
  readonly to: number;
}

export function covers(spans: readonly HourSpan[], hour: number): boolean {
  return spans.some(({ from, to }) => from <= hour && hour < to);
}

export function spanText({ from, to }: HourSpan): string {
  if (to === from + 1) return clock(from);
  // A scan that stops at the booking ends just after its key.
  const end = to === BOOKED_HOUR + 1 ? `through ${clock(BOOKED_HOUR)}` : `up to ${clock(to)}`;
  return `${clock(from)} ${end}`;
}

/** Converts a key range to hours. A bound that ends in a zero byte lies just after its key. */
export function hourSpan(start: Uint8Array, end: Uint8Array | 'alone' | undefined): HourSpan {
  const from = hourAt(start);
  if (end === 'alone') return { from, to: from + 1 };
  return { from, to: end === undefined ? FIRST_HOUR + HOURS.length : hourAt(end) };
}

export function hourAt(bound: Uint8Array): number {
  const key = text(bound);
  return Number(key.slice('room '.length, 'room 00'.length)) + (key.endsWith('\0') ? 1 : 0);
}
