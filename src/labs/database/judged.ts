// Converts the client history to timeline bars, and checks whether it is serializable.

import type { HistoryBar, HistoryShape } from '../../kit/draw/client-history.ts';
import { letterOf } from '../../kit/draw/nodes.ts';
import {
  checkSerializable,
  DatabaseHistory,
  type Recorded,
  type SerializableVerdict,
  type WorldEvent,
} from '../../kit/engine.ts';
import type { DatabaseWorldEvent } from '../../kit/worlds/database/machine.ts';
import type { DatabaseState } from '../../kit/worlds/database/state.ts';

export interface Judgment extends SerializableVerdict {
  readonly count: number;
  /** Describes a response to a client that contradicts the log. */
  readonly lie: string | undefined;
}

export function judge(entries: readonly Recorded<DatabaseWorldEvent>[]): Judgment {
  const history = new DatabaseHistory();
  for (const entry of entries) history.see(entry as Recorded<WorldEvent>);
  return { ...checkSerializable(history.records()), count: history.count, lie: history.lie() };
}

const OUTCOMES = {
  committed: 'ok',
  conflict: 'failed',
  failed: 'failed',
  unknown: 'unknown',
  open: 'open',
} as const;

/** Returns bars for the transactions of the last `windowTicks`. */
export function barsOf(
  { transactions, cluster }: DatabaseState,
  nowTicks: number,
  windowTicks: number,
): HistoryShape {
  const { clients } = cluster;
  const fromTicks = Math.max(0, nowTicks - windowTicks);
  const seen = transactions.filter(({ endedAtTicks = nowTicks }) => endedAtTicks >= fromTicks);
  const bars = seen.map((one): HistoryBar => {
    // Omit a result that only repeats the call, such as `transfer → transferred`.
    const isNews = one.value !== '' && !one.value.startsWith(one.call.slice(0, 4));
    const told = isNews ? ` → ${one.value}` : '';
    return {
      id: one.id * 16 + clients.indexOf(one.client),
      lane: clients.indexOf(one.client),
      label: `${one.call}${told}`,
      outcome: OUTCOMES[one.outcome],
      fromTicks: one.beganAtTicks,
      toTicks: one.endedAtTicks,
      point: undefined,
      mark: 'none',
    };
  });
  const toTicks = Math.max(nowTicks, windowTicks);
  return { lanes: clients.map(letterOf), bars, fromTicks, toTicks };
}
