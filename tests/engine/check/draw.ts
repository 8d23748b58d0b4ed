// Lays out a history as a picture, with a lane for each client and a bar for each operation.
//
//     a  [put x=1]............................
//     b  ...........[put x=2]................
//     c  ......................[get x -> 1]!..        ! could not be placed in any order
//
// `drawHistory` returns plain data in ticks rather than pixels.
//
// 1. Lanes are ordered by each client's first call, and bars by their calls.
// 2. If the history is not linearizable, only the operations involved in the violation are drawn by
//    default, because a long history would hide them.

import { name, show } from '../../../engine/check/explain.ts';
import type { Operation, Outcome, Value } from '../../../engine/check/history.ts';
import type { Contradiction, Verdict } from '../../../engine/check/linearizable.ts';

/** One operation, from its call to its return. */
export interface Bar {
  readonly id: number;
  /** Index of the lane. */
  readonly lane: number;
  readonly label: string;
  readonly outcome: Outcome;
  readonly fromTicks: number;
  /** Undefined if the operation never returned, in which case the bar is open-ended. */
  readonly toTicks: number | undefined;
  readonly fromOrder: number;
  readonly toOrder: number | undefined;
  /** The linearization point, if the verdict provides one. */
  readonly point: BarPoint | undefined;
  /** `core`: part of the minimal violation. `stuck`: could not extend the longest valid order. */
  readonly mark: 'none' | 'core' | 'stuck';
}

/** A linearization point. */
export interface BarPoint {
  /** The position in the key's linearization, starting at 1. */
  readonly number: number;
  readonly ticks: number;
  readonly order: number;
}

/** The layout of a history, as plain data. */
export interface HistoryPicture {
  /** The clients, from top to bottom. */
  readonly lanes: readonly string[];
  readonly bars: readonly Bar[];
  readonly fromTicks: number;
  readonly toTicks: number;
  /** The verdict in a sentence. */
  readonly caption: string;
}

export interface DrawOptions {
  /** Draw the whole history even if a few operations show the violation. Default false. */
  readonly all?: boolean;
}

/** Lays out a history together with its verdict. */
export function drawHistory(
  history: readonly Operation[],
  verdict: Verdict,
  { all = false }: DrawOptions = {},
): HistoryPicture {
  const contradiction = verdict.verdict === 'not linearizable' ? verdict.contradiction : undefined;
  const shown = contradiction && !all ? operationsOf(contradiction) : history;
  const lanes = [...new Set(shown.map(({ client }) => client))];
  const core = new Set(contradiction?.core.map(({ id }) => id));
  const stuck = new Set(
    contradiction?.coreLongest.flatMap((each) => each.stuck.map(({ id }) => id)),
  );
  const points = barPoints(history, verdict);
  const bars = shown.map((operation): Bar => {
    const { id, client, outcome, invokedTicks, returnedTicks, invokedOrder, returnedOrder } =
      operation;
    return {
      id,
      lane: lanes.indexOf(client),
      label: labelOf(operation),
      outcome,
      fromTicks: invokedTicks,
      toTicks: returnedTicks,
      fromOrder: invokedOrder,
      toOrder: returnedOrder,
      point: points.get(id),
      mark: stuck.has(id) ? 'stuck' : core.has(id) ? 'core' : 'none',
    };
  });
  const ticks = bars.flatMap(({ fromTicks, toTicks }) => [fromTicks, toTicks ?? fromTicks]);
  return {
    lanes,
    bars,
    fromTicks: ticks.reduce((a, b) => Math.min(a, b), ticks[0] ?? 0),
    toTicks: ticks.reduce((a, b) => Math.max(a, b), ticks[0] ?? 0),
    caption: captionOf(verdict),
  };
}

/** Returns the operations that the explanation refers to. */
function operationsOf({ core, alsoNamed }: Contradiction): Operation[] {
  return [...core, ...alsoNamed].sort((a, b) => a.id - b.id);
}

/** Formats the call and its result, as in `get x -> 1`. */
function labelOf(operation: Operation): string {
  const { call, outcome, result } = operation;
  if (outcome === 'failed') return `${name(operation)} failed`;
  if (outcome === 'unknown') return name(operation);
  if (call.kind === 'get') return `${name(operation)} -> ${show(result as Value)}`;
  if (call.kind === 'compareAndSet') return `${name(operation)} ${result ? 'done' : 'refused'}`;
  return name(operation);
}

function captionOf(verdict: Verdict): string {
  if (verdict.verdict === 'not linearizable')
    return `not linearizable: ${verdict.contradiction.reason}`;
  if (verdict.verdict === 'linearizable') return 'linearizable';
  return `unknown: the budget was spent on ${verdict.keys.join(', ')}`;
}

function barPoints(history: readonly Operation[], verdict: Verdict): Map<number, BarPoint> {
  const points = new Map<number, BarPoint>();
  if (verdict.verdict !== 'linearizable') return points;
  const ticksAt = clockOf(history);
  for (const witness of verdict.witnesses)
    witness.points.forEach(({ id, order }, i) => {
      points.set(id, { number: i + 1, order, ticks: ticksAt(order) });
    });
  return points;
}

/** Returns a function from event positions to ticks that interpolates between events. */
function clockOf(history: readonly Operation[]): (order: number) => number {
  const ticks: number[] = [];
  for (const operation of history) {
    ticks[operation.invokedOrder] = operation.invokedTicks;
    if (operation.returnedOrder !== undefined)
      ticks[operation.returnedOrder] = operation.returnedTicks as number;
  }
  const at = (order: number) => ticks[Math.min(order, ticks.length - 1)] as number;
  return (order) => {
    const before = Math.floor(order);
    return at(before) + (at(before + 1) - at(before)) * (order - before);
  };
}
