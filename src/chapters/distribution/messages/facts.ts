// Numbers quoted on the page and the targets of its links, computed by running the servers.

import { letterOf, msText } from '../../../kit/draw/nodes.ts';
import { TICKS_PER_MS } from '../../../kit/engine.ts';
import { run, scriptOf } from '../../../kit/play/history.ts';
import { recorded } from '../../../kit/recorded.ts';
import { measureAll, measureAt } from '../../../kit/sweep/sweep.ts';
import type { MessagesAction } from './actions.ts';
import { FOR_TICKS } from './buttons.ts';
import { PERIOD_TICKS, TIMEOUT_TICKS } from './detector.ts';
import { encodeHeartbeat } from './heartbeat.ts';
import { crossing, type SendEvent, sendEvents } from './lamport.ts';
import { messages } from './scenario.ts';
import { CRASHES, falseSuspicions } from './sweeps.ts';
import { CYCLE_TICKS, NETWORK } from './world.ts';

export { describeHeartbeat } from './heartbeat.ts';

const whole = (ticks: number) => `${Math.round(ticks / TICKS_PER_MS)} ms`;

export const PERIOD = whole(PERIOD_TICKS);
export const TIMEOUT = whole(TIMEOUT_TICKS);

/** The ranges of message latency. */
const latencies = NETWORK.latency?.map(([, from, to]) => [from, to] as const) ?? [];
export const QUICKEST = String(Math.min(...latencies.map(([from]) => from)) / TICKS_PER_MS);
export const SLOWEST = whole(Math.max(...latencies.map(([, to]) => to)));

/** The duration of each run behind the plot. */
export const TRIAL_SECONDS = Math.round((CRASHES * CYCLE_TICKS) / (1000 * TICKS_PER_MS));

export const EXAMPLE = encodeHeartbeat({ sender: 3, number: 5 });

const script = run(messages, scriptOf(messages));

/** Returns the cursor just after a server's first event of the given type. */
export function momentOf(type: string, node: number): number {
  return script.entries.findIndex((entry) => entry.event.type === type && entry.node === node) + 1;
}

/** The point at which C, having just resumed, first suspects a peer. */
export const C_SUSPECTS = momentOf('peer.suspect', 3);

const QUIET: MessagesAction = { do: 'run', ticks: FOR_TICKS };

/** C is slow for one second, but is not the first server to be suspected. */
export const SLOW: readonly MessagesAction[] = [
  QUIET,
  { do: 'slow', node: 3, stepTicks: 60_000, forTicks: 700 * TICKS_PER_MS },
];
/** A's clock jumps forward by a quarter of a second. */
export const JUMP: readonly MessagesAction[] = [
  QUIET,
  { do: 'clock', node: 1, jumpTicks: 250 * TICKS_PER_MS, forTicks: 100 * TICKS_PER_MS },
];
/** Messages from C to A are dropped. All other links work. */
export const ONE_WAY: readonly MessagesAction[] = [
  QUIET,
  { do: 'sever', from: 3, to: 1, forTicks: FOR_TICKS },
];

/** Returns the position of a run's first suspicion. */
export function firstSuspicion(actions: readonly MessagesAction[]): number {
  const { entries } = run(messages, { ...scriptOf(messages), actions });
  return entries.findIndex(({ event }) => event.type === 'peer.suspect') + 1;
}

export const KNOWN_FALSE = recorded('messages/false', () => measureAll(falseSuspicions));

/** Returns the measurements for one timeout and loss rate in the plot. */
export function at(timeoutMs: number, lossPercent: number) {
  const lossPpm = lossPercent * 10_000;
  const values = measureAt(falseSuspicions, { timeoutTicks: timeoutMs * TICKS_PER_MS, lossPpm });
  return {
    usual: whole(values['usual'] ?? 0),
    falsePerMinute: values['false'] ?? 0,
  };
}

/** Two heartbeats whose Lamport timestamps are in the opposite order to their send times. */
const crossed = crossing(sendEvents(script.entries));
const describeSend = (one: SendEvent | undefined) =>
  one && {
    sender: letterOf(one.from),
    receiver: letterOf(one.to),
    at: msText(one.timeTicks),
    count: one.count,
  };
export const EARLIER = describeSend(crossed?.[0]);
export const LATER = describeSend(crossed?.[1]);
