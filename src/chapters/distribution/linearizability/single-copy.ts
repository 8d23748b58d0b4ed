// The single copy that would have to explain a history, given the instant at which each put takes
// effect. A read fits if the copy has its result at some time during the read.
//
//     put x = 2      [────●──────]
//     get x → 2         [───]           fits
//     get x → 1               [───]     wrong
//     copy        1 1 1 1 2 2 2 2 2
//
// A history is linearizable exactly if some instants leave no read wrong.

import { type Calls, type EditableCall, endOf } from './calls.ts';

/** The instants of the two puts, in milliseconds. */
export type Instants = readonly number[];

/** An interval for the second put's instant, throughout which the same reads are wrong. */
export interface Zone {
  readonly fromMs: number;
  toMs: number;
  readonly wrong: Calls;
}

/** Returns the copy's values over time, and the reads that contradict them. */
export function copyOf(calls: Calls, instants: Instants) {
  const puts = instants.map((fromMs, put) => ({ value: calls[put]!.value, fromMs }));
  // Puts at the same instant may take effect in either order.
  const copies = [puts, puts.toReversed()].map((order) => {
    const changes = [{ value: null, fromMs: 0 }, ...order.toSorted((a, b) => a.fromMs - b.fromMs)];
    const spans = changes.map((one, i) => ({ ...one, toMs: changes[i + 1]?.fromMs ?? Infinity }));
    const fits = (read: EditableCall) =>
      spans.some((s) => s.value === read.value && s.fromMs <= endOf(read) && read.fromMs <= s.toMs);
    return { spans, wrong: calls.filter((call) => call.kind === 'get' && !fits(call)) };
  });
  return copies.toSorted((a, b) => a.wrong.length - b.wrong.length)[0]!;
}

/** Returns the middle one of the choices that leave the fewest reads wrong. */
export function bestInstants(calls: Calls): Instants {
  const choices = instantsOf(calls[0]!, 2).flatMap((first) =>
    instantsOf(calls[1]!, 2).map((second) => [first, second]),
  );
  const byCount = Object.groupBy(choices, (one) => copyOf(calls, one).wrong.length);
  const best = Object.values(byCount)[0]!;
  return best[best.length >> 1]!;
}

/** Divides the second put into zones, while the first put keeps its instant. */
export function zonesOf(calls: Calls, firstMs: number): Zone[] {
  const zones: Zone[] = [];
  for (const ms of instantsOf(calls[1]!, 10)) {
    const { wrong } = copyOf(calls, [firstMs, ms]);
    const last = zones.at(-1);
    if (last?.wrong.length === wrong.length && wrong.every((read) => last.wrong.includes(read)))
      last.toMs = ms;
    else zones.push({ fromMs: ms, toMs: ms, wrong });
  }
  return zones;
}

function instantsOf(put: EditableCall, perMs: number): number[] {
  const length = (endOf(put) - put.fromMs) * perMs + 1;
  return Array.from({ length }, (_, nth) => (put.fromMs * perMs + nth) / perMs);
}
