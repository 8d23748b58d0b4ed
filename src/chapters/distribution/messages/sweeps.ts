// A sweep over the timeout, which measures the time to detect a crash and the rate of false
// suspicions. Each data point is a run in which server C crashes ten times.

import type { Recorded } from '../../../kit/engine.ts';
import type { Coordinates, Measure, Sweep, Values } from '../../../kit/sweep/sweep.ts';
import type { MessagesAction } from './actions.ts';
import { TIMEOUT_TICKS } from './detector.ts';
import { messages } from './scenario.ts';
import { type MessagesEvent, SERVERS } from './world.ts';

export const CRASHES = 10;
const TICKS_PER_MINUTE = 60_000_000;

const wholeMs = (ticks: number) => `${Math.round(ticks / 1000)} ms`;
const lossText = (ppm: number) => (ppm === 0 ? 'none' : `${ppm / 10_000}%`);

const USUAL: Measure = { id: 'usual', label: 'mean detection time', show: wholeMs };
const LONGEST: Measure = { id: 'longest', label: 'worst case', show: wholeMs };
const FALSE: Measure = { id: 'false', label: 'false suspicions per minute', show: String };

const LOSSES = [0, 10_000, 50_000, 100_000, 200_000];

function runAt({ timeoutTicks = TIMEOUT_TICKS, lossPpm = 0 }: Coordinates): MessagesAction[] {
  return [
    { do: 'network', options: { lossPpm } },
    { do: 'timeout', timeoutTicks },
    { do: 'trial', crashes: CRASHES },
  ];
}

/** Collects the detection delay for each crash and observer. It is 0 if C was already suspected. */
class Detections {
  readonly delays: number[] = [];
  falseCount = 0;
  readonly #downSince = new Map<number, number>();
  readonly #suspects = new Set<string>();

  see({ event, node, timeTicks }: Recorded<MessagesEvent>): void {
    if (event.type === 'node.crash') this.#crash(node, timeTicks);
    else if (event.type === 'node.start') this.#downSince.delete(node);
    else if (event.type === 'peer.trust') this.#suspects.delete(`${node} ${event.peer}`);
    else if (event.type === 'peer.suspect') {
      this.#suspects.add(`${node} ${event.peer}`);
      const downTicks = this.#downSince.get(event.peer);
      if (downTicks === undefined) this.falseCount++;
      else this.delays.push(timeTicks - downTicks);
    }
  }

  #crash(node: number, timeTicks: number): void {
    this.#downSince.set(node, timeTicks);
    for (const other of SERVERS) {
      if (this.#suspects.has(`${other} ${node}`)) this.delays.push(0);
      this.#suspects.delete(`${node} ${other}`);
    }
  }
}

function measureDetection(entries: readonly Recorded<MessagesEvent>[]): Values {
  const found = new Detections();
  for (const entry of entries) found.see(entry);
  const { delays, falseCount } = found;
  const tookTicks = entries.at(-1)?.timeTicks ?? 0;
  if (delays.length === 0 || tookTicks === 0) return {};
  const sum = delays.reduce((a, b) => a + b, 0);
  return {
    usual: Math.round(sum / delays.length),
    longest: Math.max(...delays),
    false: Math.round((falseCount * TICKS_PER_MINUTE) / tookTicks),
  };
}

export const falseSuspicions: Sweep = {
  id: 'false-suspicions',
  scenario: messages,
  x: {
    id: 'timeoutTicks',
    label: 'timeout',
    values: [60, 80, 100, 120, 160, 200, 300].map((each) => each * 1000),
    show: wholeMs,
  },
  y: { id: 'lossPpm', label: 'heartbeats lost', values: LOSSES, show: lossText },
  measures: [FALSE, USUAL],
  asides: [LONGEST],
  actions: runAt,
  measure: measureDetection,
};
