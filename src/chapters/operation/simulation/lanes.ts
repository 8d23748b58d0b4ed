// Lays out one run as a space-time diagram, with a lane per node and a line per message.

import { FIRST_CLIENT, TICKS_PER_MS } from '../../../kit/engine.ts';
import { isElected, type Line, RUN_MS } from './twin-run.ts';

/** The nodes, from the top lane to the bottom one. */
export const LANES: readonly number[] = [1, 2, 3, FIRST_CLIENT];

/** Positions are percentages of the width and the height. */
export interface Lanes {
  /** Each message as SVG path data. */
  readonly messages: readonly string[];
  /** Each server's first election timeout. */
  readonly timeouts: readonly { readonly node: number; readonly ms: number }[];
  readonly elections: readonly { readonly node: number; readonly x: number }[];
  /** The position of the newest event. */
  readonly nowX: number;
}

export const xOfMs = (ms: number): number => Math.min((100 * ms) / RUN_MS, 100);
export const yOf = (node: number): number => (100 * (LANES.indexOf(node) + 0.5)) / LANES.length;
const xOf = (ticks: number): number => xOfMs(ticks / TICKS_PER_MS);

export function lanesOf(lines: readonly Line[]): Lanes {
  const messages: string[] = [];
  const timeouts: { node: number; ms: number }[] = [];
  for (const line of lines) {
    const { event } = line;
    if (event.type === 'net.send' && event.arrivesAtTicks !== undefined) {
      const { from, to, arrivesAtTicks } = event;
      messages.push(`M${xOf(line.timeTicks)} ${yOf(from)}L${xOf(arrivesAtTicks)} ${yOf(to)}`);
    } else if (event.type === 'raft.timer' && line.timeTicks === 0)
      timeouts.push({ node: line.node, ms: event.timeoutTicks / TICKS_PER_MS });
  }
  const elections = lines
    .filter(({ event }) => isElected(event))
    .map(({ node, timeTicks }) => ({ node, x: xOf(timeTicks) }));
  return { messages, timeouts, elections, nowX: xOf(lines.at(-1)?.timeTicks ?? 0) };
}
