// An editable client history for a single key, on a short time axis of whole milliseconds.
//
//     a  [put x=1      ]
//     b           [get x → 1]
//     0    2    4    6    8
//
// 1. A client makes one call at a time, so its calls never touch.
// 2. A call lasts at least one millisecond.
// 3. Within a millisecond, invocations are ordered before responses. Such calls overlap, because
//    their real order cannot be observed.
// 4. A call without a response has an unknown outcome, and its client makes no further calls.
// 5. A history begins with its two puts.

import { HistoryBuilder, type Operation, TICKS_PER_MS } from '../../../kit/engine.ts';

export interface EditableCall {
  readonly client: string;
  readonly kind: 'put' | 'get';
  /** The value written or read. Null if the key was absent. */
  readonly value: string | null;
  readonly fromMs: number;
  /** Null if no response arrived. */
  readonly toMs: number | null;
}

export type Calls = readonly EditableCall[];
export type End = 'call' | 'answer';

const KEY = 'x';
export const LINE_MS = 16;

const callOf =
  (kind: EditableCall['kind']) =>
  (client: string, value: string, fromMs: number, toMs: number | null): EditableCall => ({
    client,
    kind,
    value,
    fromMs,
    toMs,
  });
const [put, get] = [callOf('put'), callOf('get')];

/** Preset histories, named after what happens in them. */
export const NAMED = {
  'New, then old': [
    put('a', '1', 1, 3),
    put('a', '2', 5, 13),
    get('b', '2', 6, 8),
    get('c', '1', 10, 12),
  ],
  'A stale read': [put('a', '1', 1, 3), put('a', '2', 5, 8), get('b', '1', 10, 13)],
  'All at once': [
    put('a', '1', 1, 12),
    put('b', '2', 2, 13),
    get('c', '2', 3, 6),
    get('c', '1', 8, 11),
  ],
  'No answer': [
    put('a', '1', 1, 3),
    put('b', '2', 4, null),
    get('c', '1', 6, 8),
    get('c', '2', 11, 14),
  ],
  'There and back': [
    put('a', '1', 1, 14),
    put('b', '2', 1, 14),
    get('c', '1', 2, 4),
    get('c', '2', 6, 8),
    get('c', '1', 10, 12),
  ],
} as const satisfies Readonly<Record<string, Calls>>;

export type HistoryName = keyof typeof NAMED;
export const NAMES = Object.keys(NAMED) as HistoryName[];

/** A call without a response lasts beyond every other call. */
export function endOf({ toMs }: EditableCall): number {
  return toMs ?? LINE_MS + 1;
}

/** Returns the time during a call that is nearest to `ms`. */
export function within(call: EditableCall, ms: number): number {
  return Math.min(Math.max(ms, call.fromMs), endOf(call));
}

/** Converts the calls to the checker's input. */
export function historyOf(calls: Calls): readonly Operation[] {
  const ends = calls.flatMap(({ fromMs, toMs }, index) => [
    { ms: fromMs, isAnswer: 0, index },
    ...(toMs === null ? [] : [{ ms: toMs, isAnswer: 1, index }]),
  ]);
  ends.sort((a, b) => a.ms - b.ms || a.isAnswer - b.isAnswer || a.index - b.index);
  const builder = new HistoryBuilder();
  const ids = new Map<number, number>();
  for (const { ms, isAnswer, index } of ends) {
    const { client, kind, value } = calls[index] as EditableCall;
    const ticks = ms * TICKS_PER_MS;
    if (isAnswer) builder.ok(ids.get(index) as number, kind === 'get' ? value : undefined, ticks);
    else if (kind === 'get') ids.set(index, builder.invoke(client, { kind, key: KEY }, ticks));
    else ids.set(index, builder.invoke(client, { kind, key: KEY, value: value ?? '' }, ticks));
  }
  return builder.operations();
}

/**
 * Returns the inclusive range in which one end of a call can move without passing its other end or
 * another call of the same client.
 */
export function rangeOf(
  calls: Calls,
  index: number,
  end: End,
): readonly [fromMs: number, toMs: number] {
  const call = calls[index] as EditableCall;
  const own = calls.filter(({ client }, i) => client === call.client && i !== index);
  if (end === 'call') {
    const before = own
      .filter(({ fromMs }) => fromMs < call.fromMs)
      .map(({ toMs }) => toMs ?? LINE_MS);
    return [Math.max(0, ...before.map((ms) => ms + 1)), (call.toMs ?? LINE_MS) - 1];
  }
  const after = own.filter(({ fromMs }) => fromMs > call.fromMs).map(({ fromMs }) => fromMs - 1);
  return [call.fromMs + 1, Math.min(LINE_MS, ...after)];
}

/** Moves one end of a call. Returns undefined if the new position is not allowed. */
export function moved(calls: Calls, index: number, end: End, byMs: number): Calls | undefined {
  const call = calls[index];
  const ms = end === 'call' ? call?.fromMs : call?.toMs;
  if (call === undefined || ms === undefined || ms === null) return undefined;
  const [low, high] = rangeOf(calls, index, end);
  const now = ms + byMs;
  if (now < low || now > high) return undefined;
  return calls.with(index, { ...call, ...(end === 'call' ? { fromMs: now } : { toMs: now }) });
}

/** Changes the result of a read. Returns undefined if the call is not a read. */
export function answered(calls: Calls, index: number, value: string | null): Calls | undefined {
  const call = calls[index];
  return call?.kind === 'get' ? calls.with(index, { ...call, value }) : undefined;
}

/** Returns the possible results of a read: null, or any written value. */
export function answersOf(calls: Calls): (string | null)[] {
  return [null, ...new Set(calls.filter(({ kind }) => kind === 'put').map(({ value }) => value))];
}

export function callText({ client, kind, value }: EditableCall): string {
  if (kind === 'put') return `${client}: put ${KEY} = ${value}`;
  return `${client}: get ${KEY} → ${value ?? 'nothing'}`;
}
