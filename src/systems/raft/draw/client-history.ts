// Pure layout functions for ClientHistory.svelte, which draws client operations as bars over time.

import { letterOf } from '../../../kit/text/nodes.ts';
import { operationText } from '../labels.ts';
import type { OperationView } from '../projection/clients.ts';

export interface HistoryBar {
  readonly id: number;
  readonly lane: number;
  readonly label: string;
  readonly outcome: 'ok' | 'failed' | 'unknown' | 'open';
  readonly fromTicks: number;
  /** Undefined if no response arrived. */
  readonly toTicks: number | undefined;
}

export interface HistoryShape {
  readonly lanes: readonly string[];
  readonly bars: readonly HistoryBar[];
  readonly fromTicks: number;
  readonly toTicks: number;
}

/** Returns the operations of the last `windowTicks` of a run in progress. */
export function liveHistory(
  operations: readonly OperationView[],
  clients: readonly number[],
  nowTicks: number,
  windowTicks: number,
): HistoryShape {
  const fromTicks = Math.max(0, nowTicks - windowTicks);
  const toTicks = Math.max(nowTicks, windowTicks);
  const seen = operations.filter(({ returnedAtTicks = nowTicks }) => returnedAtTicks >= fromTicks);
  const bars = seen.map((one): HistoryBar => {
    const answer =
      one.outcome === 'ok' && one.value === null ? ` → ${one.result ?? 'nothing'}` : '';
    return {
      id: one.client * 100_000 + one.request,
      lane: clients.indexOf(one.client),
      label: operationText(one) + answer,
      outcome: one.outcome,
      fromTicks: one.invokedAtTicks,
      toTicks: one.returnedAtTicks,
    };
  });
  return { lanes: clients.map(letterOf), bars, fromTicks, toTicks };
}

export interface BarBox {
  readonly bar: HistoryBar;
  /** Position and width, as fractions of the total width. */
  readonly left: number;
  readonly width: number;
  /** Label position above the bar. With `none`, only screen readers get the label. */
  readonly label: 'low' | 'high' | 'none';
}

/** Minimum width that keeps a bar visible. */
const WIDTH_MIN = 0.006;

/** Average width of a label character, rounded up to leave a gap after the label. */
const LETTER_PX = 7.6;
/** Beyond this position, labels are right-aligned with their bars to avoid overflow. */
const RIGHT_FROM = 0.7;

/** Lays out the bars. Of overlapping labels in a lane, the second is raised and a third omitted. */
export function layoutBars({ bars, fromTicks, toTicks }: HistoryShape, widthPx = 800): BarBox[] {
  const whole = Math.max(1, toTicks - fromTicks);
  const part = (ticks: number) => Math.min(1, Math.max(0, (ticks - fromTicks) / whole));
  const ends = new Map<number, { low: number; high: number }>();
  return bars.map((bar) => {
    const left = part(bar.fromTicks);
    const width = Math.max(WIDTH_MIN, part(bar.toTicks ?? toTicks) - left);
    const taken = ends.get(bar.lane) ?? { low: 0, high: 0 };
    ends.set(bar.lane, taken);
    const label = placeLabel(bar.label.length * (LETTER_PX / widthPx), left, width, taken);
    return { bar, left, width, label };
  });
}

/** Whether a bar's label is set flush with its right end. */
export const isFlushRight = (left: number) => left > RIGHT_FROM;

function placeLabel(
  length: number,
  left: number,
  width: number,
  taken: { low: number; high: number },
): BarBox['label'] {
  const begin = isFlushRight(left) ? left + width - length : left;
  const label = begin >= taken.low ? 'low' : begin >= taken.high ? 'high' : 'none';
  if (label !== 'none') taken[label] = begin + length;
  return label;
}

/** Describes a bar for screen readers. */
export function barText({ label, outcome, fromTicks, toTicks }: HistoryBar): string {
  const end = toTicks === undefined ? 'no response' : `returned at ${toTicks / 1000} ms`;
  const how =
    outcome === 'failed' ? ', it failed' : outcome === 'unknown' ? ', outcome unknown' : '';
  return `${label}: called at ${fromTicks / 1000} ms, ${end}${how}`;
}
