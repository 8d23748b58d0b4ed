// Manual stepping for a cluster: a timeout expires or a message arrives only on request.
//
// 1. Timeouts and latencies last seconds, while a move lasts milliseconds. That is long enough for
//    disk I/O and nothing else.
// 2. A timeout is triggered by advancing the server's clock, so the real timer fires.
// 3. A message is delivered early with the simulator's `fire`.

import type { World } from '../../../kit/engine.ts';
import { letterOf } from '../../../kit/text/nodes.ts';
import { ms } from '../../../kit/text/time.ts';

/** Options for a cluster that advances only by moves. */
export const MANUAL_SETUP = {
  clients: 0,
  raft: {
    preVote: false,
    checkQuorum: false,
    electionTicksMin: ms(20_000),
    electionTicksMax: ms(30_000),
    heartbeatTicks: ms(10_000),
  },
  network: { latency: [[1, ms(10_000), ms(10_000)]] },
} as const;

/** The duration of a move: one sync plus a margin. */
const MOVE_TICKS = ms(8);
const CLOCK_JUMP_TICKS = ms(30_000);

export type Move = { readonly timeout: number } | { readonly from: number; readonly to: number };

/** Returns the name of a move in share links. This text must never change. */
export function moveName(move: Move): string {
  if ('timeout' in move) return `${letterOf(move.timeout)} loses patience`;
  return `${letterOf(move.from)} to ${letterOf(move.to)} arrives`;
}

/** Returns the label of a move on the page. */
export function moveLabel(name: string): string {
  return name.replace('loses patience', 'times out').replace(/to (.) arrives/, '→ $1');
}

/** Performs a move, unless its message is not in flight. */
export function doMove(world: World, move: Move): void {
  if ('timeout' in move) {
    world.act({ do: 'clock', node: move.timeout, jumpTicks: CLOCK_JUMP_TICKS });
    world.run(MOVE_TICKS);
    return;
  }
  const next = world
    .pending()
    .find(({ kind, from, node }) => kind === 'message' && from === move.from && node === move.to);
  if (next === undefined) return;
  world.fire(next.id);
  world.run(MOVE_TICKS);
}

/** Lists every possible move among the given servers. */
export function allMoves(servers: readonly number[]): Move[] {
  const pairs = servers.flatMap((from) =>
    servers.filter((to) => to !== from).map((to) => ({ from, to })),
  );
  return [...servers.map((timeout) => ({ timeout })), ...pairs];
}
